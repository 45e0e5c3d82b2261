/**
 * Runs preview, up, refresh, destroy, outputs and cancel on one of this program's stacks, through the Pulumi Automation
 * API. Each operation runs the engine in its own child process, so a service can work on different stacks concurrently.
 * The data that a preview reads is cached only with its result, for the deployment that receives that result. Failures
 * are thrown as the typed errors in deploy/engine/errors.ts.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import type { EngineEvent, OutputMap, Stack } from "@pulumi/pulumi/automation/index.js";
import { listStackFileNames } from "../../stacks/settings/files/stackNames.ts";
import { CHANGED_SINCE_PREVIEW_RULE_ID, PREVIEW_DIGEST_FILE_ENV } from "../../stacks/state/previewGuard.ts";
import { type AffectedOptions, findAffected } from "../affected/find.ts";
import { createSettingsRecorder } from "../affected/settingsRecorder.ts";
import { losesData } from "../plan/dataLoss.ts";
import {
  createPlanFingerprint,
  createPlanRecorder,
  diffFingerprints,
  type PlanRecorder,
  readPackageVersions,
} from "../plan/fingerprint.ts";
import { classifyEngineFailure, type EngineFailureContext } from "./classify.ts";
import { startActivityWatcher, startAdmissionWatcher, startPodWatcher, type WatchOptions } from "./clusterWatchers.ts";
import { createEngineEventCollector, type EngineEventSummary } from "./collect.ts";
import {
  type EngineOptions,
  type OpenedPulumiStack,
  openPulumiStack,
  requireStackFile,
  stackFilePath,
} from "./engine.ts";
import { DataLossError, NotApprovedError, RefusedByRuleError } from "./errors.ts";
import { readEscDefinition } from "./esc.ts";
import { connectStackToProgram, type ProgramProcess, withProgramProcess } from "./programProcess.ts";
import { redactEngineOutput } from "./redact.ts";
import type { Operation, OperationResult, Outputs, UpResult } from "./results.ts";
import { forwardFirstAbortSignal } from "./stopOnce.ts";

export interface DeployOptions extends WatchOptions, Pick<AffectedOptions, "lookupSeconds"> {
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

export interface UpOptions extends DeployOptions {
  /**
   * Controls what happens if the plan deletes or replaces resources that hold data. `refuse`, the default, previews
   * first and throws DataLossError. `allow` skips that check, for callers that have already shown the plan and had it
   * confirmed.
   */
  readonly dataLoss?: "refuse" | "allow";
  /**
   * The `fingerprint` of an approved preview. Any other plan is rejected with NotApprovedError before anything changes.
   * A plan that loses data must still be allowed with `dataLoss`.
   */
  readonly approved?: string;
  /**
   * A preview of the same settings that the caller has already run. If it found no changes, the engine does not run
   * again.
   */
  readonly plan?: OperationResult;
  /** Receives the plan that `up` previews for its own checks. Throw an error to stop before anything changes. */
  readonly checkPlan?: (plan: OperationResult) => void;
}

interface EngineCall {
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
interface PreviewCacheEntry {
  readonly opened: OpenedPulumiStack;
  readonly outputs: Outputs | undefined;
}
const previews = new WeakMap<OperationResult, PreviewCacheEntry>();

/** Opens the stack, calls the engine once, and converts the outcome to plain data or a typed error. */
async function runOperation<T>(
  name: string,
  operation: Operation | "outputs" | "cancel",
  options: DeployOptions,
  call: (stack: Stack, engine: EngineCall, isNew: boolean) => Promise<T>,
  openedStack?: OpenedPulumiStack,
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
  let opened = false;
  try {
    options.signal?.throwIfAborted();
    const found = openedStack ?? (await openPulumiStack(name, options));
    const { isNew } = found;
    // The shared process is not used with ESC, because only a program that the engine starts inherits the ESC
    // variables.
    const address = readEscDefinition(name, options) === undefined ? await options.program?.address : undefined;
    const stack = address === undefined ? found.stack : connectStackToProgram(found.stack, address);
    opened = true;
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
    const { changes, steps, messages, changesOutputs, outputs, ...plans } = events.collected();
    const { restartPlan, topicPlan, userPlan, volumePlan } = isPreview ? plans : EMPTY_SUMMARY;
    const warnings = messages.filter(({ severity }) => severity === "warning");
    const seconds = Math.round((performance.now() - begin) / 100) / 10;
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
      stuckPods: pods?.stuckPods() ?? [],
      refusedWorkloads: admission?.refused() ?? [],
      failedBeforeStop: admission?.failedBeforeStop() ?? [],
      clean,
    };
    throw classifyEngineFailure(error, context);
  } finally {
    pods?.stop();
    activity?.stop();
    admission?.stop();
  }
}

function maskSecretOutputs(outputs: OutputMap): Outputs {
  return Object.fromEntries(
    Object.entries(outputs).map(([key, { value, secret }]) => [key, secret ? { secret: true } : (value as unknown)]),
  );
}

function assertStackFileExists(stack: string, { workDir, configFile }: DeployOptions): void {
  // A caller's own project may keep its settings elsewhere.
  if (workDir === undefined || configFile !== undefined) requireStackFile(stack, configFile);
}

