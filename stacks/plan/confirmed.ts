/**
 * Keeps a deployment to the plan that somebody has confirmed. Pulumi does not lock the stack between a preview and its
 * deployment, so anything may have changed in between. The comparison runs under the deployment's lock, before any resource
 * is registered.
 */
import { SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { listRemainingPods } from "../state/restartPlan.ts";
import type { PlatformPlan } from "./types.ts";

export const CHANGED_SINCE_PREVIEW_RULE_ID = "changed-meanwhile";

/** The `path` of a problem of that rule tells what has changed. */
export type ChangedSincePreview = "state" | "settings" | "cluster";

/** Lists the effects that depend on the running cluster. A deployment may have fewer of them than its plan, but no others. */
const listLiveEffects = ({ restarts, manualChanges, revocations, volumes }: PlatformPlan): string[] => [
  ...restarts.nodeSets.flatMap((set) =>
    (set.restart ? listRemainingPods(set) : []).map((ordinal) => `a restart of pod ${set.name}-${ordinal}`),
  ),
  ...restarts.nodeSets.flatMap(({ name, scaledUpTo }) =>
    scaledUpTo === undefined ? [] : `a manual scale-up of StatefulSet ${name} to ${scaledUpTo} pods`,
  ),
  ...manualChanges.map(({ title, path }) => `a manual change to ${path} of ${title}`),
  ...revocations.map(({ line }) => line),
  ...volumes,
];

const changeError = (path: ChangedSincePreview, found: string): SettingsProblem => ({
  rule: CHANGED_SINCE_PREVIEW_RULE_ID,
  severity: "error",
  message: "The deployment would differ from the plan that was shown.",
  path,
  found,
  expected: "no change since the preview",
  remedy: "run the same command again, and review the new plan",
});

const UNPLANNED_PLATFORM =
  "a platform that the preview did not reach; if the program creates it from an output, deploy that resource first with `pulumi up --target`";

/** @param confirmed undefined if the confirmed plans do not include this platform */
export function findChangesSincePreview(confirmed: PlatformPlan | undefined, current: PlatformPlan): SettingsProblem[] {
  if (confirmed === undefined) return [changeError("cluster", UNPLANNED_PLATFORM)];
  const changed = [
    ...(confirmed.basis.settings === current.basis.settings ? [] : [changeError("settings", "other settings")]),
    ...(confirmed.basis.state === current.basis.state ? [] : [changeError("state", "another deployment")]),
  ];
  if (changed.length > 0) return changed;
  const listed = new Set(listLiveEffects(confirmed));
  return listLiveEffects(current).flatMap((effect) => (listed.has(effect) ? [] : changeError("cluster", effect)));
}

/** @throws SettingsError if the deployment would do something that the confirmed plan did not list */
export function assertKeepsToPlan(confirmed: PlatformPlan | undefined, current: PlatformPlan): void {
  const problems = findChangesSincePreview(confirmed, current);
  if (problems.length > 0) throw new SettingsError(problems, "with the change");
}
