/** Restarts the pods of Kafka and ZooKeeper nodes, or follows the restart that an earlier command has started. */

import { RESTART_RUNBOOK } from "../../../components/rollout/job/restart/runbook.ts";
import { oneOffSelector } from "../../../deploy/cluster/cluster.ts";
import { pinContext } from "../../../deploy/cluster/pinContext.ts";
import { assertRestartIsConfirmed } from "../../../deploy/cluster/restart/confirmedPlan.ts";
import { readDeployedNodes } from "../../../deploy/cluster/restart/deployedNodes.ts";
import { RestartRefusedError } from "../../../deploy/cluster/restart/errors.ts";
import {
  findRunningRestart,
  followRestartJob,
  RESTART_JOB_NAME,
  type RestartJobResult,
  runRestartJob,
} from "../../../deploy/cluster/restart/job.ts";
import { readInterruptedTopics } from "../../../deploy/cluster/restart/liveTopics.ts";
import { readNodePods } from "../../../deploy/cluster/restart/nodePods.ts";
import { formatRestartPlan, type PodSelection, planRestart } from "../../../deploy/cluster/restart/plan.ts";
import { resolveStackAccess } from "../../../deploy/cluster/stackAccess.ts";
import { createStatusContext } from "../../../deploy/status/context.ts";
import { restartBatchSize } from "../../../kafka/brokers/restartBatches.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import { SECOND_MS } from "../../../kafka/values/units.ts";
import type { ConfirmationFlags } from "../confirm.ts";
import { withInterruptionNotice } from "../jobs/interruption.ts";
import { assertSameEnvironment, type StackInput } from "../target/cluster.ts";
import type { EngineTarget } from "../target/engine.ts";
import type { RestartDialogue, RestartOutcome } from "./dialogue.ts";

export type PodRestartInput = StackInput & PodSelection & ConfirmationFlags;

export async function restartPods(
  input: PodRestartInput,
  { engine, context }: Pick<EngineTarget, "engine" | "context">,
  { say, confirm }: RestartDialogue,
): Promise<RestartOutcome> {
  const { stack } = input;
  const { access, settings } = pinContext(resolveStackAccess(stack, engine));
  if (input.context === undefined)
    await assertSameEnvironment(stack, { access, settings, context, namespace: settings.namespace.name });
  const nodes = await readDeployedNodes({ stack, access, settings }, engine);
  // If the pods were read first, a Job that ends in between would leave a plan that it has already carried out.
  const running = await findRunningRestart(nodes);
  const all = await readNodePods(nodes);
  const liveTopics = running ? undefined : await readInterruptedTopics(nodes, planRestart(nodes, all, input).pods);
  const plan = planRestart(nodes, all, input, liveTopics);

  const { kubectl, command } = createStatusContext({ ...nodes, flags: engine.target, timeoutMs: SECOND_MS });
  const stopCommand = kubectl(`delete job -l ${oneOffSelector(RESTART_JOB_NAME)}`);
  const watch = async (work: () => Promise<RestartJobResult>): Promise<RestartOutcome> => {
    const result = await withInterruptionNotice([`To stop the restart, run: ${stopCommand}`], work);
    const report = { ...plan, ...result };
    if (result.outcome !== "failed") return { report };
    const next =
      result.pending.length > 0
        ? [`To restart the remaining pods, run: ${command("restart", result.pending.join(" "))}`]
        : [];
    const problems = result.problems.map((problem) => `  ${problem}`);
    return {
      report,
      failure: ["The restart did not finish:", ...problems, `See ${RESTART_RUNBOOK}.`, ...next].join("\n"),
    };
  };

  if (running) {
    const names = running.pods.map(({ name }) => name);
    const activity = `Job ${running.job} is already restarting ${summarizeList(names)}.`;
    if (input.dryRun || plan.pods.some(({ name }) => !names.includes(name)))
      throw new RestartRefusedError(`${activity} Wait until it has finished, or stop it with: ${stopCommand}`);
    say(`${activity} Following its log:`);
    return watch(() => followRestartJob(nodes, running, say));
  }
  const untouched = { ...plan, restarted: [], pending: plan.pods.map(({ name }) => name), problems: [] };
  if (plan.pods.length === 0) {
    say("No pod is outdated, so nothing was changed.");
    return { report: { outcome: "unchanged", ...untouched } };
  }
  say(formatRestartPlan(plan, restartBatchSize(nodes.settings)));
  if (!(await confirm(`Restart ${pluralize(plan.pods.length, "pod")} of stack "${stack}" in context ${context}?`)))
    return { report: { outcome: "planned", ...untouched } };
  if (!input.yes) {
    const current = await readDeployedNodes({ stack, access, settings }, engine);
    const currentPlan = planRestart(current, await readNodePods(current), input, liveTopics);
    assertRestartIsConfirmed({ nodes, plan }, { nodes: current, plan: currentPlan });
  }
  return watch(() => runRestartJob(nodes, plan.pods, say));
}
