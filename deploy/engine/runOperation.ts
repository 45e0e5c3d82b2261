import { dirname, resolve } from "node:path";
import type { EngineEvent, Stack } from "@pulumi/pulumi/automation/index.js";
import { awaitLater } from "../../kafka/values/awaitLater.ts";
import { completeCommands } from "../../kafka/values/commandLine.ts";
import type { PlanRequest } from "../../stacks/plan/handover.ts";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import { listStackFileNames } from "../../stacks/settings/files/stackNames.ts";
import type { AffectedOptions } from "../affected/find.ts";
import { createSettingsRecorder, type PlannedSettings } from "../affected/settingsRecorder.ts";
import { createPlanRecorder, fingerprintPlan } from "../plan/fingerprint.ts";
import { toPlanFields } from "../plan/resultFields.ts";
import { classifyEngineFailure, type EngineFailureContext } from "./classify.ts";
import type { ClusterGuardOptions, GuardedOperation } from "./clusterGuard.ts";
import { startActivityWatcher, startAdmissionWatcher, startPodWatcher, type WatchOptions } from "./clusterWatchers.ts";
import { createEngineEventCollector, type EngineEventSummary } from "./collect.ts";
import { type OpenedPulumiStack, openPulumiStack, stackFilePath } from "./engine.ts";
import { PlanMissingError } from "./errors.ts";
import { readEscDefinition } from "./esc.ts";
import { startWatchdog } from "./killed/watchdog.ts";
import { openPlanChannel } from "./planChannel.ts";
import { connectStackToProgram, type ProgramProcess, withEngineVariables } from "./programProcess.ts";
import { redactEngineOutput } from "./redact.ts";
import { isRefreshConfigured, withoutRefresh } from "./refreshOption.ts";
import { hasFailedResource } from "./reports/failedUpdates.ts";
import { readFailedJobLogs } from "./reports/jobLogs.ts";
import type { DeployEvent, Operation, OperationResult, Outputs } from "./results.ts";
import { forwardFirstAbortSignal } from "./stopOnce.ts";

export interface DeployOptions extends WatchOptions, ClusterGuardOptions, Pick<AffectedOptions, "lookupSeconds"> {
  /**
   * Stops the operation after the running steps finish. If this process received a signal, pass its name, as in
   * `abort("SIGTERM")`, because the engine may have received it too.
   */
  readonly signal?: AbortSignal;
  /**
   * Reads the actual state of every resource first. By default the engine does so only if the cluster lacks an object of
   * the stack, or if Pulumi's own option `refresh` is set. If the stack file has a new `kubernetes.context`, only this
   * option makes a preview or a deployment read that cluster instead of the previous one.
   */
  readonly refresh?: boolean;
  /** Fails with UnexpectedChangesError if anything would change. Defaults to false. */
  readonly expectNoChanges?: boolean;
  /** The number of resources to process in parallel. Defaults to the engine's default. */
  readonly parallel?: number;
  /** The folders of the policy packs to run. */
  readonly policyPacks?: readonly string[];
  /** A program process that several operations on one stack share. By default each operation starts its own process. */
  readonly program?: ProgramProcess | undefined;
}

/** The options that only the library itself passes. */
export interface RunOptions extends DeployOptions {
  readonly request?: PlanRequest;
  /** Refreshes in order to recreate missing objects, unless `refresh` is false. */
  readonly recreatesObjects?: boolean;
  /** Receives each platform's plan as it arrives, even if the engine fails later. */
  readonly onPlan?: ((plan: PlatformPlan) => void) | undefined;
  /** Whether `onEvent` also receives the progress of Jobs and rollouts. */
  readonly watchesActivity?: boolean;
}

export interface EngineCall {
  readonly onEvent: (event: EngineEvent) => void;
  readonly color: "never";
  readonly showSecrets: false;
  readonly signal?: AbortSignal;
  readonly refresh?: boolean;
  readonly expectNoChanges?: boolean;
  readonly parallel?: number;
  readonly policyPacks?: string[];
  readonly configFile?: string;
}

