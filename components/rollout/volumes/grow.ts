/**
 * The role `grow`: brings volume claims up to the size that a stack states. A StatefulSet cannot: its claim templates are
 * fixed, so that replicas which join later are born at the old size too. No claim ever shrinks.
 */

import { type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { count } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { nextStep, type Wanted } from "./claims.ts";
import type { Claims } from "./kubernetes.ts";

/** The document of `--json`. */
export interface GrowReport {
  readonly outcome: "grown" | "unchanged" | "failed";
  /** Claims that were expansion requested. */
  readonly grown: readonly string[];
  /** What is wrong, by claim. */
  readonly problems: readonly string[];
}

const PACE = { first: 500, longest: 5_000 };

/**
 * Each claim on its own: one that cannot grow keeps no other from it.
 * @param isNew whether claims that do not exist yet are left to their StatefulSets, whose templates have the size; default false
 */
export async function grow(
  claims: Claims,
  wanted: readonly Wanted[],
  deadline: number,
  out: Output,
  isNew = false,
): Promise<ExitCode> {
  const retry: RetryOptions = { deadline, say: out.progress };
  const grown: string[] = [];
  const one = async (want: Wanted): Promise<string | undefined> => {
    const attempt = async (): Promise<void> => {
      const claim = await claims.read(want.name);
      if (isNew && claim === undefined) return;
      const step = nextStep(want, claim);
      if (step.kind === "done") return;
      if (step.kind === "wait") throw new TransientError(`claim ${want.name}: ${step.why}`);
      out.line(`~ grow ${want.name}  ${step.from} → ${want.size}`);
      await claims.grow(want.name, want.size);
      grown.push(want.name);
      throw new TransientError(`claim ${want.name}: expansion requested`);
    };
    try {
      await retryUntil(`claim ${want.name} at ${want.size}`, retry, attempt, PACE);
      return undefined;
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  };
  const problems = (await Promise.all(wanted.map(one))).filter((problem) => problem !== undefined);
  for (const problem of problems) out.error(`x ${problem}`);
  const outcome = problems.length > 0 ? "failed" : grown.length > 0 ? "grown" : "unchanged";
  const sum = `${count(wanted.length, "claim")}, ${grown.length} expansion requested`;
  if (outcome === "failed") out.error(`failed: ${problems.length} of ${sum}`);
  else out.line(`PersistentVolumeClaims as declared: ${sum}`);
  out.document({ outcome, grown, problems } satisfies GrowReport);
  return outcome === "failed" ? EXIT.failed : EXIT.ok;
}
