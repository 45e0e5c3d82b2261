/**
 * Reads the log levels and the format from the values `log4j` and `log4j2`, each of which is a whole configuration file. A value that
 * cannot be understood stays unread, so that it is reported.
 */
import { parseDocument } from "yaml";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { ROOT_LOGGER } from "../../../kafka/logLevels.ts";
import { defaultKafkaVersion } from "../../../kafka/versions.ts";
import {
  convertLogFormat,
  convertLoggers,
  expandProperties,
  log4j1LoggerName,
  withoutLog4jReferences,
} from "../logLevels.ts";
import type { OptionalSetting } from "../source.ts";
import type { Chart } from "./chart.ts";

interface FileLogger {
  readonly name: string;
  readonly level: string;
  /** Whether the logger writes only to its own appender, which is usually a separate file. */
  readonly isSeparate: boolean;
}

const FORMATS = [
  { key: "log4j2", configMapKey: "existingLog4j2ConfigMap", read: readYamlLoggers },
  { key: "log4j", configMapKey: "existingLog4jConfigMap", read: readPropertiesLoggers },
] as const;

export function convertBitnamiLogging(
  { values, notes, changes, unusedSections }: Chart,
  version: string = defaultKafkaVersion("kraft"),
): readonly OptionalSetting[] {
  const [format, other] = FORMATS.filter(({ key }) => values.peekRaw(key) && !unusedSections.has(key));
  // With both formats, or with a ConfigMap as well, the values do not show which file the brokers use.
  if (format === undefined || other !== undefined || values.peekRaw(format.configMapKey)) return [];
  const { key, read } = format;
  const text = values.peekRaw(key) ?? "";
  const loggers = text.includes("{{")
    ? []
    : read(text).map((logger) => ({ ...logger, source: `${key}[${logger.name}]` }));
  const logFormat = convertLogFormat(key, text);
  if (loggers.length === 0) return logFormat;
  values.field(key).markAsRead();
  for (const { name, level, isSeparate } of loggers)
    if (!isSeparate) values.field(key).reportPlaceholder(name, withoutLog4jReferences(level));
  const converted = convertLoggers(
    loggers.filter(({ isSeparate }) => !isSeparate),
    version,
  );
  const separate = loggers.filter(({ isSeparate }) => isSeparate).map(({ source }) => source);
  notes.push(`the appenders and layouts in ${key}: the stack has its own`, ...converted.notes);
  if (separate.length > 0)
    notes.push(`${separate.join(", ")}: these loggers have their own appenders, and would fill the stack's main log`);
  changes.push(...converted.changes);
  return [...converted.optionalSettings, ...logFormat];
}

function readPropertiesLoggers(text: string): FileLogger[] {
  const lines = text.split("\n").map((line) => /^([\w.$]+)\s*[=:](.*)$/.exec(line.trim()));
  const properties = new Map(lines.flatMap((match) => (match ? [[match[1] ?? "", match[2]?.trim() ?? ""]] : [])));
  return [...properties].flatMap(([key, value]) => {
    const name = log4j1LoggerName(key);
    if (name === undefined) return [];
    const isSeparate = properties.get(`log4j.additivity.${name}`) === "false";
    return { name, level: expandProperties(value, properties), isSeparate };
  });
}

function readYamlLoggers(text: string): FileLogger[] {
  // With this schema every scalar is text, so OFF and false stay as they were written.
  const document = parseDocument(text, { schema: "failsafe", logLevel: "error" });
  if (document.errors.length > 0) return [];
  let section: unknown;
  try {
    section = getAtPath(document.toJS(), ["Configuration", "Loggers"]);
  } catch {
    // An alias has no anchor, or expands too often.
    return [];
  }
  const toLogger = (entry: unknown, name = getAtPath(entry, ["name"])): FileLogger[] => {
    const level = getAtPath(entry, ["level"]);
    const isSeparate = name !== ROOT_LOGGER && getAtPath(entry, ["additivity"]) === "false";
    return typeof name === "string" && typeof level === "string" ? [{ name, level, isSeparate }] : [];
  };
  return [
    ...toLogger(getAtPath(section, ["Root"]), ROOT_LOGGER),
    ...[getAtPath(section, ["Logger"])].flat().flatMap((entry) => toLogger(entry)),
  ];
}
