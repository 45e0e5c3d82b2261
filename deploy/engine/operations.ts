/**
 * Runs preview, up, refresh, destroy, outputs and cancel on one of this program's stacks, through the Pulumi Automation
 * API. Each operation runs the engine in its own child process, so a service can work on different stacks concurrently.
 * The data that a preview reads is cached only with its result, for the deployment that receives that result. Failures
 * are thrown as the typed errors in deploy/engine/errors.ts.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { EngineEvent, OutputMap, Stack } from "@pulumi/pulumi/automation/index.js";
import { KEEP_WAITING_ENV } from "../../stacks/maintenance/switches.ts";
import { CHANGED_SINCE_PREVIEW_RULE_ID, PREVIEW_DIGEST_FILE_ENV } from "../../stacks/state/previewGuard.ts";
import { findAffected } from "../affected/find.ts";
import type { Affected } from "../affected/result.ts";
import { createSettingsRecorder } from "../affected/settingsRecorder.ts";
import { losesData } from "../plan/dataLoss.ts";
import { diffFingerprints } from "../plan/fingerprint.ts";
import { findLiveTopics, type PreviewRun, previewWithLiveTopics, withLiveTopics } from "../plan/livePlan.ts";
import { findRunningDeploymentWarnings } from "../status/deploymentProgress.ts";
import type { WatchOptions } from "./clusterWatchers.ts";
import { type EngineOptions, requireStackFile } from "./engine.ts";
import { DataLossError, NotApprovedError, RefusedByRuleError } from "./errors.ts";
import { cancelKilledOperation, type PreparedStack, prepareStackForDeployment } from "./killed/cleanup.ts";
import { withProgramProcess } from "./programProcess.ts";
import type { OperationResult, Outputs, UpResult } from "./results.ts";
import { type DeployOptions, type EngineCall, findCachedPreview, runOperation } from "./runOperation.ts";

export type { DeployOptions };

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
   * again. The deployment may also cause the losses that this preview found by reading Kafka.
   */
  readonly plan?: OperationResult;
  /** Receives the plan that `up` previews for its own checks. Throw an error to stop before anything changes. */
  readonly checkPlan?: (plan: OperationResult) => void;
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

async function runPreview(stack: string, options: DeployOptions, prepared: PreparedStack): Promise<PreviewRun> {
  const recorder = createSettingsRecorder();
  const call = (opened: Stack, engine: EngineCall) => {
    const onEvent = (event: EngineEvent): void => {
      recorder.onEvent(event);
      engine.onEvent(event);
    };
    return opened.preview({ ...engine, onEvent });
  };
  const { result } = await runOperation(stack, "preview", options, call, prepared.opened);
  return { result, settings: recorder.settings() };
}

/** A second preview has other variables, so it cannot use the stack that was opened with the original variables. */
const previewAgainstKafka = (stack: string, options: DeployOptions, prepared: PreparedStack): Promise<PreviewRun> =>
  previewWithLiveTopics(options, (liveOptions) =>
    runPreview(stack, liveOptions, liveOptions.env === options.env ? prepared : {}),
  );

/**
 * Returns what a deployment would do, without changing anything.
 * @param prepared is passed only by the `up` command, which has already opened the stack and read its state
 */
