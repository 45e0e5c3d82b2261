/** Compares the pods that stop and start with the plan and the maintenance window. */
import { isDeepStrictEqual } from "node:util";
import { listPods } from "../observations/printedPlan.ts";
import { isNode, isReady, keyOf, listKind, listNodePods } from "../observations/snapshot.ts";
import { readWindowState } from "../stackFile.ts";
import { type Deployment, ignoresWindow, isManual, type Transition } from "../transition.ts";
import type { Trial } from "../trial.ts";
import type { PropertyCheck } from "./property.ts";

/** An approval also covers the change that waits, in case the deployment ignores the window. */
const listPlannedLines = (deployment: Deployment): readonly string[] =>
  deployment.step.way === "approved" && ignoresWindow(deployment)
    ? [...deployment.plan.pods, ...deployment.plan.pending]
    : deployment.plan.pods;

function checkNodes({ step, deployment, before, after, stops, victims }: Transition, { history }: Trial): string[] {
  const hasDrained =
    step.kind === "fault"
      ? step.fault.kind === "drain"
      : deployment?.hadFault && deployment.step.fault?.kind === "drain";
  const lines = deployment === undefined || deployment.end === "refused" ? [] : listPlannedLines(deployment);
  const [restarts, removals] = [listPods(lines, /^restarts?\b/), listPods(lines, /^(?:is|are) removed/)];
  const listed = [...restarts, ...removals].map(({ pod }) => pod);
  const wasReady = (name: string): boolean =>
    listNodePods(before.snapshot).some((pod) => pod.metadata.name === name && isReady(pod));
  const stopped = hasDrained
    ? []
    : [...new Set(stops.map(({ pod }) => pod))].filter((pod) => !victims?.has(pod) && wasReady(pod));
  const violations = stopped
    .filter((pod) => !listed.includes(pod))
    .map((pod) => `${pod} was stopped, although no plan listed that.`);
  if (deployment === undefined) return violations;

  const uidIn = ({ snapshot }: Transition["before"], name: string) =>
    listNodePods(snapshot).find(({ metadata }) => metadata.name === name)?.metadata.uid;
  for (const { pod } of deployment.end === "finished" ? restarts.filter(({ isCertain }) => isCertain) : []) {
    const uid = uidIn(before, pod);
    if (uid === undefined) violations.push(`The plan listed a restart of ${pod}, which did not exist.`);
    else if (uid === uidIn(after, pod)) violations.push(`The plan listed a restart of ${pod}, which kept running.`);
  }
  const restarted = stopped.filter((pod) => uidIn(after, pod) !== undefined);
  if (
    readWindowState(deployment.settings) === "closed" &&
    !ignoresWindow(deployment) &&
    !history.hasBegunRestart &&
    restarted.length > 0
  )
    violations.push(`${restarted.join(", ")} restarted outside the maintenance window.`);
  return violations;
}

/** Plain `pulumi up` shows these changes as differences of objects, so only the plans of the command line are compared. */
function checkWorkloads({ deployment, before, after }: Transition, trial: Trial): string[] {
  if (deployment === undefined || deployment.step.way === "pulumi") return [];
  const lines = [...listPlannedLines(deployment), ...deployment.plan.undoneChanges];
  return listKind(before.snapshot, "Deployment", "StatefulSet").flatMap((old) => {
    const current = after.snapshot.get(keyOf(old));
    if (current === undefined || trial.mayBeRepaired(keyOf(old))) return [];
    const { name } = old.metadata;
    const own = lines.filter(
      (line) => line.startsWith(`${old.kind} ${name}:`) || new RegExp(`^[^:]+: ${name}-\\d+ `).test(line),
    );
    const [from = 0, to = 0] = [old.spec?.replicas, current.spec?.replicas];
    if (from !== to && !own.some((line) => /added|removed|starts? again|replicas/.test(line)))
      return `${keyOf(old)} went from ${from} to ${to} pods, although the plan did not list that.`;
    if (isNode(old) || Math.min(from, to) === 0) return [];
    const hasRestarted = !isDeepStrictEqual(old.spec?.["template"], current.spec?.["template"]);
    if (hasRestarted && !own.some((line) => line.includes("restart")))
      return `The pods of ${keyOf(old)} restarted, although the plan did not list that.`;
    const isPromised = deployment.end === "finished" && own.some((line) => /(?<!may) restarts? because/.test(line));
    return isPromised && !hasRestarted ? `The plan listed a restart of ${keyOf(old)}, whose pods kept running.` : [];
  });
}

export const checkRestarts: PropertyCheck = (transition, trial) =>
  isManual(transition.step) || transition.step.kind === "command"
    ? []
    : [...checkNodes(transition, trial), ...checkWorkloads(transition, trial)];
