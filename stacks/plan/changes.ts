/** Works out the parts of a plan that follow from the previous deployment and the new settings. */

import { createHash } from "node:crypto";
import type { Settings } from "../../components/settings.ts";
import { shortDigest } from "../../components/shared/digest.ts";
import { getAtPath, parseSettingPath } from "../../components/shared/settings/path.ts";
import type { RemovedBrokers } from "../../kafka/brokers/ids.ts";
import {
  type AppliedSettingsByPath,
  addSettingsMissingFromState,
  displaySettingValue,
  flattenAppliedSettings,
  formatAppliedValues,
} from "../state/appliedSettings.ts";
import { interruptedDeploymentSettings, restoreWithLeftOut } from "../state/history.ts";
import { formatCertificateRestarts } from "../state/indirectRestarts/certificates.ts";
import { formatKsqldbMove } from "../state/indirectRestarts/ksqldb.ts";
import { planPodChangesWithHistory } from "../state/interruptedPods.ts";
import { withOrphans } from "../state/livePods/orphans.ts";
import type { RolledOutTemplates } from "../state/livePods/sets.ts";
import type { LiveObjects } from "../state/manualEdits/objects.ts";
import type { PreviousUpdate } from "../state/read.ts";
import { planRollback } from "../state/rollback/obstacles.ts";
import { formatTopicPlan } from "../state/topicPlan.ts";
import { formatUserPlan } from "../state/users/userPlan.ts";
import type { ChangedSetting, PlatformPlan } from "./types.ts";

export type PlannedChanges = Pick<PlatformPlan, "restarts" | "settings" | "topics" | "users">;

const NO_CHANGES: PlannedChanges = {
  restarts: { nodeSets: [], ksqldb: [], later: [] },
  settings: [],
  topics: [],
  users: [],
};

interface ChangeContext {
  /** The settings as the user wrote them, without defaults. */
  readonly stackFile?: object;
  /** Shows which restarts are still needed after an interrupted deployment. */
  readonly rolledOut?: RolledOutTemplates;
  readonly live?: LiveObjects;
  /** The brokers that the deployment removes. */
  readonly removed?: RemovedBrokers;
}

/**
 * Returns no changes for a new stack, or if the applied settings are unreadable. Unreadable settings are an error, so a user
 * who overrides that error must compare the settings by hand.
 */
export function planChanges(
  previous: PreviousUpdate,
  settings: Settings,
  { stackFile = {}, rolledOut = {}, live = [], removed = {} }: ChangeContext = {},
): PlannedChanges {
  const { applied } = previous;
  const before = applied && restoreWithLeftOut(applied, previous, settings);
  if (applied === undefined || before === undefined || before instanceof Error) return NO_CHANGES;
  const nodeSets = withOrphans(planPodChangesWithHistory(previous, applied, settings, rolledOut), live);
  const rollback = planRollback(previous, settings, nodeSets);
  return {
    restarts: {
      nodeSets,
      ...(rollback && { rollback }),
      ksqldb: formatKsqldbMove(settings, rolledOut),
      later: formatCertificateRestarts(previous, settings, removed),
    },
    settings: listChangedSettings(applied, settings, stackFile, interruptedDeploymentSettings(previous)),
    topics: formatTopicPlan(before, settings),
    users: formatUserPlan(before, settings),
  };
}

/**
 * A setting that a new release has introduced counts as a change only if the user has given it a value.
 * @param interrupted the settings of unfinished deployments. Going back from one of their values is a change too.
 */
function listChangedSettings(
  applied: AppliedSettingsByPath,
  settings: Settings,
  stackFile: object,
  interrupted: readonly AppliedSettingsByPath[],
): ChangedSetting[] {
  const isWritten = (path: string): boolean => getAtPath(stackFile, parseSettingPath(path)) !== undefined;
  const completed = Object.entries(addSettingsMissingFromState(applied, settings));
  const before = Object.fromEntries(completed.filter(([path]) => Object.hasOwn(applied, path) || !isWritten(path)));
  const after = flattenAppliedSettings(settings);
  const attempts = interrupted.map((values) => addSettingsMissingFromState(values, settings));
  const paths = new Set([applied, after, ...attempts].flatMap((values) => Object.keys(values)));
  return [...paths].sort().flatMap((path) => {
    const from = [before, ...attempts].find((values) => values[path] !== after[path]);
    if (from === undefined) return [];
    const change = {
      path,
      before: displaySettingValue(path, from[path]),
      after: displaySettingValue(path, after[path]),
    };
    return [from === before ? change : { ...change, isReverted: true as const }];
  });
}

/**
 * The parts of the state that come from providers are left out, because a deployment that refreshes first sees newer
 * values than its preview did.
 * @param settings the settings that are deployed, followed by those of the stack file if a change waits
 * @param platforms the named platforms in the state, if the deployment would delete them
 */
export const digestPlanBasis = (
  previous: PreviousUpdate,
  settings: readonly Settings[],
  platforms: readonly string[] = [],
): PlatformPlan["basis"] => ({
  state: shortDigest({ ...previous, drawn: undefined, deployed: undefined, platforms }),
  settings: shortDigest(settings.map((each) => [flattenAppliedSettings(each), each.kubernetes])),
});

/**
 * See {@link PlatformPlan.change}. An approval rests on this digest, so it is too long to be forged. An unfinished
 * deployment of the same settings does not count, so that the approval also covers a second attempt.
 */
export function digestChange(previous: PreviousUpdate, settings: Settings, losses: readonly string[]): string {
  const next = formatAppliedValues(flattenAppliedSettings(settings));
  const others = interruptedDeploymentSettings(previous)
    .map(formatAppliedValues)
    .filter((values) => values !== next);
  return createHash("sha256")
    .update(JSON.stringify([formatAppliedValues(previous.applied ?? {}), others, next, losses.toSorted()]))
    .digest("base64url");
}
