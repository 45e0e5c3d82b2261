/** Turns the program's forecast into a plan, if the forecast confirms that the change is routine. */
import { isDeepStrictEqual } from "node:util";
import type { StepEventMetadata } from "@pulumi/pulumi/automation/events.js";
import { completeCommands } from "../../../kafka/values/commandLine.ts";
import type { DeploymentForecast } from "../../../stacks/forecast/gate.ts";
import { FIXED_KINDS } from "../../../stacks/forecast/outline.ts";
import { parseManualChangeWarning } from "../../../stacks/state/manualEdits/warnings.ts";
import { isLossNotice } from "../../../stacks/state/noticeText.ts";
import { diffSettings } from "../../plan/fingerprint.ts";
import { describeNewStack } from "../../plan/newStack.ts";
import type { EngineOptions } from "../engine.ts";
import { redactEngineOutput } from "../redact.ts";
import type { OperationResult, Step } from "../results.ts";
import { toStep } from "../steps.ts";
import { findNotableResources, outlineState } from "./resources.ts";
import type { RoutineChange } from "./routineChange.ts";

/** Only the engine's steps show whether a manual change is undone, except on an object that is known to stay as it is. */
function mayUndoManualChange(warning: string): boolean {
  const change = parseManualChangeWarning(warning);
  return change !== undefined && !FIXED_KINDS.includes(change.kind);
}

export function confirmsRoutineChange(forecast: DeploymentForecast, { state, settings }: RoutineChange): boolean {
  if (
    forecast.hasOpenWork ||
    forecast.mayConflict ||
    forecast.warnings.some((text) => isLossNotice(text) || mayUndoManualChange(text))
  )
    return false;
  if (settings === undefined) return forecast.applied === undefined;
  return (
    isDeepStrictEqual([forecast.applied, forecast.settings], [settings.previous.applied, settings.next]) &&
    findNotableResources(outlineState(state), forecast.resources).length === 0
  );
}

const listFirstSteps = ({ resources }: DeploymentForecast): Step[] =>
  [{ path: "stack", type: "pulumi:pulumi:Stack", inputs: {} }, ...resources].map(({ path, type, inputs }) =>
    toStep({ op: "create", urn: path, type, new: { inputs } } as StepEventMetadata),
  );

/** The plan's `steps` are incomplete, so it must be printed without the objects. */
export function toPlan(stack: string, forecast: DeploymentForecast, options: EngineOptions): OperationResult {
  const { applied, settings, plans, warnings } = forecast;
  const env = { ...process.env, ...options.env };
  const clean = (lines: readonly string[] = []): string[] => lines.map((line) => redactEngineOutput(line, env));
  return {
    stack,
    operation: "preview",
    changes: {},
    steps: applied ? [] : listFirstSteps(forecast),
    restartPlan: clean(plans.restartPlan),
    topicPlan: clean(plans.topicPlan),
    userPlan: clean(plans.userPlan),
    volumePlan: clean(plans.volumePlan),
    ...(applied
      ? { settingsPlan: clean(diffSettings(applied, settings)) }
      : { newStackPlan: describeNewStack(settings) }),
    warnings: clean(warnings).map((text) => ({
      severity: "warning",
      text: completeCommands(text.trimEnd(), stack, options.target),
    })),
    isUpToDate: false,
    seconds: 0,
  };
}
