/**
 * Implements the `dr-switch` command, which moves clients to the stack's own cluster. It covers a planned switchover
 * and its undo.
 */

import { forEachConcurrently } from "../../../kafka/client/parallel.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import { type ConfirmedEffectsOption, describeUnconfirmedEffects } from "../../shared/runtime/confirmedEffects.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import { toLiteralPattern } from "../filters.ts";
import { FAILOVER_REQUEST_CONCURRENCY } from "./catchUp.ts";
import {
  deleteConnectorAndOffsets,
  excludeMovedGroups,
  fetchMirrorConnectors,
  fetchMirroredOffsets,
  findFlowProblem,
  hasFlowSwitchedOver,
  isFlowStopped,
  resumeMirrorFlow,
  stopFlowPermanently,
  toMirrorSourceOffsets,
} from "./connectorControl.ts";
import { findCutoverBlockers, removeDenyAcls, runCutover, toDenyAclTargets } from "./cutover.ts";
import { clearCutoverPoints, readCutoverPoints, saveCutoverPoints } from "./cutoverPoints.ts";
import { isClusterReachable } from "./dataLoss.ts";
import { hasCutoverDenyAcl, readAllAclBindings } from "./denyAcls.ts";
import {
  type FailoverContext,
  forwardCutoverPlan,
  listMirroredTopics,
  listUnmirroredTopics,
  listWriteDeniedTopics,
  toMirrorClusterPair,
} from "./failoverContext.ts";
import { sourceConnectorName } from "./flow.ts";
import { readMirroredGroups } from "./groups.ts";
import { DRY_RUN_NOTICE, refuseMove, reportMove } from "./moveReport.ts";
import { openPartitionLogs } from "./partition.ts";
import { raiseProducerIds } from "./producerIds.ts";
import {
  inferCutoverPoint,
  type MirrorProgress,
  readFirstRecord,
  readLastRecord,
  sourceHasNewestRecord,
} from "./recordSearch.ts";
import { findRetentionMismatches } from "./retention.ts";
import {
  checkExternalClientReadiness,
  formatClosedSetting,
  formatDnsInstruction,
  listenerClosedMessage,
  listenerOpeningSteps,
} from "./sharedHost.ts";
import {
  formatMirrorStatus,
  formatUnmirroredTopic,
  isMirrorInSync,
  readMirrorStatus,
  unmirroredRecordsMessage,
} from "./status.ts";

export interface SwitchoverOptions extends ConfirmedEffectsOption {
  /** Patterns of the topics to move. By default, all replicated topics move. */
  readonly topics?: string;
  /** Whether to carry out the plan instead of only printing it. */
  readonly yes: boolean;
  /** The longest time that producers are blocked, in milliseconds. */
  readonly within: number;
}

export function printDnsInstruction({ sharedHost, flow, out }: FailoverContext): void {
  if (sharedHost) out.line(formatDnsInstruction(sharedHost, flow.to, sharedHost.own));
}

