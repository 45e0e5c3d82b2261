/** The part of `dr status` that covers the topics that have moved. */

import { describeError } from "../../../../kafka/client/retry.ts";
import { commandLine } from "../../../../kafka/values/commandLine.ts";
import { pluralize, printable, summarizeList } from "../../../../kafka/values/messageText.ts";
import { type DenyAclTarget, readAllAclBindings } from "../denyAcls.ts";
import type { FailoverContext } from "../failoverContext.ts";
import { type LateRecords, sumLateRecords } from "./lateRecords.ts";
import {
  checkSource,
  describeExpiredRecords,
  formatDenyAclTargets,
  formatLateRecords,
  isBlockUnreliable,
  repairCommand,
} from "./sourceCheck.ts";
import { readMoveState } from "./state.ts";

export interface MovedTopicsStatus {
  /** False if the user must act, because the source has late records or is not blocked, or a move is unfinished. */
  readonly isSafe: boolean;
  /** Whether the source was compared with the record, which is impossible during a failback. */
  readonly isChecked: boolean;
  /** The fields for the JSON document. */
  readonly fields: {
    readonly moved: readonly string[];
    readonly late: readonly LateRecords[];
    readonly expired: readonly string[];
    readonly unblocked: readonly DenyAclTarget[];
  };
}

export async function reportMovedTopics(failover: FailoverContext): Promise<MovedTopicsStatus> {
  const { flow, from, retry, out } = failover;
  // A user that is only meant for replication may lack the permission to describe ACLs.
  const { acls, aclProblem } = await readAllAclBindings(from, retry()).then(
    (found) => ({ acls: found, aclProblem: undefined }),
    (error: unknown) => ({ acls: undefined, aclProblem: describeError(error) }),
  );
  const state = await readMoveState(failover, acls);
  const { moved, unfinished, isEnded } = state;
  if (state.isFailingBack) {
    out.error(
      `x a failback to ${flow.from} has begun, so ${flow.from} was not checked for late records. To finish the failback, run \`${commandLine("dr failback <stack>")}\``,
    );
    return { isSafe: false, isChecked: false, fields: { moved, late: [], expired: [], unblocked: [] } };
  }
  const check = await checkSource(failover, state, acls);
  const { late, expired, unblocked, active } = check;
  const quiet = moved.filter((name) => !late.some(({ topic }) => topic === name));
  if (quiet.length > 0 && !isEnded) out.line(`no longer written to at ${flow.from}: ${quiet.join(", ")}`);

  const problems = formatLateRecords(flow, check);
  const warnings: string[] = [];
  if (expired.length > 0)
    problems.push(
      `x ${describeExpiredRecords(flow, expired)}. Send them again from their application, and then confirm the loss with ${repairCommand(state)}`,
    );
  if (aclProblem !== undefined) {
    const line = `could not check whether producers are blocked at ${flow.from}: ${aclProblem}`;
    if (moved.length > 0) problems.push(`x ${line}`);
    else warnings.push(line);
  } else if (acls === undefined && moved.length > 0)
    warnings.push(`! ${flow.from} has no authorizer, so it still accepts the clients of the topics that have moved`);
  const isTolerated = isBlockUnreliable(state);
  const openLine = `${flow.from} does not block the clients of ${formatDenyAclTargets(unblocked)}`;
  if (unblocked.length > 0 && isTolerated) warnings.push(`! ${openLine}, because something keeps deleting the block`);
  if (unblocked.length > 0 && !isTolerated) problems.push(`x ${openLine}`);
  if (active.length > 0)
    warnings.push(`! ${flow.from} still has consumers in ${summarizeList(active.map(printable))}. Move or stop them`);
  if (late.length > 0)
    problems.push(
      `x to bring the ${pluralize(sumLateRecords(late), "late record")} over, move their producers, and then run ${repairCommand(state)}`,
    );
  else if (unblocked.length > 0 && !isTolerated) problems.push(`x to restore the block, run ${repairCommand(state)}`);
  if (unfinished.length > 0)
    problems.push(
      `x the consumer groups of ${summarizeList(unfinished)} have not moved. To finish the switchover, run the same \`dr switchover\` command again`,
    );
  for (const line of warnings) out.line(line);
  for (const line of problems) out.error(line);
  return { isSafe: problems.length === 0, isChecked: true, fields: { moved, late, expired, unblocked } };
}
