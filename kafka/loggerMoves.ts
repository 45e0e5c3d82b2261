/**
 * Lists the loggers that moved or disappeared in each Kafka line, because a level for such a name silently has no effect.
 * A logger has the name of its class, and Kafka is moving its classes from `kafka` to `org.apache.kafka`.
 * kafka/catalogue/generate.ts checks the table against Kafka's jars.
 */
import { type CoordinationMode, findKafkaVersionInfo, KAFKA_VERSION_LINES, type KafkaVersionLine } from "./versions.ts";

export interface LoggerMove {
  /** The first supported line in which nothing logs under the name. */
  readonly line: KafkaVersionLine;
  /** A package or a class. */
  readonly from: string;
  /** The logger that writes these messages instead, if there is one. */
  readonly to?: string;
  /** Set if the jars still have classes under the name, none of which logs there. */
  readonly hasLeftovers?: true;
  /** Set if only a broker with ZooKeeper runs the code, so that the logger is silent with KRaft in any line. */
  readonly needsZooKeeper?: true;
}

type LineMove = Omit<LoggerMove, "line">;

const APACHE = "org.apache.kafka";
const STORAGE = `${APACHE}.storage.internals.log`;
const GROUPS = `${APACHE}.coordinator.group`;

const moved = (from: string, to: string, ...classes: string[]): LineMove[] =>
  classes.map((name) => ({ from: `${from}.${name}`, to: `${to}.${name}` }));
const removed = (parent: string, ...names: string[]): LineMove[] =>
  names.map((name) => ({ from: `${parent}.${name}` }));

const ZOOKEEPER_LOGGERS: readonly LineMove[] = [
  { from: "kafka.controller", to: `${APACHE}.controller`, hasLeftovers: true },
  { from: "kafka.security.authorizer", to: `${APACHE}.metadata.authorizer` },
  { from: "kafka.server.KafkaServer", to: "kafka.server.BrokerServer" },
  { from: "kafka.server.metadata.ZkMetadataCache", to: "kafka.server.metadata.KRaftMetadataCache" },
  ...removed("kafka", "zk", "zookeeper", "migration", "common.ZkNodeChangeNotificationListener"),
  ...removed("kafka.server", "ZkAdminManager", "ZkAlterPartitionManager", "ZkConfigManager"),
  ...removed("kafka.server", "FinalizedFeatureChangeListener", "DelegationTokenManagerZk"),
  ...removed("kafka.coordinator.transaction", "ZkProducerIdManager"),
  ...removed("org.apache", "zookeeper", "kafka.metadata.migration"),
];

