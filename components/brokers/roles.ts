/** Pure functions that derive the arguments of the broker and controller StatefulSets, and the brokers' addresses. */

import { platformSecretNames } from "../../kafka/access/secrets.ts";
import { listBrokers } from "../../kafka/brokers/brokers.ts";
import { migrationPhaseLayout } from "../../kafka/coordination.ts";
import { nodeListeners, serviceHostname } from "../../kafka/listeners.ts";
import { firstNodeId, isDynamicQuorum, listQuorumVoters, type QuorumVoter } from "../../kafka/quorum.ts";
import { trustsCompanyCa } from "../../kafka/security/clientCertificateAuth.ts";
import { listOwnCertificates } from "../../kafka/security/listenerCertificates.ts";
import { buildListenerSets, initialScramUsers, usesSasl, usesTls } from "../../kafka/security/modes.ts";
import { tokenKeySources } from "../../kafka/security/tokens.ts";
import { listClientTrustStores } from "../certificates/clientCas.ts";
import { nodeCertificateRefs } from "../certificates/objects.ts";
import { externalBrokerPort } from "../externalAccess/listener.ts";
import { appSelector } from "../shared/labels.ts";
import { zoneLimitFor } from "../shared/scheduling/zoneLimit.ts";
import { votersConfigMapName } from "../shared/statefulSets.ts";
import { tieredStoragePodParts } from "../tieredStorage/pods.ts";
import { zookeeperConnection } from "../zookeeper/zookeeperConnection.ts";
import type { KafkaClusterSpec } from "./cluster.ts";
import { adminConfigFiles } from "./config/adminProperties.ts";
import {
  brokerProperties,
  brokerRole,
  controllerCoordinationMode,
  controllerProperties,
} from "./config/serverProperties.ts";
import { nodeMetricsConfig } from "./metricsObjects.ts";
import type { KafkaNodeSetArgs } from "./nodeSetArgs.ts";
import type { BrokerNodeSetInput, NodeSetInput } from "./nodeSetInput.ts";

/** A controller stops within seconds once it is allowed to. Half of this time is for waiting at the stop gate. */
const CONTROLLER_GRACE_MS = 120_000;
/** Controllers store only metadata, so they have no topic logs to recover. */
const CONTROLLER_STARTUP_MS = 300_000;

/** Returns the StatefulSet arguments for the default pool of brokers, or for combined nodes. */
export function brokerNodeSetArgs(args: BrokerNodeSetInput): KafkaNodeSetArgs {
  const { cluster } = args;
  const { externalAccess, rackAwareness } = cluster;
  const zones = rackAwareness.zones.length > 0 ? rackAwareness.zones : "node";
  return {
    ...cluster.kafka,
    node: migrationPhaseLayout(cluster.coordination).brokers,
    zookeeper: zookeeperConnection(cluster),
    name: cluster.names.brokers,
    voters: votersConfigMapName(cluster.names.brokers),
    firstVoters: brokerRole(cluster) === "combined" ? initialVoters(args) : undefined,
    headless: cluster.names.headless,
    nodeIdBase: firstNodeId("brokers"),
    kind: "broker",
    labels: args.labels,
    selector: appSelector("kafka"),
    properties: brokerProperties(cluster),
    admin: adminConfigFiles(cluster, brokerRole(cluster)),
    listeners: nodeListeners(brokerRole(cluster), buildListenerSets(cluster)),
    resources: args.resources,
    scheduling: args.scheduling,
    zoneLimit: zoneLimitFor(rackAwareness, brokerRole(cluster) === "combined" ? cluster.kafka.replicas : 0),
    logFormat: cluster.logging?.format,
    sidecar: args.sidecar,
    metrics: nodeMetricsConfig(cluster, cluster.names.brokers),
    tiered: tieredStoragePodParts(cluster.tieredStorage, {
      name: cluster.names.brokers,
      resources: args.resources,
      agent: args.zoneReader,
      logFormat: cluster.logging?.format,
    }),
    ...nodeSecrets(cluster, cluster.names.brokers),
    listenerCertificates: usesTls(cluster) ? listOwnCertificates(cluster) : [],
    clientTrustStores: usesTls(cluster) ? listClientTrustStores(cluster) : [],
    subjectPrincipals: trustsCompanyCa(cluster.listeners),
    tokens: usesSasl(cluster) ? tokenKeySources(cluster.security.tokens) : undefined,
    ...(externalAccess.enabled && externalAccess.type === "nodePort"
      ? { externalPortBase: externalBrokerPort(externalAccess, 0) }
      : {}),
    ...(externalAccess.enabled && externalAccess.hostTemplate === null
      ? { externalHosts: externalAccess.addresses.brokers }
      : {}),
    ...(rackAwareness.enabled ? { zones, zoneReader: args.zoneReader } : {}),
  };
}

