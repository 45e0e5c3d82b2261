/** Finds the log levels at which a Kafka node or a worker prints credentials, or may print them. */
import {
  closestLoggerName,
  isLoggerBelow,
  LOG_LEVELS,
  type LogLevel,
  type LogLevels,
  NOISY_LOGGERS,
} from "../logLevels.ts";

interface LeakingLogger {
  readonly name: string;
  /** The most verbose level at which the logger prints no credentials. */
  readonly safeLevel: LogLevel;
  readonly prints: string;
}

const REQUESTS = "whole requests, including the salted passwords with which anyone can log in";
const CONNECTOR_CONFIGS = "the configs of connectors and tasks, which can contain the values of their Secrets";

/** The loggers that print credentials in the sources of Kafka 3.9 and 4.3. */
const NODE_LEAKS: readonly LeakingLogger[] = [
  { name: NOISY_LOGGERS.request, safeLevel: "info", prints: REQUESTS },
  { name: NOISY_LOGGERS.channel, safeLevel: "info", prints: REQUESTS },
  { name: "kafka.server.KafkaApis", safeLevel: "debug", prints: REQUESTS },
];
const WORKER_LEAKS: readonly LeakingLogger[] = [
  { name: "org.apache.kafka.connect.runtime.rest.HerderRequestHandler", safeLevel: "info", prints: CONNECTOR_CONFIGS },
  { name: "org.apache.kafka.connect.runtime.rest.RestClient", safeLevel: "debug", prints: CONNECTOR_CONFIGS },
];

export const LEAKING_LOGGERS: readonly LeakingLogger[] = [...NODE_LEAKS, ...WORKER_LEAKS];

/** The packages whose loggers were checked for the lists above. */
const KAFKA_PACKAGES = ["kafka", "org.apache.kafka", NOISY_LOGGERS.state];

const isMoreVerbose = (level: LogLevel, than: LogLevel): boolean =>
  LOG_LEVELS.indexOf(level) < LOG_LEVELS.indexOf(than);

/**
 * Returns the loggers that print credentials under the given levels, each with the declared name that it follows.
 * @param section `kafka` for brokers and controllers, or the section of some workers
 */
export function findLeakingLoggers(
  section: string,
  levels: LogLevels,
): (LeakingLogger & { declared: string; level: LogLevel })[] {
  return (section === "kafka" ? NODE_LEAKS : WORKER_LEAKS).flatMap((logger) => {
    const declared = closestLoggerName(logger.name, Object.keys(levels));
    const level = levels[declared];
    return level !== undefined && isMoreVerbose(level, logger.safeLevel) ? { ...logger, declared, level } : [];
  });
}

const isInKafka = (logger: string): boolean =>
  KAFKA_PACKAGES.some((name) => name === logger || isLoggerBelow(logger, name));

/** Returns the entries that set `debug` or `trace` for code whose output was not checked, which includes `root`. */
export const findVerboseNamesOutsideKafka = (levels: LogLevels): [name: string, level: LogLevel][] =>
  Object.entries(levels).filter(([name, level]) => isMoreVerbose(level, "info") && !isInKafka(name));
