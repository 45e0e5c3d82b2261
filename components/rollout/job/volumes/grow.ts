/**
 * The `grow` agent command, which expands PersistentVolumeClaims to the size that the stack declares. A StatefulSet
 * cannot do this, because its claim templates are immutable, so even pods that are added later start with the old size.
 * A claim never shrinks.
 */

import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { type DesiredClaimSize, nextClaimExpansionStep, parseClaimBytes } from "../../../shared/runtime/claims.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import type { VolumeClaimClient } from "./kubernetes.ts";

/** The report that `--json` prints. */
export interface ClaimExpansionReport {
  readonly outcome: "grown" | "unchanged" | "failed";
  /** The claims for which an expansion was requested. */
  readonly grown: readonly string[];
  /** A message for each claim that could not be expanded. */
  readonly problems: readonly string[];
}

const BACKOFF_MS = { first: 500, longest: 5_000 };

/** A StatefulSet that does not exist yet gets its claim templates from the current settings. */
async function isCreatedAtSize(claims: VolumeClaimClient, { template, size }: DesiredClaimSize): Promise<boolean> {
  if (template === undefined || claims.readTemplate === undefined) return false;
  const found = await claims.readTemplate(...template);
  return parseClaimBytes(found?.spec?.resources?.requests?.["storage"] ?? size) >= parseClaimBytes(size);
}

/**
 * Expands each claim independently, so that one failure does not block the other claims.
 * @param isNew whether to skip claims that do not exist yet, because their StatefulSet will create them at the right
 * size. Defaults to false.
 */
export async function expandClaims(
  claims: VolumeClaimClient,
  targets: readonly DesiredClaimSize[],
  deadline: number,
  out: Reporter,
  isNew = false,
): Promise<AgentExitCode> {
  const retry: RetryOptions = { deadline, say: out.progress };
  const grown: string[] = [];
  const expandClaim = async (target: DesiredClaimSize): Promise<string | undefined> => {
    const attempt = async (): Promise<void> => {
      const claim = await claims.read(target.name);
      if (claim === undefined && (isNew || (await isCreatedAtSize(claims, target)))) return;
      const step = nextClaimExpansionStep(target, claim);
      if (step.kind === "done") return;
      if (step.kind === "wait") throw new TransientError(`claim ${target.name}: ${step.why}`);
      out.line(`~ grow ${target.name}  ${step.from} → ${target.size}`);
      await claims.grow(target.name, target.size);
      grown.push(target.name);
      throw new TransientError(`claim ${target.name}: expansion requested`);
    };
    try {
      await retryUntilDeadline(`claim ${target.name} at ${target.size}`, retry, attempt, BACKOFF_MS);
      return undefined;
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  };
  const problems = (await Promise.all(targets.map(expandClaim))).filter((problem) => problem !== undefined);
  for (const problem of problems) out.error(`x ${problem}`);
  const outcome = problems.length > 0 ? "failed" : grown.length > 0 ? "grown" : "unchanged";
  const total = pluralize(targets.length, "claim");
  if (outcome === "failed") out.error(`failed: ${problems.length} of ${total} did not reach the declared size`);
  else out.line(`PersistentVolumeClaims as declared: ${total}, ${grown.length} expanded`);
  out.document({ outcome, grown, problems } satisfies ClaimExpansionReport);
  return outcome === "failed" ? AGENT_EXIT_CODES.failed : AGENT_EXIT_CODES.ok;
}
