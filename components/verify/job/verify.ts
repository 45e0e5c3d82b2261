/** The role `verify`: every check once, in order, one line each, and the exit code of the worst. */

import { explain, retryUntil } from "../../../kafka/client/retry.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { type CheckResult, formatResult, formatSummary } from "../results.ts";
import { CHECKS, type Check, type Context } from "./checks.ts";
import { roundTrip } from "./roundTrip.ts";

export { type CheckResult, formatResult };

/** The document of `--json`. */
export interface VerifyReport {
  readonly outcome: "ok" | "failed";
  readonly checks: readonly CheckResult[];
}

/** Records to write to a topic and read back beside the checks. */
export interface RoundTripRequest {
  readonly topic: string;
  readonly records: number;
}

/** Milliseconds that each check gets to settle even when the deadline of the whole run has passed. */
const LEAST_MS = 5_000;

/** @returns exit code 0 where no check failed, else 1; lines and report are on `out` */
export async function verify(
  context: Context,
  extra: RoundTripRequest | undefined,
  out: Output,
  checks: readonly Check[] = CHECKS,
): Promise<ExitCode> {
  const all = extra ? [...checks, readWrite(extra)] : checks;
  const results: CheckResult[] = [];
  for (const check of all) {
    const result = await answer(check, context);
    results.push(result);
    const say = result.state === "FAIL" ? out.error : out.line;
    say(formatResult(result));
  }
  const failed = results.filter((result) => result.state === "FAIL").length;
  out.line(formatSummary(results));
  out.document({ outcome: failed > 0 ? "failed" : "ok", checks: results } satisfies VerifyReport);
  return failed > 0 ? EXIT.failed : EXIT.ok;
}

async function answer(check: Check, context: Context): Promise<CheckResult> {
  const { id, title } = check;
  const reason = check.skip?.(context);
  if (reason !== undefined) return { id, title, state: "skip", detail: reason, milliseconds: 0 };
  const start = Date.now();
  // One check that waits long must not leave the ones after it without a second try.
  const retry = { ...context.retry, deadline: Math.max(context.retry.deadline, start + LEAST_MS) };
  try {
    const detail = await retryUntil(title, retry, () => check.run({ ...context, retry }));
    return { id, title, state: "ok", detail, milliseconds: Date.now() - start };
  } catch (error) {
    return { id, title, state: "FAIL", detail: explain(error), milliseconds: Date.now() - start };
  }
}

function readWrite({ topic, records }: RoundTripRequest): Check {
  return {
    id: "round trip",
    title: "records written and read back",
    run: async ({ cluster, options, retry }) => {
      const { wrote, read } = await roundTrip(cluster, options, topic, records, retry);
      return `wrote ${wrote}, read ${read} on ${topic}`;
    },
  };
}
