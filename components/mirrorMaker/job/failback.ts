/**
 * Runs a failback, which returns clients to the cluster that they left in a switchover or failover. A dedicated
 * connector first replicates the new records back, starting after the last record that both clusters have. The forward
 * flow stays stopped meanwhile, because topics keep their names and the two flows would replicate each other's records.
 */

import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import type { ConnectorSpec } from "../../connect/config/connector.ts";
import { joinPatternList } from "../../connect/config/patternLists.ts";
import type { ConnectorSourceOffset } from "../../connect/job/rest.ts";
import { type ConfirmedEffectsOption, describeUnconfirmedEffects } from "../../shared/runtime/confirmedEffects.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import { toLiteralPattern } from "../filters.ts";
import { waitForLastRecords } from "./catchUp.ts";
import {
  createConnectorAtOffsets,
  deleteConnectorAndOffsets,
  excludeMovedGroups,
  fetchMirrorConnectors,
  findFlowProblem,
  hasFlowSwitchedOver,
  isFlowStopped,
  resumeMirrorFlow,
  toMirrorSourceOffsets,
} from "./connectorControl.ts";
import { type CutoverPlan, findCutoverBlockers, removeDenyAcls, runCutover, toDenyAclTargets } from "./cutover.ts";
import { isClusterReachable } from "./dataLoss.ts";
import { readAllAclBindings } from "./denyAcls.ts";
import {
  type FailoverContext,
  failbackCutoverPlan,
  forwardCutoverPlan,
  listMirroredTopics,
} from "./failoverContext.ts";
import { selectTopicsByPatterns } from "./flow.ts";
import { readMirroredGroups } from "./groups.ts";
import { DRY_RUN_NOTICE, refuseMove, reportMove } from "./moveReport.ts";
import { importEarlierFailback } from "./moves/earlierReleases.ts";
import { findForks, type PartitionFork, skipLateRecords } from "./moves/forks.ts";
import { forgetMoves, saveMoves, toPartitionMove } from "./moves/record.ts";
import { readMoveState } from "./moves/state.ts";
import { openPartitionLogs } from "./partition.ts";
import { raiseProducerIds } from "./producerIds.ts";
import { checkExternalClientReadiness, formatDnsInstruction, listenerClosedMessage } from "./sharedHost.ts";

export interface FailbackOptions extends ConfirmedEffectsOption {
  readonly yes: boolean;
  readonly within: number;
  /**
   * Patterns of topics to fail back although the original cluster never had them. Topics that exist there always fail
   * back.
   */
  readonly topics?: string;
  /** The connector that replicates back to the original cluster. The stack does not deploy it. */
  readonly connector: ConnectorSpec;
}

/** Replication counts as caught up once new records reach the other cluster within this time. */
const CAUGHT_UP_MS = 5_000;
const PROGRESS_INTERVAL_MS = 30_000;
const WRITE_OPERATION_BIT = 1 << 4;

