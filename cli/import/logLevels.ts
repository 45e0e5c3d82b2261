/** Converts the loggers of a log4j configuration to `kafka.logLevels`. The stack's rules decide which are accepted. */
import { findRetiredLogger } from "../../kafka/loggerMoves.ts";
import { DEFAULT_ROOT_LEVEL, ROOT_LOGGER } from "../../kafka/logLevels.ts";
import { parseLog4jLevel } from "../../kafka/values/log4jLevels.ts";
import type { OptionalSetting } from "./source.ts";

export interface SourceLogger {
  /** The field of the source, as shown in messages. */
  readonly source: string;
  readonly name: string;
  /** The level as log4j reads it, such as `WARN` or `INFO, stdout`. */
  readonly level: string;
}

export interface ImportedLogLevels {
  readonly optionalSettings: readonly OptionalSetting[];
  readonly notes: readonly string[];
  readonly changes: readonly string[];
}

export const NO_LOG_LEVELS: ImportedLogLevels = { optionalSettings: [], notes: [], changes: [] };

/** Returns the logger that a key of log4j 1 configures, or undefined for any other key. */
export const log4j1LoggerName = (key: string): string | undefined =>
  /^log4j\.root(?:Logger|Category)$/.test(key) ? ROOT_LOGGER : /^log4j\.(?:logger|category)\.(.+)$/.exec(key)?.[1];

/** Replaces each `${name}` that refers to another property of the same file, as log4j 1 does. */
export const expandProperties = (text: string, properties: ReadonlyMap<string, string>): string =>
  text.replaceAll(/\$\{([\w.]+)\}/g, (reference, name: string) => properties.get(name) ?? reference);

/** log4j itself resolves a name such as `${kafka.logs.dir}`, so it is not a placeholder. */
export const withoutLog4jReferences = (text: string): string => text.replaceAll(/\$\{[a-z]\w*\.[\w.]+\}/g, "");

const JSON_LAYOUT = /\b(?:Json\w{0,20}|Ecs|Logstash)Layout|pattern\s{0,9}[=:]\s{0,9}'?\{\s?"/i;

/** Returns `logging.format` if a log4j file, in any of its syntaxes, has a layout that writes JSON. */
export function convertLogFormat(source: string, file: string): OptionalSetting[] {
  if (!file.split("\n").some((line) => JSON_LAYOUT.test(line.replace(/(?:^\s*!|#).*/, "")))) return [];
  const change = `${source} has a JSON layout, so logging.format is json; its fields are those in docs/logs.md#logs-as-json, and your log collector may expect others`;
  return [{ source, path: ["logging", "format"], value: "json", changes: [change] }];
}

/** @param version the stack's Kafka version, in which a logger may have another name */
export function convertLoggers(loggers: readonly SourceLogger[], version: string): ImportedLogLevels {
  const [optionalSettings, notes, changes]: [OptionalSetting[], string[], string[]] = [[], [], []];
  // If a logger appears twice, its last level applies.
  const byName = new Map(loggers.map((logger) => [logger.name, logger]));
  const taken = new Set(byName.keys());
  for (const { source, name: sourceName, level: text } of byName.values()) {
    const level = parseLog4jLevel(text);
    const retired = findRetiredLogger(sourceName, version, "kraft");
    const name = retired ? retired.replacement : sourceName;
    if (level === undefined) notes.push(`${source}: its value is not a log level`);
    else if (name === undefined) notes.push(`${source}: ${retired?.reason}`);
    else if (retired && taken.has(name)) notes.push(`${source}: ${retired.reason}, and ${name} already has a level`);
    else if (name !== ROOT_LOGGER || level !== DEFAULT_ROOT_LEVEL) {
      taken.add(name);
      const renamed = retired ? { changes: [`${source} becomes ${name}, because ${retired.reason}`] } : {};
      optionalSettings.push({ source, path: ["kafka", "logLevels", name], value: level, ...renamed });
      if (/^\s*off\b/i.test(text)) changes.push(`${source} is OFF, but the quietest level of a stack is ${level}`);
    }
  }
  return { optionalSettings, notes, changes };
}
