/**
 * Identifies the sink connectors for lag alerts. A sink commits its offsets only after it has stored the records, which
 * for a file sink is when it closes a file. Some lag in records is therefore normal, and only lag in time shows that a
 * sink is stuck.
 */
import { isSink, sinkGroup } from "./config/role.ts";
import type { ConnectSettings, DeclaredConnector } from "./settings.ts";

export interface SinkSettingsView {
  readonly connect: Pick<ConnectSettings, "enabled" | "connectors">;
}

/**
 * The settings that close a file after a number of milliseconds, whatever it contains. `rotate.interval.ms` is not
 * included, because it uses record timestamps and waits for the next record.
 */
const ROTATION_INTERVAL_KEYS = ["rotate.schedule.interval.ms", "iceberg.control.commit.interval-ms"];
/** The setting that closes a file after a number of records. */
const FLUSH_SIZE_KEY = "flush.size";

const rotationIntervalMs = ({ config = {} }: DeclaredConnector): number | undefined => {
  const times = ROTATION_INTERVAL_KEYS.map((key) => Number(config[key])).filter((time) => time > 0);
  return times.length > 0 ? Math.min(...times) : undefined;
};

interface Sink {
  readonly group: string;
  readonly connector: DeclaredConnector;
}

const declaredSinks = ({ connect }: SinkSettingsView): Sink[] =>
  Object.entries(connect.enabled ? connect.connectors : {}).flatMap(([name, connector]) =>
    isSink(connector) ? [{ group: sinkGroup(name, connector.config), connector }] : [],
  );

const groupPattern = (sinks: readonly Sink[]): string =>
  sinks.map(({ group }) => group.replaceAll(/[^\w-]/g, (character) => `\\\\${character}`)).join("|");

/** Returns the PromQL matchers for all consumer groups except those of the declared sinks. */
export function nonSinkGroupMatchers(stack: SinkSettingsView): string[] {
  const sinks = declaredSinks(stack);
  return sinks.length > 0 ? [`consumergroup!~"${groupPattern(sinks)}"`] : [];
}

/**
 * Returns the running sinks that store their records within a bounded time. A file that is only closed by record count
 * may stay open forever.
 */
const timeBoundSinks = (stack: SinkSettingsView): Sink[] =>
  declaredSinks(stack).filter(
    ({ connector }) =>
      (connector.state ?? "running") === "running" &&
      (rotationIntervalMs(connector) !== undefined || connector.config?.[FLUSH_SIZE_KEY] === undefined),
  );

export const hasTimeRotatedSinks = (stack: SinkSettingsView): boolean => timeBoundSinks(stack).length > 0;
export const timeRotatedSinksLabelMatcher = (stack: SinkSettingsView): string =>
  `consumergroup=~"${groupPattern(timeBoundSinks(stack))}"`;

/** Returns the time in milliseconds after which the slowest time-bound sink has closed its file. */
export const longestSinkRotationMs = (stack: SinkSettingsView): number =>
  Math.max(0, ...timeBoundSinks(stack).map(({ connector }) => rotationIntervalMs(connector) ?? 0));
