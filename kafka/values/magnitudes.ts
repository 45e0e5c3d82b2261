/** Numbers that Kafka takes, and that nobody means: a unit is missing, or stands for another one. Of stack files and of teams alike. */
import { durationMs, humanDuration } from "./units.ts";

/** Bytes that a bare number may mean: what is copied from Kafka's own properties is larger. */
const LEAST_BYTES = 2 ** 16;
/** No record fits into less with its headers, and hardly a request. */
const LEAST_RECORD = 2 ** 10;
const MEBIBYTE = 2 ** 20;
/** Kafka's default for log.retention.check.interval.ms. */
export const RETENTION_CHECK = 300_000;

interface Said {
  readonly found: string;
  readonly expected: string;
  readonly remedy: string;
}

/** What is wrong with a size or a rate; undefined where nothing is. */
export const withoutUnit = (value: unknown): Said | undefined =>
  typeof value === "string" && /^[\d.]+$/.test(value) && Number(value) < LEAST_BYTES
    ? {
        found: `${value}, which is of bytes`,
        expected: "a size with its unit",
        remedy: "write the unit that is meant, such as 10Mi or 10Gi",
      }
    : undefined;

/** Properties that no record gets past where they are small. */
const OF_RECORDS =
  /(?:^|\.)(?:message\.max\.bytes|max\.message\.bytes|socket\.request\.max\.bytes|max\.request\.size)$/;

/** The same of a property of Kafka, which has no unit. */
export function tooFewBytes(key: string, value: string): Said | undefined {
  const bytes = Number(value);
  if (!OF_RECORDS.test(key) || !/^\d+$/.test(value.trim()) || bytes >= LEAST_RECORD) return undefined;
  const meant = Math.max(1, bytes);
  return {
    found: `${value}, which is of bytes: no record fits`,
    expected: "bytes, as a number without a unit",
    remedy: `write ${meant * MEBIBYTE} for ${meant} MiB`,
  };
}

/** What is wrong with a time that records are kept, stated as `7d`. @param often milliseconds between two looks for old records */
export function keptTooShort(time: number, path: string, often = RETENTION_CHECK): Said | undefined {
  if (time < 0 || time >= Math.min(often, RETENTION_CHECK)) return undefined;
  return {
    found: humanDuration(time),
    expected: `${humanDuration(often)} at least, as brokers look for old records that often`,
    remedy: `set ${path}=${humanDuration(often)}; a month is 30d`,
  };
}

/** Milliseconds of a stated retention; -1 for no limit. */
export const retentionMs = (stated: string): number => durationMs(stated) ?? -1;