export async function runSwitchover(
  failover: FailoverContext,
  { topics: chosen, yes, within, confirmed }: SwitchoverOptions,
): Promise<AgentExitCode> {
  const { flow, from, workers, sharedHost, retry, out } = failover;
  const found = await fetchMirrorConnectors(workers);
  if (hasFlowSwitchedOver(flow, found)) {
    out.line(
      `the switchover from ${flow.from} to ${flow.to} is already done. To return, run \`${commandLine("dr failback <stack>")}\``,
    );
    printDnsInstruction(failover);
    reportMove(failover, "nothing");
    return AGENT_EXIT_CODES.ok;
  }
  if (!(await isClusterReachable(from))) {
    return refuseMove(failover, [
      `${flow.from} does not answer. If it is lost, \`${commandLine("dr failover <stack>")}\` continues with the replicated records`,
    ]);
  }
  const topics = await listMirroredTopics(from, flow, retry(), chosen);
  const closed = await listWriteDeniedTopics(failover, topics);
  const plan = {
    ...forwardCutoverPlan(failover, topics, within),
    ended: await earlierCutoverPoints(failover, closed),
    keep: (ended: ReadonlyMap<string, MirrorProgress>) => saveCutoverPoints(failover.to, flow.from, ended, retry()),
    leave: (names: readonly string[]) =>
      excludeMovedGroups(flow, workers, (before) => [...before, ...names.map(toLiteralPattern)]),
  };
  const status = await readMirrorStatus(plan);
  // A run that was interrupted during its last step has left the flow stopped.
  const isEnding = closed.length === topics.length && isFlowStopped(flow, found);
  const problem = isEnding ? undefined : findFlowProblem(flow, found);
  const blockers = [...(problem === undefined ? [] : [problem]), ...(await findCutoverBlockers(plan))];
  const { own: groups } = await readMirroredGroups(plan, plan.isCopiedGroup);
  const others = (await listMirroredTopics(from, flow, retry())).filter((topic) => !topics.includes(topic));
  // If all other topics have already moved, this run stops the flow.
  const isLast = (await listWriteDeniedTopics(failover, others)).length === others.length;
  const unmirrored = isLast ? await listUnmirroredTopics(failover) : [];
  const unintended = unmirrored.filter(({ isUnmeant }) => isUnmeant).map(({ topic }) => topic);
  if (unintended.length > 0 && !isEnding) blockers.push(unmirroredRecordsMessage(flow, unintended));
  const missing = status.filter(({ isMissing }) => isMissing).map(({ topic }) => topic);
  if (missing.length > 0) blockers.push(`${summarizeList(missing)}: no such topic at ${flow.to} yet`);
  const { problems = [], steps = [] } = sharedHost ? await checkExternalClientReadiness(plan) : {};
  // If these steps were still open, the DENY ACLs would make external producers fail without moving them to the other
  // cluster.
  blockers.push(...problems, ...(yes ? steps : []));
  if (sharedHost && !isLast)
    blockers.push(`${sharedHost.name} moves the clients of all topics. Remove --topics, or add --no-shared-host`);

  for (const row of status.filter((topicStatus) => !isMirrorInSync(topicStatus))) out.line(formatMirrorStatus(row));
  const mismatches = await findRetentionMismatches(plan, flow);
  for (const line of mismatches) out.line(line);
  out.line(`plan: switchover from ${flow.from} to ${flow.to}`);
  out.line(`  1. ${flow.from} rejects writes to ${pluralize(topics.length, "topic")}: ${summarizeList(topics)}`);
  out.line(
    `  2. producers continue at ${flow.to} once it has all records, or at ${flow.from} if that takes over ${within / 1000} s`,
  );
  const names = groups.map(({ name }) => name);
  const follow = names.length === 1 ? "follows" : "follow";
  out.line(`  3. ${pluralize(names.length, "consumer group")} ${follow}: ${summarizeList(names) || "none"}`);
  if (sharedHost) out.line(`  4. external clients follow once the DNS record ${sharedHost.name} points to ${flow.to}`);
  for (const unmirroredTopic of unmirrored) out.line(formatUnmirroredTopic(flow, unmirroredTopic));
  // Consumer groups are not listed, because they come and go with normal traffic, and each keeps its position.
  const effects = [
    ...topics.map((topic) => `reject writes to ${topic} at ${flow.from}`),
    ...unmirrored.map(({ topic }) => `leave ${topic} behind at ${flow.from}`),
    ...mismatches.map((line) => `ignore the warning "${line.replace(/^! /, "")}"`),
  ];
  blockers.push(...describeUnconfirmedEffects(effects, confirmed));
  if (blockers.length > 0) return refuseMove(failover, blockers);
  // This also runs without --yes, while clients can still write, because closing a large gap takes minutes.
  if (sharedHost) await raiseProducerIds(from, failover.to, retry);
  if (!yes) {
    for (const step of steps) out.line(`before --yes: ${step}`);
    out.line(DRY_RUN_NOTICE);
    reportMove(failover, "planned", { topics, groups: names, steps, effects });
    return AGENT_EXIT_CODES.ok;
  }
  const result = await runCutover(plan, out);
  if (!result) {
    if (sharedHost) out.error(listenerClosedMessage(flow.from));
    return AGENT_EXIT_CODES.failed;
  }
  await stopFlowIfAllSwitched(failover, topics);
  printDnsInstruction(failover);
  reportMove(failover, "switched", { topics, groups: names, pauseMs: result.ms });
  return AGENT_EXIT_CODES.ok;
}

/**
 * Returns the cutover points of topics that moved earlier. An interrupted run may have blocked a topic without moving
 * it.
 */
async function earlierCutoverPoints(
  failover: FailoverContext,
  closed: readonly string[],
): Promise<ReadonlyMap<string, MirrorProgress>> {
  const { flow, from, to, workers, retry } = failover;
  if (closed.length === 0) return new Map();
  const ended = await readCutoverPoints(to, flow.from, retry());
  const copied = await fetchMirroredOffsets(flow, workers);
  const copies = await openPartitionLogs(to, closed, retry());
  const sources = [...(await openPartitionLogs(from, closed, retry()))];
  const unknown = sources.flatMap(([topic, logs]) =>
    logs.map((log) => ({ log, copy: copies.get(topic)?.[log.index] })),
  );
  // Earlier releases did not store cutover points, so infer the missing ones from the records.
  await forEachConcurrently(unknown, FAILOVER_REQUEST_CONCURRENCY, async ({ log, copy }) => {
    if (!copy || ended.has(log.what)) return;
    const last = await readLastRecord(log);
    if (last && last.offset < (copied.get(log.what) ?? 0))
      ended.set(log.what, await inferCutoverPoint(log, copy, log.end));
  });
  return ended;
}

