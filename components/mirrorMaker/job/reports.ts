/** Implements `dr-status` and `dr-rehearse`, the commands that do not move any clients. */

import { commandLine } from "../../../kafka/values/commandLine.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import { isClientAccessProblem, reportClientAccess } from "./clientAccess.ts";
import { fetchMirrorConnectors, findFlowProblem, hasFlowSwitchedOver } from "./connectorControl.ts";
import { isClusterReachable, LoginRejectedError } from "./dataLoss.ts";
import {
  type FailoverContext,
  forwardCutoverPlan,
  listMirroredTopics,
  listUnmirroredTopics,
  toMirrorClusterPair,
} from "./failoverContext.ts";
import { renewMoves } from "./moves/record.ts";
import { reportMovedTopics } from "./moves/status.ts";
import { openPartitionLogs } from "./partition.ts";
import { raiseProducerIds } from "./producerIds.ts";
import { compareMirroredTopics, formatPartitionComparison } from "./rehearse.ts";
import { findRetentionMismatches } from "./retention.ts";
import { checkExternalClientReadiness, listenerClosingSteps } from "./sharedHost.ts";
import { encodeEndOffsetsAsGroup, saveEndOffsetsSnapshot } from "./sourceEndOffsets.ts";
import { formatMirrorStatus, formatUnmirroredTopic, isMirrorInSync, readMirrorStatus } from "./status.ts";

export async function reportMirrorStatus(
  failover: FailoverContext,
  { here, topics: chosen, note }: { readonly here: string; readonly topics?: string; readonly note: boolean },
): Promise<AgentExitCode> {
  const { flow, from, to, workers, retry, out } = failover;
  const found = await fetchMirrorConnectors(workers);
  const isStandby = flow.to === here && flow.prefix === "";
  if (isStandby) await renewMoves(to, flow.from, retry());
  if (hasFlowSwitchedOver(flow, found)) return reportSwitchedFlow(failover, note);
  if (!(await isClusterReachable(from))) {
    const clientAccess = note ? [] : await reportClientAccess(failover, here, () => Promise.resolve(false));
    out.error(
      `${flow.from} does not answer. If it is lost, \`${commandLine("dr failover <stack>")}\` continues with the replicated records`,
    );
    out.document({ from: flow.from, to: flow.to, state: "unreachable", clientAccess });
    return AGENT_EXIT_CODES.failed;
  }
  const topics = await listMirroredTopics(from, flow, retry(), chosen);
  // A standby prepares for the loss of the source by recording the end offsets and keeping its producer ids ahead.
  if (isStandby) {
    const [sources, copies] = [
      await openPartitionLogs(from, topics, retry()),
      await openPartitionLogs(to, topics, retry()),
    ];
    await saveEndOffsetsSnapshot(to, encodeEndOffsetsAsGroup(flow.from, sources, copies, Date.now()), retry());
    if (failover.sharedHost) await raiseProducerIds(from, to, retry);
  }
  const moves = isStandby ? await reportMovedTopics(failover) : undefined;
  const isSourceSafe = moves?.isSafe ?? true;
  // A scheduled run that fails raises an alert. Lag has its own alert.
  if (note) return isSourceSafe ? AGENT_EXIT_CODES.ok : AGENT_EXIT_CODES.drift;
  const problem = findFlowProblem(flow, found);
  if (problem !== undefined) out.error(`x ${problem}`);
  const rows = await readMirrorStatus(toMirrorClusterPair(failover, topics));
  for (const row of rows) (isMirrorInSync(row) ? out.line : out.error)(formatMirrorStatus(row));
  const unmirrored = chosen === undefined && isStandby ? await listUnmirroredTopics(failover) : [];
  for (const unmirroredTopic of unmirrored)
    (unmirroredTopic.isUnmeant ? out.error : out.line)(formatUnmirroredTopic(flow, unmirroredTopic));
  for (const line of await findRetentionMismatches(toMirrorClusterPair(failover, topics), flow)) out.line(line);
  const readiness =
    isStandby && failover.sharedHost
      ? await checkExternalClientReadiness(forwardCutoverPlan(failover, topics, 0))
      : undefined;
  const { problems = [], opening = [] } = readiness ?? {};
  const unready = [...problems, ...opening];
  for (const line of unready) out.error(`x ${line}`);
  const clientAccess = await reportClientAccess(failover, here, () => Promise.resolve(true));
  const lagging = rows.filter((row) => !isMirrorInSync(row));
  const hasUnintended = unmirrored.some(({ isUnmeant }) => isUnmeant);
  out.line(
    lagging.length === 0
      ? `in sync: ${flow.to} has all records of ${pluralize(rows.length, "topic")} at ${flow.from}`
      : `${lagging.length} of ${pluralize(rows.length, "topic")} not in sync`,
  );
  out.document({
    from: flow.from,
    to: flow.to,
    state: "replicating",
    topics: rows,
    staying: unmirrored,
    problem,
    outside: unready,
    clientAccess,
    ...moves?.fields,
  });
  const canClientsMove = unready.length === 0 && !clientAccess.some(isClientAccessProblem);
  return lagging.length === 0 && problem === undefined && !hasUnintended && canClientsMove && isSourceSafe
    ? AGENT_EXIT_CODES.ok
    : AGENT_EXIT_CODES.drift;
}

