/** Environment of a Kafka node: the variables that Kafka's launch scripts read, in all versions and both images. */

import { NODE_PATHS } from "../../kafka/paths.ts";
import type { Property } from "../../kafka/properties.ts";
import { allowedUrls } from "../../kafka/security/tokens.ts";
import { heapBytes } from "../../kafka/values/units.ts";
import { type LoggingInput, loggingConfig, ROTATION } from "./logging.ts";

export interface JvmInput extends LoggingInput {
  /** -Xms and -Xmx alike, e.g. `4g`. */
  readonly heap: string;
  /** Flags after the program's own, so that they win. */
  readonly jvmOptions: readonly string[];
  /** Java agents, as the JVM takes them; default none. */
  readonly agents?: readonly string[];
  /** Files with keys of tokens; default none. */
  readonly tokenKeys?: readonly string[];
}

/** The collector as Kafka's operations guide tunes it; see kafka.apache.org, "Java version". */
const G1 = ["-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20", "-XX:InitiatingHeapOccupancyPercent=35"];
const METASPACE = ["-XX:MetaspaceSize=96m", "-XX:MinMetaspaceFreeRatio=50", "-XX:MaxMetaspaceFreeRatio=80"];
/** A JVM that is told of two collectors does not start. */
const ANOTHER_COLLECTOR = /^-XX:\+Use(?!G1)\w*GC$/;
/** Regions of 16 MiB want a heap that has a good number of them; below this the JVM's own choice is better. */
const LARGE_REGIONS_FROM = 4 * 2 ** 30;

/**
 * Seconds for which a JVM keeps an address. A pod comes back with another one, and by the JVM's own 30 its peers go on
 * calling the old one: partitions that it leads then acknowledge nothing.
 */
export const KEEP_ADDRESSES = "-Dsun.net.inetaddr.ttl=1";

/** Flags of a node, without the heap. A JVM out of memory ends, so that the pod restarts instead of limping on. */
export function jvmFlags(input: JvmInput): string[] {
  const { heap, jvmOptions, agents = [], tokenKeys = [], logVolume, paths = NODE_PATHS } = input;
  const large = (heapBytes(heap) ?? 0) >= LARGE_REGIONS_FROM;
  const g1 = [...G1, ...(large ? ["-XX:G1HeapRegionSize=16M"] : [])];
  const rotation = `filecount=${ROTATION.kept},filesize=${ROTATION.mebibytes}M`;
  const gcLog = logVolume ? `file=${paths.logs}/gc.log:time,tags:${rotation}` : "stdout:time,tags";
  return [
    "-server",
    ...(jvmOptions.some((option) => ANOTHER_COLLECTOR.test(option)) ? [] : g1),
    ...METASPACE,
    "-XX:+ExplicitGCInvokesConcurrent",
    "-XX:+ExitOnOutOfMemoryError",
    `-XX:ErrorFile=${paths.logs}/hs_err_pid%p.log`,
    `-Xlog:gc:${gcLog}`,
    "-Djava.awt.headless=true",
    `-Djava.io.tmpdir=${paths.tmp}`,
    KEEP_ADDRESSES,
    ...agents.map((agent) => `-javaagent:${agent}`),
    ...(tokenKeys.length > 0 ? [allowedUrls(tokenKeys)] : []),
    ...jvmOptions,
  ];
}

/** Environment of the server's container, in a fixed order. */
export function serverEnvironment(input: JvmInput): Property[] {
  return [
    ["KAFKA_HEAP_OPTS", heapOptions(input.heap)],
    ["KAFKA_JVM_PERFORMANCE_OPTS", jvmFlags(input).join(" ")],
    ["KAFKA_LOG4J_OPTS", loggingConfig(input).option],
    ["LOG_DIR", (input.paths ?? NODE_PATHS).logs],
    // The launcher's own default adds -loggc, which writes files.
    ["EXTRA_ARGS", "-name kafkaServer"],
  ];
}

/** Environment of the init container, whose formatter is a short-lived JVM. */
export function initEnvironment(input: LoggingInput): Property[] {
  return [
    ["KAFKA_HEAP_OPTS", "-Xms64m -Xmx128m"],
    ["KAFKA_LOG4J_OPTS", loggingConfig(input).option],
    ["LOG_DIR", (input.paths ?? NODE_PATHS).logs],
  ];
}

/** -Xms and -Xmx alike: a heap that grows later fails later. */
export function heapOptions(heap: string): string {
  return `-Xms${heap} -Xmx${heap}`;
}
