/**
 * What the cluster may contain beyond the settings that were applied last: the changes of deployments that were interrupted, and topics
 * that stayed in Kafka when their entries were removed. Only the plan reads this. The next run of the same settings must write the same
 * values again, or a preview after a finished deployment would show a change.
 */
import { isDeepStrictEqual } from "node:util";
import { shortDigest } from "../../components/shared/digest.ts";
import { type AppliedValues, appliedValue, formatValues } from "./appliedSettings.ts";
import type { LastUp, RolloutRecord } from "./read.ts";

/** Stands for a setting that an edit removes. No JSON text is empty. */
const REMOVED = "";

const digestOf = (values: AppliedValues): string => shortDigest(formatValues(values));

/** A deployment that changes no pods keeps the number of the previous record, so only the digest shows that it began. */
function isInterrupted({ applied, record, stepsFinished }: LastUp): boolean {
  if (applied === undefined || record === undefined) return false;
  return record.number !== stepsFinished || (record.settings !== undefined && record.settings !== digestOf(applied));
}

const openEdits = (last: LastUp): readonly AppliedValues[] => (isInterrupted(last) ? (last.record?.edits ?? []) : []);

/** The settings of each deployment that began after the last finished deployment. Any part of them may be in effect. */
export function interruptedSettings(last: LastUp): AppliedValues[] {
  return openEdits(last).map((edit) =>
    Object.fromEntries(Object.entries({ ...last.applied, ...edit }).filter(([, value]) => value !== REMOVED)),
  );
}

/** Adds the topics that earlier deployments left in Kafka, with the entries that they had last. */
export const withLeftOutTopics = (values: AppliedValues, { record }: LastUp): AppliedValues => ({
  ...record?.leftOut,
  ...values,
});

function leftOutTopics({ applied = {}, record }: LastUp, next: AppliedValues): AppliedValues {
  const leaving = Object.entries(applied).filter(([path]) => /^topics\.items[.[]/.test(path) && !(path in next));
  const all = { ...record?.leftOut, ...Object.fromEntries(leaving) };
  const exists = (path: string): boolean => (appliedValue(all, path) as { state?: string } | null)?.state === "present";
  return Object.fromEntries(Object.entries(all).filter(([path]) => exists(path)));
}

function editsOf(last: LastUp, applied: AppliedValues, next: AppliedValues): readonly AppliedValues[] {
  const paths = Object.keys({ ...applied, ...next }).filter((path) => applied[path] !== next[path]);
  const edit = Object.fromEntries(paths.map((path) => [path, next[path] ?? REMOVED]));
  const open = openEdits(last);
  return paths.length === 0 || open.some((one) => isDeepStrictEqual(one, edit)) ? open : [...open, edit];
}

/** Adds the history to the record of a deployment that leads to the settings `next`. */
export function withHistory(record: RolloutRecord, last: LastUp, next: AppliedValues): RolloutRecord {
  const { applied } = last;
  if (applied === undefined || (record === last.record && record.settings === digestOf(next))) return record;
  const [edits, leftOut] = [editsOf(last, applied, next), leftOutTopics(last, next)];
  const written: { -readonly [Key in keyof RolloutRecord]: RolloutRecord[Key] } = { ...record, edits, leftOut };
  if (edits.length === 0) delete written.edits;
  if (Object.keys(leftOut).length === 0) delete written.leftOut;
  return written;
}