/** Reports whether the source has got any records since the flow was stopped. */
async function reportSwitchedFlow(failover: FailoverContext, isScheduled: boolean): Promise<AgentExitCode> {
  const { flow, from, retry, out } = failover;
  const document = { from: flow.from, to: flow.to, state: "switched", outside: [], complete: false };
  out.line(
    `clients have moved from ${flow.from} to ${flow.to}, so nothing is replicated. To return, run \`${commandLine("dr failback <stack>")}\``,
  );
  try {
    // It is normal that the source is down, either because it was lost or because it is no longer needed.
    if (!(await isClusterReachable(from))) {
      out.line(`! ${flow.from} does not answer, so it was not checked for late records`);
      out.document(document);
      return AGENT_EXIT_CODES.ok;
    }
  } catch (error) {
    if (!(error instanceof LoginRejectedError)) throw error;
    out.error(`x could not check for late records, because ${error.message}`);
    out.document(document);
    return AGENT_EXIT_CODES.drift;
  }
  const { isSafe, isChecked, fields } = await reportMovedTopics(failover);
  if (isScheduled) return isSafe ? AGENT_EXIT_CODES.ok : AGENT_EXIT_CODES.drift;
  const staying = await listUnmirroredTopics(failover);
  for (const topic of staying) (topic.isUnmeant ? out.error : out.line)(formatUnmirroredTopic(flow, topic));
  const hasUnintended = staying.some(({ isUnmeant }) => isUnmeant);
  const complete = isChecked && isSafe && !hasUnintended;
  if (complete)
    out.line(`complete: ${flow.to} has all records of ${pluralize(fields.moved.length, "topic")} at ${flow.from}`);
  // A lost cluster comes back with its listener open, and clients that still know its brokers would write to it.
  const steps = failover.sharedHost && isChecked ? await listenerClosingSteps(from, flow.from, retry()) : [];
  for (const step of steps) out.error(`x ${step}`);
  out.document({ ...document, outside: steps, complete, staying, ...fields });
  return isSafe && !hasUnintended && steps.length === 0 ? AGENT_EXIT_CODES.ok : AGENT_EXIT_CODES.drift;
}

export async function reportFailoverRehearsal(
  failover: FailoverContext,
  { here, topics: chosen, records }: { readonly here?: string; readonly topics?: string; readonly records: number },
): Promise<AgentExitCode> {
  const { flow, from, retry, out } = failover;
  const clientAccess = await reportClientAccess(failover, here, () => isClusterReachable(from));
  const topics = await listMirroredTopics(from, flow, retry(), chosen);
  const found = await compareMirroredTopics(toMirrorClusterPair(failover, topics), records);
  for (const comparison of found)
    (comparison.problem === undefined ? out.line : out.error)(formatPartitionComparison(comparison));
  const mismatches = found.filter(({ problem }) => problem !== undefined);
  const sum = found.reduce((total, comparison) => total + comparison.records, 0);
  out.line(
    mismatches.length === 0
      ? `equal: ${pluralize(sum, "record")} of ${pluralize(found.length, "partition")}; nothing was written`
      : `${mismatches.length} of ${pluralize(found.length, "partition")} differ; nothing was written`,
  );
  out.document({ from: flow.from, to: flow.to, partitions: found, clientAccess });
  return mismatches.length === 0 && !clientAccess.some(isClientAccessProblem)
    ? AGENT_EXIT_CODES.ok
    : AGENT_EXIT_CODES.drift;
}
