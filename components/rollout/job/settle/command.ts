/** Connects the tasks of the settle Job to the API server and to the Lease. */
import { retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import type { AgentCommandContext } from "../../../shared/runtime/agentCommand.ts";
import { createInClusterApiClient } from "../../../shared/runtime/apiServer.ts";
import type { AgentExitCode } from "../../../shared/runtime/exit.ts";
import { reportJobProblem } from "../../../shared/runtime/jobProblem.ts";
import { readLeaseHolder } from "../../../shared/runtime/lease.ts";
import { runDeploymentStep } from "../deploymentStep.ts";
import type { PostRolloutInput } from "../inputs.ts";
import { remainingBrokerIds, toRemainingBrokers } from "../reassign/remaining.ts";
import { findUnreadyBrokers } from "../restart/downPods.ts";
import { waitForNewLoadBalancers } from "./loadBalancers.ts";
import { type PostRolloutOptions, runPostRolloutTasks } from "./settle.ts";

export function runSettleCommand(
  { brokers: declaredBrokers, voters, loadBalancers, additionalLoadBalancers = [], ...input }: PostRolloutInput,
  context: AgentCommandContext,
): Promise<AgentExitCode> {
  const { deadline, env, out } = context;
  const api = () => createInClusterApiClient(env);
  const listeners = [loadBalancers ?? [], additionalLoadBalancers].flat();
  const options: PostRolloutOptions = {
    ...input,
    declaredBrokers,
    deadline,
    voters: voters && new Map(voters),
    waitUntilReachable:
      listeners.length > 0 ? (brokers, retry) => waitForNewLoadBalancers(api(), listeners, brokers, retry) : undefined,
  };
  return runDeploymentStep(context, async (cluster) => {
    // A standalone Job has no restart Job before it, and may not read pods.
    if (readLeaseHolder(env) === undefined) return runPostRolloutTasks(cluster, options, out);
    const downBrokers = await findDownBrokers(remainingBrokerIds(toRemainingBrokers(options)), context);
    const warn = (warning: string) => reportJobProblem(api, warning, out);
    return runPostRolloutTasks(cluster, { ...options, downBrokers, warn }, out);
  });
}

/** The restart Job has waited for every pod that the deployment added or restarted, so these are down for other reasons. */
async function findDownBrokers(
  ids: readonly number[],
  { env, brokers, retry }: AgentCommandContext,
): Promise<number[]> {
  const api = createInClusterApiClient(env);
  const unready = await retryUntilDeadline("the brokers' pods", retry(), () => findUnreadyBrokers(api, ids, brokers));
  return unready.length < ids.length ? unready.map(({ id }) => id) : [];
}
