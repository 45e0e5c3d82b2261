/**
 * Detects numbers that Kafka would accept but that are almost certainly mistakes, because the unit is missing or wrong.
 * It checks values from stack files and from teams.
 */
import { formatDuration, parseDurationMs } from "./units.ts";

/**
 * The smallest number without a unit that plausibly means bytes. Values that are copied from Kafka's own properties are
 * larger.
 */
const MIN_UNITLESS_BYTES = 2 ** 16;
/** Below this size, no record with its headers fits, and hardly any request does. */
const MIN_RECORD_LIMIT_BYTES = 2 ** 10;
const MEBIBYTE = 2 ** 20;
/** Kafka's default for log.retention.check.interval.ms. */
export const RETENTION_CHECK_INTERVAL_MS = 300_000;

interface ValueProblem {
  readonly found: string;
  readonly expected: string;
  readonly remedy: string;
}

/** Reports a size or rate that seems to lack its unit. Returns undefined if the value is plausible. */
export const findMissingUnitProblem = (value: unknown): ValueProblem | undefined =>
  typeof value === "string" && /^[\d.]+$/.test(value) && Number(value) < MIN_UNITLESS_BYTES
    ? {
        found: `${value}, which means bytes`,
        expected: "a size with its unit",
        remedy: "add the intended unit, such as 10Mi or 10Gi",
      }
    : undefined;

/** Matches the properties that block all records if their value is too small. */
const RECORD_LIMIT_KEY =
  /(?:^|\.)(?:message\.max\.bytes|max\.message\.bytes|socket\.request\.max\.bytes|max\.request\.size)$/;

/**
 * Reports a Kafka property that limits record size and is too small for any record. Such properties are in bytes and
 * take no unit.
 */
export function findTinyRecordLimitProblem(key: string, value: string): ValueProblem | undefined {
  const bytes = Number(value);
  if (!RECORD_LIMIT_KEY.test(key) || !/^\d+$/.test(value.trim()) || bytes >= MIN_RECORD_LIMIT_BYTES) return undefined;
  const intendedMiB = Math.max(1, bytes);
  return {
    found: `${value}, which means bytes and is too small for any record`,
    expected: "bytes, as a number without a unit",
    remedy: `write ${intendedMiB * MEBIBYTE} for ${intendedMiB} MiB`,
  };
}

/**
 * Reports a retention that is shorter than the interval at which brokers delete old records.
 * @param checkIntervalMs the time between two checks for old records
 */
export function findShortRetentionProblem(
  time: number,
  path: string,
  checkIntervalMs = RETENTION_CHECK_INTERVAL_MS,
): ValueProblem | undefined {
  if (time < 0 || time >= Math.min(checkIntervalMs, RETENTION_CHECK_INTERVAL_MS)) return undefined;
  return {
    found: formatDuration(time),
    expected: `at least ${formatDuration(checkIntervalMs)}, which is how often brokers check for old records`,
    remedy: `set ${path}=${formatDuration(checkIntervalMs)}; a month is 30d`,
  };
}

/** Converts a retention such as `7d` to milliseconds. Returns -1 for unlimited. */
export const parseRetentionMs = (text: string): number => parseDurationMs(text) ?? -1;
