/** Describes every Kubernetes object of a stack as plain data. */

import { applyPodAdditions } from "../components/additions/objects.ts";
import { agentObjects } from "../components/agent/objects.ts";
import { CLUSTER_ID_COMPONENT, clusterIdObjects } from "../components/brokers/clusterIdObjects.ts";
import { nodeMetricsObjects } from "../components/brokers/metricsObjects.ts";
import { sidecarObjects } from "../components/brokers/sidecarObjects.ts";
import { clientConfigObjects } from "../components/clients/objects.ts";
import { externalClientConfig } from "../components/externalAccess/clientSettings.ts";
import { namespaceObjects } from "../components/namespace/objects.ts";
import { networkPolicyObjects } from "../components/networkPolicies/objects.ts";
import { enabledComponentPods } from "../components/optionalComponents.ts";
import { hasSchemasJob } from "../components/schemaRegistry/part.ts";
import type { Settings } from "../components/settings.ts";
import { memoize } from "../components/shared/memoize.ts";
import { type ComponentSpec, componentSpec } from "../components/shared/objects.ts";
import { topicCatalogueObjects } from "../components/teams/cataloguesObjects.ts";
import { selfServiceTeams } from "../components/teams/part.ts";
import { tieredPluginFetcherObjects } from "../components/tieredStorage/pods.ts";
import { verifyObjects } from "../components/verify/objects.ts";
import { teamSecretName } from "../kafka/access/secrets.ts";
import { migrationPhaseLayout } from "../kafka/coordination.ts";
import { metricsConfigMapNames } from "../kafka/metrics.ts";
import { getErrorMessage } from "../kafka/values/messageText.ts";
import { buildTeamCatalogues } from "./catalogues.ts";
import { allClientNamespaces } from "./clientNamespaces.ts";
import * as cluster from "./cluster.ts";
import { createPlatformContext, type PlatformContext } from "./context.ts";
import { sidecarRuntime } from "./nodes.ts";
import { optionalComponentSpecs, preChangeBackupSpec } from "./optionalComponents.ts";
import type { InClusterProgramBundles } from "./outputs.ts";
import type { RolloutRecord } from "./state/read.ts";
import { verifyJobExpectations } from "./verification.ts";

export const platformComponentSpecs = (context: PlatformContext): ComponentSpec[] =>
  applyPodAdditions(builtInSpecs(context), context.settings);

/** Lists the components in deployment order. Each component comes after its dependencies, if the stack has them. */
const builtInSpecs = (context: PlatformContext): ComponentSpec[] =>
  [
    namespaceSpec(context),
    networkPoliciesSpec(context),
    clusterIdSpec(context),
    // Certificates, platform credentials and users.
    ...context.access.groups,
    sidecarSpec(context),
    nodeMetricsSpec(context),
    tieredPluginSpec(context),
    agentSpec(context),
    // A Job checks that the cluster is healthy enough for the change. If it stops the deployment, no pod has been
    // touched.
    cluster.preflightSpec(context),
    preChangeBackupSpec(context),
    // ZooKeeper, the controllers and the brokers. Each set starts once the previous set is ready.
    cluster.zookeeperSpec(context),
    cluster.controllersSpec(context),
    cluster.migrationRollbackSpec(context),
    cluster.volumeExpansionSpec(context),
    cluster.brokersSpec(context),
    cluster.migrationForwardSpec(context),
    cluster.certificateRestartSpec(context),
    // A Job waits until replicas are in sync, spreads partitions and elects preferred leaders.
    cluster.settleSpec(context),
    cluster.votersSpec(context),
    // Topics, ACLs, quotas and passwords.
    topicsSpec(context),
    clientsSpec(context),
    cataloguesSpec(context),
    // Schema Registry, Connect and the other optional components.
    ...optionalComponentSpecs(context),
    verifySpec(context),
  ].filter((spec) => spec !== undefined);

const namespaceSpec = ({ settings, labels }: PlatformContext) =>
  componentSpec(
    "KafkaNamespace",
    "namespace",
    namespaceObjects({
      ...settings.namespace,
      labels: labels("kafka"),
      deletionProtection: settings.deletionProtection,
    }),
    ["steps"],
  );

/**
 * The policies come before the pods, so that no pod is briefly unprotected or waits for traffic that is not allowed
 * yet.
 */
const networkPoliciesSpec = ({ settings, labels }: PlatformContext) =>
  settings.security.networkPolicies
    ? componentSpec(
        "KafkaNetworkPolicies",
        "network-policies",
        networkPolicyObjects({ ...settings, parts: enabledComponentPods(settings) }, labels("kafka")),
        ["namespace"],
      )
    : undefined;

const clusterIdSpec = ({ settings }: PlatformContext) =>
  componentSpec("KafkaClusterId", CLUSTER_ID_COMPONENT, clusterIdObjects(settings));

const sidecarSpec = ({ settings, labels, programs }: PlatformContext) =>
  componentSpec(
    "KafkaSidecar",
    "sidecar",
    sidecarObjects({ labels: labels("kafka"), name: sidecarRuntime(settings).configMap, ...programs.sidecar }),
    ["namespace"],
  );

function nodeMetricsSpec({ settings, labels, programs: { reporter } }: PlatformContext) {
  const names = metricsConfigMapNames(settings, settings.names.brokers);
  const { include } = settings.monitoring.nodes;
  const objects = nodeMetricsObjects({ names, labels: labels("kafka"), reporter, include });
  return objects.length > 0 ? componentSpec("KafkaNodeMetrics", "node-metrics", objects, ["namespace"]) : undefined;
}