/** Returns the StatefulSet arguments for the dedicated controllers. */
export function controllerNodeSetArgs(args: NodeSetInput): KafkaNodeSetArgs {
  const { kafka, controllers, names } = args.cluster;
  return {
    name: names.controllers,
    voters: votersConfigMapName(names.brokers),
    firstVoters: initialVoters(args),
    headless: names.controllersHeadless,
    replicas: migrationPhaseLayout(args.cluster.coordination).controllers === "stopped" ? 0 : controllers.replicas,
    nodeIdBase: firstNodeId("controllers"),
    kind: "ensemble",
    node: controllerCoordinationMode(args.cluster),
    zookeeper: zookeeperConnection(args.cluster),
    labels: args.labels,
    selector: appSelector("kafka-controller"),
    distribution: kafka.distribution,
    version: kafka.version,
    metadataVersion: kafka.metadataVersion,
    image: kafka.image,
    properties: controllerProperties(args.cluster),
    admin: adminConfigFiles(args.cluster, "controller"),
    listeners: nodeListeners("controller", buildListenerSets(args.cluster)),
    heap: controllers.heap,
    jvmOptions: controllers.jvmOptions,
    logLevels: kafka.logLevels,
    logFormat: args.cluster.logging?.format,
    resources: args.resources,
    storage: controllers.storage,
    scheduling: args.scheduling,
    zoneLimit: zoneLimitFor(args.cluster.rackAwareness, controllers.replicas),
    terminationGrace: CONTROLLER_GRACE_MS,
    startupBudget: CONTROLLER_STARTUP_MS,
    sidecar: args.sidecar,
    metrics: nodeMetricsConfig(args.cluster, names.brokers),
    ...nodeSecrets(args.cluster, names.controllers),
    // Controllers authorize the requests that brokers forward, so their audit log has the clients' principals too.
    subjectPrincipals: trustsCompanyCa(args.cluster.listeners),
  };
}

function initialVoters({ cluster, firstVoters: ids }: NodeSetInput): QuorumVoter[] | undefined {
  if (!isDynamicQuorum(cluster)) return undefined;
  return listQuorumVoters(cluster).filter(({ id }) => ids === undefined || ids.includes(id));
}

const nodeSecrets = (
  cluster: KafkaClusterSpec,
  setName: string,
): Pick<KafkaNodeSetArgs, "secret" | "initialScramUsers" | "certificate"> => ({
  ...(usesSasl(cluster)
    ? { secret: platformSecretNames(cluster.names.brokers).nodes, initialScramUsers: initialScramUsers(cluster) }
    : {}),
  ...(usesTls(cluster)
    ? { certificate: nodeCertificateRefs(setName, cluster.names.brokers, cluster.certificates) }
    : {}),
});

/**
 * Returns the comma-separated `host:port` addresses of all brokers. Clients should use this list.
 * @param port defaults to the port of the active client listener
 */
export function brokerAddresses(cluster: KafkaClusterSpec, port = cluster.listeners.client.port): string {
  return listBrokers(cluster)
    .map(({ host }) => `${host}:${port}`)
    .join(",");
}

/**
 * Returns the `host:port` address of the bootstrap Service.
 * @param port defaults to the port of the active client listener
 */
export function bootstrapAddress(
  { names, namespace, listeners }: KafkaClusterSpec & { readonly names: { readonly bootstrap: string } },
  port = listeners.client.port,
): string {
  return `${serviceHostname(names.bootstrap, namespace)}:${port}`;
}
