/** Undoes a switchover, so that clients continue on the source. This is possible only if nobody has written to the target. */

import { commandLine } from "../../../kafka/values/commandLine.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import { describeUnconfirmedEffects } from "../../shared/runtime/confirmedEffects.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import { toLiteralPattern } from "../filters.ts";
import type { PartitionLogsByTopic } from "./catchUp.ts";
import {
  deleteConnectorAndOffsets,
  excludeMovedGroups,
  fetchMirrorConnectors,
  fetchMirroredOffsets,
  hasFlowSwitchedOver,
  isFlowStopped,
  resumeMirrorFlow,
  toMirrorSourceOffsets,
} from "./connectorControl.ts";
import { removeDenyAcls, toDenyAclTargets } from "./cutover.ts";
import { listTopicsWithCutoverAcls, readAllAclBindings } from "./denyAcls.ts";
import { type FailoverContext, forwardCutoverPlan, listMirroredTopics } from "./failoverContext.ts";
import { sourceConnectorName } from "./flow.ts";
import { readMirroredGroups } from "./groups.ts";
import { DRY_RUN_NOTICE, refuseMove, reportMove } from "./moveReport.ts";
import { hasRecordsThatSourceLacks } from "./moves/directWrites.ts";
import { forgetMoves, type MoveRecord, saveMoves } from "./moves/record.ts";
import { readMoveState } from "./moves/state.ts";
import { openPartitionLogs } from "./partition.ts";
import { sourceHasNewestRecord } from "./recordSearch.ts";
import { formatClosedSetting, formatDnsInstruction, listenerOpeningSteps } from "./sharedHost.ts";
import type { SwitchoverOptions } from "./switch.ts";

export async function undoSwitchover(
  failover: FailoverContext,
  { topics: chosen, yes, confirmed }: SwitchoverOptions,
): Promise<AgentExitCode> {
  const { flow, from, to, workers, copiers, retry, out } = failover;
  const acls = await readAllAclBindings(from, retry());
  const { moves, moved, isFailingBack } = await readMoveState(failover, acls);
  const selected = await listMirroredTopics(from, flow, retry(), chosen);
  // An interrupted switchover may have blocked a topic without moving it.
  const affected = new Set([...moved, ...listTopicsWithCutoverAcls(acls ?? [], selected)]);
  const topics = chosen === undefined && affected.size > 0 ? selected.filter((topic) => affected.has(topic)) : selected;
  const stillMoved = new Set(moved.filter((topic) => !topics.includes(topic)));
  if (isFailingBack && stillMoved.size > 0)
    return refuseMove(failover, [
      "a failback of all topics has begun, so only all of them can return. Remove --topics",
    ]);
  // Open the target first, because records replicated between the two calls would otherwise look like direct writes.
  const copies = await openPartitionLogs(to, topics, retry());
  const written = await findWrittenPartitions(failover, moves, copies);
  if (written.length > 0) {
    return refuseMove(failover, [
      `${flow.to} has records that ${flow.from} lacks, in ${summarizeList(written)}. To keep them, switch all topics over and then run \`${commandLine("dr failback <stack>")}\``,
    ]);
  }
  out.line(`plan: producers and consumer groups of ${pluralize(topics.length, "topic")} continue at ${flow.from}`);
  const effects = topics.map((topic) => `return the clients of ${topic} to ${flow.from}`);
  const unconfirmed = describeUnconfirmedEffects(effects, confirmed);
  if (unconfirmed.length > 0) return refuseMove(failover, unconfirmed);
  if (!yes) {
    out.line(DRY_RUN_NOTICE);
    reportMove(failover, "planned", { topics, effects });
    return AGENT_EXIT_CODES.ok;
  }
  await saveMoves(to, flow.from, moves, retry());
  const plan = forwardCutoverPlan(failover, topics, 0);
  const { all } = await readMirroredGroups(plan, plan.isCopiedGroup);
  const readers = all.filter(({ offsets }) => topics.some((topic) => topic in offsets));
  const groups = readers.map(({ name }) => name);
  // The two flows must never run at the same time, and neither may replicate the records that the other has written.
  await deleteConnectorAndOffsets(sourceConnectorName(flow.to, flow.from), workers);
  const found = await fetchMirrorConnectors(workers);
  const positions = isFailingBack
    ? [...(await openPartitionLogs(from, topics, retry()))].flatMap(([topic, logs]) =>
        logs.flatMap(({ index, end }) =>
          copies.get(topic)?.[index]?.end === 0 ? [] : toMirrorSourceOffsets(flow.from, topic, index, end),
        ),
      )
    : [];
  await removeDenyAcls(
    from,
    [...toDenyAclTargets("group", groups), ...toDenyAclTargets("topic", topics)],
    copiers.from,
    failover,
  );
  // A group that also reads topics from a separate switchover keeps its offsets on the target.
  const returned = readers.filter(({ offsets }) => !Object.keys(offsets).some((topic) => stillMoved.has(topic)));
  const patterns = returned.map(({ name }) => toLiteralPattern(name));
  await excludeMovedGroups(flow, workers, (before) => before.filter((pattern) => !patterns.includes(pattern)));
  if (hasFlowSwitchedOver(flow, found) || isFlowStopped(flow, found)) await resumeMirrorFlow(flow, workers, positions);
  // This comes last, so that an interrupted run can be repeated. A failover also lists topics that the source lacks.
  await forgetMoves(to, flow.from, stillMoved.size > 0 ? topics : undefined, retry());
  out.line(`clients can continue at ${flow.from}`);
  if (failover.sharedHost) {
    out.line(
      `if the DNS record has pointed to ${flow.to}, deploy its stack ${formatClosedSetting(true)}, and keep it closed until clients have left`,
    );
    for (const step of await listenerOpeningSteps(from, flow.from, retry())) out.line(step);
    out.line(formatDnsInstruction(failover.sharedHost, flow.from));
  }
  reportMove(failover, "undone", { topics, groups });
  return AGENT_EXIT_CODES.ok;
}

/** Returns the partitions of the target that have records which the source lacks. */
async function findWrittenPartitions(
  { flow, from, workers, retry }: FailoverContext,
  moves: MoveRecord,
  copies: PartitionLogsByTopic,
): Promise<string[]> {
  const sources = await openPartitionLogs(from, [...copies.keys()], retry());
  const mirrored = await fetchMirroredOffsets(flow, workers);
  const written: string[] = [];
  for (const [topic, logs] of sources)
    for (const log of logs) {
      const [copy, move] = [copies.get(topic)?.[log.index], moves.get(log.what)];
      if (!copy) continue;
      const isWritten = move
        ? await hasRecordsThatSourceLacks(log, copy, move)
        : !(await sourceHasNewestRecord(log, copy, mirrored.get(log.what) ?? 0));
      if (isWritten) written.push(log.what);
    }
  return written;
}