export async function runFailback(failover: FailoverContext, options: FailbackOptions): Promise<AgentExitCode> {
  const { yes, within } = options;
  const { flow, from: old, to: here, workers, sharedHost, retry, out } = failover;
  if (!(await isClusterReachable(old))) {
    return refuseMove(failover, [`${flow.from} does not answer`]);
  }
  const found = await fetchMirrorConnectors(workers);
  const [oldAcls, localAcls = []] = [await readAllAclBindings(old, retry()), await readAllAclBindings(here, retry())];
  const state = await readMoveState(failover, oldAcls);
  const storedPoints = new Map(
    [...state.moves].flatMap(([what, { failback }]) => (failback?.point ? [[what, failback.point] as const] : [])),
  );
  if (!hasFlowSwitchedOver(flow, found) && storedPoints.size === 0) {
    const code = refuseMove(failover, [
      `the switchover from ${flow.from} is not complete. Run \`${commandLine("dr switchover <stack>")}\` to move the other topics, or \`${commandLine("dr switchover <stack> --undo")}\` to return the topics that nobody has written to at ${flow.to}`,
    ]);
    if (sharedHost) out.line(`if a failback has just ended, ${formatDnsInstruction(sharedHost, flow.from)}`);
    return code;
  }
  const { topics, own } = await selectFailbackTopics(failover, options.topics);
  const connector = withExcludedTopics(options.connector, own);
  const back = failbackCutoverPlan(failover, connector, topics, within);
  const isRecorded = [...state.moves.values()].some(({ failback }) => failback);
  const ended = isRecorded ? storedPoints : await importEarlierFailback(back, { from: localAcls, to: oldAcls ?? [] });
  // If an interrupted run has returned the producers, only the groups and the forward flow are left.
  const hasReturned = ended.size > 0;
  const change = { ...back, ended };
  const running = found.get(connector.name);
  const isCopyingBack = running !== undefined && running.state !== "STOPPED";
  const forks = await findForks(failover, state, topics, await change.noted(), isCopyingBack);
  printFailbackPlan(failover, forks, topics);
  for (const topic of own)
    out.line(`  ${topic}  stays at ${flow.to}, because ${flow.from} never had it. To include it, add it to --topics`);
  const hasDifferentTopics = running && running.config["topics.exclude"] !== connector.config["topics.exclude"];
  const blockers = await findCutoverBlockers(change);
  if (sharedHost)
    blockers.push(...(await checkExternalClientReadiness(forwardCutoverPlan(failover, topics, 0))).problems);
  if (!hasReturned && found.get(flow.source.name)?.tasks.length)
    blockers.push(
      `late records are still being replicated from ${flow.from}. To finish that, run \`${commandLine("dr switchover <stack>")}\``,
    );
  if (hasDifferentTopics)
    blockers.push("an earlier failback started with other topics. Use the same --topics as that run");
  const effects = [
    ...topics.map((topic) => `reject writes to ${topic} at ${flow.to}`),
    ...own.map((topic) => `leave ${topic} behind at ${flow.to}`),
    ...forks
      .filter(({ alone: [first, next] }) => next > first)
      .map(({ log }) => `leave records of ${log.what} unreplicated at ${flow.from}`),
  ];
  blockers.push(...describeUnconfirmedEffects(effects, options.confirmed));
  if (blockers.length > 0) return refuseMove(failover, blockers);
  if (!yes) {
    out.line(DRY_RUN_NOTICE);
    reportMove(failover, "planned", { topics, effects });
    return AGENT_EXIT_CODES.ok;
  }
  const moves = new Map<string, PartitionFork["move"]>(
    forks.map(({ log, move }) => [log.what, { ...move, failback: { ...move.failback, point: ended.get(log.what) } }]),
  );
  // From here on, new records at the original cluster must not be mistaken for late records.
  await saveMoves(here, flow.from, new Map([...state.moves, ...moves]), retry());
  if (!hasReturned) {
    // If the connector is already running, an earlier run created it, and it continues from its committed offsets.
    if (findFlowProblem({ ...flow, source: connector }, found) !== undefined) {
      if (!(await canWriteTopics(old, topics, retry())))
        await allowMirrorMaker(old, failover.copiers.from, topics, failover, flow.from);
      await deleteConnectorAndOffsets(connector.name, workers);
      const offsets = await skipLateRecords(failover, forks, moves);
      await createConnectorAtOffsets(connector, workers, offsets);
      out.line(`replicating the new records of ${flow.to} to ${flow.from}`);
    }
    if (sharedHost) await raiseProducerIds(here, old, retry);
    await waitUntilCaughtUp(failover, topics, connector);
  }
  // Ask to close the listener only now, because external clients would otherwise be blocked for the whole catch-up.
  const steps = sharedHost ? (await checkExternalClientReadiness(change)).steps : [];
  if (steps.length > 0) {
    out.line(
      `${flow.from} has caught up, and replication continues. Take these steps, then run the same command again:`,
    );
    for (const step of steps) out.error(`  ${step}`);
    reportMove(failover, "waiting", { topics, steps });
    return AGENT_EXIT_CODES.drift;
  }
  const reordered = new Map(
    [...moves].map(([what, { copied, failback }]) => [what, { end: failback.lateEnd ?? 0, first: copied }]),
  );
  const keep: CutoverPlan["keep"] = (points) => {
    const entries = [...points].map(([what, point]) => {
      const move = moves.get(what) ?? toPartitionMove({ copied: 0, next: 0 });
      return [what, { ...move, failback: { sourceEnd: 0, ...move.failback, point } }] as const;
    });
    return saveMoves(here, flow.from, new Map(entries), retry());
  };
  // Without an authorizer, nothing shows how far the failback of an earlier release has come.
  const mayHaveMoved = (): boolean => hasReturned || (running !== undefined && !isRecorded);
  const result = await runCutover({ ...change, reordered, keep, mayHaveMoved }, out);
  if (!result) {
    if (sharedHost) out.error(listenerClosedMessage(flow.to));
    return AGENT_EXIT_CODES.failed;
  }

  // The next failover must start above the producer ids that the original cluster issues from now on.
  if (sharedHost) await raiseProducerIds(old, here, retry);
  // The forward and failback connectors must never run at the same time.
  await deleteConnectorAndOffsets(connector.name, workers);
  const positions = [...result.copyEnds].flatMap(([what, { copied, next }]): ConnectorSourceOffset[] => {
    const at = what.lastIndexOf("/");
    // This partition never had records here, so the forward flow replicates it from the beginning.
    if (copied === 0) return [];
    return toMirrorSourceOffsets(flow.from, what.slice(0, at), Number(what.slice(at + 1)), next);
  });
  await allowMirrorMaker(here, failover.copiers.to, topics, failover, flow.to);
  const { all } = await readMirroredGroups({ ...change, from: here }, change.isCopiedGroup);
  await removeDenyAcls(
    here,
    toDenyAclTargets(
      "group",
      all.map(({ name }) => name),
    ),
    failover.copiers.to,
    failover,
  );
  await excludeMovedGroups(flow, workers, () => []);
  const isStopped = hasFlowSwitchedOver(flow, found) || isFlowStopped(flow, found);
  await resumeMirrorFlow(flow, workers, isStopped ? positions : []);
  // This comes last, so that an interrupted run can be repeated.
  await forgetMoves(here, flow.from, undefined, retry());
  out.line(`${flow.from} is replicated to ${flow.to} again`);
  if (sharedHost) out.line(formatDnsInstruction(sharedHost, flow.from));
  reportMove(failover, "back", { topics, pauseMs: result.ms });
  return AGENT_EXIT_CODES.ok;
}

