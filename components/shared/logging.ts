/**
 * Builds the log4j configuration of a Kafka node. The node logs to the console, and also to rolling files if the stack
 * has a log volume. The configurations in the Kafka images are not used, because they write to files that a read-only
 * root file system does not allow and that `kubectl logs` does not show.
 */

import { readFileSync } from "node:fs";
import {
  DECLARED_LEVELS_COMMENT,
  DEFAULT_ROOT_LEVEL,
  type LogLevel,
  type LogLevels,
  NOISY_LOGGER_LEVEL,
  NOISY_LOGGERS,
  PROTECTED_LOGGERS,
  ROOT_LOGGER,
  sortLogLevels,
} from "../../kafka/logLevels.ts";
import { KAFKA_NODE_PATHS, type KafkaNodePaths, NODE_CONFIG_FILES } from "../../kafka/paths.ts";
import { TOKEN_VALIDATOR_HANDLER_CLASS } from "../../kafka/security/tokens.ts";
import { requireKafkaVersionInfo } from "../../kafka/versions.ts";
import { AUDIT_LOG, auditFilterLines, auditLogPattern } from "./auditLog.ts";
import type { LogFormat } from "./logs/format.ts";
import { eventPipeLookup, log4j2JsonPattern } from "./logs/layouts.ts";
import { EVENT_PIPE_VARIABLE } from "./logs/wrapper.ts";

export interface NodeLoggingOptions {
  readonly version: string;
  /** Whether the logs have a dedicated volume. */
  readonly logVolume: boolean;
  /** Whether an authorizer is enabled, so that its decisions are logged. Defaults to false. */
  readonly audit?: boolean;
  /** Whether clients authenticate with tokens. Defaults to false. */
  readonly tokens?: boolean;
  /** Whether principals may contain the subjects of certificates. Defaults to false. */
  readonly subjectPrincipals?: boolean;
  /** The levels that the stack declares. They replace the default levels, except those of the protected loggers. */
  readonly levels?: LogLevels | undefined;
  /** Defaults to `text`. */
  readonly logFormat?: LogFormat | undefined;
  readonly paths?: KafkaNodePaths;
}

export interface NodeLoggingConfig {
  /** The file name, which is also the key in the ConfigMap. */
  readonly file: string;
  readonly text: string;
  /** The value of KAFKA_LOG4J_OPTS, with the JVM option that points to the pod's own copy of the file. */
  readonly option: string;
}

/** The name begins with `log4j`, so that the init script gives the pod its own copy. */
const RELOAD4J_JSON_JAR = "log4j-json-1.jar";

const needsJsonJar = ({ version, logFormat }: Pick<NodeLoggingOptions, "version" | "logFormat">): boolean =>
  logFormat === "json" && requireKafkaVersionInfo(version).logging === "log4j";

/** Returns the base64-encoded jars that must be in the same ConfigMap as the logging configuration, by file name. */
export const loggingJars = (input: Pick<NodeLoggingOptions, "version" | "logFormat">): Record<string, string> =>
  needsJsonJar(input)
    ? { [RELOAD4J_JSON_JAR]: readFileSync(new URL("logs/reload4j/json-logs.jar", import.meta.url), "base64") }
    : {};

const LAYOUT_PATTERN = "[%d] %p %m (%c)%n";
/** The size limit of each log file, and the number of rotated files that are kept in addition to the current one. */
export const LOG_ROTATION = { mebibytes: 100, kept: 10 } as const;

/** Returns the disk space that a node's server, GC and audit logs take when all their files are full. */
export const maxLogFileBytes = (audit: boolean): number =>
  (audit ? 3 : 2) * (LOG_ROTATION.kept + 1) * LOG_ROTATION.mebibytes * 2 ** 20;

/**
 * Returns a node's logging configuration for log4j 1 or 2, depending on the Kafka version. Both use the properties
 * format, because YAML needs extra jars.
 */
