/**
 * Defines the type of rules that can read all settings, and helpers for them. An optional component uses
 * `ComponentRule` instead, which reads only its own view of the settings.
 */

import { ANONYMOUS_USER } from "../kafka/access/platformUsers.ts";
import { migrationPhaseLayout } from "../kafka/coordination.ts";
import { parseHeapBytes, parseQuantityBytes } from "../kafka/values/units.ts";
import type { ParsedSettings } from "./schema.ts";
import type { Settings, TopicSettings, UserSettings } from "./settings.ts";
import type { RuleDefinition } from "./shared/rule.ts";
import { formatSettingPath } from "./shared/settings/path.ts";

export {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  PRODUCTION_ONLY_ERROR,
  PRODUCTION_ONLY_WARNING,
  WARN_IN_DEV_ERROR_IN_PROD,
} from "./shared/rule.ts";

export interface SettingsRuleContext {
  /** The settings as they were written, before derived values are filled in. */
  readonly parsed: ParsedSettings;
  /** Today's date, as `YYYY-MM-DD`. */
  readonly today: string;
  /** Returns the value at a path after the defaults and the preset are applied, but before the stack file. */
  readonly preset: (path: readonly string[]) => unknown;
  /** Returns the value that the stack file or --set gives at a path. */
  readonly own: (path: readonly string[]) => unknown;
  /** Returns the settings of the previous deployment, or undefined if there was none or they are unknown. */
  readonly running: () => Settings | undefined;
}

export type SettingsRule = RuleDefinition<Settings, SettingsRuleContext>;

/** Converts a size or heap size that the schema has accepted to bytes. */
export const sizeInBytes = (text: string): number => parseQuantityBytes(text) ?? parseHeapBytes(text) ?? 0;

/** Returns the path of one setting of a topic. */
export const topicSettingPath = (name: string, setting: string): string =>
  formatSettingPath(["topics", "items", name, setting]);

/** Returns the topics that should exist. */
export const listNonAbsentTopics = (settings: Settings): readonly TopicSettings[] =>
  settings.topics.items.filter(({ state }) => state === "present");

export interface NamedUser {
  readonly name: string;
  readonly user: UserSettings;
}

/** Returns the path of a user's setting, or of a value nested in it. */
export const userSettingPath = (name: string, ...rest: (string | number)[]): string =>
  formatSettingPath(name === ANONYMOUS_USER ? ["users", "anonymous", ...rest] : ["users", "items", name, ...rest]);

export const listUsers = ({ users }: Settings): NamedUser[] =>
  Object.entries(users.items).map(([name, user]) => ({ name, user }));

/** Returns the users that should exist, including locked users. */
export const listNonAbsentUsers = (settings: Settings): NamedUser[] =>
  listUsers(settings).filter(({ user }) => user.state !== "absent");

/** Returns everybody whose roles become ACLs, which includes the anonymous user although it has no credentials. */
export function listUsersWithAnonymous(settings: Settings): NamedUser[] {
  const { anonymous } = settings.users;
  return [...listNonAbsentUsers(settings), ...(anonymous ? [{ name: ANONYMOUS_USER, user: anonymous }] : [])];
}

/** Returns the node set that forms the metadata quorum or the ZooKeeper ensemble. */
export function quorumNodeSet(settings: Settings): "brokers" | "controllers" | "zookeeper" {
  if (settings.coordination.mode === "zookeeper") return "zookeeper";
  return settings.controllers.mode === "combined" ? "brokers" : "controllers";
}

/**
 * Returns the coordination node sets that run in addition to the brokers. During a migration from ZooKeeper to KRaft
 * there are two.
 */
export function coordinationNodeSets(settings: Settings): ("controllers" | "zookeeper")[] {
  const facts = migrationPhaseLayout(settings.coordination);
  const controllers = facts.controllers !== "none" && settings.controllers.mode === "dedicated";
  return [...(controllers ? ["controllers" as const] : []), ...(facts.ensemble ? ["zookeeper" as const] : [])];
}

/** Groups items by key and returns the groups that have more than one item. */
export const findDuplicateGroups = <T>(items: readonly T[], keyOf: (item: T) => string): T[][] =>
  [...Map.groupBy(items, keyOf).values()].filter((group) => group.length > 1);
