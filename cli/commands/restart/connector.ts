/** Restarts a connector of Kafka Connect or MirrorMaker 2. */
import type { FoundConnectorReport } from "../../../components/connect/job/requestedRestart.ts";
import { listWorkerGroups, runConnectorJob } from "../../../deploy/cluster/restart/connector.ts";
import { alignTableRows } from "../../../kafka/values/messageText.ts";
import type { StackTarget } from "../target/cluster.ts";
import type { RestartDialogue, RestartOutcome } from "./dialogue.ts";

export async function restartConnector(
  target: StackTarget,
  request: { readonly connector: string; readonly onlyFailed: boolean },
  { say, confirm }: RestartDialogue,
): Promise<RestartOutcome> {
  const { connector } = request;
  const toOutcome = (found: FoundConnectorReport): RestartOutcome => ({
    report: { ...found, connector, workers: found.workers.name },
  });
  const unchanged = `Neither connector ${connector} nor any of its tasks has failed, so nothing was changed.`;
  const plan = await runConnectorJob(target, {
    ...request,
    action: "plan",
    workers: listWorkerGroups(target.settings, connector),
  });
  say(plan.outcome === "unchanged" ? unchanged : formatConnectorPlan(plan));
  const question = `Restart connector ${connector} of ${plan.workers.name} in context ${target.context}?`;
  if (plan.outcome === "unchanged" || !(await confirm(question))) return toOutcome(plan);

  const confirmed = plan.instances.filter(({ restarts }) => restarts).map(({ task }) => task);
  const result = await runConnectorJob(target, { ...request, action: "restart", workers: [plan.workers], confirmed });
  if (result.outcome === "unhealthy") {
    const failure = `Connector ${connector} was restarted, but is not running: ${result.problem ?? ""}\nSee docs/runbooks/alerts.md#a-connector-has-failed.`;
    return { ...toOutcome(result), failure };
  }
  say(result.outcome === "unchanged" ? unchanged : `Restarted connector ${connector}.`);
  return toOutcome(result);
}

function formatConnectorPlan({ instances, problem }: FoundConnectorReport): string {
  const rows = instances.map(({ task, state, restarts }) => [
    task === null ? "connector" : `task ${task}`,
    state,
    restarts ? "yes" : "no",
  ]);
  return [
    ...alignTableRows([["INSTANCE", "STATE", "RESTARTS"], ...rows]),
    ...(problem === undefined ? [] : [`Failure: ${problem}`]),
    ...(instances.some(({ state }) => state === "PAUSED")
      ? ["! The connector is paused, and stays paused after the restart."]
      : []),
    "! A task continues from its last committed offset, so it may process some records twice.",
  ].join("\n");
}
