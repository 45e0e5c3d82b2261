/** The building blocks of the hints for variables that nothing reads. */
import type { Settings } from "../../../../components/settings.ts";
import { formatSetAdvice } from "../brokerProperty.ts";
import { remedyForLogLevels } from "../logLevels.ts";

export interface Variable {
  readonly name: string;
  /** Undefined if the value comes from `valueFrom`. */
  readonly value?: string | undefined;
}

/** Returns the remedy for a variable that an app does not read, or undefined if the app may read it. */
export type VariableCheck = (variable: Variable, settings: Settings) => string | undefined;
export type VariableHint = readonly [name: RegExp, remedy: string | VariableCheck];

export const METRICS_REMEDY = "remove it; for metrics, set monitoring.enabled=true";
const LOG_LEVEL_VARIABLE =
  /^(?:(?:KAFKA|CONNECT|KSQL|ZOO|ZOOKEEPER)_(?:(?:TOOLS_)?LOG4J_\w+|(?:ROOT_)?LOG_?LEVEL)|LOG_LEVEL|LOG4J_(?:LOGGER_\w+|ROOT_?LOGGER)|BITNAMI_DEBUG)$/;

/** The variables whose value is the level of `root`, or a list of loggers and their levels. */
const LEVEL_LIST_VARIABLE = /^(?!.*_TOOLS_).*(?:LOG_?LEVEL|LOGGERS|ROOT_?LOGGER)$/;

export const logLevelHint = (section: string): VariableHint => [
  LOG_LEVEL_VARIABLE,
  ({ name, value }, settings) =>
    remedyForLogLevels(section, LEVEL_LIST_VARIABLE.test(name) ? value : undefined, settings),
];

/** Reverses the images' escapes, in which `_` stands for a dot, `__` for an underscore and `___` for a dash. */
export const unescapeProperty = (text: string): string =>
  text.toLowerCase().replaceAll(/_{1,3}/g, ({ length }) => "._-".charAt(length - 1));

export const setInstead =
  (path: string): VariableCheck =>
  ({ value }) =>
    `remove it, and ${formatSetAdvice(path, value)}`;

export const heapInstead =
  (section: string): VariableCheck =>
  ({ value = "" }) => {
    // Bitnami's ZOO_HEAP_SIZE is a number of megabytes.
    const size = /^\d+$/.test(value) ? `${value}m` : /-Xmx(\w+)/.exec(value)?.[1];
    return `remove it, and ${formatSetAdvice(`${section}.heap`, size)}`;
  };

export const withHints =
  (hints: readonly VariableHint[]): VariableCheck =>
  (variable, settings) => {
    const remedy = hints.find(([name]) => name.test(variable.name))?.[1];
    return typeof remedy === "function" ? remedy(variable, settings) : remedy;
  };
