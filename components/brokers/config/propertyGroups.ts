/** The groups of server.properties, each a function of the settings. Which node has which: serverProperties.ts. */
import { brokerKey } from "../../../kafka/catalogue/catalogue.ts";
import type { CoordinationInput, NodeCoordination } from "../../../kafka/coordination.ts";
import { type NodeRole, PLACEHOLDERS } from "../../../kafka/listeners.ts";
import { type MetricsInput, withReporter } from "../../../kafka/metrics.ts";
import { ownedBrokerKey } from "../../../kafka/ownedKeys.ts";
import { dataDirectories, NODE_PATHS } from "../../../kafka/paths.ts";
import type { Property, PropertyGroup } from "../../../kafka/properties.ts";
import { bootstrapControllers, isDynamic, type QuorumInput, quorumVoters } from "../../../kafka/quorum.ts";
import { REQUEST_LIMIT, type RecordSizes, requestLimit } from "../../../kafka/recordSizes.ts";
import type { SecurityInput } from "../../../kafka/security/modes.ts";
import { segmentTime, statedRoll } from "../../../kafka/segments.ts";
import { cpuCores, quantityBytes } from "../../../kafka/values/units.ts";
import type { ExternalAccess } from "../../externalAccess/listener.ts";
import { usesEnsembleTls } from "../../zookeeper/ensembleTls.ts";
import { type EnsembleInput, zookeeperConnect } from "../../zookeeper/zookeeper.ts";
import { clientTls } from "../../zookeeper/zookeeperTls.ts";

/** What the properties follow from; {@link Settings} fits. Durations in milliseconds, -1 is unlimited. */
export interface PropertiesInput extends QuorumInput, SecurityInput, MetricsInput {
  readonly rackAwareness: { readonly enabled: boolean };
  readonly coordination: CoordinationInput & QuorumInput["coordination"];
  readonly zookeeper: EnsembleInput["zookeeper"];
  readonly names: QuorumInput["names"] & EnsembleInput["names"];
  readonly externalAccess: ExternalAccess;
  readonly kafka: {
    readonly version: string;
    readonly replicas: number;
    readonly networkThreads: number;
    readonly ioThreads: number;
    readonly compression: string;
    readonly autoCreateTopics: boolean;
    readonly defaultPartitions: number;
    readonly replicationFactor: number;
    readonly minInSyncReplicas: number;
    readonly retention: number;
    /** A size per partition, or `unlimited`. */
    readonly retentionBytes: string;
    readonly resources: {
      readonly requests: { readonly cpu: string };
      readonly limits: { readonly cpu?: string | undefined };
    };
    readonly config: Readonly<Record<string, string>>;
  };
  /** Default none. */
  readonly topics?: RecordSizes["topics"];
}

/** Replication as far as the brokers reach: with one broker everything is 1, and minISR leaves room for one to be down. */
export function replication(kafka: PropertiesInput["kafka"]): { factor: number; minInSync: number } {
  const factor = Math.min(kafka.replicationFactor, kafka.replicas);
  return { factor, minInSync: Math.min(kafka.minInSyncReplicas, Math.max(1, factor - 1)) };
}

export function identity(role: NodeRole, node: NodeCoordination): PropertyGroup {
  const why = "Identity: the init script puts in the id and the name of each pod.";
  if (node.startsWith("zookeeper")) return { why, entries: [["broker.id", PLACEHOLDERS.nodeId]] };
  return {
    why,
    entries: [
      ["node.id", PLACEHOLDERS.nodeId],
      ["process.roles", role === "combined" ? "broker,controller" : role],
    ],
  };
}

export function quorum(input: QuorumInput): PropertyGroup {
  if (isDynamic(input))
    return {
      why: "Quorum: the metadata log knows its voters; these are asked for it first.",
      entries: [
        ["controller.quorum.bootstrap.servers", bootstrapControllers(input)],
        ["controller.quorum.fetch.timeout.ms", "2000"],
      ],
    };
  return {
    why: "Quorum: a fixed set of voters by pod name, which resolves before a pod is ready.",
    entries: [
      ["controller.quorum.voters", quorumVoters(input)],
      ["controller.quorum.fetch.timeout.ms", "2000"],
    ],
  };
}

/** Brokers in other zones than their replicas' leader may serve consumers that are closer to them (KIP-392). */
export function rack({ rackAwareness }: PropertiesInput): PropertyGroup {
  return {
    why: "Rack: replicas are spread over zones, and a consumer that names its client.rack reads from its own.",
    entries: rackAwareness.enabled
      ? [
          ["broker.rack", PLACEHOLDERS.zone],
          ["replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector"],
        ]
      : [],
  };
}

/** @param migrating whether the node takes part in the copying of metadata to the quorum */
export function zookeeper(input: PropertiesInput, migrating: boolean): PropertyGroup {
  return {
    why: "ZooKeeper: every member of the ensemble by pod name, and time for the first of them to come up.",
    entries: [
      ["zookeeper.connect", zookeeperConnect(input)],
      ["zookeeper.session.timeout.ms", "18000"],
      ["zookeeper.connection.timeout.ms", "60000"],
      ...(usesEnsembleTls(input) ? clientTls(NODE_PATHS) : []),
      ...(migrating ? [["zookeeper.metadata.migration.enable", "true"] as const] : []),
    ],
  };
}

