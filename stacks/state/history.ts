/**
 * Tracks what the cluster may contain in addition to the last applied settings: the changes of interrupted deployments,
 * and topics and users that stayed in Kafka after they were removed from the settings. This history is used only to
 * describe a change in the plan.
 *
 * A run with unchanged settings must store the same history again. Otherwise a preview after a finished deployment
 * would show a change.
 */
import { isDeepStrictEqual } from "node:util";
import { shortDigest } from "../../components/shared/digest.ts";
import {
  type AppliedSettings,
  type AppliedSettingsByPath,
  formatAppliedValues,
  readAppliedValue,
  restoreAppliedSettings,
} from "./appliedSettings.ts";
import type { RolloutRecord } from "./formats.ts";
import type { PreviousUpdate } from "./read.ts";
import { findOmittedUsers, withOmittedUsers } from "./users/omittedUsers.ts";

/** Marks a setting that an edit removes. It cannot be confused with a value, because JSON text is never empty. */
const REMOVED = "";

const TOPIC_PATH = /^topics\.items[.[]/;

const valuesDigest = (values: AppliedSettingsByPath): string => shortDigest(formatAppliedValues(values));

/**
 * Whether the last deployment started but did not finish. Usually its record then has a different number than the last
 * finished record. A deployment that changes no pods reuses the number, so the settings digest is compared too.
 */
export function isInterrupted({ applied, record, stepsFinished }: PreviousUpdate): boolean {
  if (applied === undefined || record === undefined) return false;
  return (
    record.number !== stepsFinished || (record.settings !== undefined && record.settings !== valuesDigest(applied))
  );
}

const unfinishedEdits = (previous: PreviousUpdate): readonly AppliedSettingsByPath[] =>
  isInterrupted(previous) ? (previous.record?.edits ?? []) : [];

/**
 * Returns the settings of each deployment that was interrupted since the last finished deployment. Any of these
 * settings may already be in effect in the cluster.
 */
export function interruptedDeploymentSettings(previous: PreviousUpdate): AppliedSettingsByPath[] {
  return unfinishedEdits(previous).map((edit) =>
    Object.fromEntries(Object.entries({ ...previous.applied, ...edit }).filter(([, value]) => value !== REMOVED)),
  );
}

/**
 * Like {@link restoreAppliedSettings}, but adds the topics and users that were removed from the settings and stayed in
 * Kafka, each with its last declared settings.
 */
export function restoreWithLeftOut(
  values: AppliedSettingsByPath,
  { applied = {}, record }: PreviousUpdate,
  next: AppliedSettings,
): AppliedSettings | Error {
  const leftOut = record?.leftOut ?? {};
  const topics = Object.entries(leftOut).filter(([path]) => TOPIC_PATH.test(path));
  const restored = restoreAppliedSettings({ ...Object.fromEntries(topics), ...values }, next);
  return restored instanceof Error ? restored : withOmittedUsers(restored, leftOut, applied);
}

/** Returns one entry for each topic and user that stays in Kafka although `next` does not list it. */
function collectLeftOut(previous: PreviousUpdate, next: AppliedSettingsByPath): AppliedSettingsByPath {
  const { applied = {}, record } = previous;
  const topics = Object.entries(applied).filter(([path]) => TOPIC_PATH.test(path) && !(path in next));
  const users = findOmittedUsers([...interruptedDeploymentSettings(previous), applied], next);
  const all = { ...record?.leftOut, ...Object.fromEntries(topics), ...users };
  const exists = (path: string): boolean =>
    ["present", "locked"].includes((readAppliedValue(all, path) as { state?: string } | null)?.state ?? "");
  return Object.fromEntries(Object.entries(all).filter(([path]) => exists(path)));
}

function collectEdits(
  previous: PreviousUpdate,
  applied: AppliedSettingsByPath,
  next: AppliedSettingsByPath,
): readonly AppliedSettingsByPath[] {
  const paths = Object.keys({ ...applied, ...next }).filter((path) => applied[path] !== next[path]);
  const edit = Object.fromEntries(paths.map((path) => [path, next[path] ?? REMOVED]));
  const unfinished = unfinishedEdits(previous);
  return paths.length === 0 || unfinished.some((earlier) => isDeepStrictEqual(earlier, edit))
    ? unfinished
    : [...unfinished, edit];
}

/**
 * Adds two fields to a deployment's rollout record: `edits`, the setting changes since the last finished deployment,
 * and `leftOut`, the topics and users that stay in Kafka although the settings no longer list them.
 * @param next the settings that are being deployed
 */
export function withDeploymentHistory(
  record: RolloutRecord,
  previous: PreviousUpdate,
  next: AppliedSettingsByPath,
): RolloutRecord {
  const { applied } = previous;
  if (applied === undefined || (record === previous.record && record.settings === valuesDigest(next))) return record;
  const [edits, leftOut] = [collectEdits(previous, applied, next), collectLeftOut(previous, next)];
  const updated: { -readonly [Key in keyof RolloutRecord]: RolloutRecord[Key] } = { ...record, edits, leftOut };
  if (edits.length === 0) delete updated.edits;
  if (Object.keys(leftOut).length === 0) delete updated.leftOut;
  return updated;
}