/** Stops the flow once producers can no longer write to any replicated topic on the source. */
async function stopFlowIfAllSwitched(failover: FailoverContext, switched: readonly string[]): Promise<void> {
  const { flow, from, workers, retry, out } = failover;
  const all = await listMirroredTopics(from, flow, retry());
  const closed = await listWriteDeniedTopics(failover, all);
  const remaining = all.filter((name) => !switched.includes(name) && !closed.includes(name));
  if (remaining.length > 0) {
    out.line(`still written to at ${flow.from}, and still replicated: ${summarizeList(remaining)}`);
    return;
  }
  await stopFlowPermanently(flow, workers);
  out.line(`replication from ${flow.from} has stopped. To return, run \`${commandLine("dr failback <stack>")}\``);
}

/** Returns the topics that have moved in a partial switchover, or all selected topics otherwise. */
async function listSwitchedTopics(failover: FailoverContext, chosen: string | undefined): Promise<string[]> {
  const { flow, from, workers, retry } = failover;
  const topics = await listMirroredTopics(from, flow, retry(), chosen);
  if (chosen !== undefined || hasFlowSwitchedOver(flow, await fetchMirrorConnectors(workers))) return topics;
  const closed = await listWriteDeniedTopics(failover, topics);
  return closed.length > 0 ? closed : topics;
}

/**
 * Undoes a switchover so that clients continue on the source. This is possible only if nobody has written to the
 * target.
 */
export async function undoSwitchover(
  failover: FailoverContext,
  { topics: chosen, yes, confirmed }: SwitchoverOptions,
): Promise<AgentExitCode> {
  const { flow, from, workers, copiers, retry, out } = failover;
  const topics = await listSwitchedTopics(failover, chosen);
  const clusters = toMirrorClusterPair(failover, topics);
  // Open the target first, because records replicated between the two calls would otherwise look like direct writes.
  const copies = await openPartitionLogs(clusters.to, topics.map(clusters.copyOf), retry());
  const sources = await openPartitionLogs(from, topics, retry());
  // This connector exists only if a failback did not finish.
  const failbackName = sourceConnectorName(flow.to, flow.from);
  const isFailbackUnfinished = (await fetchMirrorConnectors(workers)).has(failbackName);
  const [ended, copied] = [await readCutoverPoints(clusters.to, flow.from, retry()), await clusters.noted()];
  const written: string[] = [];
  for (const [topic, logs] of sources)
    for (const log of logs) {
      const copy = copies.get(clusters.copyOf(topic))?.[log.index];
      if (!copy) continue;
      const next = isFailbackUnfinished ? undefined : ended.get(log.what)?.next;
      const isWritten =
        next === undefined
          ? !(await sourceHasNewestRecord(log, copy, copied.get(log.what) ?? 0))
          : (await readFirstRecord(copy, next)) !== undefined;
      if (isWritten) written.push(log.what);
    }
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
  const { all } = await readMirroredGroups(clusters, forwardCutoverPlan(failover, topics, 0).isCopiedGroup);
  const groups = all.filter(({ offsets }) => topics.some((topic) => topic in offsets)).map(({ name }) => name);
  // The two flows must never run at the same time, and neither may replicate the records that the other has written.
  await deleteConnectorAndOffsets(failbackName, workers);
  const now = await fetchMirrorConnectors(workers);
  const positions = isFailbackUnfinished
    ? [...(await openPartitionLogs(from, topics, retry()))].flatMap(([topic, logs]) =>
        logs.flatMap(({ index, end }) =>
          copies.get(clusters.copyOf(topic))?.[index]?.end === 0
            ? []
            : toMirrorSourceOffsets(flow.from, topic, index, end),
        ),
      )
    : [];
  await clearCutoverPoints(clusters.to, flow.from, topics, retry());
  await removeDenyAcls(
    from,
    [...toDenyAclTargets("group", groups), ...toDenyAclTargets("topic", topics)],
    copiers.from,
    failover,
  );
  const entries = (await readAllAclBindings(from, retry())) ?? [];
  const isMoved = (topic: string) => hasCutoverDenyAcl(entries, { resource: "topic", name: topic });
  // A group that also reads topics from a separate switchover keeps its offsets on the target.
  const returned = all.filter(({ name, offsets }) => groups.includes(name) && !Object.keys(offsets).some(isMoved));
  const patterns = returned.map(({ name }) => toLiteralPattern(name));
  await excludeMovedGroups(flow, workers, (before) => before.filter((pattern) => !patterns.includes(pattern)));
  if (hasFlowSwitchedOver(flow, now) || isFlowStopped(flow, now)) await resumeMirrorFlow(flow, workers, positions);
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