function toEngineCall(options: DeployOptions, onEvent: (event: EngineEvent) => void): EngineCall {
  const { refresh, expectNoChanges, parallel, policyPacks, configFile } = options;
  return {
    onEvent,
    color: "never",
    // Otherwise the stack's history would be read with its secrets, and the engine would write a salt next to
    // Pulumi.yaml.
    showSecrets: false,
    ...(refresh ? { refresh } : {}),
    ...(expectNoChanges ? { expectNoChanges } : {}),
    ...(parallel === undefined ? {} : { parallel }),
    ...(policyPacks ? { policyPacks: [...policyPacks] } : {}),
    // The path is made absolute, because the engine runs in the program's folder and the caller may run elsewhere.
    ...(configFile === undefined ? {} : { configFile: resolve(configFile) }),
  };
}

const EMPTY_SUMMARY: EngineEventSummary = {
  changes: {},
  steps: [],
  messages: [],
  failed: [],
  changesOutputs: true,
};

/** The results of a preview that the following `up` reuses, to avoid calling the CLI again. */
export interface PreviewCacheEntry {
  readonly opened: OpenedPulumiStack;
  readonly outputs: Outputs | undefined;
  readonly settings: PlannedSettings | undefined;
}
const previews = new WeakMap<OperationResult, PreviewCacheEntry>();

export const findCachedPreview = (plan: OperationResult): PreviewCacheEntry | undefined => previews.get(plan);

type EngineOperation = Operation | "outputs" | "cancel" | "state";

const decideRefresh = (operation: EngineOperation, options: RunOptions): boolean =>
  ["preview", "up", "destroy"].includes(operation) &&
  (options.refresh ?? (options.recreatesObjects === true || isRefreshConfigured(options)));

/** Returns the operation for which the cluster must be checked before the engine starts, if there is one. */
function selectGuard(
  operation: EngineOperation,
  refreshes: boolean,
  options: RunOptions,
): GuardedOperation | undefined {
  if (operation === "destroy" || operation === "refresh") return operation;
  // A preview saves no state, but it must not offer a plan that the guard of its deployment would refuse. The program
  // alone can judge a refresh that the user has asked for.
  return refreshes && (operation === "up" || options.refresh === undefined) ? "up" : undefined;
}

