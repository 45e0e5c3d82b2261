/**
 * Deploys a routine change with one run of the engine instead of a preview and a deployment. The program stops at a gate
 * before its first resource and sends a forecast, from which the caller prints the plan.
 */

import { awaitLater } from "../../../kafka/values/awaitLater.ts";
import type { DeploymentForecast } from "../../../stacks/forecast/gate.ts";
import { resolveStackAccess } from "../../cluster/stackAccess.ts";
import { readKafkaDifferences } from "../../plan/livePlan.ts";
import { stackFilePath } from "../engine.ts";
import { EngineError } from "../errors.ts";
import { readEscDefinition } from "../esc.ts";
import type { PreparedStack } from "../killed/cleanup.ts";
import { type DeployOptions, deployPreparedStack } from "../operations.ts";
import type { DeployEvent, OperationResult, UpResult } from "../results.ts";
import { confirmsRoutineChange, toPlan } from "./forecastPlan.ts";
import { findRoutineChange, type RoutineChange } from "./routineChange.ts";

/** A deployment that holds the stack's lock and has changed nothing yet. The caller must call one of its functions. */
export interface WaitingDeployment {
  /** Undefined if the change needs a preview after all. */
  readonly plan: OperationResult | undefined;
  readonly proceed: (display: Pick<DeployOptions, "onEvent">) => Promise<UpResult>;
  /** Resolves once the engine has released the lock. The program's process must not be used again. */
  readonly abandon: () => Promise<void>;
}

/** Returns undefined if the deployment needs a preview. */
export async function findSingleRunChange(
  stack: string,
  options: DeployOptions,
  prepared: PreparedStack,
): Promise<RoutineChange | undefined> {
  const opened = await prepared.opened?.catch(() => undefined);
  const state = opened?.isNew ? {} : prepared.state;
  if (opened === undefined || state === undefined) return undefined;
  const change = findRoutineChange(stack, { dir: options.workDir, file: stackFilePath(stack, options) }, state);
  // A program that the engine starts itself has no gate.
  const hasGate = async (): Promise<boolean> =>
    readEscDefinition(stack, options) === undefined &&
    options.program?.reviewDeployments !== undefined &&
    (await options.program.address) !== undefined;
  return change && (await hasGate()) ? change : undefined;
}

/**
 * Runs a deployment up to its gate.
 * @param change the result of {@link findSingleRunChange} for the same options
 */
export async function startSingleRun(
  stack: string,
  options: DeployOptions,
  prepared: PreparedStack,
  change: RoutineChange,
): Promise<WaitingDeployment> {
  let answer: (mayContinue: boolean) => void = () => undefined;
  const arrival = new Promise<DeploymentForecast>((resolveForecast) => {
    options.program?.reviewDeployments?.((forecast) => {
      resolveForecast(forecast);
      return new Promise((resolve) => {
        answer = resolve;
      });
    });
  });
  const early: DeployEvent[] = [];
  let listener: DeployOptions["onEvent"] = (event) => early.push(event);
  const onEvent = (event: DeployEvent): void => listener?.(event);
  const deployment = awaitLater(deployPreparedStack(stack, { ...options, onEvent }, prepared));
  const ended = new AbortController();
  const signal = AbortSignal.any([ended.signal, options.signal ?? []].flat());
  // Kafka is read while the engine starts.
  const comparison = readKafkaDifferences(stack, change.settings, [], { ...options, signal });
  const dryRunModules = awaitLater(
    Promise.all([import("./dryRun.ts"), import("../../../stacks/apiServer/objectApi.ts")]),
  );
  const tryObjects = async ({ resources }: DeploymentForecast): Promise<boolean> => {
    const [{ passesDryRun }, { createObjectApi }] = await dryRunModules;
    return passesDryRun(createObjectApi(resolveStackAccess(stack, options).access), change.state, resources);
  };
  const unreviewed = deployment.then((): never => {
    throw new EngineError(stack, "The deployment has finished, but the program did not report its plan.");
  });
  const forecast = await Promise.race([arrival, unreviewed]).catch((error: unknown) => {
    ended.abort();
    throw error;
  });
  const isAccepted = confirmsRoutineChange(forecast, change) && (await tryObjects(forecast).catch(() => false));
  // The preview reads Kafka itself.
  if (!isAccepted) ended.abort();
  const { corrections, warnings } = await comparison;
  const isRoutine = isAccepted && corrections.length === 0;
  return {
    plan: isRoutine
      ? toPlan(stack, { ...forecast, warnings: [...forecast.warnings, ...warnings] }, options)
      : undefined,
    proceed: (display) => {
      listener = display.onEvent;
      for (const event of early) onEvent(event);
      answer(true);
      return deployment;
    },
    abandon: async () => {
      answer(false);
      await deployment.catch(() => undefined);
    },
  };
}
