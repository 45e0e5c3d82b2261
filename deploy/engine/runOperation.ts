import { dirname, resolve } from "node:path";
import type { EngineEvent, Stack } from "@pulumi/pulumi/automation/index.js";
import { completeCommands } from "../../kafka/values/commandLine.ts";
import { listStackFileNames } from "../../stacks/settings/files/stackNames.ts";
import type { AffectedOptions } from "../affected/find.ts";
import {
  createPlanFingerprint,
  createPlanRecorder,
  type PlanRecorder,
  readPackageVersions,
} from "../plan/fingerprint.ts";
import { classifyEngineFailure, type EngineFailureContext } from "./classify.ts";
import type { ClusterGuardOptions } from "./clusterGuard.ts";
import { startActivityWatcher, startAdmissionWatcher, startPodWatcher, type WatchOptions } from "./clusterWatchers.ts";
import { createEngineEventCollector, type EngineEventSummary } from "./collect.ts";
import { type OpenedPulumiStack, openPulumiStack, stackFilePath } from "./engine.ts";
import { readEscDefinition } from "./esc.ts";
import { startWatchdog } from "./killed/watchdog.ts";
import { connectStackToProgram, type ProgramProcess, withEngineVariables } from "./programProcess.ts";
import { redactEngineOutput } from "./redact.ts";
import { readFailedJobLogs } from "./reports/jobLogs.ts";
import type { Operation, OperationResult, Outputs } from "./results.ts";
import { forwardFirstAbortSignal } from "./stopOnce.ts";

export interface DeployOptions extends WatchOptions, ClusterGuardOptions, Pick<AffectedOptions, "lookupSeconds"> {
  /**
   * Stops the operation after the running steps finish. If this process received a signal, pass its name, as in
   * `abort("SIGTERM")`, because the engine may have received it too.
   */
  readonly signal?: AbortSignal;
  /** Reads the actual state of every resource first. Defaults to false. */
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
  restartPlan: [],
  topicPlan: [],
  userPlan: [],
  volumePlan: [],
  changesOutputs: true,
};

/** Computes a preview's fingerprint. `target` is looked up concurrently with the preview, because both are slow. */
async function computeFingerprint(
  { stack: { workspace } }: OpenedPulumiStack,
  target: Promise<unknown> | undefined,
  planned: PlanRecorder,
): Promise<string> {
  const versions = { ...readPackageVersions(), pulumi: workspace.pulumiVersion };
  return createPlanFingerprint({ target: await target, versions, ...planned.parts() });
}

/** The results of a preview that the following `up` reuses, to avoid calling the CLI again. */
export interface PreviewCacheEntry {
  readonly opened: OpenedPulumiStack;
  readonly outputs: Outputs | undefined;
}
const previews = new WeakMap<OperationResult, PreviewCacheEntry>();

export const findCachedPreview = (plan: OperationResult): PreviewCacheEntry | undefined => previews.get(plan);

/** @param openedStack the stack, if an earlier step has already opened it */
export async function runOperation<T>(
  name: string,
  operation: Operation | "outputs" | "cancel" | "state",
  options: DeployOptions,
  call: (stack: Stack, engine: EngineCall, isNew: boolean) => Promise<T>,
  openedStack?: OpenedPulumiStack | Promise<OpenedPulumiStack>,
): Promise<{ readonly value: T; readonly result: OperationResult; readonly outputs: Outputs | undefined }> {
  const env = { ...process.env, ...options.env };
  const clean = (text: string): string => redactEngineOutput(text, env);
  const pods = operation === "up" ? startPodWatcher(name, options, clean) : undefined;
  const activity = operation === "up" && options.onEvent ? startActivityWatcher(name, options, clean) : undefined;
  const admission = operation === "up" ? startAdmissionWatcher(name, options) : undefined;
  const stopSignal = admission ? AbortSignal.any([admission.signal, options.signal ?? []].flat()) : options.signal;
  const { signal, onEvent: observeEvent, isEngineStopping } = forwardFirstAbortSignal(stopSignal);
  const events = createEngineEventCollector(clean, (event) => {
    pods?.onEvent(event);
    activity?.onEvent(event);
    const isStopped = event.kind === "failed" && (isEngineStopping() || stopSignal?.aborted);
    options.onEvent?.(isStopped ? { ...event, stopped: true } : event);
  });
  const begin = performance.now();
  const watchdog = operation === "outputs" || operation === "cancel" ? undefined : startWatchdog();
  let opened = false;
  try {
    options.signal?.throwIfAborted();
    const found = await (openedStack ?? openPulumiStack(name, options));
    const { isNew } = found;
    // The shared process is not used with ESC, because only a program that the engine starts inherits the ESC
    // variables.
    const address = readEscDefinition(name, options) === undefined ? await options.program?.address : undefined;
    const watched = watchdog ? withEngineVariables(found.stack, watchdog.env) : found.stack;
    const stack = address === undefined ? watched : connectStackToProgram(watched, address);
    opened = true;
    if (operation === "destroy" || operation === "refresh" || (operation === "up" && options.refresh))
      await (await import("./clusterGuard.ts")).assertStoredClusterIsOwn(name, found.stack, operation, options);
    // The signal is checked again, because the engine only receives an abort that happens after it has started.
    options.signal?.throwIfAborted();
    const isPreview = operation === "preview";
    const planned = createPlanRecorder();
    const target = isPreview
      ? import("../plan/planTarget.ts").then((targetModule) =>
          targetModule.identifyPlanTarget(name, options, found.stack.workspace),
        )
      : undefined;
    const onEvent = (event: EngineEvent) => {
      observeEvent(event);
      admission?.onEvent(event);
      if (isPreview) planned.onEvent(event);
      events.onEvent(event);
    };
    const value = await call(stack, { ...toEngineCall(options, onEvent), ...(signal ? { signal } : {}) }, isNew);
    watchdog?.dismiss();
    const { changes, steps, messages, changesOutputs, outputs, ...plans } = events.collected();
    const { restartPlan, topicPlan, userPlan, volumePlan } = isPreview ? plans : EMPTY_SUMMARY;
    const warnings = messages
      .filter(({ severity }) => severity === "warning")
      .map((warning) => ({ ...warning, text: completeCommands(warning.text, name, options.target) }));
    const seconds = Math.round((performance.now() - begin) / 100) / 10;
    const pending = isPreview || operation === "up" ? outputs?.["pending"] : undefined;
    const result: OperationResult = {
      stack: name,
      operation: operation as Operation,
      changes,
      steps,
      warnings,
      restartPlan,
      topicPlan,
      userPlan,
      settingsPlan: isPreview ? planned.settingsPlan().map(clean) : [],
      ...planned.settingsOverview(),
      volumePlan,
      ...(Array.isArray(pending) ? { pending: pending.map((line) => clean(String(line))) } : {}),
      ...(isPreview ? { fingerprint: await computeFingerprint(found, target, planned) } : {}),
      isUpToDate: isPreview && steps.length === 0 && !changesOutputs,
      seconds,
    };
    if (isPreview) previews.set(result, { opened: found, outputs });
    return { value, result, outputs };
  } catch (error) {
    const context: EngineFailureContext = {
      stack: name,
      collected: opened ? events.collected() : EMPTY_SUMMARY,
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
  }
}
