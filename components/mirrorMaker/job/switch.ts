/**
 * Runs a planned switchover, which moves clients to the stack's own cluster. It moves the selected topics that have not
 * moved yet, and repairs all those that have, so it can be repeated at any time.
 */

import { commandLine } from "../../../kafka/values/commandLine.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import type { ConnectorInfo } from "../../connect/job/rest.ts";
import { type ConfirmedEffectsOption, describeUnconfirmedEffects } from "../../shared/runtime/confirmedEffects.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import { toLiteralPattern } from "../filters.ts";
import {
  excludedGroupMatcher,
  excludeMovedGroups,
  fetchMirrorConnectors,
  findFlowProblem,
  hasFlowSwitchedOver,
  isFlowStopped,
} from "./connectorControl.ts";
import { type CutoverPlan, type CutoverResult, findCutoverBlockers, runCutover } from "./cutover.ts";
import { isClusterReachable } from "./dataLoss.ts";
import { readAllAclBindings } from "./denyAcls.ts";
import {
  type FailoverContext,
  forwardCutoverPlan,
  listMirroredTopics,
  listUnmirroredTopics,
} from "./failoverContext.ts";
import { readMirroredGroups } from "./groups.ts";
import { DRY_RUN_NOTICE, refuseMove, reportMove } from "./moveReport.ts";
import { adoptSourceLogs } from "./moves/lateRecords.ts";
import { type MoveRecord, saveMoves, toPartitionMove } from "./moves/record.ts";
import { finishSwitchover, planRepair, restoreBlocks } from "./moves/repair.ts";
import { checkSource } from "./moves/sourceCheck.ts";
import { type MoveState, readMoveState } from "./moves/state.ts";
import { raiseProducerIds } from "./producerIds.ts";
import { findRetentionMismatches } from "./retention.ts";
import { checkExternalClientReadiness, formatDnsInstruction, listenerClosedMessage } from "./sharedHost.ts";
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
  /** The longest time that producers are blocked, and the longest wait for late records, in milliseconds. */
  readonly within: number;
}

interface CutoverReview {
  readonly groups: readonly string[];
  readonly blockers: readonly string[];
  readonly effects: readonly string[];
  /** What the user must do before the clients can move. */
  readonly steps: readonly string[];
}

const NO_CUTOVER: CutoverReview = { groups: [], blockers: [], effects: [], steps: [] };

export function printDnsInstruction({ sharedHost, flow, out }: FailoverContext): void {
  if (sharedHost) out.line(formatDnsInstruction(sharedHost, flow.to, sharedHost.own));
}

export async function runSwitchover(failover: FailoverContext, options: SwitchoverOptions): Promise<AgentExitCode> {
  const { topics: chosen, yes, within, confirmed } = options;
  const { flow, from, to, workers, sharedHost, retry, out } = failover;
  const found = await fetchMirrorConnectors(workers);
  const isSwitched = hasFlowSwitchedOver(flow, found);
  if (!(await isClusterReachable(from))) {
    if (isSwitched) return reportAlreadyDone(failover, `, and ${flow.from} does not answer`);
    return refuseMove(failover, [
      `${flow.from} does not answer. If it is lost, \`${commandLine("dr failover <stack>")}\` continues with the replicated records`,
    ]);
  }
  const acls = await readAllAclBindings(from, retry());
  const state = await readMoveState(failover, acls);
  if (state.isFailingBack)
    return refuseMove(failover, [
      `a failback to ${flow.from} has begun. To finish it, run \`${commandLine("dr failback <stack>")}\``,
    ]);
  const topics = await listMirroredTopics(from, flow, retry(), chosen);
  const plan = planCutover(failover, state, topics, found, within);
  const isLast = [...state.staying, ...state.unfinished].every((topic) => plan.topics.includes(topic));
  const hasCutover = plan.topics.length > 0 || (isLast && !state.isEnded);
  // An interrupted run may have stopped the flow without marking it, or may have resumed it for late records.
  const mustStop = state.isEnded && (!isSwitched || Boolean(found.get(flow.source.name)?.tasks.length));
  const check = await checkSource(failover, state, acls);
  const repair = planRepair(failover, state, check, hasCutover);
  if (!hasCutover && !mustStop && repair.lines.length === 0)
    return reportAlreadyDone(failover, state.isEnded ? "" : ` for ${summarizeList(topics)}`);

  const review = hasCutover ? await reviewCutover(failover, plan, isLast, yes) : NO_CUTOVER;
  const { groups, steps } = review;
  for (const line of repair.lines) out.line(line);
  if (mustStop) out.line(`plan: replication from ${flow.from} stops`);
  const effects = [...review.effects, ...repair.effects];
  // A run that was interrupted while it corrected the connector's offsets has left the connector stopped.
  const resumesFlow = isFlowStopped(flow, found) && state.partitions.some(({ isReplaced }) => isReplaced);
  const needsFlow = !state.isEnded && !resumesFlow && (hasCutover || check.late.length > 0);
  const problem = needsFlow ? findFlowProblem(flow, found) : undefined;
  const blockers = [
    ...(problem === undefined ? [] : [problem]),
    ...review.blockers,
    ...describeUnconfirmedEffects(effects, confirmed),
  ];
  if (blockers.length > 0) return refuseMove(failover, blockers);
  // This also runs without --yes, while clients can still write, because closing a large gap takes minutes.
  if (sharedHost && hasCutover) await raiseProducerIds(from, to, retry);
  const acceptance = repair.acceptance === undefined ? [] : [repair.acceptance];
  if (!yes) {
    for (const step of steps) out.line(`before --yes: ${step}`);
    out.line(DRY_RUN_NOTICE);
    reportMove(failover, "planned", { topics, groups, steps, effects: [...effects, ...acceptance], late: check.late });
    return AGENT_EXIT_CODES.ok;
  }

  const moves = await adoptSourceLogs(failover, state);
  // Start the record before any ACL is created, because it would otherwise be imported from this run's ACLs.
  const notMoved = plan.topics.map((topic) => [`${topic}/0`, undefined] as const);
  await saveMoves(to, flow.from, new Map([...notMoved, ...moves]), retry());
  await restoreBlocks(failover, state, check);
  const result = plan.topics.length > 0 ? await moveClients(failover, moves, plan) : { ms: 0, wasBlockDeleted: false };
  if (!result) {
    if (sharedHost) out.error(listenerClosedMessage(flow.from));
    return AGENT_EXIT_CODES.failed;
  }
  // A block can vanish between the plan and this run. That is no reason to refuse, but the user has not accepted it.
  const isAccepted = acceptance.length > 0 && describeUnconfirmedEffects(acceptance, confirmed).length === 0;
  const wasBlockDeleted = repair.wasBlockDeleted || result.wasBlockDeleted;
  const block = isAccepted ? "unreliable" : wasBlockDeleted ? "restored" : "created";
  const { hasRecordsLeft, ...details } = await finishSwitchover(failover, { within, block });
  printDnsInstruction(failover);
  reportMove(failover, "switched", { topics, groups, pauseMs: result.ms, ...details });
  return hasRecordsLeft ? AGENT_EXIT_CODES.drift : AGENT_EXIT_CODES.ok;
}

