/**
 * The steps that every switchover takes for the topics that have already moved. It restores their blocks, and brings
 * their late records over. It never sets the offsets of a group.
 */

import { commandLine } from "../../../../kafka/values/commandLine.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { toLiteralPattern } from "../../filters.ts";
import { excludeMovedGroups, stopFlowPermanently } from "../connectorControl.ts";
import { blockClients, type DenyAclTarget, readAllAclBindings } from "../denyAcls.ts";
import type { FailoverContext } from "../failoverContext.ts";
import {
  advanceMoves,
  countLateRecords,
  hasExpiredRecords,
  type LateRecords,
  mirrorLateRecords,
  sumLateRecords,
} from "./lateRecords.ts";
import { type BlockHistory, saveMoves } from "./record.ts";
import {
  checkSource,
  describeExpiredRecords,
  formatDenyAclTargets,
  formatLateRecords,
  isBlockUnreliable,
  repairCommand,
  type SourceCheck,
} from "./sourceCheck.ts";
import { type MoveState, readMoveState } from "./state.ts";

export interface RepairPlan {
  readonly lines: readonly string[];
  readonly effects: readonly string[];
  /** Whether something has deleted DENY ACLs that a switchover created. */
  readonly wasBlockDeleted: boolean;
  /** The effect with which the user accepts that the blocks do not hold. It is set if they were deleted once more. */
  readonly acceptance: string | undefined;
}

/** Returns the history of each partition that a switchover has blocked, and that is open again. */
function listDeletedBlocks({ partitions }: MoveState, unblocked: readonly DenyAclTarget[]): BlockHistory[] {
  const open = new Set(unblocked.flatMap(({ resource, name }) => (resource === "topic" ? [name] : [])));
  return partitions.flatMap(({ topic, move: { block } }) => (open.has(topic) && block !== "never" ? [block] : []));
}

/** @param movesClients whether the run also moves clients, so that its `--yes` says nothing about the block */
export function planRepair(
  { flow }: FailoverContext,
  state: MoveState,
  { late, expired, unblocked }: SourceCheck,
  movesClients: boolean,
): RepairPlan {
  const histories = listDeletedBlocks(state, unblocked);
  const isRepeated = !movesClients && histories.includes("restored") && !isBlockUnreliable(state);
  const lateTopics = summarizeList(late.map(({ topic, records }) => `${topic} (${records})`));
  return {
    lines: [
      ...(unblocked.length > 0 ? [`plan: ${flow.from} blocks the clients of ${formatDenyAclTargets(unblocked)}`] : []),
      ...(isRepeated
        ? [
            "! the block was deleted again. From now on, the status only warns of a missing block, and fails for late records",
          ]
        : []),
      ...(late.length > 0
        ? [
            `plan: bring ${pluralize(sumLateRecords(late), "late record")} over, after the newer records at ${flow.to}: ${lateTopics}`,
          ]
        : []),
      ...(expired.length > 0 ? [`plan: accept that ${describeExpiredRecords(flow, expired)}`] : []),
      ...(state.isSaved ? [] : [`plan: save the record of the topics that have moved at ${flow.to}`]),
    ],
    effects: [
      // A flow that is still running copies the late records in any case.
      ...(state.isEnded ? late.map(({ topic }) => `append the late records of ${topic} at ${flow.to}`) : []),
      ...expired.map((what) => `give up the deleted late records of ${what}`),
    ],
    wasBlockDeleted: histories.length > 0,
    acceptance: isRepeated ? `stop relying on the block at ${flow.from}` : undefined,
  };
}

/** Blocks the clients of the moved topics, and keeps MirrorMaker from setting the offsets of their groups. */
export async function restoreBlocks(
  { flow, from, workers, copiers, retry }: FailoverContext,
  { isEnded }: MoveState,
  { unblocked, groups }: SourceCheck,
): Promise<void> {
  if (unblocked.length > 0) await blockClients(from, unblocked, copiers.from, retry());
  // A connector that was deleted and deployed again has lost its list of these groups.
  if (!isEnded && groups.length > 0)
    await excludeMovedGroups(flow, workers, (before) => [...before, ...groups.map(toLiteralPattern)]);
}

