/** Derives what the engine's steps alone show about the losses and revocations of a deployment. */
import type { Loss } from "../../../stacks/plan/types.ts";
import type { Step } from "../../engine/results.ts";
import { losesData } from "../dataLoss.ts";
import { describeLossStep } from "../notices.ts";
import type { Mark, PlannedOutcome } from "./types.ts";

export interface DeploymentSteps {
  readonly started: readonly Step[];
  readonly finished: readonly Step[];
  /** The steps of the preview. The list is empty if there was no preview. */
  readonly plannedSteps: readonly Step[];
}

export const RECONCILE_JOB = "topics-reconcile";
export const PRE_CHANGE_BACKUP_JOB = "backup-ahead-job";

/** A replacement also has the steps `delete-replaced` and `replace`, which finish before the new Job exists. */
export const APPLYING_OPS: ReadonlySet<string> = new Set(["create", "create-replacement", "update"]);

/** Returns the step that creates or updates a resource of a platform. */
export const findApplyingStep = (steps: readonly Step[], resource: string, platform?: string): Step | undefined =>
  steps.find(({ op, name }) => APPLYING_OPS.has(op) && name === withPlatform(resource, platform));

const withPlatform = (resource: string, platform: string | undefined): string =>
  platform === undefined ? resource : `${platform}-${resource}`;

const namespaceFlag = ({ namespace }: Step): string => (namespace === undefined ? "" : ` --namespace ${namespace}`);

export const jobLogCommand = (job: Step): string =>
  `\`kubectl logs job/${job.objectName ?? job.name}${namespaceFlag(job)}\``;

/** @param explain returns the note for a step that started and did not finish */
function markResource(
  { started, finished, plannedSteps }: DeploymentSteps,
  resource: string,
  platform: string | undefined,
  explain: (step: Step) => string,
): Mark {
  if (findApplyingStep(finished, resource, platform)) return { outcome: "done" };
  const step = findApplyingStep(started, resource, platform);
  if (step) return { outcome: "unknown", note: explain(step) };
  // A plan repeats the lines of a failed deployment, even if that deployment came as far as this resource.
  const wasUpToDate =
    plannedSteps.length > 0 && !plannedSteps.some(({ name }) => name === withPlatform(resource, platform));
  return { outcome: wasUpToDate ? "done" : "not done" };
}

/** The reconcile Job carries out every revocation too, because it removes the ACLs of certificates and tokens. */
const markReconcile = (steps: DeploymentSteps, platform: string | undefined): Mark =>
  markResource(
    steps,
    RECONCILE_JOB,
    platform,
    (job) => `The reconcile Job started and did not succeed. To see what it changed, run ${jobLogCommand(job)}.`,
  );

function markRestart(steps: DeploymentSteps, platform: string | undefined): Mark {
  const mark = markResource(
    steps,
    "brokers-restart",
    platform,
    (job) =>
      `The brokers' restart did not finish, and each broker that has restarted uses the new setting. To see which have, run ${jobLogCommand(job)}.`,
  );
  const hasNewTemplate = steps.finished.some(({ name }) => name.startsWith(withPlatform("brokers-nodes", platform)));
  return mark.outcome === "not done" && hasNewTemplate
    ? {
        ...mark,
        note: "The StatefulSet is already updated, so a broker whose pod is deleted starts with the new setting.",
      }
    : mark;
}

/** The backup before a change already uses the new limit, long before the deployment updates the CronJob. */
function markBackup(steps: DeploymentSteps, platform: string | undefined): Mark {
  const mark = markResource(
    steps,
    "backup-schedule",
    platform,
    (cronJob) => `The update of the backup CronJob did not finish. To check BACKUP_KEEP, run ${getCommand(cronJob)}.`,
  );
  const job = findApplyingStep(steps.started, PRE_CHANGE_BACKUP_JOB, platform);
  if (mark.outcome === "done" || job === undefined) return mark;
  const note = `The backup before the change deletes older backups if it succeeds. To see whether it did, run ${jobLogCommand(job)}.`;
  return { outcome: "unknown", note };
}

export const MARK_BY_CAUSE: Readonly<Record<Loss["causedBy"], typeof markReconcile>> = {
  reconcile: markReconcile,
  restart: markRestart,
  backup: markBackup,
};

const getCommand = (step: Step): string =>
  `\`kubectl get ${step.type.replace(/.*:/, "").toLowerCase()} ${step.objectName ?? step.name}${namespaceFlag(step)} --output yaml\``;

function markDeletion({ started, finished }: DeploymentSteps, planned: Step): Mark {
  const isKubernetesObject = planned.type.startsWith("kubernetes:");
  // A cluster id exists only in the state, so it is lost as soon as there is a new one.
  const ops = ["delete", planned.type.startsWith("random:") ? "create-replacement" : "delete-replaced"];
  const [begun, ended] = [started, finished].map((steps) =>
    steps.find(({ op, urn }) => urn === planned.urn && ops.includes(op)),
  );
  if (begun?.retained ?? ended?.retained)
    return { outcome: "not done", note: "The stack only stops managing this resource, and does not delete it." };
  if (ended) return { outcome: "done" };
  if (!begun) return { outcome: "not done" };
  const check = isKubernetesObject ? `run ${getCommand(begun)}` : "run the preview again";
  return {
    outcome: "unknown",
    note: `The step started and did not finish. To see whether the resource is left, ${check}.`,
  };
}

/** Marks the deletions and replacements of resources that hold data. */
export const markDataSteps = (steps: DeploymentSteps): PlannedOutcome[] =>
  losesData(steps.plannedSteps.length > 0 ? steps.plannedSteps : steps.started).map((step) => ({
    kind: "loss",
    line: describeLossStep(step),
    ...markDeletion(steps, step),
  }));