/** @param openedStack the stack, if an earlier step has already opened it */
export async function runOperation<T>(
  name: string,
  operation: EngineOperation,
  options: RunOptions,
  call: (stack: Stack, engine: EngineCall) => Promise<T>,
  openedStack?: OpenedPulumiStack | Promise<OpenedPulumiStack>,
): Promise<{ readonly value: T; readonly result: OperationResult; readonly outputs: Outputs | undefined }> {
  const refresh = decideRefresh(operation, options);
  const env = { ...process.env, ...options.env };
  const clean = (text: string): string => redactEngineOutput(text, env);
  const pods = operation === "up" ? startPodWatcher(name, options, clean) : undefined;
  const activity =
    operation === "up" && options.watchesActivity ? startActivityWatcher(name, options, clean) : undefined;
  const admission = operation === "up" ? startAdmissionWatcher(name, options) : undefined;
  const stopSignal = admission ? AbortSignal.any([admission.signal, options.signal ?? []].flat()) : options.signal;
  const { signal, onEvent: observeEvent, isEngineStopping } = forwardFirstAbortSignal(stopSignal);
  const isPreview = operation === "preview";
  const complete = (text: string): string => completeCommands(text, name, options.target);
  const runsProgram = isPreview || operation === "up";
  const channel = runsProgram ? openPlanChannel({ ...options, redact: clean, completeCommands: complete }) : undefined;
  const listener = (event: DeployEvent): void => {
    pods?.onEvent(event);
    activity?.onEvent(event);
    const isStopped = event.kind === "failed" && (isEngineStopping() || stopSignal?.aborted);
    options.onEvent?.(isStopped ? { ...event, stopped: true } : event);
  };
  const events = createEngineEventCollector(clean, listener, channel?.findPlanWarning);
  const begin = performance.now();
  const watchdog = operation === "outputs" || operation === "cancel" ? undefined : startWatchdog();
  let opened = false;
  try {
    options.signal?.throwIfAborted();
    const found = await (openedStack ?? openPulumiStack(name, options));
    const hasFailed = runsProgram && !refresh ? awaitLater(hasFailedResource(found.stack)) : undefined;
    const contextEnv =
      runsProgram && options.refresh
        ? await (await import("./context/change.ts")).followContextChange(name, found.stack, options)
        : {};
    const withVariables = withEngineVariables(found.stack, { ...contextEnv, ...watchdog?.env, ...channel?.env });
    const explicit = refresh ? withVariables : withoutRefresh(withVariables);
    // The shared process is not used with ESC, because only a program that the engine starts inherits the ESC
    // variables.
    const isShared = channel !== undefined && readEscDefinition(name, options) === undefined;
    const address = isShared ? await options.program?.prepareRun?.(channel.env) : undefined;
    const stack = address === undefined ? explicit : connectStackToProgram(explicit, address);
    opened = true;
    const guarded = selectGuard(operation, refresh, options);
    if (guarded) {
      const { assertStoredClusterIsOwn } = await import("./clusterGuard.ts");
      await assertStoredClusterIsOwn(name, found.stack, guarded, {
        ...options,
        env: { ...options.env, ...contextEnv },
      });
    }
    channel?.extendRequest({ isStateReliable: (await hasFailed) === false });
    // The signal is checked again, because the engine only receives an abort that happens after it has started.
    options.signal?.throwIfAborted();
    const [planned, settings] = [createPlanRecorder(), createSettingsRecorder()];
    // The target is looked up while the preview runs, because both are slow.
    const target = isPreview
      ? import("../plan/planTarget.ts").then((targetModule) =>
          targetModule.identifyPlanTarget(name, options, found.stack.workspace),
        )
      : undefined;
    const onEvent = (event: EngineEvent) => {
      observeEvent(event);
      admission?.onEvent(event);
      channel?.onEvent(event);
      if (isPreview) for (const recorder of [planned, settings]) recorder.onEvent(event);
      events.onEvent(event);
    };
    const engineCall = { ...toEngineCall({ ...options, refresh }, onEvent), ...(signal ? { signal } : {}) };
    const value = await call(stack, engineCall);
    watchdog?.dismiss();
    if (isPreview && !channel?.isComplete()) throw new PlanMissingError(name);
    const { changes, steps, messages, changesOutputs, outputs } = events.collected();
    const warnings = messages
      .filter(({ severity }) => severity === "warning")
      .map((warning) => ({ ...warning, text: complete(warning.text) }));
    const seconds = Math.round((performance.now() - begin) / 100) / 10;
    const summary: OperationResult = {
      stack: name,
      operation: operation as Operation,
      changes,
      steps,
      warnings,
      ...toPlanFields(channel?.isComplete() === false ? undefined : (channel?.plans() ?? []), isPreview),
      ...planned.settingsOverview(),
      isUpToDate: isPreview && steps.length === 0 && !changesOutputs,
      seconds,
    };
    if (!isPreview) return { value, result: summary, outputs };
    const fingerprint = fingerprintPlan(summary, planned, await target, found.stack.workspace.pulumiVersion);
    const result = { ...summary, fingerprint };
    previews.set(result, { opened: found, outputs, settings: settings.settings() });
    return { value, result, outputs };
  } catch (error) {
    const context: EngineFailureContext = {
      stack: name,
      collected: opened ? events.collected() : EMPTY_SUMMARY,
      plans: channel?.plans() ?? [],
      refusals: channel?.refusals() ?? [],
      expectNoChanges: options.expectNoChanges ?? false,
      cancelled: options.signal?.aborted === true || (isEngineStopping() && !admission?.signal.aborted),
      backend: env["PULUMI_BACKEND_URL"] && clean(env["PULUMI_BACKEND_URL"]),
      target: options.target,
      stackFile: stackFilePath(name, options),
      stackFiles: listStackFileNames(dirname(stackFilePath(name, options))),
      jobLogs: await readFailedJobLogs(name, options, events.collected().messages),
      stuckPods: pods?.stuckPods() ?? [],
      refusedWorkloads: admission?.refused() ?? [],
      failedBeforeStop: admission?.failedBeforeStop() ?? [],
      clean,
    };
    throw classifyEngineFailure(error, context);
  } finally {
    watchdog?.trigger();
    pods?.stop();
    activity?.stop();
    admission?.stop();
    channel?.close();
  }
}
