/**
 * Sinks of Kafka Connect, which commit what they have read once it is stored: those that write files, once a file is closed. A lag in
 * records is theirs by design, so that only time tells whether one stands still.
 */
import type { ConnectSettings, DeclaredConnector } from "./settings.ts";

export interface SinkStack {
  readonly connect: Pick<ConnectSettings, "enabled" | "connectors">;
}

/** After so long a file is closed, whatever is in it; in milliseconds. `rotate.interval.ms` counts in times of records, and waits for the next. */
const ROTATION = ["rotate.schedule.interval.ms", "iceberg.control.commit.interval-ms"];
/** So many records close a file. */
const FULL = "flush.size";

const rotationOf = ({ config = {} }: DeclaredConnector): number | undefined => {
  const times = ROTATION.map((key) => Number(config[key])).filter((time) => time > 0);
  return times.length > 0 ? Math.min(...times) : undefined;
};

interface Sink {
  readonly group: string;
  readonly connector: DeclaredConnector;
}

const sinksOf = ({ connect }: SinkStack): Sink[] =>
  Object.entries(connect.enabled ? connect.connectors : {}).flatMap(([name, connector]) =>
    (connector.topics ?? []).length > 0 ? [{ group: `connect-${name}`, connector }] : [],
  );

const pattern = (sinks: readonly Sink[]): string =>
  sinks.map(({ group }) => group.replaceAll(/[^\w-]/g, (sign) => `\\\\${sign}`)).join("|");

/** Matchers for all groups but those of declared sinks. */
export function otherThanSinks(stack: SinkStack): string[] {
  const sinks = sinksOf(stack);
  return sinks.length > 0 ? [`consumergroup!~"${pattern(sinks)}"`] : [];
}

/** Running sinks that store what they have read within some time; a file that only records close may stay open for ever. */
const timed = (stack: SinkStack): Sink[] =>
  sinksOf(stack).filter(
    ({ connector }) =>
      (connector.state ?? "running") === "running" &&
      (rotationOf(connector) !== undefined || connector.config?.[FULL] === undefined),
  );

export const hasTimedSinks = (stack: SinkStack): boolean => timed(stack).length > 0;
export const timedSinks = (stack: SinkStack): string => `consumergroup=~"${pattern(timed(stack))}"`;

/** Milliseconds after which the slowest of them has closed its file. */
export const longestRotation = (stack: SinkStack): number =>
  Math.max(0, ...timed(stack).map(({ connector }) => rotationOf(connector) ?? 0));