const MOVES_BY_LINE: Readonly<Partial<Record<KafkaVersionLine, readonly LineMove[]>>> = {
  // These names are from older releases, and live on in the log4j files that people copy.
  "3.9": [
    ...removed("kafka", "producer", "perf", "client"),
    { from: "org.I0Itec.zkclient" },
    { from: "kafka.security.auth", to: "kafka.security.authorizer" },
    { from: "kafka.log.Log", to: "kafka.log.UnifiedLog" },
    { from: "kafka.server.epoch", to: `${APACHE}.storage.internals.epoch` },
    { from: "kafka.server.BrokerToControllerRequestThread", to: "kafka.server.NodeToControllerRequestThread" },
    ...moved("kafka.log", STORAGE, "LogSegment", "OffsetIndex", "ProducerStateManager"),
  ],
  "4.0": [
    ...ZOOKEEPER_LOGGERS.map((move): LineMove => ({ ...move, needsZooKeeper: true })),
    { from: "kafka.security", to: `${APACHE}.metadata.authorizer` },
    { from: "kafka.log.remote.quota", to: `${APACHE}.server.log.remote.quota` },
    { from: `${GROUPS}.runtime`, to: `${APACHE}.coordinator.common.runtime` },
    ...moved("kafka.coordinator.transaction", `${APACHE}.coordinator.transaction`, "RPCProducerIdManager"),
    ...moved("kafka.log", STORAGE, "LocalLog", "LogLoader"),
    ...moved("kafka.server", `${APACHE}.server`, "BrokerFeatures", "DelayedActionQueue"),
    ...moved("kafka.server", `${APACHE}.server.purgatory`, "DelayedOperationPurgatory"),
    ...moved("kafka.server", `${APACHE}.server.quota`, "ThrottledChannel"),
    ...moved("kafka.server", `${APACHE}.storage.log.metrics`, "BrokerTopicStats"),
    ...moved("kafka.server.share", `${APACHE}.server.share.context`, "FinalContext", "ShareSessionContext"),
    ...removed("kafka.server", "DelayedCreatePartitions", "DelayedDeleteTopics", "IpConfigHandler"),
    ...removed("kafka", "network.ControlPlaneAcceptor", "utils.ReplicationUtils", "tools.MirrorMaker"),
  ],
  "4.1": [
    { from: "kafka.log.remote", to: `${APACHE}.server.log.remote` },
    { from: "kafka.coordinator.group.GroupCoordinator", to: GROUPS },
    { from: "kafka.coordinator.group.GroupMetadata", to: GROUPS },
    ...moved("kafka.coordinator.group", GROUPS, "GroupMetadataManager"),
    ...moved("kafka.cluster", `${APACHE}.server.replica`, "Replica"),
    ...moved("kafka.log", STORAGE, "Cleaner", "LogCleaner", "LogCleanerManager", "UnifiedLog"),
    ...moved("kafka.log.remote", `${APACHE}.server.log.remote.storage`, "RemoteLogManager", "RemoteLogReader"),
    ...moved("kafka.server", `${APACHE}.server.config`, "DynamicProducerStateManagerConfig"),
    ...moved("kafka.server", `${APACHE}.server.purgatory`, "DelayedDeleteRecords", "DelayedRemoteListOffsets"),
    ...moved("kafka.server", `${APACHE}.server.transaction`, "AddPartitionsToTxnManager"),
    ...moved("kafka.server.metadata", `${APACHE}.metadata.publisher`, "AclPublisher"),
    ...removed("kafka.server", "DelayedElectLeader", "DelegationTokenManager"),
    ...removed(APACHE, "controller.LogReplayTracker"),
  ],
  "4.2": [
    { from: "kafka.coordinator.group", to: GROUPS, hasLeftovers: true },
    ...moved("kafka.coordinator.group", `${APACHE}.coordinator.common.runtime`, "CoordinatorLoaderImpl"),
    ...moved("kafka.coordinator.transaction", `${APACHE}.coordinator.transaction`, "TransactionMetadata"),
    ...moved("kafka.server", `${APACHE}.server.purgatory`, "DelayedRemoteFetch"),
    ...moved("kafka.server", `${APACHE}.server.quota`, "ClientQuotaManager", "ControllerMutationQuotaManager"),
    ...removed("kafka.server.metadata", "DelegationTokenPublisher", "DynamicClientQuotaPublisher", "ScramPublisher"),
  ],
  "4.3": [
    { from: "kafka.raft.KafkaMetadataLog", to: `${APACHE}.raft.internals.KafkaRaftLog` },
    ...moved("kafka.server", `${APACHE}.server`, "BrokerLifecycleManager", "FetchManager", "FetchSessionCacheShard"),
    ...moved("kafka.server", `${APACHE}.server`, "NodeToControllerChannelManagerImpl", "NodeToControllerRequestThread"),
    ...moved("kafka.server", `${APACHE}.server.purgatory`, "DelayedProduce"),
    ...moved("kafka.server.metadata", `${APACHE}.metadata`, "KRaftMetadataCache"),
    ...moved(`${APACHE}.common.record`, `${APACHE}.common.record.internal`, "EndTransactionMarker", "MultiRecordsSend"),
    ...removed("kafka.server", "FullFetchContext", "IncrementalFetchContext", "SessionlessFetchContext"),
  ],
  "4.4": [
    { from: "kafka.log", to: STORAGE, hasLeftovers: true },
    { from: "kafka.log.LogManager", to: `${STORAGE}.LogManager`, hasLeftovers: true },
    ...moved("kafka.coordinator.transaction", `${APACHE}.coordinator.transaction`, "TxnMarkerQueue"),
    ...moved("kafka.server", `${APACHE}.server`, "DefaultAutoTopicCreationManager", "ForwardingManagerImpl"),
    ...moved("kafka.server", `${APACHE}.server.controller`, "ControllerRegistrationManager"),
    ...moved("kafka.server", `${APACHE}.server.partition`, "DefaultAlterPartitionManager"),
    ...moved("kafka.server", `${APACHE}.server.quota`, "ReplicationQuotaManager"),
    ...moved(`${APACHE}.common.utils`, `${APACHE}.common.utils.internals`, "AppInfoParser", "LoggingSignalHandler"),
  ],
};

export const LOGGER_MOVES: readonly LoggerMove[] = KAFKA_VERSION_LINES.flatMap((line) =>
  (MOVES_BY_LINE[line] ?? []).map((move) => ({ ...move, line })),
);

/** Returns whether a logger or a class has the name, or is below it. Scala appends `$` to the name of an object. */
export const isWithinName = (logger: string, name: string): boolean =>
  logger === name || logger.startsWith(`${name}.`) || logger.startsWith(`${name}$`);

/** A name under which nothing logs. */
export interface RetiredLogger {
  /** A clause such as "Kafka 4.3.2 no longer has this logger". */
  readonly reason: string;
  /** The name to use instead, or undefined if nothing has taken the logger's place. */
  readonly replacement: string | undefined;
}

/**
 * Returns why nothing logs under a name, or undefined if the name may be in use or the version is unknown.
 * @param mode how the brokers store their metadata, which matters only for a version that supports both modes
 */
export function findRetiredLogger(logger: string, version: string, mode: CoordinationMode): RetiredLogger | undefined {
  const info = findKafkaVersionInfo(version);
  if (info === undefined) return undefined;
  const isPast = ({ line }: LoggerMove): boolean =>
    KAFKA_VERSION_LINES.indexOf(line) <= KAFKA_VERSION_LINES.indexOf(info.line);
  const [move] = LOGGER_MOVES.filter(
    (each) => isWithinName(logger, each.from) && (isPast(each) || (each.needsZooKeeper && mode === "kraft")),
  ).sort((a, b) => b.from.length - a.from.length);
  if (move === undefined) return undefined;
  // The new name may have moved again in a later line.
  const next = move.to === undefined ? undefined : findRetiredLogger(move.to, version, mode);
  return {
    reason: isPast(move) ? `Kafka ${version} no longer has this logger` : "only brokers with ZooKeeper use this logger",
    replacement: next === undefined ? move.to : next.replacement,
  };
}
