/** Derives the lines in an operation's result from the typed plans. */
import { formatChangedSetting, formatRestarts } from "../../stacks/plan/text.ts";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import type { OperationResult } from "../engine/results.ts";

type PlanFields = Pick<
  OperationResult,
  "platformPlans" | "restartPlan" | "topicPlan" | "userPlan" | "settingsPlan" | "volumePlan" | "pending"
>;

/** @param platformPlans undefined if the program of a deployment without a preview has not handed over its plans */
export function toPlanFields(platformPlans: readonly PlatformPlan[] | undefined, isPreview: boolean): PlanFields {
  const previewed = (isPreview && platformPlans) || [];
  const pending = platformPlans?.flatMap(({ held }) => held?.lines ?? []) ?? [];
  return {
    ...(platformPlans && { platformPlans }),
    restartPlan: previewed.flatMap(({ restarts }) => formatRestarts(restarts)),
    topicPlan: previewed.flatMap(({ topics }) => topics),
    userPlan: previewed.flatMap(({ users }) => users),
    settingsPlan: previewed.flatMap(({ settings }) => settings.map(formatChangedSetting)),
    volumePlan: previewed.flatMap(({ volumes }) => volumes),
    ...(pending.length > 0 && { pending }),
  };
}