/** @param metadata whether the node keeps the metadata log too */
export function storage(metadata = true): PropertyGroup {
  const directories = dataDirectories();
  return {
    why: "Storage: sub-directories of the volume, so that lost+found is not taken for a partition.",
    entries: [
      ["log.dirs", directories.log],
      ...(metadata ? [["metadata.log.dir", directories.metadata] as const] : []),
    ],
  };
}

/** @param decides whether this node settles how many replicas a topic gets that does not say */
export function durability({ kafka }: PropertiesInput, decides: boolean): PropertyGroup {
  const { factor, minInSync } = replication(kafka);
  return {
    why: "Durability: an acknowledged record survives the loss of a broker.",
    entries: [
      ...(decides ? [["default.replication.factor", String(factor)] as const] : []),
      ["min.insync.replicas", String(minInSync)],
      ["unclean.leader.election.enable", "false"],
    ],
  };
}

/** @param decides whether this node settles how many partitions a topic gets that does not say */
export function topicDefaults({ kafka }: PropertiesInput, decides: boolean): PropertyGroup {
  const bytes = kafka.retentionBytes === "unlimited" ? -1 : Math.floor(quantityBytes(kafka.retentionBytes) ?? -1);
  return {
    why: "Topics that do not say otherwise.",
    entries: [
      ...(decides ? [["num.partitions", String(kafka.defaultPartitions)] as const] : []),
      ["compression.type", kafka.compression],
      ["log.retention.ms", String(kafka.retention)],
      // It would win over log.roll.hours. Always stated else: running brokers do not find back to a default of another name.
      ...(statedRoll(kafka.config) ? [] : [["log.roll.ms", String(segmentTime(kafka.retention))] as const]),
      ["log.retention.bytes", String(bytes)],
      ["auto.create.topics.enable", String(kafka.autoCreateTopics)],
      ["delete.topic.enable", "true"],
    ],
  };
}

export function balance({ kafka }: PropertiesInput): PropertyGroup {
  const share: Property = ["leader.imbalance.per.broker.percentage", "10"];
  return {
    why: "Balance: leadership returns to the preferred replicas after a roll.",
    entries: [
      ["auto.leader.rebalance.enable", "true"],
      ["leader.imbalance.check.interval.seconds", "300"],
      // Gone with 4.0: KRaft moves every partition back, whatever their share.
      ...(brokerKey(kafka.version, share[0]) ? [share] : []),
    ],
  };
}

/**
 * A group that is away for longer begins anew, by default at the newest record, and skips what its topics still hold. Kafka's seven
 * days are less than many keep.
 */
const OFFSETS_DAYS = 90;

export function internalTopics({ kafka }: PropertiesInput): PropertyGroup {
  const { factor, minInSync } = replication(kafka);
  const share = "share.coordinator.state.topic";
  const entries: Property[] = [
    ["offsets.topic.replication.factor", String(factor)],
    ["offsets.retention.minutes", String(OFFSETS_DAYS * 24 * 60)],
    ["transaction.state.log.replication.factor", String(factor)],
    ["transaction.state.log.min.isr", String(minInSync)],
  ];
  if (brokerKey(kafka.version, `${share}.replication.factor`))
    entries.push([`${share}.replication.factor`, String(factor)], [`${share}.min.isr`, String(minInSync)]);
  return { why: "Internal topics are as safe as the others, as far as the number of brokers allows.", entries };
}

export function threads({ kafka }: PropertiesInput): PropertyGroup {
  const cores = cpuCores(kafka.resources.limits.cpu ?? kafka.resources.requests.cpu) ?? 1;
  return {
    why: "Threads of the request path, and those that read logs in parallel after a crash.",
    entries: [
      ["num.network.threads", String(kafka.networkThreads)],
      ["num.io.threads", String(kafka.ioThreads)],
      ["num.recovery.threads.per.data.dir", String(Math.max(4, Math.ceil(cores)))],
    ],
  };
}

export function sockets(input: PropertiesInput): PropertyGroup {
  return {
    why: "Socket buffers at Kafka's defaults, written out as the place to tune them.",
    entries: [
      ["socket.send.buffer.bytes", "102400"],
      ["socket.receive.buffer.bytes", "102400"],
      [REQUEST_LIMIT, String(requestLimit(input))],
      ["replica.socket.receive.buffer.bytes", "65536"],
    ],
  };
}

export function stopAndStart(): PropertyGroup {
  return {
    why: "Leaders move away before a stop; a start waits for the quorum, as controllers may still pull their image.",
    entries: [
      ["controlled.shutdown.enable", "true"],
      ["initial.broker.registration.timeout.ms", "300000"],
    ],
  };
}

export function ownConfig(input: PropertiesInput): PropertyGroup {
  const allowed = Object.entries(input.kafka.config)
    .filter(([key]) => ownedBrokerKey(key) === undefined)
    .map((property) => withReporter(input, property));
  return { why: "kafka.config of the stack file.", entries: allowed.sort(([a], [b]) => (a < b ? -1 : 1)) };
}
