/** The errors of stack operations. Each kind of failure has its own class, so that callers can distinguish them. */

import { basename, dirname } from "node:path";
import { formatProblems, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { listStackFileNames, stackNameOfFile, suggestStackName } from "../../stacks/settings/files/stackNames.ts";
import { describeFingerprintDiff, type FingerprintPart } from "../plan/fingerprint.ts";
import { formatObjectLabel, isKubernetesObject } from "../plan/objectChanges.ts";
import { formatPlannedOutcomes } from "../plan/outcomes/format.ts";
import type { PlannedOutcome } from "../plan/outcomes/types.ts";
import { type FailedResource, formatResourceFailure } from "./reports/resourceFailure.ts";
import type { OperationResult, Step } from "./results.ts";

const NOTHING_CHANGED = "Nothing was changed.";

function didYouMean(stackName: string, known: readonly string[]): string {
  const closest = suggestStackName(stackName, known);
  return closest === undefined ? "" : ` Did you mean "${closest}"?`;
}

/**
 * The base class of all deploy errors. The message explains what happened and what to do, and never contains secrets.
 */
export class DeployError extends Error {
  /** The name of the stack that the operation ran on. */
  readonly stackName: string;
  /** If a deployment has failed or was stopped, its planned losses and revocations, and whether each has happened. */
  outcomes: readonly PlannedOutcome[] = [];

  constructor(stackName: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = new.target.name;
    this.stackName = stackName;
  }

  /** Corrects the message of a refusal that came after other resources of the program had changed. */
  markAsPartlyApplied(): void {
    this.message = this.message.replace(
      NOTHING_CHANGED,
      "Other resources had already changed, and those changes are kept.",
    );
  }

  /** Records the outcomes, and lists them at the end of the message. */
  addOutcomes(outcomes: readonly PlannedOutcome[]): void {
    this.outcomes = outcomes;
    if (outcomes.length > 0) this.message += `\n\n${formatPlannedOutcomes(outcomes).join("\n")}`;
  }
}

/**
 * Another operation holds the stack's lock. `holders` is the backend's description of who locked it, where and when.
 */
export class StackLockedError extends DeployError {
  readonly holders: readonly string[];

  constructor(stackName: string, holders: readonly string[], target = "") {
    const holderList = holders.length > 0 ? `:\n${holders.map((line) => `  ${line}`).join("\n")}` : ".";
    super(
      stackName,
      `Stack "${stackName}" is locked by another operation${holderList}\n` +
        "Wait for that operation to finish. If it is no longer running, release the lock:\n" +
        `  ${commandLine(`cancel ${stackName} ${target}`).trimEnd()}`,
    );
    this.holders = holders;
  }
}

/** The backend has no stack with this name. Only an operation with `create: true` creates a stack. */
export class StackNotFoundError extends DeployError {
  /** @param stackFiles the stacks that have a stack file, among which a similar name is suggested */
  constructor(stackName: string, backend: string | undefined, target = "", stackFiles: readonly string[] = []) {
    const createCommand =
      target === ""
        ? `pulumi stack init ${stackName}`
        : commandLine(`start ${stackName} ${target === "--local" ? "" : target}`).trimEnd();
    const localHint = target === "" ? " If it runs on the local cluster, add --local." : "";
    super(
      stackName,
      `Stack "${stackName}" not found in ${backend ?? "the backend that Pulumi is logged in to"}.` +
        `${didYouMean(stackName, stackFiles) || localHint}\nTo create the stack, run: ${createCommand}`,
    );
  }
}

/** The stack file does not exist. Nothing was changed. */
export class SettingsNotFoundError extends DeployError {
  readonly file: string;

  constructor(stackName: string, file: string) {
    const isDefaultFile = stackNameOfFile(file) === basename(stackName);
    const advice = isDefaultFile
      ? `${didYouMean(stackName, listStackFileNames(dirname(file)))}\nTo create a new stack, run: ${commandLine(`init ${basename(stackName)}`)}`
      : " Check the path.";
    super(stackName, `Stack "${stackName}" has no stack file at ${file}.${advice}`);
    this.file = file;
  }
}

/** A violated rule. */
export type RefusedProblem = Omit<SettingsProblem, "severity">;

/** One or more rules refused the settings or the change. Nothing was changed. */
export class RefusedByRuleError extends DeployError {
  readonly problems: readonly RefusedProblem[];

  constructor(stackName: string, problems: readonly RefusedProblem[]) {
    super(stackName, `Stack "${stackName}" was refused. ${NOTHING_CHANGED}\n\n${formatProblems(problems)}`);
    this.problems = problems;
  }
}

export type { FailedResource };

/** One or more resources failed. Completed steps are kept, so the operation can be resumed once the cause is fixed. */
export class ResourceFailedError extends DeployError {
  readonly resources: readonly FailedResource[];

  /**
   * @param stuckPods one line with a remedy for each pod that is unschedulable or on a dead node, because the provider
   * does not report these
   * @param target the flags that suggested commands need, such as `--local`
   */
  constructor(stackName: string, resources: readonly FailedResource[], stuckPods: readonly string[] = [], target = "") {
    super(stackName, formatResourceFailure(stackName, resources, stuckPods, target));
    this.resources = resources;
  }
}

/** `expectNoChanges` was set, but the stack has drifted or has settings that were never applied. */
export class UnexpectedChangesError extends DeployError {
  readonly steps: readonly Step[];

  /** @param manualChanges the fields that were changed by hand, with their values, one line each */
  constructor(stackName: string, steps: readonly Step[], manualChanges: readonly string[] = []) {
    const objects = steps.filter(isKubernetesObject);
    // Pulumi's own resources change together with the objects, so they are listed only if nothing else changes.
    const lines = (objects.length > 0 ? objects : steps).map((step) =>
      `  ${step.op} ${formatObjectLabel(step)} ${step.diff.join(", ")}`.trimEnd(),
    );
    const byHand = manualChanges.length > 0 ? ["Changed by hand:", ...manualChanges.map((line) => `  ${line}`)] : [];
    super(
      stackName,
      [`Stack "${stackName}" was expected to have no changes, but the plan has these:`, ...lines, ...byHand].join("\n"),
    );
    this.steps = steps;
  }
}

/** The plan would delete or replace resources that hold data, and this was not confirmed. Nothing was changed. */
export class DataLossError extends DeployError {
  readonly steps: readonly Step[];

  constructor(stackName: string, steps: readonly Step[]) {
    const lines = steps.map(({ op, type, name, replaceKeys }) =>
      `  ${op} ${type} ${name}${replaceKeys.length > 0 ? ` because of ${replaceKeys.join(", ")}` : ""}`.trimEnd(),
    );
    super(
      stackName,
      `The plan for stack "${stackName}" deletes or replaces resources that hold data. Nothing was changed.\n` +
        `${lines.join("\n")}\nUndo the setting that causes this, or accept the loss with --allow-data-loss.`,
    );
    this.steps = steps;
  }
}

/** The current plan differs from the approved plan. Nothing was changed. */
export class NotApprovedError extends DeployError {
  /** The parts of the fingerprint that differ. */
  readonly differs: readonly FingerprintPart[];
  /** The current plan, which can be submitted for a new approval. */
  readonly plan: OperationResult;

  /** @param added what the deployment has found in the cluster, and the plan did not list */
  constructor(
    stackName: string,
    differs: readonly FingerprintPart[],
    plan: OperationResult,
    added: readonly string[] = [],
  ) {
    super(
      stackName,
      `The plan for stack "${stackName}" differs from the approved plan: ${describeFingerprintDiff(differs)}. ${NOTHING_CHANGED} ` +
        ["Review the new plan, and have it approved.", ...added.map((effect) => `  Not in the plan: ${effect}`)].join(
          "\n",
        ),
    );
    this.differs = differs;
    this.plan = plan;
  }
}

/** The Pulumi CLI, its language host or a provider plugin is missing. */
export class EngineMissingError extends DeployError {}

/**
 * The operation was stopped by its abort signal. The state is consistent, and running the operation again resumes it.
 */
export class CancelledError extends DeployError {
  constructor(stackName: string) {
    super(stackName, `The operation on stack "${stackName}" was stopped. Run the same command again to continue.`);
  }
}

/** Any other failure of the engine or the program. Secrets are redacted from the message. */
export class EngineError extends DeployError {}

/** The program did not hand over its plan, so nothing is known about what the deployment would delete. */
export class PlanMissingError extends EngineError {
  constructor(stackName: string) {
    super(
      stackName,
      `The program of stack "${stackName}" did not hand over a plan for each platform, so its losses are unknown. Nothing was changed. ` +
        "The program must deploy at least one platform, with the same release of kafka-platform as this command or library. " +
        "If it has no platform yet during a preview, or if you are removing the last platform, use `pulumi up`.",
    );
  }
}

/** The volume change was rejected for the listed reasons, and the affected claims were not deleted. */
export class VolumeChangeRejectedError extends Error {
  constructor(reasons: readonly string[]) {
    super(["The brokers can't get new volumes now:", ...reasons].join("\n  "));
  }
}
