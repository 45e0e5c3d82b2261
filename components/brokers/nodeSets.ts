/** Which sets of Kafka nodes a cluster has: their arguments, as pure functions, and what tells that pods will change. */
import { platformSecrets } from "../../kafka/access/secrets.ts";
import { phaseFacts } from "../../kafka/coordination.ts";
import { nodeListeners, podHost, serviceHost } from "../../kafka/listeners.ts";
import { isDynamic, nodeIdBase, type Voter, voters } from "../../kafka/quorum.ts";
import { encrypts, initialScramUsers, listenerSets, logsIn } from "../../kafka/security/modes.ts";
import { keySources } from "../../kafka/security/tokens.ts";
import { nodeCertificate } from "../certificates/objects.ts";
import { outsideCertificate } from "../externalAccess/certificate.ts";
import { externalPort } from "../externalAccess/listener.ts";
import { type Labels, selector } from "../shared/labels.ts";
import { votersName } from "../shared/statefulSets.ts";
import { tieredPods } from "../tieredStorage/pods.ts";
import { zookeeperAccess } from "../zookeeper/zookeeperStorage.ts";
import type { KafkaBrokersArgs, KafkaControllersArgs } from "./args.ts";
import type { ClusterShape } from "./cluster.ts";
import { adminFiles } from "./config/adminProperties.ts";
import {
  brokerProperties,
  brokerRole,
  controllerCoordination,
  controllerProperties,
} from "./config/serverProperties.ts";
import { nodeMetrics } from "./metricsObjects.ts";
import type { NodeSetArgs } from "./nodeSetArgs.ts";

/** Controllers stop in seconds, once they may: half of it is for waiting. Milliseconds. */
const TERMINATION_GRACE = 120_000;
/** They hold metadata alone: there is no log of records to recover. Milliseconds. */
const STARTUP_BUDGET = 300_000;

type Of<Args> = Pick<
  Args,
  Extract<keyof Args, "cluster" | "firstVoters" | "resources" | "scheduling" | "sidecar" | "zoneReader">
> & {
  readonly labels: Labels;
};

/** The brokers, or the combined nodes. */
export function brokerNodes(args: Of<KafkaBrokersArgs>): NodeSetArgs {
  const { cluster } = args;
  const { externalAccess, rackAwareness } = cluster;
  const zones = rackAwareness.zones.length > 0 ? rackAwareness.zones : "node";
  return {
    ...cluster.kafka,
    node: phaseFacts(cluster.coordination).brokers,
    zookeeper: zookeeperAccess(cluster),
    name: cluster.names.brokers,
    voters: votersName(cluster.names.brokers),
    firstVoters: brokerRole(cluster) === "combined" ? firstVoters(args) : undefined,
    headless: cluster.names.headless,
    nodeIdBase: nodeIdBase("brokers"),
    kind: "broker",
    labels: args.labels,
    selector: selector("kafka"),
    properties: brokerProperties(cluster),
    admin: adminFiles(cluster, brokerRole(cluster)),
    listeners: nodeListeners(brokerRole(cluster), listenerSets(cluster)),
    resources: args.resources,
    scheduling: args.scheduling,
    sidecar: args.sidecar,
    metrics: nodeMetrics(cluster, cluster.names.brokers),
    tiered: tieredPods(cluster.tieredStorage, {
      name: cluster.names.brokers,
      resources: args.resources,
      agent: args.zoneReader,
    }),
    ...nodeSecrets(cluster, cluster.names.brokers, outsideCertificate(cluster)),
    tokens: logsIn(cluster) ? keySources(cluster.security.tokens) : undefined,
    ...(externalAccess.enabled && externalAccess.type === "nodePort"
      ? { externalPortBase: externalPort(externalAccess, 0) }
      : {}),
    ...(externalAccess.enabled && externalAccess.hostTemplate === null
      ? { externalHosts: externalAccess.addresses.brokers }
      : {}),
    ...(rackAwareness.enabled ? { zones, zoneReader: args.zoneReader } : {}),
  };
}

/** The dedicated controllers. */
export function controllerNodes(args: Of<KafkaControllersArgs>): NodeSetArgs {
  const { kafka, controllers, names } = args.cluster;
  return {
    name: names.controllers,
    voters: votersName(names.brokers),
    firstVoters: firstVoters(args),
    headless: names.controllersHeadless,
    replicas: phaseFacts(args.cluster.coordination).controllers === "stopped" ? 0 : controllers.replicas,
    nodeIdBase: nodeIdBase("controllers"),
    kind: "ensemble",
    node: controllerCoordination(args.cluster),
    zookeeper: zookeeperAccess(args.cluster),
    labels: args.labels,
    selector: selector("kafka-controller"),
    distribution: kafka.distribution,
    version: kafka.version,
    metadataVersion: kafka.metadataVersion,
    image: kafka.image,
    properties: controllerProperties(args.cluster),
    admin: adminFiles(args.cluster, "controller"),
    listeners: nodeListeners("controller", listenerSets(args.cluster)),
    heap: controllers.heap,
    jvmOptions: controllers.jvmOptions,
    resources: args.resources,
    storage: controllers.storage,
    scheduling: args.scheduling,
    terminationGrace: TERMINATION_GRACE,
    startupBudget: STARTUP_BUDGET,
    sidecar: args.sidecar,
    metrics: nodeMetrics(args.cluster, names.brokers),
    ...nodeSecrets(args.cluster, names.controllers),
  };
}

function firstVoters({
  cluster,
  firstVoters: ids,
}: Pick<KafkaControllersArgs, "cluster" | "firstVoters">): Voter[] | undefined {
  if (!isDynamic(cluster)) return undefined;
  return voters(cluster).filter(({ id }) => ids === undefined || ids.includes(id));
}

const nodeSecrets = (
  cluster: ClusterShape,
  set: string,
  outside?: string,
): Pick<NodeSetArgs, "secret" | "initialScramUsers" | "certificate"> => ({
  ...(logsIn(cluster)
    ? { secret: platformSecrets(cluster.names.brokers).nodes, initialScramUsers: initialScramUsers(cluster) }
    : {}),
  ...(encrypts(cluster)
    ? {
        certificate: {
          ...nodeCertificate(set, cluster.names.brokers, cluster.certificates),
          ...(outside && { outside }),
        },
      }
    : {}),
});

/**
 * Every broker, `host:port` separated by commas: what clients should be given.
 * @param port default that of the client listener in use
 */
export function brokerAddresses(cluster: ClusterShape, port = cluster.listeners.client.port): string {
  const { names, namespace, kafka } = cluster;
  const hosts = Array.from({ length: kafka.replicas }, (_, ordinal) =>
    podHost(`${names.brokers}-${ordinal}`, names.headless, namespace),
  );
  return hosts.map((host) => `${host}:${port}`).join(",");
}

/**
 * The client Service, `host:port`.
 * @param port default that of the client listener in use
 */
export function bootstrapAddress(
  { names, namespace, listeners }: ClusterShape & { readonly names: { readonly bootstrap: string } },
  port = listeners.client.port,
): string {
  return `${serviceHost(names.bootstrap, namespace)}:${port}`;
}
