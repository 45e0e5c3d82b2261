/**
 * Reconstructs the record of a move that release 0.6.0 or an earlier release began. Those releases left cutover points,
 * DENY ACLs and a list of groups in the checkpoint connector, and any of these may be missing. The first command that
 * changes the record saves the result, and the ACLs are not read for this purpose again.
 */

import { forEachConcurrently } from "../../../../kafka/client/parallel.ts";
import type { ConnectorInfo } from "../../../connect/job/rest.ts";
import { FAILOVER_REQUEST_CONCURRENCY } from "../catchUp.ts";
import { excludedGroupMatcher, fetchMirroredOffsets, hasFlowSwitchedOver } from "../connectorControl.ts";
import type { CutoverPlan } from "../cutover.ts";
import { type AclBinding, listTopicsWithCutoverAcls } from "../denyAcls.ts";
import { type FailoverContext, forwardCutoverPlan } from "../failoverContext.ts";
import { readMirroredGroups } from "../groups.ts";
import { openPartitionLogs, topicOfPartition } from "../partition.ts";
import {
  findRecordOffset,
  hasDirectWritesOnTarget,
  inferCutoverPoint,
  type MirrorProgress,
  readLastRecord,
} from "../recordSearch.ts";
import { readEndOffsetsSnapshot } from "../sourceEndOffsets.ts";
import { type MoveRecord, toPartitionMove } from "./record.ts";

export interface EarlierEvidence {
  /** The replicated topics of the source. */
  readonly topics: readonly string[];
  readonly points: MoveRecord;
  readonly acls: readonly AclBinding[];
  readonly connectors: ReadonlyMap<string, ConnectorInfo>;
}

export async function importEarlierMoves(
  failover: FailoverContext,
  { topics, points, acls, connectors }: EarlierEvidence,
): Promise<MoveRecord> {
  const { flow, from, to, workers, retry } = failover;
  const isSwitched = hasFlowSwitchedOver(flow, connectors);
  if (isSwitched && points.size > 0) {
    // The points may be those of a failover.
    const { ends } = await readEndOffsetsSnapshot(to, flow.from, retry());
    return new Map([...points].map(([what, move]) => [what, { ...move, givenUp: ends.get(what) }]));
  }
  const plan = forwardCutoverPlan(failover, topics, 0);
  const { own: groups } = await readMirroredGroups(plan, plan.isCopiedGroup);
  // A switchover adds a group to this list just before it sets the group's offsets.
  const isListed = excludedGroupMatcher(flow, connectors);
  const topicsOf = (listed: boolean): Set<string> =>
    new Set(groups.filter(({ name }) => isListed(name) === listed).flatMap(({ offsets }) => Object.keys(offsets)));
  const [ofListedGroups, ofOtherGroups] = [topicsOf(true), topicsOf(false)];
  const blocked = new Set(listTopicsWithCutoverAcls(acls, topics));
  const withPoints = new Set([...points.keys()].map(topicOfPartition));
  const candidates = topics.filter(
    (topic) => !withPoints.has(topic) && (isSwitched || blocked.has(topic) || ofListedGroups.has(topic)),
  );
  const moves = new Map(points);
  const mirrored = candidates.length > 0 ? await fetchMirroredOffsets(flow, workers) : new Map<string, number>();
  const copies = await openPartitionLogs(to, candidates, retry());
  const sources = await openPartitionLogs(from, candidates, retry());
  await forEachConcurrently(sources, FAILOVER_REQUEST_CONCURRENCY, async ([topic, logs]) => {
    const pairs = logs.flatMap((log) => {
      const copy = copies.get(topic)?.[log.index];
      return copy ? [{ log, copy, copied: Math.min(log.end, mirrored.get(log.what) ?? log.start) }] : [];
    });
    let [isCaughtUp, isWritten] = [true, false];
    for (const { log, copy, copied } of pairs) {
      isCaughtUp &&= ((await readLastRecord(log))?.offset ?? -1) < copied;
      isWritten ||= await hasDirectWritesOnTarget(log, copy, copied);
    }
    // An interrupted run may have blocked a topic without moving it, and a listed group may also read topics that stay.
    if (!isSwitched && !isWritten && !(blocked.has(topic) && isCaughtUp)) return;
    for (const { log, copy, copied } of pairs)
      moves.set(log.what, toPartitionMove(await inferCutoverPoint(log, copy, copied)));
  });
  return new Map(
    [...moves].map(([what, move]) => [
      what,
      { ...move, hasGroups: isSwitched || !ofOtherGroups.has(topicOfPartition(what)) },
    ]),
  );
}

/**
 * Reconstructs the cutover points of a failback in which an earlier release has already returned the producers. That is
 * so if only the original cluster accepts writes, and if it has all records.
 * @param back the plan of the failback, whose source is the stack's own cluster
 * @returns no points if the producers have not returned
 */
export async function importEarlierFailback(
  back: CutoverPlan,
  acls: { readonly from: readonly AclBinding[]; readonly to: readonly AclBinding[] },
): Promise<Map<string, MirrorProgress>> {
  const { from, to, topics, retry } = back;
  const points = new Map<string, MirrorProgress>();
  const isClosed = listTopicsWithCutoverAcls(acls.from, topics).length === topics.length;
  if (!isClosed || listTopicsWithCutoverAcls(acls.to, topics).length > 0) return points;
  const [copies, mirrored] = [await openPartitionLogs(to, topics, retry()), await back.noted()];
  const logs = [...(await openPartitionLogs(from, topics, retry())).values()].flat();
  await forEachConcurrently(logs, FAILOVER_REQUEST_CONCURRENCY, async (log) => {
    const [copy, last] = [copies.get(topicOfPartition(log.what))?.[log.index], await readLastRecord(log)];
    if (!copy) return;
    const isCopied =
      last === undefined ||
      last.offset < (mirrored.get(log.what) ?? 0) ||
      (await findRecordOffset(last, log, copy)) !== undefined;
    if (isCopied) points.set(log.what, await inferCutoverPoint(log, copy, log.end));
  });
  return points.size === logs.length ? points : new Map();
}
