/** Rules that see all settings, and their helpers. Those of an optional component see its own part: `PartRule`. */

import { phaseFacts } from "../kafka/coordination.ts";
import { groupBy } from "../kafka/values/lists.ts";
import { heapBytes, quantityBytes } from "../kafka/values/units.ts";
import type { ParsedSettings } from "./schema.ts";
import type { Settings, TopicSettings, UserSettings } from "./settings.ts";
import type { RuleOn } from "./shared/rule.ts";
import { formatPath } from "./shared/settings/path.ts";

export { ERROR, PRODUCTION_ERROR, PRODUCTION_WARNING, STRICT, WARNING } from "./shared/rule.ts";

export interface RuleContext {
  /** The tree before derived values: what was written. */
  readonly parsed: ParsedSettings;
  /** The day of the run, `YYYY-MM-DD`. */
  readonly today: string;
  /** What defaults and preset have at a path, before the stack's own file. */
  readonly preset: (path: readonly string[]) => unknown;
  /** What that file and --set have there. */
  readonly own: (path: readonly string[]) => unknown;
  /** What the last `up` applied; undefined where there was none, or nobody can tell. */
  readonly running: () => Settings | undefined;
}

export type Rule = RuleOn<Settings, RuleContext>;

/** Bytes of a size or heap that the schema accepted. */
export const bytes = (text: string): number => quantityBytes(text) ?? heapBytes(text) ?? 0;

/** Path of a topic's setting. */
export const topicPath = (name: string, setting: string): string => formatPath(["topics", "items", name, setting]);

/** Topics that are to exist. */
export const presentTopics = (settings: Settings): readonly TopicSettings[] =>
  settings.topics.items.filter(({ state }) => state === "present");

export interface NamedUser {
  readonly name: string;
  readonly user: UserSettings;
}

/** Path of a user's setting, or of something in it. */
export const userPath = (name: string, ...rest: (string | number)[]): string =>
  formatPath(["users", "items", name, ...rest]);

export const usersOf = ({ users }: Settings): NamedUser[] =>
  Object.entries(users.items).map(([name, user]) => ({ name, user }));

/** Users that are to exist, be they locked. */
export const presentUsers = (settings: Settings): NamedUser[] =>
  usersOf(settings).filter(({ user }) => user.state !== "absent");

/** What runs beside the brokers for coordination, with the paths of its settings. */
export function votingSet(settings: Settings): "brokers" | "controllers" | "zookeeper" {
  if (settings.coordination.mode === "zookeeper") return "zookeeper";
  return settings.controllers.mode === "combined" ? "brokers" : "controllers";
}

/** The sets of pods that run beside the brokers: on the way from ZooKeeper to KRaft there are two. */
export function coordinationSets(settings: Settings): ("controllers" | "zookeeper")[] {
  const facts = phaseFacts(settings.coordination);
  const controllers = facts.controllers !== "none" && settings.controllers.mode === "dedicated";
  return [...(controllers ? ["controllers" as const] : []), ...(facts.ensemble ? ["zookeeper" as const] : [])];
}

/** Things that share a key, where there are at least two of them. */
export const alike = <T>(things: readonly T[], keyOf: (thing: T) => string): T[][] =>
  [...groupBy(things, keyOf).values()].filter((group) => group.length > 1);
