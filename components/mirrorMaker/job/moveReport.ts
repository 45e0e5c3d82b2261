/** Writes the JSON document of a switchover, failover or failback. */
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import type { DataLossReport } from "./dataLoss.ts";
import type { FailoverContext } from "./failoverContext.ts";
import type { LateRecords } from "./moves/lateRecords.ts";

export const DRY_RUN_NOTICE = "nothing was changed. To take these steps, add --yes";

/** `waiting` means that a failback has caught up, and continues after the user has taken the `steps`. */
export type MoveOutcome = "nothing" | "planned" | "refused" | "waiting" | "switched" | "undone" | "back";

export interface MoveDetails extends Partial<DataLossReport> {
  readonly topics?: readonly string[];
  readonly groups?: readonly string[];
  /** What the user must do before the clients can move. */
  readonly steps?: readonly string[];
  /** The effects that the user is asked to confirm. Only a plan has them. */
  readonly effects?: readonly string[];
  /** The reasons for a refusal. */
  readonly problems?: readonly string[];
  /** How long producers were blocked. */
  readonly pauseMs?: number;
  /** The late records that a switchover has brought over, and those that the source still has. */
  readonly broughtOver?: readonly LateRecords[];
  readonly late?: readonly LateRecords[];
  /** False if the source has no authorizer, or if something has deleted the DENY ACLs. */
  readonly blockHolds?: boolean;
}

/** `from` and `to` give the direction of the normal replication, also in a failback. */
export function reportMove({ flow, out }: FailoverContext, outcome: MoveOutcome, details: MoveDetails = {}): void {
  out.document({ outcome, from: flow.from, to: flow.to, ...details });
}

export function refuseMove(failover: FailoverContext, problems: readonly string[]): AgentExitCode {
  for (const problem of problems) failover.out.error(`refused: ${problem}`);
  reportMove(failover, "refused", { problems });
  return AGENT_EXIT_CODES.refused;
}
