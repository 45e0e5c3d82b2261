/** The agent commands that restart pods for a deployment and for the `restart` command. */

import { retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import type { AgentCommandContext } from "../../../shared/runtime/agentCommand.ts";
import { createInClusterApiClient } from "../../../shared/runtime/apiServer.ts";
import type { AgentExitCode } from "../../../shared/runtime/exit.ts";
import { reportJobProblem } from "../../../shared/runtime/jobProblem.ts";
import { guardedByLease, openLease, readLeaseHolder, runWithLease } from "../../../shared/runtime/lease.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import { runDeploymentStep } from "../deploymentStep.ts";
import type { RestartOutdatedInput, RestartRequestedInput } from "../inputs.ts";
import { restartOrRollBack } from "../rollback/rollback.ts";
import { ListenerSecretGuard, type ListenerSecretsContext } from "./listenerSecrets.ts";
import { WINDOW_CLOSED } from "./loop.ts";
import { drainRemovedPods } from "./removedPods.ts";
import { selectRequestedPods } from "./requested.ts";
import {
  type DeploymentRestartResult,
  RESTART_REQUEST_TIMEOUT_MS,
  reportMissedWindow,
  reportRestart,
  restartGroups,
} from "./restart.ts";
import { RESTART_RUNBOOK } from "./runbook.ts";
import { findPods, listPodRefs } from "./target.ts";
import { createRestartWindow } from "./window.ts";

const SECRETS_CHECK_MS = 30_000;

export async function restartOutdatedPods(
  { checks, remainingBrokers, listenerSecrets, window, rollback: rollbackInput, ...group }: RestartOutdatedInput,
  context: AgentCommandContext,
): Promise<AgentExitCode> {
  const { env, deadline, out } = context;
  const api = createInClusterApiClient(env);
  const result = await runDeploymentStep(
    context,
    async (cluster, lease) => {
      const restartContext = {
        api,
        cluster,
        lease,
        checks,
        nextHosts: listenerSecrets?.nextHosts,
        window: window && createRestartWindow(api, window),
        say: out.progress,
      };
      if (remainingBrokers !== undefined)
        await drainRemovedPods(restartContext, group.sets, remainingBrokers, deadline);
      return restartOrRollBack(
        { ...restartContext, job: readLeaseHolder(env)?.uid ?? "" },
        group,
        rollbackInput,
        deadline,
      );
    },
    RESTART_REQUEST_TIMEOUT_MS,
  );
  if (window && result.problems.includes(WINDOW_CLOSED)) return reportMissedWindow(result, window.maintenance, out);
  return reportDeployedPods({ api, say: out.progress }, { sets: group.sets, checks, listenerSecrets }, result, out);
}

/** A broker becomes Ready without a usable Secret, so the Secrets are checked before the deployment may continue. */
export async function reportDeployedPods(
  context: ListenerSecretsContext,
  { sets, checks, listenerSecrets }: Pick<RestartOutdatedInput, "sets" | "checks" | "listenerSecrets">,
  result: DeploymentRestartResult,
  out: Reporter,
): Promise<AgentExitCode> {
  const warnings = result.ignored.length > 0 ? [`${result.ignored.join("; ")}; see ${RESTART_RUNBOOK}`] : [];
  if (listenerSecrets !== undefined && result.problems.length === 0) {
    const guard = new ListenerSecretGuard(context);
    const retry = { deadline: Date.now() + SECRETS_CHECK_MS, say: context.say };
    const { unusable, problems } = await retryUntilDeadline("the listeners' Secrets", retry, async () => {
      const pods = await findPods(context.api, sets);
      // The next Job would move partitions to a broker that the listener's clients cannot reach.
      const mayFail = checks && !listenerSecrets.isFirstStart;
      return { unusable: await guard.describeProblems(pods), problems: mayFail ? await guard.findGaps(pods) : [] };
    });
    if (problems.length > 0) return reportRestart({ ...result, problems }, out, "clients cannot reach all brokers");
    for (const line of unusable) out.line(`Warning: ${line}`);
    warnings.push(...unusable);
  }
  if (warnings.length > 0) await reportJobProblem(() => context.api, warnings.join("; "), out);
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