/** Returns what a deployment would do, without changing anything. */
export async function preview(stack: string, options: DeployOptions = {}): Promise<OperationResult> {
  assertStackFileExists(stack, options);
  const recorder = createSettingsRecorder();
  const call = (opened: Stack, engine: EngineCall) => {
    const onEvent = (event: EngineEvent): void => {
      recorder.onEvent(event);
      engine.onEvent(event);
    };
    return opened.preview({ ...engine, onEvent });
  };
  const { result } = await withProgramProcess(options, (programOptions) =>
    runOperation(stack, "preview", programOptions, call),
  );
  // The fingerprint is already complete, so an approval does not depend on who happens to be connected.
  const affected = await findAffected(stack, recorder.settings(), options);
  // The result must remain the same object, because it is the key of the cached preview.
  return affected ? Object.assign(result, { affected }) : result;
}

/** Deploys the stack so that it matches its settings. */
export async function up(stack: string, options: UpOptions = {}): Promise<UpResult> {
  assertStackFileExists(stack, options);
  if (options.approved !== undefined) return deployApprovedPlan(stack, options);
  if (options.plan?.isUpToDate) return checkAndDeploy(stack, options);
  return withProgramProcess(options, (programOptions) => checkAndDeploy(stack, programOptions));
}

/**
 * The program saves its preview's findings in a file, and refuses the deployment if it then finds anything different.
 */
async function deployApprovedPlan(stack: string, options: UpOptions): Promise<UpResult> {
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-approved-"));
  const env = { ...options.env, [PREVIEW_DIGEST_FILE_ENV]: join(folder, "previewed") };
  try {
    // A shared program process cannot be used, because it was started without that variable.
    return await withProgramProcess({ ...options, env, program: undefined }, (programOptions) =>
      checkAndDeploy(stack, programOptions),
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function checkAndDeploy(stack: string, options: UpOptions): Promise<UpResult> {
  // The engine detects unexpected changes only after making them, so a preview checks for them first.
  let { plan } = options;
  const { approved } = options;
  if (options.dataLoss !== "allow" || options.expectNoChanges || approved !== undefined) {
    const quiet = { ...options, onEvent: () => undefined };
    const previewed = await runOperation(stack, "preview", quiet, async (opened, engine, isNew) => {
      // A newly created stack has no data to lose.
      const needsPreview = !isNew || options.expectNoChanges === true || approved !== undefined;
      if (needsPreview) await opened.preview(engine);
      return needsPreview;
    });
    const { result } = previewed;
    const differs = approved === undefined ? [] : diffFingerprints(approved, result.fingerprint ?? "");
    if (differs.length > 0) throw new NotApprovedError(stack, differs, result);
    const dangerous = losesData(result.steps);
    if (dangerous.length > 0 && options.dataLoss !== "allow") throw new DataLossError(stack, dangerous);
    if (previewed.value) plan = result;
    options.checkPlan?.(result);
  }
  // With `refresh` the engine must still run, because a preview does not save the refreshed state.
  const previewed = plan && previews.get(plan);
  if (plan?.isUpToDate && !options.refresh) {
    return { ...plan, operation: "up", outputs: previewed?.outputs ?? (await outputs(stack, options)) };
  }
  const call = (opened: Stack, engine: EngineCall) => skipReadAfterUp(opened).up(engine);
  const { result, ...deployed } = await runOperation(stack, "up", options, call, previewed?.opened).catch(
    (error: unknown) => {
      const isChanged =
        error instanceof RefusedByRuleError &&
        error.problems.some(({ rule }) => rule === CHANGED_SINCE_PREVIEW_RULE_ID);
      throw isChanged && plan ? new NotApprovedError(stack, ["state"], plan) : error;
    },
  );
  return { ...result, outputs: deployed.outputs ?? (await outputs(stack, options)) };
}

/**
 * Stops the Automation API from reading outputs and history after a deployment, because the engine's events already
 * contain that data.
 */
const skipReadAfterUp = (stack: Stack): Stack =>
  Object.assign(Object.create(stack) as Stack, {
    outputs: () => Promise.resolve({}),
    info: () => Promise.resolve(undefined),
  });

/** Updates the stack's state from the actual state of every resource. It changes nothing in the cluster. */
export async function refresh(stack: string, options: DeployOptions = {}): Promise<OperationResult> {
  return (await runOperation(stack, "refresh", options, (opened, engine) => opened.refresh(engine))).result;
}

/**
 * Deletes the stack's resources, except retained resources and protected resources, which the engine refuses to delete.
 * A namespace that the stack created is deleted with all its volumes. To list that data, pass the steps of
 * {@link previewDestroy} to {@link destroyedData}.
 */
export async function destroy(stack: string, options: DeployOptions = {}): Promise<OperationResult> {
  return (await runOperation(stack, "destroy", options, (opened, engine) => opened.destroy(engine))).result;
}

/** Returns what `destroy` would delete, without changing anything. */
export async function previewDestroy(stack: string, options: DeployOptions = {}): Promise<OperationResult> {
  return (await runOperation(stack, "destroy", options, (opened, engine) => opened.previewDestroy(engine))).result;
}

/** Returns the stack's outputs from its last deployment. */
export async function outputs(stack: string, options: EngineOptions = {}): Promise<Outputs> {
  return maskSecretOutputs((await runOperation(stack, "outputs", options, (opened) => opened.outputs())).value);
}

/**
 * Releases the lock that a dead operation left behind. Do not use it on a running operation, because that operation's
 * state may be lost.
 */
export async function cancel(stack: string, options: EngineOptions = {}): Promise<void> {
  await runOperation(stack, "cancel", options, (opened) => opened.cancel());
}
