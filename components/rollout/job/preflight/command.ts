/** Connects the preflight and the image check to the API server and to the Lease. */
import { describeError } from "../../../../kafka/client/retry.ts";
import type { AgentCommandContext } from "../../../shared/runtime/agentCommand.ts";
import { createInClusterApiClient } from "../../../shared/runtime/apiServer.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import { readLeaseHolder } from "../../../shared/runtime/lease.ts";
import { runDeploymentStep } from "../deploymentStep.ts";
import type { PreflightInput } from "../inputs.ts";
import { endOlderJobs } from "../olderJobs.ts";
import { remainingBrokerIds, toRemainingBrokers } from "../reassign/remaining.ts";
import { findUnreadyBrokers } from "../restart/downPods.ts";
import { isStuck } from "../restart/patience.ts";
import { findImagePullProblems, type ImageCheckSpec } from "./images.ts";
import { findLeavingHost } from "./leaving.ts";
import type { PreflightOptions } from "./options.ts";
import { runPreflight } from "./preflight.ts";

/** After a drain, no rebalance may move replicas back before the deployment has removed the brokers. */
const DRAINED_RESERVATION_MS = 600_000;

export function runPreflightCommand(
  { nodes, brokers: declaredBrokers, ...input }: PreflightInput,
  context: AgentCommandContext,
): Promise<AgentExitCode> {
  const { brokers, clusterId = null, deadline, out } = context;
  const ids = remainingBrokerIds(toRemainingBrokers({ ...input, declaredBrokers }));
  const options: PreflightOptions = {
    ...input,
    brokers,
    declaredBrokers,
    clusterId,
    deadline,
    findImageProblems: nodes && input.checks ? () => findImageProblems(nodes.imageCheck, context) : undefined,
    findStuckBrokers: input.hasRestartJobs ? () => findStuckBrokers(ids, context) : undefined,
  };
  return runDeploymentStep(context, async (cluster, lease) => {
    const code = await runPreflight(cluster, options, out);
    if (code === AGENT_EXIT_CODES.ok && input.hasRestartJobs && (await findLeavingHost(options)) !== undefined)
      await lease.release(DRAINED_RESERVATION_MS);
    return code;
  });
}

async function findStuckBrokers(ids: readonly number[], { env, brokers }: AgentCommandContext): Promise<string[]> {
  const unready = await findUnreadyBrokers(createInClusterApiClient(env), ids, brokers);
  return unready
    .filter((pod) => {
      const history = { initialFault: pod.fault, unreadyFor: Date.now() - (pod.unreadySince ?? Date.now()) };
      return isStuck(pod, history, Number.POSITIVE_INFINITY);
    })
    .map(({ name, condition }) => `${name} ${condition}`);
}

/** If the API server denies access, the check warns and finds nothing, because the images may well be correct. */
function findImageProblems(check: ImageCheckSpec, { env, out }: AgentCommandContext): Promise<readonly string[]> {
  return findImagePullProblems(createInClusterApiClient(env), check, out).catch((error: unknown) => {
    out.line(
      `Warning: continuing without the image check (${describeError(error)}). The check needs its Role and egress to the API server.`,
    );
    return [];
  });
}

export async function runImageChecks(
  checks: readonly ImageCheckSpec[],
  context: AgentCommandContext,
): Promise<AgentExitCode> {
  // This is the first step of rendered manifests. Even if it fails, applying the earlier manifests must run their Job again.
  const job = readLeaseHolder(context.env);
  if (job) await endOlderJobs(createInClusterApiClient(context.env), job, context.retry());
  const problems: string[] = [];
  for (const check of checks) problems.push(...(await findImageProblems(check, context)));
  if (problems.length === 0) return AGENT_EXIT_CODES.ok;
  for (const problem of problems) context.out.error(`x ${problem}`);
  context.out.error("refused: the image check failed, and no pod was stopped");
  return AGENT_EXIT_CODES.refused;
}
