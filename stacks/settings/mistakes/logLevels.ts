/** Translates the ways in which other tools set log levels into `logLevels`. */
import type { Settings } from "../../../components/settings.ts";
import { isJsonObject, listLeafValues } from "../../../components/shared/settings/path.ts";
import { formatInlineYaml } from "../../../components/shared/settings/problem.ts";
import { findRetiredLogger } from "../../../kafka/loggerMoves.ts";
import { type LogLevels, PROTECTED_LOGGERS, ROOT_LOGGER } from "../../../kafka/logLevels.ts";
import { findLeakingLoggers, findVerboseNamesOutsideKafka } from "../../../kafka/security/verboseLoggers.ts";
import { parseLog4jLevel } from "../../../kafka/values/log4jLevels.ts";
import { defaultKafkaVersion } from "../../../kafka/versions.ts";
import { isSettingPath, settingAcceptsValue } from "../schemaKeys.ts";

/**
 * Returns the advice for a variable or a chart key that sets log levels.
 * @param section the section whose pods the variable or key is about
 * @param value a level for `root`, a list such as `kafka=WARN,kafka.log=DEBUG`, or anything else
 * @param settings is undefined while the stack file cannot be parsed, and the advice is then for the default version
 */
export function remedyForLogLevels(section: string, value: unknown, settings?: Settings): string {
  const owner = section === "controllers" ? "kafka" : section;
  if (!isSettingPath([owner, "logLevels"]))
    return "remove it, because only Kafka, Connect and MirrorMaker 2 have a setting for log levels";
  const written = typeof value === "string" ? parseLevelList(value) : {};
  const levels = owner === "kafka" ? withCurrentNames(written, settings) : written;
  const [first, second] = Object.entries(levels);
  if (first === undefined || !areAccepted(owner, levels))
    return `remove it, and write the levels in ${owner}.logLevels, as in { root: warn, org.apache.kafka.clients: debug }`;
  return second === undefined
    ? `remove it, and set ${owner}.logLevels.${first[0]}=${first[1]}`
    : `remove it, and write ${formatInlineYaml({ logLevels: levels })} under ${owner}`;
}

/** Renames the loggers that have moved, and leaves out those that are gone, because a rule would warn about them next. */
function withCurrentNames(levels: Record<string, string>, settings: Settings | undefined): Record<string, string> {
  const version = settings?.kafka.version ?? defaultKafkaVersion("kraft");
  const mode = (settings?.coordination.phase ?? "kraft") === "kraft" ? "kraft" : "zookeeper";
  return Object.fromEntries(
    Object.entries(levels).flatMap(([logger, level]) => {
      const { replacement } = findRetiredLogger(logger, version, mode) ?? { replacement: logger };
      return replacement === undefined ? [] : [[replacement, level] as const];
    }),
  );
}

/** Returns whether the schema and the rules accept the levels, so that a hint does not lead to the next error. */
function areAccepted(section: string, values: Record<string, string>): boolean {
  if (!settingAcceptsValue([section, "logLevels"], values)) return false;
  const levels = values as LogLevels;
  return findLeakingLoggers(section, levels).length === 0 && findVerboseNamesOutsideKafka(levels).length === 0;
}

/** Leaves out the protected loggers, which many Compose files list, because a rule would refuse them next. */
function parseLevelList(text: string): Record<string, string> {
  if (!text.includes("=")) return { [ROOT_LOGGER]: parseLog4jLevel(text) ?? text };
  const pairs = text.split(",").map((pair) => pair.split("=").map((part) => part.trim()));
  return Object.fromEntries(
    pairs
      .filter(([name = ""]) => name !== "" && !PROTECTED_LOGGERS.includes(name))
      .map(([name = "", level = ""]) => [name, parseLog4jLevel(level) ?? level]),
  );
}

/** Returns the advice for a rejected value of `logLevels` or of one of its entries, or undefined if there is none. */
export function remedyForLogLevelValue(logger: string | undefined, value: unknown): string | undefined {
  // YAML reads an unquoted `off` as false in some versions.
  const level = value === false ? "fatal" : typeof value === "string" ? parseLog4jLevel(value) : undefined;
  if (logger === undefined) {
    if (level === undefined) return undefined;
    const isRefusedForRoot = findVerboseNamesOutsideKafka({ [ROOT_LOGGER]: level }).length > 0;
    return `write logLevels: { ${isRefusedForRoot ? "<class or package>" : ROOT_LOGGER}: ${level} }`;
  }
  if (level !== undefined) return level === value ? undefined : `did you mean ${level}?`;
  if (!isJsonObject(value)) return undefined;
  // `pulumi config set --path` makes a mapping of each part of a dotted name.
  const path = listLeafValues(value)[0]?.[0] ?? [];
  return `write each logger's whole name as one key, as in ${[logger, ...path].join(".")}: <level>`;
}
