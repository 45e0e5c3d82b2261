/** Checks that a finished deployment has left nothing to do, and nothing that depends on the stack's past. */
import { isDeepStrictEqual } from "node:util";
import { compareWithNewStack, type Difference } from "../observations/newStack.ts";
import { readPlan } from "../observations/printedPlan.ts";
import { listChanges, takeSnapshot } from "../observations/snapshot.ts";
import { type Deployment, ignoresWindow } from "../transition.ts";
import type { Trial } from "../trial.ts";
import { isDocumentedDifference, withoutRemovedBrokers } from "./documentedDifferences.ts";
import type { PropertyCheck } from "./property.ts";

/** Repeats the deployment as a preview. Plain `pulumi` is kept, because it does not recreate missing objects. */
function previewAgain({ project }: Trial, deployment: Deployment) {
  const { way, words } = deployment.step;
  if (way !== "pulumi")
    return project.run(
      "preview",
      "--expect-no-changes",
      "--verbose",
      ...words.filter((word) => word === "--while-paused"),
    );
  return project.startPulumi(["preview", "--expect-no-changes"]).result;
}

async function checkRepair(trial: Trial): Promise<string[]> {
  const { level, observation } = trial;
  const run = await trial.runCronJob("repair");
  if (run === undefined) return [];
  const snapshot = await takeSnapshot(level.api, (name) => level.isOwnNamespace(name));
  const changes = [...listChanges(observation.snapshot, snapshot)].filter(
    ([key]) => !/^ConfigMap .*\/kafka-restore-objects/.test(key),
  );
  return run.succeeded && changes.length === 0
    ? []
    : [`The repair found something after a finished deployment: ${run.log.trim()}`];
}

const formatDifference = ({ object, at, values }: Difference): string =>
  ["missing", "left over"].includes(at)
    ? `${object} is ${at}, compared with a new stack.`
    : `${object} differs from a new stack at ${at} (${values}).`;

export const checkConvergence: PropertyCheck = async ({ deployment, after }, trial) => {
  if (deployment?.end !== "finished") return [];
  const { history, level, newStack, coverage } = trial;
  const [second, objects] = await Promise.all([previewAgain(trial, deployment), newStack.listObjects(trial.log)]);
  if (second.code !== 0) return [`A second deployment would not leave the stack as it is:\n${second.output.trim()}`];

  const { pending } = readPlan(second.output);
  const isWaiting =
    deployment.step.way === "pulumi"
      ? (await trial.project.startPulumi(["stack", "output", "pending"]).result).code === 0
      : pending.length > 0;
  if (
    deployment.step.way !== "pulumi" &&
    !ignoresWindow(deployment) &&
    !isDeepStrictEqual(pending.slice(1), deployment.plan.pending.slice(1))
  )
    return [`Other changes wait for the window than the plan listed:\n${pending.join("\n")}`];
  if (!isWaiting && trial.listTroubles().length === 0) history.goodFile = deployment.settings;

  // A manual change stays until its object is updated, and until then every plan must mention the object.
  const isMentioned = (key: string): boolean =>
    new RegExp(`${key.replace(/ .*\//, " ")}(?![\\w-])`).test(second.output) ||
    /no longer has .* more\./.test(second.output);
  const differences =
    objects === undefined || isWaiting
      ? undefined
      : await compareWithNewStack(level.api, withoutRemovedBrokers(after.snapshot, objects), objects);
  coverage.countComparison(differences !== undefined);
  const unexplained = (differences ?? []).filter(
    (difference) =>
      !isDocumentedDifference(difference, trial) &&
      !(
        history.editedObjects.has(difference.object) &&
        (isMentioned(difference.object) || trial.mayBeRepaired(difference.object))
      ),
  );
  if (unexplained.length > 0) return unexplained.map(formatDifference);
  for (const key of history.editedObjects) if (!isMentioned(key)) history.editedObjects.delete(key);
  return history.editedObjects.size === 0 ? checkRepair(trial) : [];
};
