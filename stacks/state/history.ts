/**
 * Tracks what the cluster may contain in addition to the last applied settings: the changes of interrupted deployments,
 * and topics that stayed in Kafka after they were removed from the settings. This history is used only to describe a
 * change in the plan.
 *
 * A run with unchanged settings must store the same history again. Otherwise a preview after a finished deployment
 * would show a change.
 */
import { isDeepStrictEqual } from "node:util";
import { shortDigest } from "../../components/shared/digest.ts";
import { type AppliedSettingsByPath, formatAppliedValues, readAppliedValue } from "./appliedSettings.ts";
import type { PreviousUpdate, RolloutRecord } from "./read.ts";

/** Marks a setting that an edit removes. It cannot be confused with a value, because JSON text is never empty. */
const REMOVED = "";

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

/** Adds the topics that were removed from the settings but stayed in Kafka, each with its last declared settings. */
export const withUnmanagedTopics = (
  values: AppliedSettingsByPath,
  { record }: PreviousUpdate,
): AppliedSettingsByPath => ({
  ...record?.leftOut,
  ...values,
});

function unmanagedTopics({ applied = {}, record }: PreviousUpdate, next: AppliedSettingsByPath): AppliedSettingsByPath {
  const removed = Object.entries(applied).filter(([path]) => /^topics\.items[.[]/.test(path) && !(path in next));
  const all = { ...record?.leftOut, ...Object.fromEntries(removed) };
  const exists = (path: string): boolean =>
    (readAppliedValue(all, path) as { state?: string } | null)?.state === "present";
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
 * and `leftOut`, the topics that stay in Kafka although the settings no longer list them.
 * @param next the settings that are being deployed
 */
export function withDeploymentHistory(
  record: RolloutRecord,
  previous: PreviousUpdate,
  next: AppliedSettingsByPath,
): RolloutRecord {
  const { applied } = previous;
  if (applied === undefined || (record === previous.record && record.settings === valuesDigest(next))) return record;
  const [edits, leftOut] = [collectEdits(previous, applied, next), unmanagedTopics(previous, next)];
  const updated: { -readonly [Key in keyof RolloutRecord]: RolloutRecord[Key] } = { ...record, edits, leftOut };
  if (edits.length === 0) delete updated.edits;
  if (Object.keys(leftOut).length === 0) delete updated.leftOut;
  return updated;
}
