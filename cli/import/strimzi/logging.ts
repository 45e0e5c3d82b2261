/** Reads the `logging` of a Kafka resource. Inline keys are those of log4j 1 up to Kafka 3.9, and of log4j 2 after. */
import { ROOT_LOGGER } from "../../../kafka/logLevels.ts";
import { parseLog4jLevel } from "../../../kafka/values/log4jLevels.ts";
import { defaultKafkaVersion } from "../../../kafka/versions.ts";
import type { FieldReader } from "../fields.ts";
import {
  convertLogFormat,
  convertLoggers,
  expandProperties,
  type ImportedLogLevels,
  log4j1LoggerName,
  NO_LOG_LEVELS,
  type SourceLogger,
  withoutLog4jReferences,
} from "../logLevels.ts";
import type { ConfigMap } from "./resources.ts";

/** The loggers of Strimzi's default log4j 2 file by their ids, for which a resource only needs to give the level. */
const DEFAULT_LOGGER_NAMES: ReadonlyMap<string, string> = new Map([
  ["kafka", "kafka"],
  ["orgapachekafka", "org.apache.kafka"],
  ["requestlogger", "kafka.request.logger"],
  ["requestchannel", "kafka.network.RequestChannel$"],
  ["controller", "org.apache.kafka.controller"],
  ["logcleaner", "kafka.log.LogCleaner"],
  ["statechange", "state.change.logger"],
  ["authorizer", "kafka.authorizer.logger"],
]);
/** Strimzi's default files give these packages the level INFO, so they do not follow the root logger. */
const PACKAGES_AT_INFO = ["kafka", "org.apache.kafka"];

type Properties = ReadonlyMap<string, string>;

const log4j1Name = (key: string): string | undefined =>
  key === "kafka.root.logger.level" ? ROOT_LOGGER : log4j1LoggerName(key);

function log4j2Name(key: string, properties: Properties): string | undefined {
  if (key === "rootLogger.level") return ROOT_LOGGER;
  const id = /^logger\.([^.]+)\.level$/.exec(key)?.[1];
  return id && (properties.get(`logger.${id}.name`) ?? DEFAULT_LOGGER_NAMES.get(id));
}

/** Imports only the format. Without the ConfigMap, the field stays unread and is reported with the other skipped fields. */
function convertExternalLogging(logging: FieldReader, configMaps: readonly ConfigMap[]): ImportedLogLevels {
  const reference = logging.field("valueFrom.configMapKeyRef");
  // Before v1beta2, the resource could give only the name of the ConfigMap.
  const name = reference.peekRaw("name") ?? logging.peekRaw("name");
  const key = reference.peekRaw("key") ?? "log4j.properties";
  const [file, ...others] = new Set(configMaps.filter((one) => one.name === name).map(({ data }) => data[key]));
  if (typeof file !== "string" || others.length > 0) return NO_LOG_LEVELS;
  logging.markAsRead();
  return {
    optionalSettings: convertLogFormat(`ConfigMap ${name}`, file),
    notes: [`the levels and appenders in ConfigMap ${name}: write the levels that you need in kafka.logLevels`],
    changes: [],
  };
}

/** @param configMaps the ConfigMaps that may be in the cluster's namespace */
export function convertStrimziLogging(kafka: FieldReader, configMaps: readonly ConfigMap[]): ImportedLogLevels {
  const logging = kafka.field("logging");
  if (logging.peek("type") === "external") return convertExternalLogging(logging, configMaps);
  if (logging.peek("type") !== "inline") return NO_LOG_LEVELS;
  logging.text("type");
  const properties: Properties = new Map(Object.entries(logging.rawProperties("loggers")));
  logging.field("loggers").markAsRead();
  const version = kafka.text("version");
  const isBefore4 = version === undefined ? undefined : /^[0-3]\./.test(version);
  const sourceOf = (key: string) => `${logging.path}.loggers[${key}]`;
  const loggers: SourceLogger[] = [];
  const usedKeys = new Set<string>();
  for (const [key, value] of properties) {
    const name =
      (isBefore4 === false ? undefined : log4j1Name(key)) ?? (isBefore4 ? undefined : log4j2Name(key, properties));
    if (name === undefined) continue;
    const level = expandProperties(value, properties);
    logging.field(`loggers.${key}`).reportPlaceholder(name, withoutLog4jReferences(level));
    loggers.push({ source: sourceOf(key), name, level });
    usedKeys.add(key).add(key.replace(/\.level$/, ".name"));
  }
  const others = [...properties.keys()].filter((key) => !usedKeys.has(key)).map(sourceOf);
  const why = `only levels are imported, and these keys set none${version === undefined ? "" : ` in Kafka ${version}`}`;
  const { notes, ...converted } = convertLoggers(
    [...keepPackagesAtInfo(loggers), ...loggers],
    defaultKafkaVersion("kraft"),
  );
  return { ...converted, notes: others.length === 0 ? notes : [...notes, `${others.join(", ")}: ${why}`] };
}

/** A quiet `root` would silence Kafka itself, which it did not in the source. The rules refuse a verbose `root`. */
function keepPackagesAtInfo(loggers: readonly SourceLogger[]): SourceLogger[] {
  const root = loggers.findLast(({ name }) => name === ROOT_LOGGER);
  if (root === undefined || !["warn", "error", "fatal"].includes(parseLog4jLevel(root.level) ?? "")) return [];
  return PACKAGES_AT_INFO.map((name) => ({ source: root.source, name, level: "INFO" }));
}
