/**
 * The result of a verification check, and its formatting. The agent and `verify` share this file, so it must not
 * load the Kafka client.
 */
import { pluralize } from "../../../kafka/values/messageText.ts";

export interface VerifyCheckResult {
  /** The id is stable across releases, while the title may change. */
  readonly id: string;
  readonly title: string;
  /** `warn` reports a risk, and does not fail the verification. */
  readonly state: "ok" | "FAIL" | "skip" | "warn";
  /** The finding of the check, or the reason why it failed or was skipped. */
  readonly detail: string;
  readonly milliseconds: number;
  /** Marks a check that was skipped because the stack lacks its subject. The terminal output leaves it out. */
  readonly isInapplicable?: true;
}

/** The result of a check that may have no duration, because it only evaluates what was read before. */
export type UntimedCheckResult = Omit<VerifyCheckResult, "id" | "milliseconds"> &
  Partial<Pick<VerifyCheckResult, "id" | "milliseconds">>;

type Counts = Readonly<Record<VerifyCheckResult["state"], number>>;

const SUMMARY_PATTERN = /^verify: (\d+) ok, (\d+) failed, (\d+) skipped(?:, (\d+) warnings?)?$/;

/** Marks the further lines of a result, and aligns them with its title. */
export const DETAIL_INDENT = "      ";

export const indentDetail = (detail: string): string => detail.replaceAll("\n", `\n${DETAIL_INDENT}`);

/** Formats a result, such as `ok brokers registered: 3/3 (12 ms)`. The time ends the first line. */
export function formatCheckResult({ state, title, detail, milliseconds }: UntimedCheckResult): string {
  const time = state === "skip" || milliseconds === undefined ? "" : `  (${milliseconds} ms)`;
  return `${state.padEnd(4)}  ${title}: ${indentDetail(detail).replace(/$/m, time)}`;
}

/** @param earlier the counts of checks that have run elsewhere */
export function formatVerifySummary(
  results: readonly UntimedCheckResult[],
  earlier: Counts = { ok: 0, FAIL: 0, skip: 0, warn: 0 },
): string {
  const total = (state: VerifyCheckResult["state"]): number =>
    earlier[state] + results.filter((result) => result.state === state).length;
  const warnings = total("warn") > 0 ? `, ${pluralize(total("warn"), "warning")}` : "";
  return `verify: ${total("ok")} ok, ${total("FAIL")} failed, ${total("skip")} skipped${warnings}`;
}

/** Adds results to the agent's log, above its summary, and counts them in the summary. An agent that was stopped has no summary. */
export function addResultsToVerifyLog(log: readonly string[], results: readonly UntimedCheckResult[]): string[] {
  const added = results.map(formatCheckResult);
  const index = log.findLastIndex((line) => SUMMARY_PATTERN.test(line));
  const match = SUMMARY_PATTERN.exec(log[index] ?? "");
  if (!match) return [...log, ...added];
  const earlier = { ok: Number(match[1]), FAIL: Number(match[2]), skip: Number(match[3]), warn: Number(match[4] ?? 0) };
  return log.toSpliced(index, 1, ...added, formatVerifySummary(results, earlier));
}