export function nodeLoggingConfig(input: NodeLoggingOptions): NodeLoggingConfig {
  const {
    version,
    logVolume,
    audit = false,
    tokens = false,
    subjectPrincipals = false,
    paths = KAFKA_NODE_PATHS,
  } = input;
  const { logging } = requireKafkaVersionInfo(version);
  const isJson = input.logFormat === "json";
  const levels = sortLogLevels(input.levels ?? {});
  const rootLevel = levels[ROOT_LOGGER] ?? DEFAULT_ROOT_LEVEL;
  const loggers = listLoggers(levels);
  const comment = Object.keys(levels).length === 0 ? [] : [DECLARED_LEVELS_COMMENT + JSON.stringify(levels)];
  const [server, decisions] = ["server", AUDIT_LOG.id].map((name) =>
    logVolume ? `${paths.logs}/${name}.log` : undefined,
  );
  return logging === "log4j"
    ? {
        file: NODE_CONFIG_FILES.log4j,
        text: joinLines([
          ...comment,
          `log4j.rootLogger=${rootLevel.toUpperCase()}, console${server ? ", file" : ""}`,
          ...log4jAppender("console", isJson),
          ...loggers.map(({ name, level }) => `log4j.logger.${name}=${level.toUpperCase()}`),
          ...(server ? log4jAppender("file", isJson, server) : []),
          ...(audit ? log4jAudit(isJson, decisions) : []),
        ]),
        option: [
          `-Dlog4j.configuration=file:${paths.rendered}/${NODE_CONFIG_FILES.log4j}`,
          ...(needsJsonJar(input) ? [`-javaagent:${paths.rendered}/${RELOAD4J_JSON_JAR}`] : []),
        ].join(" "),
      }
    : {
        file: NODE_CONFIG_FILES.log4j2,
        text: joinLines([
          ...comment,
          "status=warn",
          `rootLogger.level=${rootLevel}`,
          "rootLogger.appenderRef.console.ref=console",
          ...log4j2Appender("console", isJson),
          ...loggers.flatMap(({ id, name, level }) => [`logger.${id}.name=${name}`, `logger.${id}.level=${level}`]),
          ...(server ? ["rootLogger.appenderRef.file.ref=file", ...log4j2Appender("file", isJson, server)] : []),
          ...(audit ? log4j2Audit(isJson, decisions, subjectPrincipals) : []),
          ...(tokens ? log4j2Tokens(isJson) : []),
        ]),
        option: `-Dlog4j2.configurationFile=${paths.rendered}/${NODE_CONFIG_FILES.log4j2}`,
      };
}

/**
 * Returns the loggers that have a level but no appender. Each name appears once, because log4j 2 would choose between
 * duplicates, and in log4j 1 a second line for the audit logger would remove its appender.
 */
function listLoggers(levels: LogLevels): { id: string; name: string; level: LogLevel }[] {
  const noisy = Object.entries(NOISY_LOGGERS).map(([id, name]) => ({
    id,
    name,
    level: levels[name] ?? NOISY_LOGGER_LEVEL,
  }));
  const taken = [ROOT_LOGGER, ...Object.values(NOISY_LOGGERS), ...PROTECTED_LOGGERS];
  const declared = Object.entries(levels).filter(([name]) => !taken.includes(name));
  return [...noisy, ...declared.map(([name, level], index) => ({ id: `declared${index + 1}`, name, level }))];
}

const joinLines = (lines: readonly string[]) => `${lines.join("\n")}\n`;

/** Sends audit lines only to the audit appender, because a line that is logged twice would look like two actions. */
function log4jAudit(isJson: boolean, file: string | undefined): string[] {
  return [
    `log4j.logger.${AUDIT_LOG.logger}=DEBUG, ${AUDIT_LOG.id}`,
    `log4j.additivity.${AUDIT_LOG.logger}=false`,
    ...log4jAppender(AUDIT_LOG.id, isJson, file, auditLogPattern("log4j", LAYOUT_PATTERN)),
    ...auditFilterLines("log4j"),
  ];
}

