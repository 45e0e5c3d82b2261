/**
 * The `verify` agent command. It runs the checks in order, prints one line for each check, and fails if any check
 * fails.
 */

import { describeError, retryUntilDeadline, TransientError } from "../../../kafka/client/retry.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import { CheckWarning, VERIFY_CHECKS, type VerifyCheck, type VerifyContext } from "./checks.ts";
import { formatCheckResult, formatVerifySummary, type VerifyCheckResult } from "./results.ts";
import { produceAndReadBack } from "./roundTrip.ts";

export { formatCheckResult, type VerifyCheckResult };

/** The report that `--json` prints. */
export interface VerifyReport {
  readonly outcome: "ok" | "failed";
  readonly checks: readonly VerifyCheckResult[];
}

/** An additional check that writes records to a topic and reads them back. */
export interface RoundTripRequest {
  readonly topic: string;
  readonly records: number;
}

/** Each check gets at least this long to succeed, even after the deadline of the whole run has passed. */
const MIN_CHECK_TIME_MS = 5_000;

/**
 * Runs the checks and writes the results to `out`.
 * @returns exit code 0 if no check failed, otherwise 1
 */
export async function runVerifyChecks(
  context: VerifyContext,
  roundTripRequest: RoundTripRequest | undefined,
  out: Reporter,
  checks: readonly VerifyCheck[] = VERIFY_CHECKS,
): Promise<AgentExitCode> {
  const allChecks = roundTripRequest ? [...checks, roundTripCheck(roundTripRequest)] : checks;
  const results: VerifyCheckResult[] = [];
  for (const check of allChecks) {
    const result = await runCheck(check, context);
    results.push(result);
    const print = result.state === "FAIL" ? out.error : out.line;
    print(formatCheckResult(result));
  }
  const failed = results.filter((result) => result.state === "FAIL").length;
  out.line(formatVerifySummary(results));
  out.document({ outcome: failed > 0 ? "failed" : "ok", checks: results } satisfies VerifyReport);
  return failed > 0 ? AGENT_EXIT_CODES.failed : AGENT_EXIT_CODES.ok;
}

async function runCheck(check: VerifyCheck, context: VerifyContext): Promise<VerifyCheckResult> {
  const { id, title } = check;
  const reason = check.skip?.(context);
  if (reason !== undefined) return { id, title, state: "skip", detail: reason, milliseconds: 0 };
  const start = Date.now();
  const waitMs = check.needsAllNodes ? context.downNodeWaitMs : undefined;
  // A slow check must not use up the time that later checks need for a retry.
  const deadline = waitMs === undefined ? Math.max(context.retry.deadline, start + MIN_CHECK_TIME_MS) : start + waitMs;
  const retry = { ...context.retry, deadline };
  try {
    const detail = await retryUntilDeadline(title, retry, () => check.run({ ...context, retry }));
    return { id, title, state: "ok", detail, milliseconds: Date.now() - start };
  } catch (error) {
    const isTolerated = waitMs !== undefined && error instanceof TransientError;
    const state = isTolerated || error instanceof CheckWarning ? "warn" : "FAIL";
    return { id, title, state, detail: describeError(error), milliseconds: Date.now() - start };
  }
}

function roundTripCheck({ topic, records }: RoundTripRequest): VerifyCheck {
  return {
    id: "round trip",
    title: "records written and read back",
    run: async ({ cluster, options, retry }) => {
      const { wrote, read } = await produceAndReadBack(cluster, options, topic, records, retry);
      return `wrote ${wrote}, read ${read} on ${topic}`;
    },
  };
}
