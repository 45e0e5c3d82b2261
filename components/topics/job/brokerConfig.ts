/**
 * Pure functions that plan the changes to the cluster-wide broker configuration (KIP-226). Keys that are not declared
 * are reset, as they are for topics.
 */

import { REDACTED_PLACEHOLDER } from "../../../kafka/values/redaction.ts";
import type { ConfigChange } from "./configChange.ts";
import { isSameConfigValue } from "./plan.ts";

/** The current state of one config key on one broker. */
export interface BrokerConfigValue {
  /** The effective value, or null if the key has no value or is secret. */
  readonly value: string | null;
  /** Whether a per-broker value overrides the cluster-wide value. */
  readonly own: boolean;
  /** Whether the broker's server.properties sets the key. */
  readonly inFile: boolean;
  /** Kafka's default, or null if there is no default under the same key. */
  readonly fallback: string | null;
}

/** Reassignment tools set and remove these keys while they run. Resetting them would undo a throttle. */
const THROTTLE_KEY_PATTERN = /\.replication\.throttled\.rate$|^replica\.alter\.log\.dirs\.io\.max\.bytes\.per\.second$/;

/**
 * Returns the differences between the declared and the actual configuration. A change with `to: null` resets the key.
 * @param actual the cluster's configuration, with null for a value that the cluster hides
 * @param rewriteHidden whether to write hidden values again, since they cannot be compared with the declared values
 */
export function planBrokerConfig(
  declared: Readonly<Record<string, string>>,
  actual: Readonly<Record<string, string | null>>,
  rewriteHidden = true,
): ConfigChange[] {
  const keys = [...new Set([...Object.keys(declared), ...Object.keys(actual)])].sort();
  return keys.flatMap((key): ConfigChange[] => {
    const from = actual[key] ?? null;
    const to = declared[key] ?? null;
    if (to === null && THROTTLE_KEY_PATTERN.test(key)) return [];
    // Brokers hide the value of any key that a plugin defines, because it could be a password.
    if (to !== null && actual[key] === null) return rewriteHidden ? [{ key, from: REDACTED_PLACEHOLDER, to }] : [];
    return from !== null && to !== null && isSameConfigValue(from, to) ? [] : [{ key, from, to }];
  });
}

/**
 * Adjusts the changes that reset a key. A reset key falls back to the server.properties that the broker started with,
 * which holds the previous value until the next restart. If that would bring the old value back, the key is set to
 * Kafka's default instead. It is really reset only once no broker has the key in its file.
 */
export function resolveConfigResets(
  changes: readonly ConfigChange[],
  brokers: readonly ReadonlyMap<string, BrokerConfigValue>[],
): ConfigChange[] {
  return changes.flatMap((change) => {
    const brokerValues = brokers.flatMap((broker) => broker.get(change.key) ?? []);
    const fallback = brokerValues.find((value) => value.fallback !== null)?.fallback ?? null;
    if (change.to !== null || fallback === null || !brokerValues.some((value) => value.inFile)) return [change];
    return change.from !== null && isSameConfigValue(change.from, fallback) ? [] : [{ ...change, to: fallback }];
  });
}

/**
 * Returns whether a key is the size of a thread pool. A broker can at most double or halve such a value in one change.
 */
export const isThreadCountKey = (key: string): boolean =>
  /(?:^|\.)threads(?:\.|$)|\.thread\.pool\.size$|^num\.replica\.fetchers$/.test(key);

/**
 * Returns the next value towards `to` that every broker accepts. The last step returns `to` itself, even if that is a
 * reset, because brokers apply the same limit to the resulting default.
 * @param current the key's state on each broker, or an empty list if the key needs no steps
 */
export function nextThreadCountStep(
  current: readonly Pick<BrokerConfigValue, "value" | "fallback">[],
  to: string | null,
): string | null {
  const numbers = current.map(({ value }) => Number(value)).filter((value) => Number.isInteger(value) && value > 0);
  const goal = Number(to ?? current.find(({ fallback }) => fallback !== null)?.fallback ?? Number.NaN);
  if (numbers.length === 0 || !Number.isInteger(goal)) return to;
  const lowest = Math.max(...numbers.map((value) => Math.floor(value / 2)));
  const highest = Math.min(...numbers.map((value) => value * 2));
  const step = Math.min(Math.max(goal, lowest), highest);
  return step === goal ? to : String(step);
}
