/** Derives the text of a plan from its typed value. Nothing reads this text back to make a decision. */

import { formatProblemBlock } from "../../components/shared/settings/problem.ts";
import type { DeclaredRemovals } from "../state/removals.ts";
import { formatRestartPlan } from "../state/restartPlan.ts";
import { formatRollbackPlan } from "../state/rollback/obstacles.ts";
import type { ChangedSetting, PlatformPlan, Restarts } from "./types.ts";

/** The titles of the parts that both Pulumi's log and the command line print. */
export const SHARED_PART_TITLES = { pods: "Pods", pending: "Not deployed yet" } as const;

/** The things that a deployment takes away, one per line. These lists are never shortened. */
export interface RemovalLines {
  /** Topics that are deleted or recreated, and lower retention. */
  readonly lostData: readonly string[];
  /** Users that are removed or locked, or that lose a password or permissions. They lose no records. */
  readonly revokedAccess: readonly string[];
  /** Protections that are switched off, such as the disk guard. */
  readonly disabledSafeguards: readonly string[];
}

export const toRemovalLines = (...plans: readonly DeclaredRemovals[]): RemovalLines => ({
  lostData: plans.flatMap(({ losses }) => losses.map(({ line }) => line)),
  revokedAccess: plans.flatMap(({ revocations }) => revocations.map(({ line }) => line)),
  disabledSafeguards: plans.flatMap(({ safeguards }) => safeguards.map(({ line }) => line)),
});

/** The heading of each warning about removals, in the order in which they are printed. */
export const REMOVAL_HEADINGS: Readonly<Record<keyof RemovalLines, string>> = {
  lostData: "This deployment deletes data:",
  revokedAccess: "This deployment revokes access:",
  disabledSafeguards: "This deployment switches off safeguards:",
};

/**
 * Returns one warning for each list that has lines. Plain `pulumi` prints every warning in full, whereas it shows a stack
 * output only if its value has changed.
 */
export function formatRemovalWarnings(lines: RemovalLines): string[] {
  return (Object.keys(REMOVAL_HEADINGS) as (keyof RemovalLines)[])
    .filter((kind) => lines[kind].length > 0)
    .map((kind) => [REMOVAL_HEADINGS[kind], ...lines[kind].map((line) => `  ${line}`)].join("\n"));
}

/** Returns the warnings that the program logs for a plan. */
export const formatPlanWarnings = (plan: PlatformPlan): string[] => [
  ...formatRemovalWarnings(toRemovalLines(plan)),
  ...plan.downPods,
  ...plan.warnings.map(formatProblemBlock),
];

export const formatRestarts = ({ nodeSets, rollback, ksqldb, later }: Restarts): string[] => [
  ...formatRestartPlan(nodeSets),
  ...(rollback ? [formatRollbackPlan(rollback)] : []),
  ...ksqldb,
  ...later,
];

export const formatChangedSetting = ({ path, before, after }: ChangedSetting): string =>
  `${path}: ${before} → ${after}`;
