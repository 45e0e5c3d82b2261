/**
 * Lists what happens to pods. The program predicts the restarts of Kafka's nodes from the settings (`restartPlan`). All
 * other workloads are read from the planned steps, which also show restarts that no setting causes, such as those for
 * new code of the agent.
 */

import { SHARED_SERVICES } from "../../components/shared/services.ts";
import { pluralize } from "../../kafka/values/messageText.ts";
import { isInPodTemplate } from "../../stacks/apiServer/fieldConflicts.ts";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import { PLATFORM_RESOURCE_TYPE } from "../../stacks/state/formats.ts";
import { resourceNamePrefix } from "../../stacks/state/read.ts";
import { formatNoRestart, type PodSetChange } from "../../stacks/state/restartPlan.ts";
import type { OperationResult, Step, StepPods } from "../engine/results.ts";
import { isNodeSetStep } from "../progress/stepWords.ts";
import { findUndoneChanges } from "./manualChanges.ts";
import { changedResources, formatObjectLabel } from "./objectChanges.ts";

const IMAGE_PATH = /ontainers\[\d+\]\.image$/;
const RESOURCES_PATH = /ontainers\[\d+\]\.resources\b/;
const VOLUME_SOURCE_PATH = /\.volumes\[\d+\]\.configMap\.name$/;

function restartReasons(paths: readonly string[], { hasNewAgent }: StepPods): string {
  const reasonFor = (path: string): string => {
    if (IMAGE_PATH.test(path)) return "a new image";
    if (RESOURCES_PATH.test(path)) return "new resource requests or limits";
    return hasNewAgent && VOLUME_SOURCE_PATH.test(path) ? "a new version of the agent" : "a new configuration";
  };
  return [...new Set(paths.map(reasonFor))].sort().join(" and ");
}

function formatScaling({ before, after }: StepPods): string[] {
  const count = Math.abs(after - before);
  if (count === 0) return [];
  const total = before > 0 && after > 0 ? ` (${before} → ${after})` : "";
  return [`${pluralize(count, "pod")} ${count === 1 ? "is" : "are"} ${after > before ? "added" : "removed"}${total}`];
}

function formatRestart({ op, diff }: Step, pods: StepPods, undoesEdits: boolean): string[] {
  const count = Math.min(pods.before, pods.after);
  if (count === 0) return [];
  const subject = pluralize(count, "pod");
  const verb = count === 1 ? "restarts" : "restart";
  if (op === "replace") return [`${subject} ${verb} at once, because the object is replaced`];
  const paths = diff.filter((path) => path.startsWith("spec.template"));
  const reasons = restartReasons(paths, pods);
  if (undoesEdits)
    return [`${subject} ${verb} because of ${reasons && `${reasons} and `}a manual change that is undone`];
  if (paths.length === 0) return [];
  return pods.hasUnknownValues && reasons === "a new configuration"
    ? [`${subject} may restart, because the preview cannot know all of the configuration`]
    : [`${subject} ${verb} because of ${reasons}`];
}

/** Returns what the program has planned for the StatefulSet of a step, if that is a set of Kafka or ZooKeeper nodes. */
const findNodeSet = ({ platformPlans = [] }: OperationResult, step: Step): PodSetChange | undefined =>
  platformPlans
    .filter((plan) => isObjectOf(plan, "StatefulSet", step))
    .flatMap(({ restarts }) => restarts.nodeSets)
    .find(({ name }) => name === step.objectName);

/** The resources of a named platform have its component as their parent, and its name in front. */
const isObjectOf = ({ name }: PlatformPlan, kind: string, { type, urn, ...step }: Step): boolean =>
  type.endsWith(`:${kind}`) &&
  (name === undefined ? !urn.includes(PLATFORM_RESOURCE_TYPE) : step.name.startsWith(resourceNamePrefix(name)));

const announcesKsqldbRestart = ({ platformPlans = [] }: OperationResult, step: Step): boolean =>
  step.objectName === SHARED_SERVICES.ksqldb.app &&
  platformPlans.some((plan) => isObjectOf(plan, "StatefulSet", step) && plan.restarts.ksqldb.length > 0);

/** The engine's step has only the stored number of replicas, and not the number that an autoscaler has chosen since. */
function countPods({ platformPlans = [] }: OperationResult, step: Step): StepPods | undefined {
  const { pods, op, objectName = "" } = step;
  const running = platformPlans.find((plan) => isObjectOf(plan, "Deployment", step))?.runningReplicas?.[objectName];
  if (op !== "update" || pods === undefined || running === undefined) return pods;
  return { ...pods, before: running.count, after: running.isKept ? running.count : pods.after };
}

export function formatPodChanges(plan: OperationResult): string[] {
  const { restartPlan, steps } = plan;
  const unpredicted = changedResources(steps).flatMap((step) => {
    const pods = countPods(plan, step);
    if (pods === undefined) return [];
    const nodeSet = findNodeSet(plan, step);
    const undoesEdits = findUndoneChanges(plan, step).some(isInPodTemplate);
    // A new template alone restarts no node, because the restart Job does only what `restartPlan` announces.
    const isPredicted =
      nodeSet?.restart === true || announcesKsqldbRestart(plan, step) || (isNodeSetStep(step) && step.op === "update");
    const restart = isPredicted ? [] : formatRestart(step, pods, undoesEdits);
    const isScalingPredicted =
      nodeSet !== undefined && (nodeSet.replicas[0] !== nodeSet.replicas[1] || nodeSet.orphans !== undefined);
    const scaling = isScalingPredicted ? [] : formatScaling(pods);
    return restart.length + scaling.length === 0 ? [] : [{ step, nodeSet, restart, changes: [...restart, ...scaling] }];
  });
  // The settings predict no restart if, for example, a StatefulSet is replaced.
  const contradicted = unpredicted.flatMap(({ nodeSet, restart }) =>
    nodeSet && restart.length > 0 ? formatNoRestart(nodeSet.label) : [],
  );
  return [
    ...restartPlan.filter((line) => !contradicted.includes(line)),
    ...unpredicted.map(({ step, changes }) => `${formatObjectLabel(step)}: ${changes.join("; ")}`),
  ];
}
