/**
 * The result of a verification check, and its formatting. The agent and `deploy verify` share this file, so it must not
 * load the Kafka client.
 */

export interface VerifyCheckResult {
  /** The id is stable across releases, while the title may change. */
  readonly id: string;
  readonly title: string;
  readonly state: "ok" | "FAIL" | "skip";
  /** The finding of the check, or the reason why it failed or was skipped. */
  readonly detail: string;
  readonly milliseconds: number;
}

type Counts = Readonly<Record<VerifyCheckResult["state"], number>>;

const SUMMARY_PATTERN = /^verify: (\d+) ok, (\d+) failed, (\d+) skipped$/;

/** Formats a result as one line, such as `ok brokers registered: 3/3 (12 ms)`. */
export function formatCheckResult({ state, title, detail, milliseconds }: VerifyCheckResult): string {
  const time = state === "skip" ? "" : `  (${milliseconds} ms)`;
  return `${state.padEnd(4)}  ${title}: ${detail}${time}`;
}

/** @param earlier the counts of checks that have run elsewhere */
export function formatVerifySummary(
  results: readonly VerifyCheckResult[],
  earlier: Counts = { ok: 0, FAIL: 0, skip: 0 },
): string {
  const total = (state: VerifyCheckResult["state"]): number =>
    earlier[state] + results.filter((result) => result.state === state).length;
  return `verify: ${total("ok")} ok, ${total("FAIL")} failed, ${total("skip")} skipped`;
}

/** Adds results to the agent's log, above its summary, and counts them in the summary. An agent that was stopped has no summary. */
export function addResultsToVerifyLog(log: readonly string[], results: readonly VerifyCheckResult[]): string[] {
  const added = results.map(formatCheckResult);
  const index = log.findLastIndex((line) => SUMMARY_PATTERN.test(line));
  const match = SUMMARY_PATTERN.exec(log[index] ?? "");
  if (!match) return [...log, ...added];
  const earlier = { ok: Number(match[1]), FAIL: Number(match[2]), skip: Number(match[3]) };
  return log.toSpliced(index, 1, ...added, formatVerifySummary(results, earlier));
}
