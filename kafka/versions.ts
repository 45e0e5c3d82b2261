/**
 * Lists the differences between the supported Kafka version lines, with one row per minor version. All
 * version-dependent code reads this table. kafka/catalogue/generate.ts checks `metadataVersion` and the key catalogue
 * against Kafka's jars.
 */

/** The systems that can store cluster metadata. */
export type CoordinationMode = "kraft" | "zookeeper";
export type KafkaDistribution = "apache" | "confluent";

/** The capabilities of one minor version of Apache Kafka. */
interface VersionLineEntry {
  /** The newest known patch release. Stacks on this line get it if they do not specify a release. */
  readonly newest: string;
  /** Set until the line has a patch release. Such a line is supported, but it is never the default. */
  readonly optIn?: true;
  /** The supported metadata stores. Kafka 4.0 removed ZooKeeper (KIP-896, KIP-500). */
  readonly coordination: readonly CoordinationMode[];
  /**
   * The `metadata.version` levels that became production-ready in this line, oldest first. New storage is formatted
   * with the last level.
   */
  readonly metadataLevels: Readonly<Record<string, number>>;
  /** The Java version in Apache's image. The server itself requires Java 8, or Java 17 from Kafka 4.0 (KIP-1013). */
  readonly imageJava: number;
  /** The logging library. Kafka uses log4j 1 up to 3.9, and log4j 2 from 4.0 (KIP-653). */
  readonly logging: "log4j" | "log4j2";
  /** The Confluent Platform version that includes this Kafka version. */
  readonly confluentPlatform: string;
  /** Whether the new consumer group protocol is production-ready and enabled (KIP-848). */
  readonly consumerProtocol: boolean;
  /**
   * Whether controllers can join and leave the quorum, which allows replacing a controller that lost its volume
   * (KIP-853).
   */
  readonly dynamicQuorum: boolean;
  /**
   * Set if a broker that loses contact with the leader only asks the listed controllers, and so cannot find an unlisted
   * leader (KAFKA-19354).
   */
  readonly followsListedLeaders?: true;
  /** Set if formatting writes the initial records into a snapshot at offset 0, even for a controller that is no voter. */
  readonly bootstrapsFromSnapshot?: true;
  /**
   * Whether new clusters elect leaders from eligible leader replicas. Formatting then makes min ISR a cluster-wide
   * config (KIP-966).
   */
  readonly eligibleLeaderReplicas: boolean;
  /** Whether share groups are production-ready and enabled (KIP-932). */
  readonly shareGroups: boolean;
  /**
   * Whether the controllers decide the partitions and replicas of auto-created topics. Brokers then warn if they set
   * these keys (KAFKA-19655).
   */
  readonly controllerTopicDefaults: boolean;
  /** Whether MirrorMaker 2 mirrors topics that end in `.internal` or `-internal`, other than its own. */
  readonly mirrorsInternalNames: boolean;
  /**
   * Whether the console tools accept `--command-config` like the other tools. Their old option then prints a
   * deprecation warning among the records (KIP-1147).
   */
  readonly consoleCommandConfig: boolean;
  /** Set if Connect's workers can limit the client properties that a connector overrides to a list (KIP-1188). */
  readonly connectorOverrideAllowlist?: true;
}

const FROM_4_0 = {
  coordination: ["kraft"],
  imageJava: 21,
  logging: "log4j2",
  consumerProtocol: true,
  mirrorsInternalNames: true,
} as const;

/**
 * The version lines, oldest first. The table starts at 3.9, because older lines are unsupported and would need
 * different keys.
 */
const VERSION_TABLE = {
  "3.9": {
    newest: "3.9.2",
    coordination: ["kraft", "zookeeper"],
    metadataLevels: { "3.9-IV0": 21 },
    imageJava: 21,
    logging: "log4j",
    confluentPlatform: "7.9",
    consumerProtocol: false,
    dynamicQuorum: false,
    eligibleLeaderReplicas: false,
    shareGroups: false,
    controllerTopicDefaults: false,
    mirrorsInternalNames: false,
    consoleCommandConfig: false,
  },
  "4.0": {
    ...FROM_4_0,
    newest: "4.0.2",
    metadataLevels: { "4.0-IV0": 22, "4.0-IV1": 23, "4.0-IV2": 24, "4.0-IV3": 25 },
    confluentPlatform: "8.0",
    dynamicQuorum: false,
    eligibleLeaderReplicas: false,
    shareGroups: false,
    controllerTopicDefaults: false,
    consoleCommandConfig: false,
  },
  "4.1": {
    ...FROM_4_0,
    newest: "4.1.2",
    metadataLevels: { "4.1-IV0": 26, "4.1-IV1": 27 },
    confluentPlatform: "8.1",
    dynamicQuorum: true,
    followsListedLeaders: true,
    eligibleLeaderReplicas: true,
    shareGroups: false,
    controllerTopicDefaults: false,
    consoleCommandConfig: false,
  },
  "4.2": {
    ...FROM_4_0,
    newest: "4.2.2",
    metadataLevels: { "4.2-IV0": 28, "4.2-IV1": 29 },
    confluentPlatform: "8.2",
    dynamicQuorum: true,
    eligibleLeaderReplicas: true,
    shareGroups: true,
    controllerTopicDefaults: false,
    consoleCommandConfig: true,
    connectorOverrideAllowlist: true,
  },
  "4.3": {
    ...FROM_4_0,
    newest: "4.3.2",
    metadataLevels: { "4.3-IV0": 30 },
    confluentPlatform: "8.3",
    dynamicQuorum: true,
    eligibleLeaderReplicas: true,
    shareGroups: true,
    controllerTopicDefaults: true,
    consoleCommandConfig: true,
    connectorOverrideAllowlist: true,
  },
  "4.4": {
    ...FROM_4_0,
    newest: "4.4.0",
    optIn: true,
    bootstrapsFromSnapshot: true,
    metadataLevels: { "4.4-IV0": 31, "4.4-IV1": 32, "4.4-IV2": 33 },
    confluentPlatform: "8.4",
    dynamicQuorum: true,
    eligibleLeaderReplicas: true,
    shareGroups: true,
    controllerTopicDefaults: true,
    consoleCommandConfig: true,
    connectorOverrideAllowlist: true,
  },
} as const satisfies Readonly<Record<string, VersionLineEntry>>;

