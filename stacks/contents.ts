/** All that a stack file asks for, as plain data. */

import { withAdditions } from "../components/additions/objects.ts";
import { agentObjects } from "../components/agent/objects.ts";
import { CLUSTER, clusterIdObjects } from "../components/brokers/clusterIdObjects.ts";
import { nodeMetricsObjects } from "../components/brokers/metricsObjects.ts";
import { sidecarObjects } from "../components/brokers/sidecarObjects.ts";
import { clientsObjects } from "../components/clients/objects.ts";
import { externalClients } from "../components/externalAccess/clientSettings.ts";
import { namespaceObjects } from "../components/namespace/objects.ts";
import { policiesObjects } from "../components/networkPolicies/objects.ts";
import { partPods } from "../components/parts.ts";
import { hasSchemasJob } from "../components/schemaRegistry/part.ts";
import type { Settings } from "../components/settings.ts";
import { type Group, group } from "../components/shared/objects.ts";
import { cataloguesObjects } from "../components/teams/cataloguesObjects.ts";
import { askingTeams } from "../components/teams/part.ts";
import { fetcherObjects } from "../components/tieredStorage/pods.ts";
import { verifyObjects } from "../components/verify/objects.ts";
import { teamSecret } from "../kafka/access/secrets.ts";
import { phaseFacts } from "../kafka/coordination.ts";
import { metricsMaps } from "../kafka/metrics.ts";
import { messageOf } from "../kafka/values/words.ts";
import { catalogues } from "./catalogues.ts";
import { clientNamespaces } from "./clientNamespaces.ts";
import * as cluster from "./cluster.ts";
import type { RolloutRecord } from "./lastUp/read.ts";
import { sidecarOf } from "./nodes.ts";
import { onceEach } from "./onceEach.ts";
import type { ClusterPrograms } from "./outputs.ts";
import { backupAheadOfChange, parts } from "./parts.ts";
import { type Stack, stackOf } from "./stack.ts";
import { verification } from "./verification.ts";

export const platformObjects = (stack: Stack): Group[] => withAdditions(ownObjects(stack), stack.settings);

/** In the order of an `up`: each comes after those that it names, as far as the stack has them. */
const ownObjects = (stack: Stack): Group[] =>
  [
    namespace(stack),
    networkPolicies(stack),
    clusterId(stack),
    // Certificates, logins and users.
    ...stack.access.groups,
    sidecar(stack),
    nodeMetrics(stack),
    tieredPlugin(stack),
    agent(stack),
    // A Job checks that the cluster is healthy enough for the change. An `up` that it stops has touched no pod.
    cluster.preflight(stack),
    backupAheadOfChange(stack),
    // ZooKeeper, controllers and brokers, each once the one before is ready.
    cluster.zookeeper(stack),
    cluster.controllers(stack),
    cluster.wayBack(stack),
    cluster.volumes(stack),
    cluster.brokers(stack),
    cluster.wayOn(stack),
    cluster.renewals(stack),
    // A Job waits until replicas are in sync, spreads partitions and elects preferred leaders.
    cluster.settle(stack),
    cluster.voters(stack),
    // Topics, ACLs, quotas and passwords.
    topics(stack),
    clients(stack),
    teamCatalogues(stack),
    // Schema Registry, Connect and the other components beside the brokers.
    ...parts(stack),
    verify(stack),
  ].filter((one) => one !== undefined);

const namespace = ({ settings, labels }: Stack) =>
  group(
    "KafkaNamespace",
    "namespace",
    namespaceObjects({
      ...settings.namespace,
      labels: labels("kafka"),
      deletionProtection: settings.deletionProtection,
    }),
    ["steps"],
  );

/** Before the pods: none is open for a while, and none waits for a flow that is still to be let in. */
const networkPolicies = ({ settings, labels }: Stack) =>
  settings.security.networkPolicies
    ? group(
        "KafkaNetworkPolicies",
        "network-policies",
        policiesObjects({ ...settings, parts: partPods(settings) }, labels("kafka")),
        ["namespace"],
      )
    : undefined;

const clusterId = ({ settings }: Stack) => group("KafkaClusterId", CLUSTER, clusterIdObjects(settings));

const sidecar = ({ settings, labels, programs }: Stack) =>
  group(
    "KafkaSidecar",
    "sidecar",
    sidecarObjects({ labels: labels("kafka"), name: sidecarOf(settings).configMap, ...programs.sidecar }),
    ["namespace"],
  );

function nodeMetrics({ settings, labels, programs: { reporter } }: Stack) {
  const names = metricsMaps(settings, settings.names.brokers);
  const { include } = settings.monitoring.nodes;
  const objects = nodeMetricsObjects({ names, labels: labels("kafka"), reporter, include });
  return objects.length > 0 ? group("KafkaNodeMetrics", "node-metrics", objects, ["namespace"]) : undefined;
}

