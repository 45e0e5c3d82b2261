/**
 * Writes the records that this deployment leaves in the state for the next one. No other file writes them, and
 * stacks/state/read.ts reads them.
 *
 * The rollout record is written before anything changes. The finished record is a Stash that depends on everything
 * else, so the engine keeps its previous value if `--target` skips resources or `--continue-on-error` continues past a
 * failure. The outputs must be the same in a preview and in its deployment, because the engine rejects an approved plan
 * (`pulumi up --plan`) if they differ.
 */
import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../components/settings.ts";
import type { GeneratedValues } from "../../components/shared/generatedValues.ts";
import { type ResourceScope, ROOT_RESOURCE_SCOPE } from "../../components/shared/scope.ts";
import { formatRestarts } from "../plan/text.ts";
import type { PlatformPlan } from "../plan/types.ts";
import {
  flattenAppliedSettings,
  formatAppliedSettings,
  formatAppliedValues,
  settingsDigest,
} from "./appliedSettings.ts";
import { isOutputKnown, isSkippedAfterFailure } from "./engineCalls.ts";
import {
  FINISHED_UPDATE_STASH_NAME,
  PLAN_OUTPUT_NAMES,
  type PlanOutputs,
  type PodTemplateDigests,
  REUSED_VALUES_STASH_NAME,
  type RecordedHeldChange,
  ROLLOUT_STASH_NAME,
  type RolloutProgress,
  type RolloutRecord,
  type StoredFinishedUpdateRecord,
  type StoredRolloutRecord,
} from "./formats.ts";
import type { PreviousUpdate } from "./read.ts";
import { podTemplateDigests } from "./restartPlan.ts";
import { groupSettings } from "./settingGroups.ts";

/**
 * Writes the rollout record, which marks the deployment as started. It is written before all other resources, not only
 * before the rolling restart, because a new certificate also changes running nodes.
 */
export function writeRolloutRecord(
  record: RolloutRecord,
  settings: Settings,
  { prefix, options }: ResourceScope,
): pulumi.Stash {
  const input = toStoredRolloutRecord({ ...record, settings: settingsDigest(settings) });
  return new pulumi.Stash(prefix + ROLLOUT_STASH_NAME, { input }, options);
}

const toStoredRolloutRecord = (record: RolloutRecord): StoredRolloutRecord => ({
  ...record,
  ...(record.edits && { edits: record.edits.map(groupSettings) }),
  ...(record.leftOut && { leftOut: groupSettings(record.leftOut) }),
});

export interface CompletionOutputs {
  /** Whether the deployment did everything that the settings require. This is not exported as a stack output. */
  readonly isComplete: pulumi.Output<boolean>;
  readonly stepsFinished: pulumi.Output<RolloutProgress>;
}

/**
 * Records that the deployment has finished.
 * @param rolloutStash the result of {@link writeRolloutRecord}
 * @param dependencies the resources that must be ready first, together with their own dependencies
 * @param held see {@link StoredFinishedUpdateRecord.held}
 */
export function writeFinishedUpdateRecord(
  record: RolloutRecord,
  settings: Settings,
  rolloutStash: pulumi.Stash,
  dependencies: readonly pulumi.Resource[],
  scope: ResourceScope,
  held?: RecordedHeldChange,
): CompletionOutputs {
  const { number } = record;
  const isRecorded = pulumi.output(rolloutStash.input).apply((stored: StoredRolloutRecord) => stored.number === number);
  const values = flattenAppliedSettings(settings);
  const storedSettings = groupSettings(values);
  const finished: StoredFinishedUpdateRecord = {
    format: storedSettings === values ? 2 : 3,
    number,
    settings: storedSettings,
    podTemplates: podTemplateDigests(settings),
    ...(record.approvals?.id !== undefined && { usedApprovals: record.approvals.id }),
    ...(held && { held: { change: held.change, losses: held.losses } }),
  };
  const isApplied = stashAfterDeploymentCompletes(finished, dependencies, scope);
  // Waiting for both Stashes here delays all of the stack's outputs until the deployment has finished, because Pulumi
  // writes the outputs together once the last one is known.
  const isFinished = pulumi.all([isRecorded, isApplied]).apply((both) => both.every(Boolean));
  const stepsFinished = isFinished.apply((complete) => (complete ? number : toStoredRolloutRecord(record)));
  return { isComplete: isFinished, stepsFinished };
}

