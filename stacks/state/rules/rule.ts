/**
 * Defines change rules and their helpers. A change rule is data plus a pure function that checks the new settings
 * against the last applied settings.
 */

import type { SettingsRule } from "../../../components/rule.ts";
import type { Settings, TopicSettings } from "../../../components/settings.ts";
import { memoize } from "../../../components/shared/memoize.ts";
import { formatSettingPath, getAtPath } from "../../../components/shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../../../components/shared/settings/problem.ts";
import { type MigrationPhase, migrationPhaseLayout } from "../../../kafka/coordination.ts";
import type { AppliedSettings, AppliedSettingsByPath } from "../appliedSettings.ts";
import type { DeployedObjects } from "../deployedObjects.ts";
import type { UsedIdentities } from "../usedIdentities/format.ts";

export { ALWAYS_ERROR, ALWAYS_WARNING, WARN_IN_DEV_ERROR_IN_PROD } from "../../../components/rule.ts";

/**
 * A rule that compares the new settings with the last applied settings. An `allowUnsafe` entry that overrides such a
 * rule must have an expiry date, so that the entry does not also allow later changes.
 */
export interface ChangeRule extends Omit<SettingsRule, "check"> {
  readonly expires: true;
  /**
   * Set if the rule is not checked against an interrupted deployment. Its record has only the settings that nodes share,
   * so a rule that combines them with other settings would see a state that never existed.
   */
  readonly ignoresInterrupted?: true;
  /** Set if the rule is also checked against an interrupted first deployment. Such a rule must not be overridable. */
  readonly appliesBeforeFirstSuccess?: true;
  /**
   * @param previous the settings of the previous deployment, without any setting that was introduced since then
   * @param deployed the objects in the state, if they are known
   * @param stored the previous settings as they were stored, which shows the settings that their release did not have
   */
  check(
    previous: AppliedSettings,
    next: Settings,
    deployed?: DeployedObjects,
    stored?: AppliedSettingsByPath,
  ): readonly RuleFinding[];
  /**
   * Replaces `check` for the settings of an interrupted deployment. Its remedies must work without finishing that
   * deployment, which may be impossible.
   */
  readonly checkInterrupted?: (begun: AppliedSettings, next: Settings) => readonly RuleFinding[];
  /**
   * Compares the new settings with all earlier deployments, including those before a `destroy`.
   * @param previous undefined if no deployment has finished since the stack was created
   */
  readonly checkUsedIdentities?: (
    used: UsedIdentities,
    next: Settings,
    previous?: AppliedSettings,
  ) => readonly RuleFinding[];
}

/**
 * The defaults of change rules. A user can override a rule with `allowUnsafe`, for example after making the change safe
 * by hand, but the override must have an expiry date.
 */
export const CHANGE_RULE_DEFAULTS = { overridable: true, expires: true } as const;

/** Formats a value as it would appear in a stack file. */
export const formatSettingValue = (value: unknown): string =>
  typeof value === "string" ? value : value === null ? "null" : formatRedacted(value);

/** Formats a new value together with the applied value, for example `3 (previously 5)`. */
export const formatNewAndAppliedValue = (next: unknown, previous: unknown): string =>
  `${formatSettingValue(next)} (previously ${formatSettingValue(previous)})`;

/** Returns the remedy that always works, which is to keep the applied value. */
export const keepAppliedValueRemedy = (path: string, value: unknown): string =>
  `keep ${path}=${formatSettingValue(value)}`;

/** Ends a remedy whose change is allowed once the user has prepared for it. */
export const THEN_OVERRIDE = "and then override this rule with allowUnsafe";

/** A setting that must not change, with the reason and the remedy. */
export interface ImmutableSetting {
  readonly path: readonly string[];
  /** A clause that follows "because". */
  readonly why: string;
  readonly remedy: string;
}

/** Returns a finding for each immutable setting that has changed. */
export function immutableSettingFindings(
  previous: AppliedSettings,
  next: Settings,
  immutable: readonly ImmutableSetting[],
): RuleFinding[] {
  return immutable.flatMap((setting) => {
    const [before, after] = [getAtPath(previous, setting.path), getAtPath(next, setting.path)];
    return before === undefined ? [] : changedValueFindings(setting, before, after);
  });
}

/** Returns a finding if the two values of an immutable setting differ. */
export function changedValueFindings(
  { path, why, remedy }: ImmutableSetting,
  before: unknown,
  after: unknown,
): RuleFinding[] {
  if (before === after) return [];
  return [
    {
      message: `${formatSettingPath(path)} cannot change from ${formatSettingValue(before)} to ${formatSettingValue(after)}, because ${why}.`,
      path: formatSettingPath(path),
      found: formatNewAndAppliedValue(after, before),
      expected: formatSettingValue(before),
      remedy,
    },
  ];
}

type CoordinationSettings = Pick<Settings, "coordination" | "controllers">;
/**
 * Returns whether the cluster has ZooKeeper and KRaft controllers in its current migration phase. The phase defaults to
 * `zookeeper`, because a stack that was deployed before `coordination.phase` existed has no value for it.
 */
const coordinationFacts = (settings: CoordinationSettings) =>
  migrationPhaseLayout({
    mode: settings.coordination.mode,
    phase: (getAtPath(settings, ["coordination", "phase"]) as MigrationPhase | undefined) ?? "zookeeper",
  });
/** Whether the cluster has dedicated controllers. */
export const hasDedicatedControllers = (settings: CoordinationSettings): boolean =>
  coordinationFacts(settings).controllers !== "none" && settings.controllers.mode === "dedicated";
/** Whether the cluster has a ZooKeeper ensemble. */
export const hasZooKeeperEnsemble = (settings: CoordinationSettings): boolean => coordinationFacts(settings).ensemble;
/** Whether the cluster has KRaft voters, with or without a ZooKeeper ensemble. */
export const hasKraftVoters = (settings: CoordinationSettings): boolean =>
  coordinationFacts(settings).controllers !== "none";

/**
 * Returns the Kafka users in the last applied settings, or an empty object if those settings have no `users` section.
 * Incomplete entries are skipped. They come from an interrupted deployment, whose record has only the `credential` of
 * each user. So a user that it added has no `state`, and a user that it omitted has no `credential`.
 */
export const appliedUsers = memoize(({ users }: Partial<Pick<AppliedSettings, "users">>): Settings["users"]["items"] =>
  Object.fromEntries(
    Object.entries(users?.items ?? {}).filter(
      ([, user]) => Object.hasOwn(user, "state") && Object.hasOwn(user, "credential"),
    ),
  ),
);

/** Returns the old and the new entry of each topic that is present both before and after the change. */
export function remainingTopics(
  previous: AppliedSettings,
  next: Settings,
): { before: TopicSettings; after: TopicSettings }[] {
  const old = new Map(previous.topics.items.map((topic) => [topic.name, topic]));
  return next.topics.items.flatMap((after) => {
    const before = old.get(after.name);
    return before?.state === "present" && after.state === "present" ? [{ before, after }] : [];
  });
}