function reportAlreadyDone(failover: FailoverContext, detail: string): AgentExitCode {
  const { flow, out } = failover;
  out.line(`the switchover from ${flow.from} to ${flow.to} is already done${detail}`);
  printDnsInstruction(failover);
  reportMove(failover, "nothing");
  return AGENT_EXIT_CODES.ok;
}

/** Returns the plan for those of the selected topics whose producers or groups have not moved yet. */
function planCutover(
  failover: FailoverContext,
  { partitions, moved, unfinished, staying }: MoveState,
  selected: readonly string[],
  connectors: ReadonlyMap<string, ConnectorInfo>,
  within: number,
): CutoverPlan {
  const { flow, to, workers, retry } = failover;
  const open = new Set([...staying, ...unfinished]);
  const topics = new Set(selected.filter((topic) => open.has(topic)));
  return {
    ...forwardCutoverPlan(failover, [...topics], within),
    moved: moved.filter((topic) => !open.has(topic)),
    mayHaveMoved: excludedGroupMatcher(flow, connectors),
    ended: new Map(partitions.filter(({ topic }) => topics.has(topic)).map(({ log, move }) => [log.what, move])),
    keep: (points) => {
      const moves = [...points].map(([what, point]) => [what, toPartitionMove(point, { hasGroups: false })] as const);
      return saveMoves(to, flow.from, new Map(moves), retry());
    },
    leave: (names) => excludeMovedGroups(flow, workers, (before) => [...before, ...names.map(toLiteralPattern)]),
  };
}

/**
 * Prints the plan of a cutover, and checks whether it can start.
 * @param isLast whether all other topics have moved, so that this run stops the flow
 */
async function reviewCutover(
  failover: FailoverContext,
  plan: CutoverPlan,
  isLast: boolean,
  yes: boolean,
): Promise<CutoverReview> {
  const { flow, sharedHost, out } = failover;
  const { topics, limit } = plan;
  const status = await readMirrorStatus(plan);
  const blockers = await findCutoverBlockers(plan);
  const groups = (await readMirroredGroups(plan, plan.isCopiedGroup)).own.map(({ name }) => name);
  const unmirrored = isLast ? await listUnmirroredTopics(failover) : [];
  const unintended = unmirrored.filter(({ isUnmeant }) => isUnmeant).map(({ topic }) => topic);
  if (unintended.length > 0) blockers.push(unmirroredRecordsMessage(flow, unintended));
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
  out.line(
    `  1. ${flow.from} rejects writes to ${pluralize(topics.length, "topic")}: ${summarizeList(topics) || "none"}`,
  );
  out.line(
    `  2. producers continue at ${flow.to} once it has all records, or at ${flow.from} if that takes over ${limit / 1000} s`,
  );
  const follow = groups.length === 1 ? "follows" : "follow";
  out.line(`  3. ${pluralize(groups.length, "consumer group")} ${follow}: ${summarizeList(groups) || "none"}`);
  if (sharedHost) out.line(`  4. external clients follow once the DNS record ${sharedHost.name} points to ${flow.to}`);
  for (const unmirroredTopic of unmirrored) out.line(formatUnmirroredTopic(flow, unmirroredTopic));
  // Consumer groups are not listed, because they come and go with normal traffic, and each keeps its position.
  const effects = [
    ...topics.map((topic) => `reject writes to ${topic} at ${flow.from}`),
    ...unmirrored.map(({ topic }) => `leave ${topic} behind at ${flow.from}`),
    ...mismatches.map((line) => `ignore the warning "${line.replace(/^! /, "")}"`),
  ];
  return { groups, blockers, effects, steps };
}

/** Runs the cutover, and records that the groups have moved, so that no later run sets their offsets again. */
async function moveClients(
  { flow, to, retry, out }: FailoverContext,
  moves: MoveRecord,
  plan: CutoverPlan,
): Promise<CutoverResult | undefined> {
  const result = await runCutover(plan, out);
  if (!result) return undefined;
  const finished = [...result.copyEnds].map(
    ([what, point]) => [what, { ...(moves.get(what) ?? toPartitionMove(point)), hasGroups: true }] as const,
  );
  await saveMoves(to, flow.from, new Map(finished), retry());
  return result;
}
