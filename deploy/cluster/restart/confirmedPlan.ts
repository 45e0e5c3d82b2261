/** Keeps a restart of pods within the plan that the user confirmed. */
import { isDeepStrictEqual } from "node:util";
import { PLAN_CHANGED_MESSAGE } from "../../../components/shared/runtime/confirmedEffects.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { DeployedNodes } from "./deployedNodes.ts";
import { RestartRefusedError } from "./errors.ts";
import type { RestartPlan } from "./plan.ts";

export interface PlannedRestart {
  readonly nodes: DeployedNodes;
  readonly plan: RestartPlan;
}

const listTemplates = ({ statefulSets }: DeployedNodes): Map<string, string | undefined> =>
  new Map(statefulSets.map(({ metadata, status }) => [metadata?.name ?? "", status?.updateRevision]));

/**
 * A pod that was replaced in the meantime is no reason to stop, because the Job does not restart that pod again.
 * @throws RestartRefusedError if the restart would now do more than the user confirmed, or something else
 */
export function assertRestartIsConfirmed(confirmed: PlannedRestart, current: PlannedRestart): void {
  const templates = listTemplates(confirmed.nodes);
  const shown = new Set(confirmed.plan.pods.map(({ name }) => name));
  const added = current.plan.pods.map(({ name }) => name).filter((name) => !shown.has(name));
  const changes = [
    ...(isDeepStrictEqual(current.nodes.groups, confirmed.nodes.groups)
      ? []
      : ["A deployment has changed the stack's nodes."]),
    ...[...listTemplates(current.nodes)]
      .filter(([name, revision]) => templates.get(name) !== revision)
      .map(([name]) => `StatefulSet ${name} has a new pod template.`),
    ...(added.length > 0 ? [`The restart would now also include ${summarizeList(added)}.`] : []),
    ...current.plan.warnings.filter((warning) => !confirmed.plan.warnings.includes(warning)),
  ];
  if (changes.length > 0)
    throw new RestartRefusedError(
      [...changes.map((line) => `! ${line}`), `refused: ${PLAN_CHANGED_MESSAGE}`].join("\n"),
    );
}
