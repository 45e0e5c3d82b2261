/** Reads the results of the checks from the verification Job's log, whose format all releases of the agent share. */
import { DETAIL_INDENT, type VerifyCheckResult } from "../../../components/verify/job/results.ts";

/** The result of a check, as `verify` shows it. */
export type VerificationCheck = Pick<VerifyCheckResult, "title" | "state" | "detail">;

const RESULT_LINE = /^(ok|FAIL|skip|warn) +(.+?): (.*?)(?: {2}\(\d+ ms\))?$/;
const SUMMARY_LINE = /^verify: \d+ ok, /;
const PROGRESS_LINE = /^waiting for (.+?) \(\d+ s\): (.*)$/;
const POLICY_PROBE_LINE = /^network policies: /;
/** The retries put their goal and duration before the cause, which would make equal causes look different. */
const RETRY_PREFIX = /^.*: gave up after \d+ s: /;
const JOB_TITLE = "verification Job";

export const isProgressLine = (line: string): boolean => PROGRESS_LINE.test(line);

/** Returns each line of the log, together with the further lines of its result. */
function groupLines(log: readonly string[]): { line: string; further: string[] }[] {
  const entries: { line: string; further: string[] }[] = [];
  for (const line of log) {
    const last = entries.at(-1);
    if (last && line.startsWith(DETAIL_INDENT) && RESULT_LINE.test(last.line))
      last.further.push(line.slice(DETAIL_INDENT.length));
    else entries.push({ line, further: [] });
  }
  return entries;
}

/** Returns the checks that apply to the stack. The agent skips a check only if it does not apply. */
export function parseAgentChecks(log: readonly string[], succeeded: boolean): VerificationCheck[] {
  const entries = groupLines(log);
  const checks = entries.flatMap(({ line, further }): VerificationCheck[] => {
    const [, state, title = "", first = ""] = RESULT_LINE.exec(line) ?? [];
    if (state === undefined || state === "skip") return [];
    const detail = [first.replace(RETRY_PREFIX, ""), ...further].join("\n");
    return [{ title, state: state as VerificationCheck["state"], detail }];
  });
  const isExplained = log.some((line) => SUMMARY_LINE.test(line)) && checks.some(({ state }) => state === "FAIL");
  if (succeeded || isExplained) return checks;
  const known = [RESULT_LINE, SUMMARY_LINE, PROGRESS_LINE, POLICY_PROBE_LINE];
  const rest = entries
    .map(({ line }) => line)
    .filter((line) => line !== "" && !known.some((pattern) => pattern.test(line)));
  return [
    ...checks,
    { title: JOB_TITLE, state: "FAIL", detail: rest.join("\n") || "the Job failed without a message" },
  ];
}

/** Returns a function that takes the growing log, and reports each check that the agent waits for once. */
export function createWaitReporter(report: (text: string) => void): (log: string) => void {
  const reported = new Set<string>();
  return (log) => {
    for (const line of log.split("\n")) {
      const [, goal, cause = ""] = PROGRESS_LINE.exec(line) ?? [];
      if (goal === undefined || reported.has(goal)) continue;
      reported.add(goal);
      report(`Retrying "${goal}": ${cause}`);
    }
  };
}
