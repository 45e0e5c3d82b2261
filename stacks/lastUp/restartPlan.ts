/** What a change does to the pods: which sets restart and because of which settings, what is applied live, what stays. */

import { shownText } from "../../kafka/values/plainSecrets.ts";
import { type PodSet, podSets } from "../podSets.ts";
import {
  type AppliedSettings,
  type AppliedValues,
  appliedValues,
  fillInNewSettings,
  settingsOf,
} from "./appliedSettings.ts";
import type { PodTemplates } from "./read.ts";
import { restartCauses } from "./restartCauses.ts";

export interface PodChange {
  readonly role: string;
  readonly name: string;
  /** Pods before and after; 0 where the set is new or goes. */
  readonly replicas: readonly [before: number, after: number];
  /** Whether every pod that stays is replaced, one at a time. */
  readonly restart: boolean;
  /** Why, setting by setting; empty without a restart, unless an interrupted deployment has finished it. */
  readonly because: readonly string[];
  /** Broker properties that running pods take over. */
  readonly live: readonly string[];
  /**
   * Set if an interrupted deployment was restarting these pods. `done`: it finished that. `continued`: it may have restarted some of
   * them. `undone`: the pods that it restarted go back to the previous template.
   */
  readonly interruption?: "done" | "continued" | "undone";
}

export const podTemplates = (settings: AppliedSettings): PodTemplates =>
  Object.fromEntries(podSets(settings).map(({ name, digest }) => [name, digest]));

/** The same with the number of pods, a line a set: what a change of the nodes leads to. */
export const podLines = (settings: AppliedSettings): string[] =>
  podSets(settings).map(({ name, replicas, digest }) => `${name} × ${replicas}: ${digest}`);

/**
 * What becomes of each set of pods.
 * @param applied the settings of the last `up`
 * @param templates what the pods were made of then; default what this program makes of those settings
 */
export function podChanges(applied: AppliedValues, next: AppliedSettings, templates?: PodTemplates): PodChange[] {
  const previous = fillInNewSettings(applied, next);
  const before = podSets(settingsOf(previous));
  const after = podSets(next);
  const roles = [...new Set([...before, ...after].map(({ role }) => role))];
  return roles.map((role): PodChange => {
    const [old, set] = [before.find((one) => one.role === role), after.find((one) => one.role === role)];
    const replicas = [old?.replicas ?? 0, set?.replicas ?? 0] as const;
    const name = set?.name ?? old?.name ?? role;
    if (!old || !set) return { role, name, replicas, restart: false, because: [], live: [] };
    const running = templates?.[name] ?? old.digest;
    const restart = running !== set.digest;
    const because = restart
      ? [
          ...(old.digest === set.digest ? [] : restartCauses(previous, appliedValues(next), role)),
          ...ofProgram(running, old),
        ]
      : [];
    return { role, name, replicas, restart, because, live: restart ? [] : moved(old.live, set.live) };
  });
}

/** With the digests, no two updates of the program say the same: the output stays until a change says something else. */
const ofProgram = (running: string, { digest }: PodSet): string[] =>
  running === digest ? [] : [`this version of the program has another pod template (${running} → ${digest})`];

function live(key: string, of: ReadonlyMap<string, string>): string {
  const value = of.get(key);
  return value === undefined ? "Kafka's default" : shownText(key, value);
}

function moved(before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): string[] {
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((key) => before.get(key) !== after.get(key))
    .map((key) => `${key}: ${live(key, before)} → ${live(key, after)}`);
}

/** The plan in words, a line each; none where no pod is touched and nothing is applied live. */
export function planLines(changes: readonly PodChange[]): string[] {
  const idle = ({ restart, live, interruption, replicas: [before, after] }: PodChange) =>
    !restart && interruption === undefined && live.length === 0 && before === after;
  return changes.every(idle) ? [] : changes.flatMap(lines);
}

const CONDITIONS = {
  continued: ", unless the interrupted deployment has done so",
  undone: ", if changed by the interrupted deployment",
  done: "",
} as const;

function lines({ role, name, replicas: [before, after], restart, because, live, interruption }: PodChange): string[] {
  const pods = (from: number, to: number) =>
    to - from === 1 ? `${name}-${from}` : `${name}-${from} to ${name}-${to - 1}`;
  const stay = Math.min(before, after);
  const how = stay === 1 ? "restarts, with no other to serve meanwhile" : "restart, one at a time";
  const condition = interruption === undefined ? "" : CONDITIONS[interruption];
  const reasons = because.map((why) => `  ${why}`);
  return [
    ...(after > before ? [`${role}: ${pods(before, after)} come up`] : []),
    ...(after < before ? [`${role}: ${pods(after, before)} go; their volumes stay`] : []),
    ...(restart ? [`${role}: ${pods(0, stay)} ${how}${condition}, because of`, ...reasons] : []),
    ...(interruption === "done"
      ? [`${role}: no restart; the interrupted deployment has already applied`, ...reasons]
      : []),
    ...(live.length > 0 ? [`${role}: no restart (dynamic update)`, ...live.map((key) => `  ${key}`)] : []),
    ...(!restart && !interruption && live.length === 0 && before === after ? [`${role}: no restart`] : []),
  ];
}
