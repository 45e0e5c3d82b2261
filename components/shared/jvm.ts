/**
 * Builds the JVM settings of Kafka nodes and Connect workers. The launch scripts of all supported versions and of both images
 * read them.
 */

import { selectedCollectors } from "../../kafka/java/collectors.ts";
import { KAFKA_NODE_PATHS } from "../../kafka/paths.ts";
import type { KafkaProperty } from "../../kafka/properties.ts";
import { allowedOAuthUrlsFlag } from "../../kafka/security/tokens.ts";
import { parseHeapBytes } from "../../kafka/values/units.ts";
import { LOG_ROTATION, type NodeLoggingOptions, nodeLoggingConfig } from "./logging.ts";

export interface NodeJvmOptions extends NodeLoggingOptions {
  /** The heap size for both -Xms and -Xmx, such as `4g`. */
  readonly heap: string;
  /** Extra JVM flags. They come after the platform's flags, so they take precedence. */
  readonly jvmOptions: readonly string[];
  /** Java agents, as values for `-javaagent:`. Defaults to none. */
  readonly agents?: readonly string[];
  /** The files that hold the keys for verifying tokens. Defaults to none. */
  readonly tokenKeys?: readonly string[];
}

/** The garbage collector settings that Kafka's operations guide recommends. See "Java version" on kafka.apache.org. */
const G1_FLAGS = ["-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20", "-XX:InitiatingHeapOccupancyPercent=35"];
const METASPACE_FLAGS = ["-XX:MetaspaceSize=96m", "-XX:MinMetaspaceFreeRatio=50", "-XX:MaxMetaspaceFreeRatio=80"];
/** Matches a flag that selects a collector other than G1. The JVM does not start if two collectors are selected. */
const OTHER_COLLECTOR_FLAG = /^-XX:\+Use(?!G1)\w*GC$/;
/**
 * The smallest heap for which G1 regions are set to 16 MiB. A smaller heap would hold too few such regions, so it keeps
 * the JVM's default.
 */
const LARGE_REGIONS_MIN_HEAP_BYTES = 4 * 2 ** 30;

/**
 * Limits the JVM's DNS cache to one second. A restarted pod gets a new address, and with the default of 30 seconds its
 * peers would keep calling the old one. The partitions that it leads could not acknowledge writes during that time.
 */
export const DNS_CACHE_TTL_FLAG = "-Dsun.net.inetaddr.ttl=1";

/**
 * Returns a node's JVM flags, except for the heap size. The JVM exits when it runs out of memory, so that the pod
 * restarts.
 */
export function jvmFlags(input: NodeJvmOptions): string[] {
  const { heap, jvmOptions, agents = [], tokenKeys = [], logVolume, paths = KAFKA_NODE_PATHS } = input;
  const large = (parseHeapBytes(heap) ?? 0) >= LARGE_REGIONS_MIN_HEAP_BYTES;
  const g1 = [...G1_FLAGS, ...(large ? ["-XX:G1HeapRegionSize=16M"] : [])];
  const rotation = `filecount=${LOG_ROTATION.kept},filesize=${LOG_ROTATION.mebibytes}M`;
  const gcLog = logVolume ? `file=${paths.logs}/gc.log:time,tags:${rotation}` : "stdout:time,tags";
  return [
    "-server",
    ...(jvmOptions.some((option) => OTHER_COLLECTOR_FLAG.test(option)) ? [] : g1),
    ...METASPACE_FLAGS,
    "-XX:+ExplicitGCInvokesConcurrent",
    "-XX:+ExitOnOutOfMemoryError",
    `-XX:ErrorFile=${paths.logs}/hs_err_pid%p.log`,
    `-Xlog:gc:${gcLog}`,
    "-Djava.awt.headless=true",
    `-Djava.io.tmpdir=${paths.tmp}`,
    DNS_CACHE_TTL_FLAG,
    ...agents.map((agent) => `-javaagent:${agent}`),
    ...(tokenKeys.length > 0 ? [allowedOAuthUrlsFlag(tokenKeys)] : []),
    ...jvmOptions,
  ];
}

/**
 * Returns the value of KAFKA_OPTS for a Connect worker. Kafka's launcher selects G1 earlier on the command line, so G1
 * is turned off again if the stack selects another collector.
 */
export function workerJvmFlags(metricsFlags: readonly string[], jvmOptions: readonly string[]): string[] {
  const replacesG1 = selectedCollectors(jvmOptions).some((collector) => collector !== "UseG1GC");
  return [
    DNS_CACHE_TTL_FLAG,
    "-XX:+ExitOnOutOfMemoryError",
    ...metricsFlags,
    ...(replacesG1 ? ["-XX:-UseG1GC"] : []),
    ...jvmOptions,
  ];
}

/** Returns the environment variables of the Kafka container, in a fixed order. */
export function kafkaServerEnvironment(input: NodeJvmOptions): KafkaProperty[] {
  return [
    ["KAFKA_HEAP_OPTS", jvmHeapFlags(input.heap)],
    ["KAFKA_JVM_PERFORMANCE_OPTS", jvmFlags(input).join(" ")],
    ["KAFKA_LOG4J_OPTS", nodeLoggingConfig(input).option],
    ["LOG_DIR", (input.paths ?? KAFKA_NODE_PATHS).logs],
    // Replace the launch script's default arguments, which include -loggc and would make it write GC log files.
    ["EXTRA_ARGS", "-name kafkaServer"],
  ];
}

/** Returns the environment variables of the init container, which runs the storage formatter in a short-lived JVM. */
export function initContainerEnvironment(input: NodeLoggingOptions): KafkaProperty[] {
  return [
    ["KAFKA_HEAP_OPTS", "-Xms64m -Xmx128m"],
    // The script captures the output of Kafka's tools and quotes it in its errors, so the tools must keep writing text.
    ...(input.logFormat === "json" ? [] : [["KAFKA_LOG4J_OPTS", nodeLoggingConfig(input).option] as const]),
    ["LOG_DIR", (input.paths ?? KAFKA_NODE_PATHS).logs],
  ];
}

/** Sets -Xms and -Xmx to the same size, so that a lack of memory shows at startup rather than when the heap grows. */
export function jvmHeapFlags(heap: string): string {
  return `-Xms${heap} -Xmx${heap}`;
}
