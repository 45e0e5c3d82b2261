/** Implements `dr-status` and `dr-rehearse`, the commands that do not move any clients. */

import { describeError } from "../../../kafka/client/retry.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import { isClientAccessProblem, reportClientAccess } from "./clientAccess.ts";
import { fetchMirrorConnectors, findFlowProblem, hasFlowSwitchedOver } from "./connectorControl.ts";
import { renewCutoverPoints } from "./cutoverPoints.ts";
import { isClusterReachable } from "./dataLoss.ts";
import {
  type FailoverContext,
  forwardCutoverPlan,
  listMirroredTopics,
  listUnmirroredTopics,
  listWriteDeniedTopics,
  toMirrorClusterPair,
} from "./failoverContext.ts";
import { sourceConnectorName } from "./flow.ts";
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
  if (isStandby) await renewCutoverPoints(to, flow.from, retry());
  if (hasFlowSwitchedOver(flow, found)) {
    out.line(
      `clients have moved from ${flow.from} to ${flow.to}, so nothing is replicated. To return, run \`${commandLine("dr failback <stack>")}\``,
    );
    // A lost cluster comes back with its listener open, and clients that still know its brokers would write to it.
    const shouldCheckListeners =
      failover.sharedHost &&
      !note &&
      !found.has(sourceConnectorName(flow.to, flow.from)) &&
      (await isClusterReachable(from));
    const steps = shouldCheckListeners ? await listenerClosingSteps(from, flow.from, retry()) : [];
    for (const step of steps) out.error(`x ${step}`);
    out.document({ from: flow.from, to: flow.to, state: "switched", outside: steps });
    return steps.length > 0 ? AGENT_EXIT_CODES.drift : AGENT_EXIT_CODES.ok;
  }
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
  if (note) return AGENT_EXIT_CODES.ok;
  const problem = findFlowProblem(flow, found);
  if (problem !== undefined) out.error(`x ${problem}`);
  const rows = await readMirrorStatus(toMirrorClusterPair(failover, topics));
  for (const row of rows) (isMirrorInSync(row) ? out.line : out.error)(formatMirrorStatus(row));
  const unmirrored = chosen === undefined && isStandby ? await listUnmirroredTopics(failover) : [];
  for (const unmirroredTopic of unmirrored)
    (unmirroredTopic.isUnmeant ? out.error : out.line)(formatUnmirroredTopic(flow, unmirroredTopic));
  for (const line of await findRetentionMismatches(toMirrorClusterPair(failover, topics), flow)) out.line(line);
  // A user that is only meant for replication may lack the permission to describe ACLs.
  const notChecked = (error: unknown): string[] => {
    out.line(`could not check whether producers are blocked at ${flow.from}: ${describeError(error)}`);
    return [];
  };
  const moved = isStandby ? await listWriteDeniedTopics(failover, topics).catch(notChecked) : [];
  if (moved.length > 0) out.line(`no longer written to at ${flow.from}: ${moved.join(", ")}`);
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
  });
  const canClientsMove = unready.length === 0 && !clientAccess.some(isClientAccessProblem);
  return lagging.length === 0 && problem === undefined && !hasUnintended && canClientsMove
    ? AGENT_EXIT_CODES.ok
    : AGENT_EXIT_CODES.drift;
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
