/** The agent commands that restart pods for a deployment and for the `restart` command. */
import type { AgentCommandContext } from "../../../shared/runtime/agentCommand.ts";
import { createInClusterApiClient } from "../../../shared/runtime/apiServer.ts";
import type { AgentExitCode } from "../../../shared/runtime/exit.ts";
import { reportJobProblem } from "../../../shared/runtime/jobProblem.ts";
import { guardedByLease, openLease, runWithLease } from "../../../shared/runtime/lease.ts";
import { runDeploymentStep } from "../deploymentStep.ts";
import type { RestartOutdatedInput, RestartRequestedInput } from "../index.ts";
import { ListenerSecretGuard } from "./listenerSecrets.ts";
import { selectOutdatedPods } from "./outdated.ts";
import { drainRemovedPods } from "./removedPods.ts";
import { selectRequestedPods } from "./requested.ts";
import { RESTART_REQUEST_TIMEOUT_MS, reportRestart, restartGroups } from "./restart.ts";
import { RESTART_RUNBOOK } from "./runbook.ts";
import { findPods, listPodRefs } from "./target.ts";

export async function restartOutdatedPods(
  { checks, remainingBrokers, ...group }: RestartOutdatedInput,
  context: AgentCommandContext,
): Promise<AgentExitCode> {
  const { env, deadline, out } = context;
  const api = createInClusterApiClient(env);
  const select = () => selectOutdatedPods(api, group.sets);
  const result = await runDeploymentStep(
    context,
    async (cluster, lease) => {
      const restartContext = { api, cluster, lease, checks, say: out.progress };
      if (remainingBrokers !== undefined)
        await drainRemovedPods(restartContext, group.sets, remainingBrokers, deadline);
      return restartGroups(restartContext, [group], select, deadline);
    },
    RESTART_REQUEST_TIMEOUT_MS,
  );
  const warnings = result.ignored.length > 0 ? [`${result.ignored.join("; ")}; see ${RESTART_RUNBOOK}`] : [];
  // A broker becomes Ready without a usable Secret, so the deployment would otherwise succeed without a word.
  if (group.role === "brokers" && result.problems.length === 0) {
    const guard = new ListenerSecretGuard({ api, say: out.progress });
    const unusable = await findPods(api, group.sets)
      .then((pods) => guard.describeProblems(pods))
      // The restart has succeeded, so a failure to read a warning must not fail the Job.
      .catch(() => []);
    for (const line of unusable) out.line(`Warning: ${line}`);
    warnings.push(...unusable);
  }
  if (warnings.length > 0) await reportJobProblem(() => api, warnings.join("; "), out);
  return reportRestart(result, out);
}

export async function restartRequestedPods(
  { groups, pods, checks }: RestartRequestedInput,
  { env, deadline, connected, stopped, out }: AgentCommandContext,
): Promise<AgentExitCode> {
  const api = createInClusterApiClient(env);
  const lease = openLease(api, env);
  const names = new Set(pods.map(({ name }) => name));
  const affected = groups.filter(({ sets }) => listPodRefs(sets).some(({ name }) => names.has(name)));
  const result = await runWithLease(lease, stopped(), () =>
    connected((client) => {
      const context = { api, cluster: guardedByLease(client, lease), lease, checks, say: out.progress };
      return restartGroups(context, affected, () => selectRequestedPods(pods), deadline);
    }, RESTART_REQUEST_TIMEOUT_MS),
  );
  return reportRestart(result, out);
}
