/**
 * What this `up` leaves in the state for the next one: the only writer of what read.ts reads.
 *
 * Its record is written before anything changes. What it has finished is a Stash that comes after everything else: with `--target` an
 * `up` leaves others than its targets as they were, and with `--continue-on-error` it goes on without what failed, so the engine itself
 * keeps the former one then. Outputs are the same in a preview and in its `up`, as an approved plan (`pulumi up --plan`) is refused where
 * they differ.
 */
import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../components/settings.ts";
import type { DrawnValues } from "../../components/shared/drawn.ts";
import { IN_STACK, type Scope } from "../../components/shared/scope.ts";
import { appliedValues, formatApplied, formatValues, settingsBefore, settingsDigest } from "./appliedSettings.ts";
import { isKnown } from "./engineCalls.ts";
import { withLeftOutTopics } from "./history.ts";
import { podChangesSince, type RolledOut } from "./interruptedPods.ts";
import {
  FINISHED_STASH,
  type FinishedRecord,
  FORMER_STASH,
  type LastUp,
  PLANS,
  type Plans,
  type PodTemplates,
  type RolloutRecord,
  STEPS_STASH,
  type StepsReached,
} from "./read.ts";
import { planLines, podTemplates } from "./restartPlan.ts";
import { topicLines } from "./topicPlan.ts";
import { userLines } from "./userPlan.ts";

/** Before everything, for certificates change nodes too, without a roll. */
export function writeBegun(record: RolloutRecord, settings: Settings, { prefix, options }: Scope): pulumi.Stash {
  const input: RolloutRecord = { ...record, settings: settingsDigest(settings) };
  return new pulumi.Stash(prefix + STEPS_STASH, { input }, options);
}

export interface Finished {
  /** Whether all was done that the settings ask for. Not exported. */
  readonly isComplete: pulumi.Output<boolean>;
  readonly stepsFinished: pulumi.Output<StepsReached>;
}

/**
 * @param begun what {@link writeBegun} gave
 * @param after what has to be there; what these depend on has to be, too
 */
export function writeFinished(
  record: RolloutRecord,
  settings: Settings,
  begun: pulumi.Stash,
  after: readonly pulumi.Resource[],
  scope: Scope,
): Finished {
  const { number } = record;
  const isRecorded = pulumi.output(begun.input).apply((found: RolloutRecord) => found.number === number);
  const finished = {
    format: 2,
    number,
    settings: appliedValues(settings),
    podTemplates: podTemplates(settings),
  } as const;
  const isApplied = isComplete(finished satisfies FinishedRecord, after, scope);
  // Outputs are written all at once, when the last of them is known: not before what they say has come to its end.
  const whole = pulumi.all([isRecorded, isApplied]).apply((both) => both.every(Boolean));
  return { isComplete: whole, stepsFinished: whole.apply((is) => (is ? number : record)) };
}

/**
 * @param finished what is remembered of the `up` once it has done everything
 * @returns true in a preview: nothing is left out or fails in it
 */
export function isComplete(
  finished: unknown,
  after: readonly pulumi.Resource[],
  { prefix, options } = IN_STACK,
): pulumi.Output<boolean> {
  const applied = new pulumi.Stash(prefix + FINISHED_STASH, { input: finished }, { ...options, dependsOn: [...after] });
  if (pulumi.runtime.isDryRun()) return pulumi.output(true);
  // Of a resource that was left out after a failure the engine gives what was asked for, and outputs that never become known.
  const same = applied.input.apply((found) => isDeepStrictEqual(found, finished));
  return pulumi.output(isKnown(applied.output)).apply((known) => (known ? same : pulumi.output(false)));
}

/** What was drawn by a state before this one, and is in use again. */
export const writeFormer = (former: DrawnValues, { prefix, options }: Scope): pulumi.Stash =>
  new pulumi.Stash(prefix + FORMER_STASH, { input: pulumi.secret(former) }, options);

export interface ChangeOutputs extends Partial<Record<keyof Plans, Lines>> {
  /** Every setting that was applied, a line each, once it is; see appliedSettings.ts. */
  readonly appliedShape: pulumi.Output<string>;
  /** Digest of the pod template by StatefulSet. */
  readonly podTemplates: pulumi.Output<PodTemplates>;
}
type Lines = readonly string[] | pulumi.Output<readonly string[]>;

/**
 * Outputs that say what was applied, and what the last change did to pods, topics and volumes. The engine compares them with those of
 * before, so what a change did stays until another one has something else to say: there is nothing to see where nothing changes.
 * @param volumePlan what becomes of volumes that were there before the stack
 * @param isWhole see {@link Finished}; where `--target` left some of it out, the outputs are those of before
 * @param rolledOut tells which restarts an interrupted deployment has finished
 */
export function changeOutputs(
  last: LastUp,
  settings: Settings,
  volumePlan: readonly string[],
  isWhole: pulumi.Output<boolean>,
  rolledOut: RolledOut = {},
): ChangeOutputs {
  const either = <T>(now: T, former: T | undefined): pulumi.Output<T> =>
    isWhole.apply<T>((whole) => (whole || former === undefined ? now : former));
  const plans: Plans = { ...plansOf(last, settings, rolledOut), volumePlan };
  const shown = PLANS.flatMap((name) => {
    const former = last[name];
    const now = plans[name]?.length ? plans[name] : former;
    if (now === undefined) return [];
    return [[name, pulumi.runtime.isDryRun() ? now : either(now, former ?? [])] as const];
  });
  return {
    appliedShape: either(formatApplied(settings), last.applied && formatValues(last.applied)),
    podTemplates: either(podTemplates(settings), last.podTemplates),
    ...Object.fromEntries(shown),
  };
}

/** None of a new stack, nor where nobody can read what was applied: whoever has allowed that compares by hand. */
function plansOf(last: LastUp, settings: Settings, rolledOut: RolledOut): Plans {
  const { applied } = last;
  const before = applied && settingsBefore(withLeftOutTopics(applied, last), settings);
  if (applied === undefined || before === undefined || before instanceof Error) return {};
  return {
    restartPlan: distinctFrom(last.restartPlan, planLines(podChangesSince(last, applied, settings, rolledOut))),
    topicPlan: distinctFrom(last.topicPlan, topicLines(before, settings)),
    userPlan: distinctFrom(last.userPlan, userLines(before, settings)),
  };
}

/** A preview only shows outputs that change, so it would hide a plan that has the same lines as the previous plan. */
const distinctFrom = (previous: readonly string[] | undefined, lines: readonly string[]): readonly string[] =>
  lines.length > 0 && isDeepStrictEqual(previous, lines)
    ? [...lines, "(an earlier deployment had the same plan)"]
    : lines;