/**
 * Stores `finished` in the `applied` Stash once the dependencies are ready.
 * @returns whether it was stored. This is always true in a preview, in which nothing is skipped or fails.
 */
export function stashAfterDeploymentCompletes(
  finished: unknown,
  dependencies: readonly pulumi.Resource[],
  { prefix, options } = ROOT_RESOURCE_SCOPE,
): pulumi.Output<boolean> {
  const applied = new pulumi.Stash(
    prefix + FINISHED_UPDATE_STASH_NAME,
    { input: finished },
    { ...options, dependsOn: [...dependencies] },
  );
  if (pulumi.runtime.isDryRun()) return pulumi.output(true);
  // A Stash that was not written may still return the requested input. That happens after a failure, and if `--target`
  // skips its creation, which leaves the output unknown.
  const wasApplied = async (): Promise<boolean> =>
    (await isOutputKnown(applied.output)) && !(await isSkippedAfterFailure(applied));
  const isStored = applied.input.apply((stored) => isDeepStrictEqual(stored, finished));
  return pulumi.output(wasApplied()).apply((isApplied) => (isApplied ? isStored : pulumi.output(false)));
}

/** Stores the cluster id and passwords that a recreated stack reuses from before its state was destroyed. */
export const stashReusedGeneratedValues = (values: GeneratedValues, { prefix, options }: ResourceScope): pulumi.Stash =>
  new pulumi.Stash(prefix + REUSED_VALUES_STASH_NAME, { input: pulumi.secret(values) }, options);

export interface ChangeOutputs extends Partial<Record<keyof PlanOutputs, Lines>> {
  /**
   * Every applied setting, one per line. It is updated once the deployment is complete (see
   * stacks/state/appliedSettings.ts).
   */
  readonly appliedShape: pulumi.Output<string>;
  /** The digest of each pod template, by StatefulSet. */
  readonly podTemplates: pulumi.Output<PodTemplateDigests>;
}
type Lines = readonly string[] | pulumi.Output<readonly string[]>;

/**
 * Returns the outputs that list the applied settings and the effects of the last change on pods, topics and volumes. A
 * plan output keeps its value until another change replaces it, because the engine compares outputs and a run without
 * changes must show no difference.
 * @param isComplete see {@link CompletionOutputs}. If `--target` skipped resources, the outputs keep their previous
 * values.
 */
export function buildChangeOutputs(
  previous: PreviousUpdate,
  settings: Settings,
  plan: Pick<PlatformPlan, "restarts" | "topics" | "users" | "volumes">,
  isComplete: pulumi.Output<boolean>,
): ChangeOutputs {
  const currentIfComplete = <T>(current: T, before: T | undefined): pulumi.Output<T> =>
    isComplete.apply<T>((complete) => (complete || before === undefined ? current : before));
  const plans: PlanOutputs = {
    restartPlan: distinctFrom(previous.restartPlan, formatRestarts(plan.restarts)),
    topicPlan: distinctFrom(previous.topicPlan, plan.topics),
    userPlan: distinctFrom(previous.userPlan, plan.users),
    volumePlan: plan.volumes,
  };
  const planEntries = PLAN_OUTPUT_NAMES.flatMap((name) => {
    const before = previous[name];
    const current = plans[name]?.length ? plans[name] : before;
    if (current === undefined) return [];
    return [[name, pulumi.runtime.isDryRun() ? current : currentIfComplete(current, before ?? [])] as const];
  });
  return {
    appliedShape: currentIfComplete(
      formatAppliedSettings(settings),
      previous.applied && formatAppliedValues(previous.applied),
    ),
    podTemplates: currentIfComplete(podTemplateDigests(settings), previous.podTemplates),
    ...Object.fromEntries(planEntries),
  };
}

/**
 * Appends a note to a plan that has the same lines as the previous plan. Without the note the plan would be hidden,
 * because a preview shows only outputs that change.
 */
const distinctFrom = (previous: readonly string[] | undefined, lines: readonly string[]): readonly string[] =>
  lines.length > 0 && isDeepStrictEqual(previous, lines)
    ? [...lines, "(an earlier deployment had the same plan)"]
    : lines;
