/** Fails over from a lost source. Clients continue with the records that were replicated. */

import { commandLine } from "../../../kafka/values/commandLine.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import { describeUnconfirmedEffects } from "../../shared/runtime/confirmedEffects.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import { fetchMirroredOffsets, stopFlowPermanently } from "./connectorControl.ts";
import { removeDenyAcls, toDenyAclTargets } from "./cutover.ts";
import { describeNewestRecords, isClusterReachable, LoginRejectedError, reportDataLoss } from "./dataLoss.ts";
import {
  type FailoverContext,
  forwardCutoverPlan,
  listMirroredTopics,
  toMirrorClusterPair,
} from "./failoverContext.ts";
import { readMirroredGroups } from "./groups.ts";
import { DRY_RUN_NOTICE, refuseMove, reportMove } from "./moveReport.ts";
import { type MoveRecord, readStoredMoves, saveMoves, toPartitionMove } from "./moves/record.ts";
import { openPartitionLogs, topicOfPartition } from "./partition.ts";
import { raiseProducerIds } from "./producerIds.ts";
import { formatClosedSetting, listenerOpeningSteps } from "./sharedHost.ts";
import { readEndOffsetsSnapshot } from "./sourceEndOffsets.ts";
import { printDnsInstruction, type SwitchoverOptions } from "./switch.ts";

export async function runFailover(
  failover: FailoverContext,
  { yes, confirmed }: SwitchoverOptions,
): Promise<AgentExitCode> {
  const { flow, from, to, workers, copiers, retry, out } = failover;
  const loginEffects: string[] = [];
  const isRunning = await isClusterReachable(from).catch((error: unknown) => {
    if (!(error instanceof LoginRejectedError)) throw error;
    // A source that was rebuilt without its users rejects the login too, and that must not block the failover.
    out.line(`! ${error.message}. If it still has its records, a failover loses those that were not copied`);
    loginEffects.push(`give up ${flow.from}, which is running but rejects the login`);
    return false;
  });
  if (isRunning) {
    return refuseMove(failover, [
      `${flow.from} answers, so no record has to be lost. Run \`${commandLine("dr switchover <stack>")}\` instead`,
    ]);
  }
  const topics = await listMirroredTopics(to, flow, retry());
  const plan = `plan: failover: replication from ${flow.from} stops, and clients continue at ${flow.to} with the replicated records`;
  if (!yes) {
    for (const { topic, newest } of await describeNewestRecords(failover, topics))
      out.line(`  ${topic}  copied up to ${newest}`);
    out.line(plan);
    out.line(`the missing offsets are known only after replication has stopped; ${DRY_RUN_NOTICE}`);
    const effects = [...loginEffects, ...(await listLossEffects(failover, topics))];
    reportMove(failover, "planned", { topics, effects });
    return AGENT_EXIT_CODES.ok;
  }
  out.line(plan);
  if (confirmed !== undefined) {
    // A topic that clients have created on this cluster in the meantime has nothing to lose.
    const replicated = new Set([...(await fetchMirroredOffsets(flow, workers)).keys()].map(topicOfPartition));
    const losses = await listLossEffects(
      failover,
      topics.filter((topic) => replicated.has(topic)),
    );
    const unconfirmed = describeUnconfirmedEffects([...loginEffects, ...losses], confirmed);
    if (unconfirmed.length > 0) return refuseMove(failover, unconfirmed);
  }
  if (failover.sharedHost) await raiseProducerIds(to, to, retry);
  await stopFlowPermanently(flow, workers, true);
  const copied = await fetchMirroredOffsets(flow, workers);
  await saveMoves(to, flow.from, await listMovesAfterLoss(failover, topics, copied), retry());
  const losses = await reportDataLoss(failover, { name: flow.from, topics }, copied, out);
  const { all } = await readMirroredGroups(
    { ...toMirrorClusterPair(failover, topics), from: to },
    forwardCutoverPlan(failover, topics, 0).isCopiedGroup,
  );
  const groups = all.map(({ name }) => name);
  await removeDenyAcls(
    to,
    [...toDenyAclTargets("topic", topics), ...toDenyAclTargets("group", groups)],
    copiers.to,
    failover,
  );
  out.line(
    `producers and ${pluralize(groups.length, "consumer group")} can continue at ${flow.to}. Groups resume at their last replicated offsets: ${summarizeList(groups) || "none"}`,
  );
  out.line(
    `when ${flow.from} is back, \`${commandLine("dr failback <stack>")}\` lists the records that were never replicated`,
  );
  out.line(
    `before you edit or delete an object of ${flow.from}, such as a client's Secret or a route, run \`${commandLine("pause <its stack> --reason failover")}\`, because its repair would undo the change`,
  );
  if (failover.sharedHost) {
    out.line(
      `keep external clients away from ${flow.from} with a firewall rule, and once it answers, deploy its stack ${formatClosedSetting(true)}`,
    );
    for (const step of await listenerOpeningSteps(to, flow.to, retry())) out.line(step);
  }
  printDnsInstruction(failover);
  reportMove(failover, "switched", { topics, groups, ...losses });
  return AGENT_EXIT_CODES.ok;
}

/** The source's recorded end offsets change only if the source has come back and accepted more records. */
async function listLossEffects({ flow, to, retry }: FailoverContext, topics: readonly string[]): Promise<string[]> {
  const { ends } = await readEndOffsetsSnapshot(to, flow.from, retry());
  const totals = new Map(topics.map((topic) => [topic, 0]));
  for (const [partition, end] of ends) {
    const topic = topicOfPartition(partition);
    totals.set(topic, (totals.get(topic) ?? 0) + end);
  }
  return [...totals].map(([topic, total]) => {
    const size = total === 0 ? "" : `, which has reached ${pluralize(total, "offset")} at ${flow.from}`;
    return `give up the unreplicated records of ${topic}${size}`;
  });
}

/** Returns the record after the source was lost. Topics that moved earlier keep their cutover points. */
async function listMovesAfterLoss(
  { flow, to, retry }: FailoverContext,
  topics: readonly string[],
  mirrored: ReadonlyMap<string, number>,
): Promise<MoveRecord> {
  const { moves } = await readStoredMoves(to, flow.from, retry());
  const [{ ends }, lostAt] = [await readEndOffsetsSnapshot(to, flow.from, retry()), Date.now()];
  const moved = new Set([...moves.keys()].map(topicOfPartition));
  const logs = [...(await openPartitionLogs(to, topics, retry())).values()].flat();
  return new Map(
    logs.map(({ what, end }) => {
      const reached = mirrored.get(what) ?? 0;
      // In a partition that was added after its topic had moved, every record from the source is late.
      const point = moved.has(topicOfPartition(what)) ? { copied: 0, next: 0 } : { copied: reached, next: end };
      const move = moves.get(what) ?? toPartitionMove(point, { block: "never", lostAt, givenUp: ends.get(what) });
      return [what, { ...move, reached: Math.max(move.reached, reached), hasGroups: true }] as const;
    }),
  );
}