export interface RepairOptions {
  /** How long to wait for late records, in milliseconds. */
  readonly within: number;
  /** What this run has learnt about the blocks so far. */
  readonly block: Exclude<BlockHistory, "never">;
}

export interface RepairResult {
  readonly broughtOver: readonly LateRecords[];
  /** The late records that have arrived since, or that were not copied in time. */
  readonly late: readonly LateRecords[];
  /** Whether the source has an authorizer, and nothing has been seen to delete the DENY ACLs. */
  readonly blockHolds: boolean;
  /** Whether the flow has stopped although the source may still have records that the target lacks. */
  readonly hasRecordsLeft: boolean;
}

/** Brings late records over, stops the flow if every topic has moved, and checks the source a last time. */
export async function finishSwitchover(
  failover: FailoverContext,
  { within, block }: RepairOptions,
): Promise<RepairResult> {
  const { flow, from, to, workers, copiers, retry, out } = failover;
  const before = await readMoveState(failover, undefined);
  const remaining = [...before.staying, ...before.unfinished];
  // These have expired since the plan, and the connector's offsets will hide the gap if it copies later records.
  const expired = before.partitions.filter(hasExpiredRecords).map(({ log }) => log.what);
  if (expired.length > 0) out.line(`! ${describeExpiredRecords(flow, expired)}`);
  await mirrorLateRecords(failover, before, Date.now() + within);
  if (remaining.length === 0) await stopFlowPermanently(flow, workers);

  const copied = await readMoveState(failover, undefined);
  // A topic that the target has only just got is not in the record yet, so count from the earlier state.
  const counted = copied.partitions.map((one) => ({ ...one, move: before.moves.get(one.log.what) ?? one.move }));
  const broughtOver = await countLateRecords(counted, ({ mirrored }) => mirrored);
  const partitions = await advanceMoves(failover, copied);
  const state = { ...copied, partitions };
  const acls = await readAllAclBindings(from, retry());
  const check = await checkSource(failover, state, acls);
  if (check.unblocked.length > 0) await blockClients(from, check.unblocked, copiers.from, retry());
  const isKnownToFail = block !== "created" || listDeletedBlocks(state, check.unblocked).length > 0;
  const wasRestored = isKnownToFail || partitions.some(({ move }) => move.block === "restored");
  const isAccepted = block === "unreliable" || isBlockUnreliable(state);
  const history: BlockHistory = isAccepted ? "unreliable" : wasRestored ? "restored" : "created";
  const moves = partitions.map(({ log, move }) => [log.what, { ...move, block: history }] as const);
  await saveMoves(to, flow.from, new Map(moves), retry());

  if (broughtOver.length > 0)
    out.line(`brought ${pluralize(sumLateRecords(broughtOver), "late record")} over from ${flow.from}`);
  if (isKnownToFail)
    out.line(
      `! the block at ${flow.from} does not hold, because something deletes its DENY ACLs. They were restored, but a producer that has not moved may write there again. Stop the tool that manages the ACLs of User:*, and check for late records with \`${commandLine("dr status <stack>")}\``,
    );
  const lateLines = formatLateRecords(flow, check);
  for (const line of lateLines) out.error(line);
  if (lateLines.length > 0)
    out.error(
      `x move or stop the producers that still write to ${flow.from}, then run ${repairCommand(state)}. For a large number of records, add a longer --within`,
    );
  out.line(
    remaining.length > 0
      ? `still written to at ${flow.from}, and still replicated: ${summarizeList(remaining)}`
      : `replication from ${flow.from} has stopped. To return, run \`${commandLine("dr failback <stack>")}\``,
  );
  return {
    broughtOver,
    late: check.late,
    blockHolds: acls !== undefined && !isKnownToFail,
    hasRecordsLeft: remaining.length === 0 && lateLines.length > 0,
  };
}
