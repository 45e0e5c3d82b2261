/** Rules for `logLevels`, which keep credentials out of the logs and the audit log complete. */
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { findRetiredLogger, type RetiredLogger } from "../../../kafka/loggerMoves.ts";
import { AUDIT_LOGGER, type LogLevels, PROTECTED_LOGGERS, ROOT_LOGGER } from "../../../kafka/logLevels.ts";
import { findLeakingLoggers, findVerboseNamesOutsideKafka } from "../../../kafka/security/verboseLoggers.ts";

type Section = "kafka" | "connect" | "mirrorMaker";

const levelPath = (section: Section, logger: string): string => formatSettingPath([section, "logLevels", logger]);

/** Runs a check for each enabled component that has levels. */
const forEachSection =
  (check: (section: Section, levels: LogLevels, settings: Settings) => RuleFinding[]) =>
  (settings: Settings): RuleFinding[] =>
    (["kafka", "connect", "mirrorMaker"] as const).flatMap((section) => {
      const { logLevels = {} } = settings[section];
      const isEnabled = section === "kafka" || settings[section].enabled;
      return isEnabled && Object.keys(logLevels).length > 0 ? check(section, logLevels, settings) : [];
    });

function findProtectedLoggers({ kafka: { logLevels = {} } }: Settings): RuleFinding[] {
  return Object.entries(logLevels)
    .filter(([logger]) => PROTECTED_LOGGERS.includes(logger))
    .map(([logger, level]) => ({
      message:
        logger === AUDIT_LOGGER
          ? `${logger} writes the audit log, which must record every denial and every change.`
          : `${logger} logs why a token was rejected, and the platform masks the tokens in its output.`,
      path: levelPath("kafka", logger),
      found: level,
      expected: "no level for this logger",
      remedy: "remove it",
    }));
}

function findLeaks(section: Section, levels: LogLevels): RuleFinding[] {
  return findLeakingLoggers(section, levels).map(({ name, safeLevel, prints, declared, level }) => ({
    message: `At ${level}, ${name}${declared === name ? "" : `, which inherits the level of ${declared},`} prints ${prints}.`,
    path: levelPath(section, declared),
    found: level,
    expected: `${safeLevel} or a quieter level for ${name}`,
    remedy: `set ${levelPath(section, name)}=${safeLevel}`,
  }));
}

function findVerboseLibraries(section: Section, levels: LogLevels): RuleFinding[] {
  return findVerboseNamesOutsideKafka(levels)
    .filter(([logger]) => !isLog4jKey(logger))
    .map(([logger, level]) => ({
      path: levelPath(section, logger),
      found: level,
      expected: "info or a quieter level outside the packages kafka and org.apache.kafka",
      remedy: `set ${levelPath(section, logger)}=info`,
    }));
}

/** Matches other spellings of `root`, such as the keys of log4j files and of Strimzi. */
const ROOT_SYNONYM = /^(?:(?:log4j|kafka|connect)\.)?root(?:\.?logger)?(?:\.level)?$/i;
const LOGGER_KEY = /^log4j\.logger\.(?<name>.+)$|^logger\.\w+\.level$/;

const isLog4jKey = (name: string): boolean =>
  name !== ROOT_LOGGER && (ROOT_SYNONYM.test(name) || LOGGER_KEY.test(name));

/** Returns why nothing logs under a name. Outside Kafka's own packages, a worker's plugins may bring any class. */
function findRetired(section: Section, logger: string, { kafka, coordination }: Settings): RetiredLogger | undefined {
  if (section !== "kafka" && !logger.startsWith("org.apache.kafka.")) return undefined;
  return findRetiredLogger(logger, kafka.version, coordination.phase === "kraft" ? "kraft" : "zookeeper");
}

/** A mapping cannot have a key twice. */
const renameRemedy = (name: string, levels: LogLevels): string =>
  Object.hasOwn(levels, name) ? `remove it, because ${name} already has a level` : `rename it to ${name}`;

function findRetiredLoggers(section: Section, levels: LogLevels, settings: Settings): RuleFinding[] {
  return Object.keys(levels).flatMap((logger) => {
    const retired = findRetired(section, logger, settings);
    if (retired === undefined) return [];
    const { reason, replacement } = retired;
    return {
      message: `The level of ${logger} has no effect, because ${reason}.`,
      path: levelPath(section, logger),
      found: logger,
      expected: `a logger that Kafka ${settings.kafka.version} uses`,
      remedy: replacement === undefined ? "remove it" : renameRemedy(replacement, levels),
    };
  });
}

function log4jKeyRemedy(section: Section, key: string, levels: LogLevels, settings: Settings): string {
  const name = ROOT_SYNONYM.test(key) ? ROOT_LOGGER : LOGGER_KEY.exec(key)?.groups?.["name"];
  if (name === undefined) return "rename it to the name of the class or package";
  if (section === "kafka" && PROTECTED_LOGGERS.includes(name)) return `remove it, because ${name} must keep its level`;
  const retired = findRetired(section, name, settings);
  if (retired === undefined) return renameRemedy(name, levels);
  return retired.replacement === undefined
    ? `remove it, because ${retired.reason}`
    : renameRemedy(retired.replacement, levels);
}

function findLog4jKeys(section: Section, levels: LogLevels, settings: Settings): RuleFinding[] {
  return Object.keys(levels)
    .filter(isLog4jKey)
    .map((key) => ({
      message: `No logger is named ${key}, so its level has no effect.`,
      path: levelPath(section, key),
      found: key,
      expected: "root, or a Java class or package",
      remedy: log4jKeyRemedy(section, key, levels, settings),
    }));
}

/** Unlike a node, a worker lets `jvmOptions` replace the log4j file that contains the levels. */
function findReplacedWorkerLogging(section: Section, settings: Settings): RuleFinding[] {
  const flag = settings[section].jvmOptions?.find((option) => /^-Dlog4j2?\.configuration(?:File)?=/.test(option));
  if (section === "kafka" || flag === undefined) return [];
  return [
    {
      message: `${section}.logLevels has no effect, because a flag replaces the workers' log4j file.`,
      path: `${section}.jvmOptions`,
      found: flag,
      expected: `either your own log4j file or ${section}.logLevels`,
      remedy: `remove the flag, or move the levels from ${section}.logLevels to your file`,
    },
  ];
}

export const LOG_LEVEL_RULES: readonly SettingsRule[] = [
  {
    id: "log-level-protected",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "The audit logger and the token logger must keep their levels, because their output is a security record.",
    check: findProtectedLoggers,
  },
  {
    id: "log-level-prints-credentials",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A logger must not be set to a level at which it prints credentials, either directly or through a parent logger.",
    check: forEachSection(findLeaks),
  },
  {
    id: "log-level-outside-kafka",
    severity: ALWAYS_ERROR,
    overridable: true,
    expires: true,
    summary:
      "Loggers outside Kafka's own packages must not be set to debug or trace, because libraries and plugins may print tokens, keys and passwords. An override must have an expiry date.",
    check: forEachSection(findVerboseLibraries),
  },
  {
    id: "log-level-ignored",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "Each key of `logLevels` must be the name of a logger, and no JVM flag may replace the logging configuration file. Otherwise the levels have no effect.",
    check: forEachSection((section, levels, settings) => [
      ...findLog4jKeys(section, levels, settings),
      ...findReplacedWorkerLogging(section, settings),
    ]),
  },
  {
    id: "logger-retired",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A key of `logLevels` should not be a logger that has moved or disappeared in the stack's Kafka version, because its level has no effect.",
    check: forEachSection(findRetiredLoggers),
  },
];
