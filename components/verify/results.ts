/** The result of a check and how it is printed. The agent and `deploy verify` share it, so it does not load the Kafka client. */

export interface CheckResult {
  /** Stays the same in every release; the title may not. */
  readonly id: string;
  readonly title: string;
  readonly state: "ok" | "FAIL" | "skip";
  /** What was found, why it failed, or why it was skipped. */
  readonly detail: string;
  readonly milliseconds: number;
}

type Counts = Readonly<Record<CheckResult["state"], number>>;

const SUMMARY = /^verify: (\d+) ok, (\d+) failed, (\d+) skipped$/;

/** `ok    brokers registered: 3/3  (12 ms)`. */
export function formatResult({ state, title, detail, milliseconds }: CheckResult): string {
  const time = state === "skip" ? "" : `  (${milliseconds} ms)`;
  return `${state.padEnd(4)}  ${title}: ${detail}${time}`;
}

/** @param earlier the counts of checks that have run elsewhere */
export function formatSummary(results: readonly CheckResult[], earlier: Counts = { ok: 0, FAIL: 0, skip: 0 }): string {
  const total = (state: CheckResult["state"]): number =>
    earlier[state] + results.filter((result) => result.state === state).length;
  return `verify: ${total("ok")} ok, ${total("FAIL")} failed, ${total("skip")} skipped`;
}

/** Adds results to the agent's log, above its summary, and counts them in the summary. An agent that was stopped has no summary. */
export function withResults(log: readonly string[], results: readonly CheckResult[]): string[] {
  const added = results.map(formatResult);
  const index = log.findLastIndex((line) => SUMMARY.test(line));
  const match = SUMMARY.exec(log[index] ?? "");
  if (!match) return [...log, ...added];
  const earlier = { ok: Number(match[1]), FAIL: Number(match[2]), skip: Number(match[3]) };
  return log.toSpliced(index, 1, ...added, formatSummary(results, earlier));
}