function log4j2Audit(isJson: boolean, file: string | undefined, subjectPrincipals: boolean): string[] {
  return [
    `logger.${AUDIT_LOG.id}.name=${AUDIT_LOG.logger}`,
    `logger.${AUDIT_LOG.id}.level=debug`,
    `logger.${AUDIT_LOG.id}.additivity=false`,
    `logger.${AUDIT_LOG.id}.appenderRef.${AUDIT_LOG.id}.ref=${AUDIT_LOG.id}`,
    ...log4j2Appender(AUDIT_LOG.id, isJson, file, isJson ? undefined : auditLogPattern("log4j2", LAYOUT_PATTERN)),
    ...auditFilterLines("log4j2", subjectPrincipals),
  ];
}

/**
 * Logs why a token was rejected, but masks the token, because during a key rotation it may still be valid elsewhere.
 * Exceptions are omitted because they repeat the token. These lines only go to the console, because a separate pattern
 * would need a separate log file.
 */
function log4j2Tokens(isJson: boolean): string[] {
  const message = "%replace{%m}{eyJ[-_A-Za-z0-9.]+}{(token)}";
  const pattern = isJson
    ? log4j2JsonPattern(message, false)
    : LAYOUT_PATTERN.replace("%m", message).replace("%n", "%ex{none}%n");
  return [
    `logger.tokens.name=${TOKEN_VALIDATOR_HANDLER_CLASS}`,
    "logger.tokens.level=info",
    "logger.tokens.additivity=false",
    "logger.tokens.appenderRef.tokens.ref=tokens",
    ...log4j2Appender("tokens", isJson, undefined, pattern),
  ];
}

/**
 * Returns the properties of an appender that writes to a rolling file, or to the container's log if `file` is undefined.
 * JSON events reach that log through the pipe of logs/wrapper.sh.
 */
function log4jAppender(name: string, isJson: boolean, file?: string, textPattern = LAYOUT_PATTERN): string[] {
  const key = `log4j.appender.${name}`;
  const containerLog = isJson
    ? [`${key}=JsonLogs$PipeAppender`, `${key}.Variable=${EVENT_PIPE_VARIABLE}`]
    : [`${key}=org.apache.log4j.ConsoleAppender`];
  return [
    ...(file
      ? [
          `${key}=org.apache.log4j.RollingFileAppender`,
          `${key}.File=${file}`,
          `${key}.MaxFileSize=${LOG_ROTATION.mebibytes}MB`,
          `${key}.MaxBackupIndex=${LOG_ROTATION.kept}`,
        ]
      : containerLog),
    ...(isJson
      ? [`${key}.Encoding=UTF-8`, `${key}.layout=JsonLogs$Layout`]
      : [`${key}.layout=org.apache.log4j.PatternLayout`, `${key}.layout.ConversionPattern=${textPattern}`]),
  ];
}

function log4j2Appender(
  name: string,
  isJson: boolean,
  file?: string,
  pattern = isJson ? log4j2JsonPattern() : LAYOUT_PATTERN,
): string[] {
  const key = `appender.${name}`;
  return [
    `${key}.type=${file ? "RollingFile" : isJson ? "File" : "Console"}`,
    `${key}.name=${name}`,
    ...(isJson && !file ? [`${key}.fileName=${eventPipeLookup("env:")}`] : []),
    ...(file ? [`${key}.fileName=${file}`, `${key}.filePattern=${file}.%i`] : []),
    `${key}.layout.type=PatternLayout`,
    `${key}.layout.pattern=${pattern}`,
    ...(isJson ? [`${key}.layout.charset=UTF-8`, `${key}.layout.alwaysWriteExceptions=false`] : []),
    ...(file
      ? [
          `${key}.policies.type=Policies`,
          `${key}.policies.size.type=SizeBasedTriggeringPolicy`,
          `${key}.policies.size.size=${LOG_ROTATION.mebibytes}MB`,
          `${key}.strategy.type=DefaultRolloverStrategy`,
          `${key}.strategy.max=${LOG_ROTATION.kept}`,
        ]
      : []),
  ];
}