export async function preview(
  stack: string,
  options: DeployOptions = {},
  prepared: PreparedStack = {},
): Promise<OperationResult> {
  assertStackFileExists(stack, options);
  const runningDeployment = findRunningDeploymentWarnings(stack, options, prepared.state);
  const { result, settings } = await withProgramProcess(options, (programOptions) =>
    previewAgainstKafka(stack, programOptions, prepared),
  );
  // The fingerprint is already complete, so an approval does not depend on who happens to be connected.
  const affected = await findAffected(stack, settings, options);
  const warnings = [...result.warnings, ...(await runningDeployment)];
  // The result must remain the same object, because it is the key of the cached preview.
  return Object.assign(result, { warnings }, affected && { affected });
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

/** `value` reports whether the engine really ran a preview. */
async function previewForChecks(
  stack: string,
  options: UpOptions,
  prepared: PreparedStack,
): Promise<{ readonly result: OperationResult; readonly value: boolean }> {
  // Kafka's values can add losses to a plan, so they are read only for a plan that somebody has seen.
  if (options.approved !== undefined) return { ...(await previewAgainstKafka(stack, options, prepared)), value: true };
  const call = async (opened: Stack, engine: EngineCall, isNew: boolean): Promise<boolean> => {
    // A newly created stack has no data to lose.
    const needsPreview = !isNew || options.expectNoChanges === true;
    if (needsPreview) await opened.preview(engine);
    return needsPreview;
  };
  return runOperation(stack, "preview", options, call, prepared.opened);
}

async function checkAndDeploy(stack: string, options: UpOptions): Promise<UpResult> {
  // A plan that the caller has already shown must not change, and the engine reports a lock at once.
  const prepared = options.plan === undefined ? await prepareStackForDeployment(stack, options) : {};
  // The engine detects unexpected changes only after making them, so a preview checks for them first.
  let { plan } = options;
  const { approved } = options;
  if (options.dataLoss !== "allow" || options.expectNoChanges || approved !== undefined) {
    const previewed = await previewForChecks(stack, { ...options, onEvent: () => undefined }, prepared);
    const { result } = previewed;
    const differs = approved === undefined ? [] : diffFingerprints(approved, result.fingerprint ?? "");
    if (differs.length > 0) throw new NotApprovedError(stack, differs, result);
    const dangerous = losesData(result.steps);
    if (dangerous.length > 0 && options.dataLoss !== "allow") throw new DataLossError(stack, dangerous);
    if (previewed.value) plan = result;
    options.checkPlan?.(result);
  }
  // With `refresh` the engine must still run, because a preview does not save the refreshed state.
  const previewed = plan && findCachedPreview(plan);
  if (plan?.isUpToDate && !options.refresh) {
    return { ...plan, operation: "up", outputs: previewed?.outputs ?? (await outputs(stack, options)) };
  }
  const confirmed = approved === undefined ? options.plan : plan;
  const live = confirmed && findLiveTopics(confirmed);
  // If a window has opened since the preview, the deployment must not start a restart that the plan did not announce. The
  // preview's program process and workspace lack the variable. An approved plan is protected by its digest instead.
  const keepsWaiting = plan?.pending !== undefined && approved === undefined && !options.now;
  const upOptions: UpOptions = keepsWaiting
    ? { ...options, env: { ...options.env, [KEEP_WAITING_ENV]: "true" }, program: undefined }
    : options;
  const deployment = live
    ? withLiveTopics(live, upOptions, (liveOptions) => runOperation(stack, "up", liveOptions, callUp))
    : withProgramProcess(upOptions, (programOptions) =>
        runOperation(
          stack,
          "up",
          programOptions,
          callUp,
          keepsWaiting ? undefined : (previewed?.opened ?? prepared.opened),
        ),
      );
  const { result, ...deployed } = await deployment.catch((error: unknown) => {
    const isChanged =
      error instanceof RefusedByRuleError && error.problems.some(({ rule }) => rule === CHANGED_SINCE_PREVIEW_RULE_ID);
    throw isChanged && plan ? new NotApprovedError(stack, ["state"], plan) : error;
  });
  return { ...result, outputs: deployed.outputs ?? (await outputs(stack, options)) };
}

const callUp = (opened: Stack, engine: EngineCall) => skipReadAfterUp(opened).up(engine);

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

/** Returns what `destroy` would delete and which clients it would affect, without changing anything. */
export async function previewDestroy(stack: string, options: DeployOptions = {}): Promise<OperationResult> {
  const ended = new AbortController();
  const signal = AbortSignal.any([ended.signal, options.signal ?? []].flat());
  const lookUpClients = async (opened: Stack): Promise<Affected | undefined> =>
    options.clusterIsGone
      ? undefined
      : (await import("../affected/destruction.ts")).findAffectedByDestroy(stack, opened, { ...options, signal });
  try {
    // The lookup runs while the engine plans, so that brokers that do not respond cost little time.
    const { result, value } = await runOperation(stack, "destroy", options, (opened, engine) =>
      Promise.all([lookUpClients(opened), opened.previewDestroy(engine)]),
    );
    const [affected] = value;
    return { ...result, ...(affected && { affected }) };
  } finally {
    ended.abort();
  }
}

/** Returns the stack's outputs from its last deployment. */
export async function outputs(stack: string, options: EngineOptions = {}): Promise<Outputs> {
  return maskSecretOutputs((await runOperation(stack, "outputs", options, (opened) => opened.outputs())).value);
}

/**
 * Releases the lock that a dead operation left behind, and clears its pending operations. Do not use it on a running
 * operation, because that operation's state may be lost.
 */
export async function cancel(stack: string, options: WatchOptions = {}): Promise<void> {
  await cancelKilledOperation(stack, options);
}