function tieredPluginSpec({ settings: { tieredStorage, names }, labels, programs: { fetcher } }: PlatformContext) {
  const objects = tieredPluginFetcherObjects(tieredStorage, {
    brokers: names.brokers,
    labels: labels("kafka"),
    code: fetcher.code,
  });
  return objects.length > 0 ? componentSpec("KafkaTieredPlugin", "tiered-plugin", objects, ["namespace"]) : undefined;
}

const agentSpec = ({ agentArgs }: PlatformContext) =>
  componentSpec("KafkaAgent", "agent", agentObjects(agentArgs), ["namespace", ...cluster.ACCESS_COMPONENT_IDS]);

function topicsSpec({ settings, steps, movesReplicas, topics: { objects } }: PlatformContext) {
  const isNew = steps.number === 1 && !movesReplicas && !migrationPhaseLayout(settings.coordination).ensemble;
  // Wait for the settle Job, because both Jobs may move replicas. Also, if a topic grows while its first partition is
  // being moved, the new partitions inherit that partition's temporary replica count.
  const settleDependency = isNew ? [] : ["settle"];
  return componentSpec("KafkaTopics", "topics", objects, [
    cluster.brokersReadyDependency(settings),
    "agent",
    ...settleDependency,
  ]);
}

function clientsSpec({ settings, labels, access }: PlatformContext) {
  const { connection, logins, saslEndpoint, ca, truststore } = access;
  const objects = clientConfigObjects({
    labels: labels("kafka"),
    name: settings.names.client,
    connection,
    logins,
    door: saslEndpoint,
    external: externalClientConfig(settings.externalAccess, settings.kafka.replicas),
    ca,
    truststore,
    topics: settings.topics.items.filter(({ state }) => state === "present").map(({ name }) => name),
    producer: settings.clients.producer,
    consumer: settings.clients.consumer,
    namespaces: allClientNamespaces(settings),
    teamLogins: teamSecretName(settings.names.brokers),
    platformNamespace: settings.namespace.name,
    deletionProtection: settings.deletionProtection,
  });
  return componentSpec("KafkaClients", "clients", objects, ["topics"]);
}

function cataloguesSpec({ settings, labels }: PlatformContext) {
  const selfServiceNames = selfServiceTeams(settings).map(({ name }) => name);
  const args = {
    labels: labels("kafka"),
    prefix: settings.names.brokers,
    catalogues: buildTeamCatalogues(settings),
    asking: selfServiceNames,
  };
  const objects = topicCatalogueObjects({ ...args, topics: settings.topics.items });
  return objects.length > 0 ? componentSpec("KafkaCatalogues", "catalogues", objects, ["namespace"]) : undefined;
}

function verifySpec({ settings, labels, topics: { files }, brokers, agent: runtime, access }: PlatformContext) {
  if (!settings.verify.enabled) return undefined;
  const { schemaRegistry, names } = settings;
  const objects = verifyObjects({
    labels: labels("kafka-agent"),
    name: names.verifyJob,
    ...verifyJobExpectations(settings),
    topicFiles: files,
    brokers,
    agent: { ...runtime, login: access.verifyLogin },
  });
  const registry = hasSchemasJob(settings) ? "schema-registry/schemas/register" : "schema-registry/pods";
  // The topics Job also creates the verify Job's user and its ACLs.
  const dependencies = ["topics", "settle", "volumes", ...(schemaRegistry.enabled ? [registry] : []), "connect"];
  return componentSpec("KafkaVerify", "verify", objects, dependencies);
}

const EMPTY_PROGRAMS: InClusterProgramBundles = {
  agent: { code: "", digest: "0".repeat(64) },
  sidecar: { code: "" },
  fetcher: { code: "" },
  reporter: "",
};

/** The rollout record of a new stack. It stands in for the real record outside a deployment. */
export const FIRST_ROLLOUT_RECORD: RolloutRecord = { format: 2, number: 1, begun: [], isNew: true };

/** Thrown when a component fails to generate its Kubernetes objects. */
export class ObjectGenerationError extends Error {
  constructor(cause: unknown) {
    super(`The stack's Kubernetes objects could not be generated from its settings: ${getErrorMessage(cause)}`, {
      cause,
    });
  }
}

/** The failure is cached too, because many rules request the objects of the same settings. */
const specsOrError = memoize((settings: Settings): ComponentSpec[] | ObjectGenerationError => {
  try {
    return platformComponentSpecs(createPlatformContext(settings, EMPTY_PROGRAMS, FIRST_ROLLOUT_RECORD));
  } catch (error) {
    return new ObjectGenerationError(error);
  }
});

/**
 * Returns the component specs for the rules, which check settings before a deployment. Values that only a deployment
 * knows are placeholders, because no rule depends on them.
 * @throws ObjectGenerationError if a component throws, for example on an unknown release of Kafka
 */
export function componentSpecsForSettings(settings: Settings): ComponentSpec[] {
  const objects = specsOrError(settings);
  if (objects instanceof ObjectGenerationError) throw objects;
  return objects;
}

/**
 * Calls `read`, which inspects the objects of the previously applied settings, and returns an empty list if they cannot
 * be generated. This release may be unable to describe the settings of an earlier release, and that must not block the
 * deployment that corrects them.
 */
export function ignoreObjectGenerationError<T>(read: () => T[]): T[] {
  try {
    return read();
  } catch (error) {
    if (error instanceof ObjectGenerationError) return [];
    throw error;
  }
}