/**
 * Splits the local topics into those that fail back and those that exist only here and stay.
 * @param patterns selects local-only topics that should fail back too
 */
async function selectFailbackTopics(
  { flow, from: old, to: here, retry }: FailoverContext,
  patterns: string | undefined,
): Promise<{ readonly topics: readonly string[]; readonly own: readonly string[] }> {
  const all = await listMirroredTopics(here, flow, retry());
  const originalTopics = new Set(await listMirroredTopics(old, flow, retry()));
  const chosen = patterns === undefined ? [] : selectTopicsByPatterns(all, patterns);
  const topics = all.filter((topic) => originalTopics.has(topic) || chosen.includes(topic));
  return { topics, own: all.filter((topic) => !topics.includes(topic)) };
}

/** Returns the connector with the topics that stay here added to its exclusions. */
function withExcludedTopics(connector: ConnectorSpec, excluded: readonly string[]): ConnectorSpec {
  const { "topics.exclude": left = "", ...config } = connector.config;
  const exclude = joinPatternList([left, ...excluded.map(toLiteralPattern)].filter((list) => list !== ""));
  return { ...connector, config: exclude === "" ? config : { ...config, "topics.exclude": exclude } };
}

function printFailbackPlan(
  { flow, out }: FailoverContext,
  forks: readonly PartitionFork[],
  topics: readonly string[],
): void {
  const fresh = forks.reduce((sum, fork) => sum + fork.fresh, 0);
  out.line(
    `plan: failback from ${flow.to} to ${flow.from}, with ${pluralize(fresh, "offset")} to copy back: ${topics.join(", ") || "no topic"}`,
  );
  for (const { log, alone } of forks) {
    const [first, next] = alone;
    if (next > first)
      out.line(
        `! ${log.what}: ${flow.from} has offsets ${first} to ${next - 1}, which were never replicated. They stay there, before the records from ${flow.to}`,
      );
  }
}

/** Whether the connected user may write to the topics. A super user may, even if other clients are denied. */
async function canWriteTopics(
  cluster: FailoverContext["from"],
  topics: readonly string[],
  retry: RetryOptions,
): Promise<boolean> {
  const metadata = await retryUntilDeadline("access to the topics", retry, () =>
    cluster.call("any", "Metadata", [...topics], false, true),
  );
  return metadata.topics.every(
    ({ errorCode, topicAuthorizedOperations }) =>
      errorCode !== 0 || (topicAuthorizedOperations & WRITE_OPERATION_BIT) !== 0,
  );
}

/** Removes the DENY ACLs from the topics so that MirrorMaker can write to them. */
async function allowMirrorMaker(
  cluster: FailoverContext["from"],
  principal: string,
  topics: readonly string[],
  { retry, out }: FailoverContext,
  name: string,
): Promise<void> {
  const opened = await removeDenyAcls(cluster, toDenyAclTargets("topic", topics), principal, { retry });
  if (opened > 0)
    out.line(`${name} accepts writes to ${pluralize(opened, "topic")} again, so that MirrorMaker can write there`);
}

/** Waits until new records reach the original cluster about as fast as they are written. */
async function waitUntilCaughtUp(
  failover: FailoverContext,
  topics: readonly string[],
  source: ConnectorSpec,
): Promise<void> {
  const clusters = failbackCutoverPlan(failover, source, topics, 0);
  for (;;) {
    const sources = await openPartitionLogs(clusters.from, topics, clusters.retry());
    const startedAt = Date.now();
    for (;;) {
      const { left } = await waitForLastRecords(sources, clusters, Date.now() + PROGRESS_INTERVAL_MS, true);
      if (left.length === 0) break;
      const problem = findFlowProblem({ ...failover.flow, source }, await fetchMirrorConnectors(failover.workers));
      if (problem?.includes("FAILED"))
        throw new Error(
          `${problem}. Fix the cause that the log of the MirrorMaker workers shows, then run the same command again`,
        );
      failover.out.progress(`not copied back yet: ${summarizeList(left)}`);
    }
    if (Date.now() - startedAt < CAUGHT_UP_MS) return;
  }
}
