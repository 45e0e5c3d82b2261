/** Gives the source's further listeners names and ports that a stack accepts. */

import { listenersSettings } from "../../components/brokers/listenerSettings.ts";
import { RESERVED_PORTS } from "../../components/brokers/rules/listeners.ts";
import { externalAccessSettings } from "../../components/externalAccess/settings.ts";
import type { JsonObject } from "../../components/shared/settings/path.ts";
import { ADDITIONAL_LISTENER_NAME_PATTERN, RESERVED_LISTENER_NAMES } from "../../kafka/additionalListeners.ts";
import { LISTENER_SETTING_KEYS } from "../../kafka/listeners.ts";
import { assignUnique } from "./assignUnique.ts";
import type { OptionalSetting } from "./source.ts";

/** A listener of the source that becomes an entry of `listeners.additional`. */
export interface SourceListener {
  /** How messages refer to the listener. */
  readonly source: string;
  readonly name: string;
  readonly type: "internal" | "loadBalancer";
  readonly port: number;
  /** The other keys of its entry in `listeners.additional`. */
  readonly settings?: JsonObject;
  /** The ways in which the entry differs from the source. */
  readonly changes?: readonly string[];
}

const MAX_NAME_LENGTH = 9;
const MAX_LISTENERS = 100;
/** The port of `externalAccess` stays free too, so that it can be enabled later. */
const STACK_PORTS = [
  ...LISTENER_SETTING_KEYS.map((key) => listenersSettings.defaults[key].port),
  externalAccessSettings.defaults.port,
  ...Object.keys(RESERVED_PORTS).map(Number),
];

/** @throws Error if there are far more listeners than any cluster has, because each is compared with all others */
export function assertListenerCount(count: number, path: string): void {
  if (count > MAX_LISTENERS)
    throw new Error(`${path}: found ${count} listeners, expected at most ${MAX_LISTENERS}. Check the files.`);
}

/**
 * Returns one setting for each listener. A rule can then refuse only the whole listener, which is safer than a listener
 * that has lost its source ranges.
 * @param otherPorts ports that the stack uses in addition to its default ports
 */
export function importAdditionalListeners(
  listeners: readonly SourceListener[],
  otherPorts: readonly number[] = [],
): OptionalSetting[] {
  const names = assignUnique(
    listeners.map(({ name }) => name.toLowerCase()),
    (name, taken) =>
      ADDITIONAL_LISTENER_NAME_PATTERN.test(name) && !taken.has(name) ? name : findFreeName(name, taken),
    RESERVED_LISTENER_NAMES,
  );
  const ports = assignUnique(
    listeners.map(({ port }) => port),
    findFreePort,
    [...STACK_PORTS, ...otherPorts],
  );
  return listeners.map(({ source, type, port: sourcePort, settings = {}, changes = [] }, index) => {
    const [name = "", port = sourcePort] = [names[index], ports[index]];
    const { advertisedPort = sourcePort, ...others } = settings;
    const isInternal = type === "internal";
    const differences = [
      `it becomes listeners.additional.${name}`,
      ...(isInternal && port !== sourcePort ? [`clients connect to port ${port}, because ${sourcePort} is taken`] : []),
      ...changes,
    ];
    return {
      source,
      path: ["listeners", "additional", name],
      value: { type, port, ...(isInternal || advertisedPort === port ? {} : { advertisedPort }), ...others },
      changes: [`${source}: ${differences.join("; ")}`],
    };
  });
}

function findFreeName(name: string, taken: ReadonlySet<string>): string {
  const base = name.replaceAll(/[^a-z0-9]/g, "").replace(/^(?![a-z])/, "x");
  for (let number = 1; ; number++) {
    const suffix = number === 1 ? "" : String(number);
    const candidate = base.slice(0, MAX_NAME_LENGTH - suffix.length) + suffix;
    if (!taken.has(candidate)) return candidate;
  }
}

function findFreePort(port: number, taken: ReadonlySet<number>): number {
  let free = port;
  while (taken.has(free)) free++;
  return free;
}