export type KafkaVersionLine = keyof typeof VERSION_TABLE;

export interface KafkaVersionInfo extends VersionLineEntry {
  readonly line: KafkaVersionLine;
  /** The `metadata.version` that this line formats new storage with. */
  readonly metadataVersion: string;
}

/** All known version lines, oldest first. */
export const KAFKA_VERSION_LINES = Object.keys(VERSION_TABLE) as readonly KafkaVersionLine[];

function versionLineInfo(line: KafkaVersionLine): KafkaVersionInfo {
  const info: VersionLineEntry = VERSION_TABLE[line];
  return { ...info, line, metadataVersion: Object.keys(info.metadataLevels).at(-1) ?? "" };
}

const VERSION_INFO_BY_LINE = new Map<string, KafkaVersionInfo>(
  KAFKA_VERSION_LINES.map((line) => [line, versionLineInfo(line)]),
);

/**
 * Looks up a release such as `4.3.2`, accepting any patch of a known line. Returns `undefined` for an unknown line or a
 * malformed version.
 */
export function findKafkaVersionInfo(version: string): KafkaVersionInfo | undefined {
  const named = /^(\d+\.\d+)\.\d+$/.exec(version)?.[1];
  return VERSION_INFO_BY_LINE.get(named ?? "");
}

/**
 * Like {@link findKafkaVersionInfo}, but for code that runs after validation.
 * @throws RangeError for an unknown version
 */
export function requireKafkaVersionInfo(version: string): KafkaVersionInfo {
  const info = findKafkaVersionInfo(version);
  if (info) return info;
  const known = KAFKA_VERSION_LINES.map((line) => VERSION_TABLE[line].newest).join(", ");
  throw new RangeError(`kafka.version: found "${version}", expected a supported release, such as ${known}`);
}

/** Compares releases of Kafka or of other software by their numbers, so that 4.9 is before 4.10, and 4.4 before 4.4.0. */
export const isReleaseBefore = (release: string, other: string): boolean =>
  release.localeCompare(other, "en", { numeric: true }) < 0;

/**
 * Returns the release for a stack that specifies none. It is the newest release that supports the coordination mode and
 * is not `optIn`.
 */
export function defaultKafkaVersion(mode: CoordinationMode): string {
  const lines = KAFKA_VERSION_LINES.map(versionLineInfo);
  const info = lines.findLast(({ optIn, coordination }) => !optIn && coordination.includes(mode));
  return (info ?? VERSION_TABLE["3.9"]).newest;
}

/**
 * Returns the default image for a release. Apache tags its images by Kafka release. Confluent tags them by platform
 * release and numbers patches separately, so the default is the first patch of the matching line.
 */
export function defaultKafkaImage(distribution: KafkaDistribution, version: string): string {
  return distribution === "apache"
    ? `docker.io/apache/kafka:${version}`
    : `docker.io/confluentinc/cp-kafka:${requireKafkaVersionInfo(version).confluentPlatform}.0`;
}

/** The paths of the tools in an image, and the user that it runs as. */
export interface KafkaImagePaths {
  /** The storage formatting tool. */
  readonly storage: string;
  /** The script that runs any Kafka class. */
  readonly runClass: string;
  /** ZooKeeper's command-line client, which Kafka ships up to 3.9. */
  readonly zookeeperShell: string;
  /** The script that starts the server. It ends with `exec java`. */
  readonly serverStart: string;
  /** The script that starts a Connect worker in distributed mode. */
  readonly connectDistributed: string;
  /**
   * The JVM class data archive that halves the server's startup time (KIP-975). It is undefined if the image has none.
   */
  readonly classArchive?: string;
  /** The folder of the command-line tools. `suffix` is the ending of their file names. */
  readonly bin: string;
  readonly suffix: string;
  readonly uid: number;
  readonly gid: number;
}

const PATHS_BY_DISTRIBUTION: Readonly<
  Record<KafkaDistribution, Pick<KafkaImagePaths, "bin" | "suffix" | "classArchive">>
> = {
  apache: { bin: "/opt/kafka/bin", suffix: ".sh", classArchive: "/opt/kafka/kafka.jsa" },
  confluent: { bin: "/usr/bin", suffix: "" },
};

/** Returns the paths in a distribution's image. Both images run as the user `appuser` with id 1000. */
export function kafkaImagePaths(distribution: KafkaDistribution): KafkaImagePaths {
  const { bin, suffix } = PATHS_BY_DISTRIBUTION[distribution];
  return {
    ...PATHS_BY_DISTRIBUTION[distribution],
    storage: `${bin}/kafka-storage${suffix}`,
    runClass: `${bin}/kafka-run-class${suffix}`,
    zookeeperShell: `${bin}/zookeeper-shell${suffix}`,
    serverStart: `${bin}/kafka-server-start${suffix}`,
    connectDistributed: `${bin}/connect-distributed${suffix}`,
    uid: 1000,
    gid: 1000,
  };
}