function tieredPlugin({ settings: { tieredStorage, names }, labels, programs: { fetcher } }: Stack) {
  const objects = fetcherObjects(tieredStorage, {
    brokers: names.brokers,
    labels: labels("kafka"),
    code: fetcher.code,
  });
  return objects.length > 0 ? group("KafkaTieredPlugin", "tiered-plugin", objects, ["namespace"]) : undefined;
}

const agent = ({ agentArgs }: Stack) =>
  group("KafkaAgent", "agent", agentObjects(agentArgs), ["namespace", ...cluster.ACCESS]);

function topics({ settings, steps, movesReplicas, topics: { objects } }: Stack) {
  const isNew = steps.number === 1 && !movesReplicas && !phaseFacts(settings.coordination).ensemble;
  // Both may move replicas; and a topic that is grown while its first partition moves gets as many replicas as that has meanwhile.
  const settled = isNew ? [] : ["settle"];
  return group("KafkaTopics", "topics", objects, [cluster.migrated(settings), "agent", ...settled]);
}

function clients({ settings, labels, access }: Stack) {
  const { connection, logins, saslEndpoint, ca, truststore } = access;
  const objects = clientsObjects({
    labels: labels("kafka"),
    name: settings.names.client,
    connection,
    logins,
    door: saslEndpoint,
    external: externalClients(settings.externalAccess, settings.kafka.replicas),
    ca,
    truststore,
    topics: settings.topics.items.filter(({ state }) => state === "present").map(({ name }) => name),
    producer: settings.clients.producer,
    consumer: settings.clients.consumer,
    namespaces: clientNamespaces(settings),
    teamLogins: teamSecret(settings.names.brokers),
    platformNamespace: settings.namespace.name,
    deletionProtection: settings.deletionProtection,
  });
  return group("KafkaClients", "clients", objects, ["topics"]);
}

function teamCatalogues({ settings, labels }: Stack) {
  const asking = askingTeams(settings).map(({ name }) => name);
  const all = { labels: labels("kafka"), prefix: settings.names.brokers, catalogues: catalogues(settings), asking };
  const objects = cataloguesObjects({ ...all, topics: settings.topics.items });
  return objects.length > 0 ? group("KafkaCatalogues", "catalogues", objects, ["namespace"]) : undefined;
}

function verify({ settings, labels, topics: { files }, brokers, agent: runtime, access }: Stack) {
  if (!settings.verify.enabled) return undefined;
  const { schemaRegistry, names } = settings;
  const objects = verifyObjects({
    labels: labels("kafka-agent"),
    name: names.verifyJob,
    ...verification(settings),
    topicFiles: files,
    brokers,
    agent: { ...runtime, login: access.verifyLogin },
  });
  const registry = hasSchemasJob(settings) ? "schema-registry/schemas/register" : "schema-registry/pods";
  // The Job of the topics brings the login and its rights too.
  const after = ["topics", "settle", "volumes", ...(schemaRegistry.enabled ? [registry] : []), "connect"];
  return group("KafkaVerify", "verify", objects, after);
}

const NO_PROGRAMS: ClusterPrograms = {
  agent: { code: "", digest: "0".repeat(64) },
  sidecar: { code: "" },
  fetcher: { code: "" },
  reporter: "",
};

/** What an `up` knows of itself where there is none. */
export const FIRST_UP: RolloutRecord = { format: 2, number: 1, begun: [], isNew: true };

/** A component has thrown while it described its objects. */
export class ObjectsError extends Error {
  constructor(cause: unknown) {
    super(`The stack's Kubernetes objects could not be generated from its settings: ${messageOf(cause)}`, { cause });
  }
}

/** The failure is remembered too, because many rules ask for the objects of the same settings. */
const objectsOrError = onceEach((settings: Settings): Group[] | ObjectsError => {
  try {
    return platformObjects(stackOf(settings, NO_PROGRAMS, FIRST_UP));
  } catch (error) {
    return new ObjectsError(error);
  }
});

/**
 * The objects for rules, which check settings before a deployment. Values that only a deployment knows make no difference to them.
 * @throws ObjectsError if a component throws, for example on an unknown release of Kafka
 */
export function objectsOf(settings: Settings): Group[] {
  const objects = objectsOrError(settings);
  if (objects instanceof ObjectsError) throw objects;
  return objects;
}

/**
 * Reads from the objects of the settings that were applied last. This release may be unable to describe the settings of an earlier
 * release, and that must not block the deployment that corrects them.
 */
export function fromPreviousObjects<T>(read: () => T[]): T[] {
  try {
    return read();
  } catch (error) {
    if (error instanceof ObjectsError) return [];
    throw error;
  }
}
