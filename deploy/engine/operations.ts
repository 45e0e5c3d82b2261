/**
 * Preview, up, refresh, destroy, outputs and cancel for one stack of the program in this checkout, over the Automation API.
 * Each operation is one child process of the engine, so a service can run them for different stacks side by side; what a preview has
 * found out is kept with its result alone, for the `up` that gets it. Failures are the typed errors of errors.ts.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { EngineEvent, OutputMap, Stack } from "@pulumi/pulumi/automation/index.js";
import { CHANGED_MEANWHILE, KEEPS_TO_PREVIEW } from "../../stacks/lastUp/asPreviewed.ts";
import { type PodWatch, podWatch } from "../cluster/podWatch.ts";
import { losesData } from "../plan/dataLoss.ts";
import {
  differingParts,
  fingerprintOf,
  ownVersions,
  type PlannedResources,
  plannedResources,
} from "../plan/fingerprint.ts";
import { classify, type FailureContext } from "./classify.ts";
import { type Collected, collector } from "./collect.ts";
import { type EngineOptions, type OpenedStack, openStack, settingsFile } from "./engine.ts";
import { DataLossError, NotApprovedError, RefusedByRuleError } from "./errors.ts";
import { escDefinition } from "./esc.ts";
import { connected, type ProgramProcess, withProgram } from "./programProcess.ts";
import { redact } from "./redact.ts";
import type { DeployEvent, Operation, OperationResult, Outputs, UpResult } from "./results.ts";
import { stopOnce } from "./stopOnce.ts";

export interface DeployOptions extends EngineOptions {
  /** Live progress. */
  readonly onEvent?: (event: DeployEvent) => void;
  /** Stops the operation after the steps under way. Where this process was told to end: `abort("SIGTERM")`, as the engine may have been, too. */
  readonly signal?: AbortSignal;
  /** Read the real state of every resource first; default false. */
  readonly refresh?: boolean;
  /** Fail with UnexpectedChangesError where anything differs; default false. */
  readonly expectNoChanges?: boolean;
  /** Resources worked on at a time; default the engine's. */
  readonly parallel?: number;
  /** Folders of policy packs to run. */
  readonly policyPacks?: readonly string[];
  /** Shared by several operations on one stack; default: each has its own. */
  readonly program?: ProgramProcess | undefined;
}

export interface UpOptions extends DeployOptions {
  /**
   * What to do when the plan deletes or replaces what holds data: `refuse` (default) previews first and throws
   * DataLossError; `allow` goes straight ahead, for a caller who has shown the plan and got an answer.
   */
  readonly dataLoss?: "refuse" | "allow";
  /**
   * `fingerprint` of the preview that somebody has approved. Anything else is refused with NotApprovedError, before anything is touched.
   * What loses data has to be allowed by `dataLoss` all the same.
   */
  readonly approved?: string;
  /** A preview of the same settings that the caller has seen. Where that found nothing to do, the engine does not run again. */
  readonly plan?: OperationResult;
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

function callOptions(options: DeployOptions, onEvent: (event: EngineEvent) => void): EngineCall {
  const { refresh, expectNoChanges, parallel, policyPacks, configFile } = options;
  return {
    onEvent,
    color: "never",
    // The history of the stack would otherwise be read with its secrets, and the engine would write a salt beside Pulumi.yaml.
    showSecrets: false,
    ...(refresh ? { refresh } : {}),
    ...(expectNoChanges ? { expectNoChanges } : {}),
    ...(parallel === undefined ? {} : { parallel }),
    ...(policyPacks ? { policyPacks: [...policyPacks] } : {}),
    // The engine runs in the program's folder, its caller may be anywhere.
    ...(configFile === undefined ? {} : { configFile: resolve(configFile) }),
  };
}

const NOTHING: Collected = {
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

/** A preview's own; started beside it, as both take a while. */
async function fingerprint(
  { stack: { workspace } }: OpenedStack,
  target: Promise<unknown> | undefined,
  planned: PlannedResources,
): Promise<string> {
  const versions = { ...ownVersions(), pulumi: workspace.pulumiVersion };
  return fingerprintOf({ target: await target, versions, ...planned.parts() });
}

/** What an `up` need not ask the CLI again after a preview. */
interface Previewed {
  readonly opened: OpenedStack;
  readonly outputs: Outputs | undefined;
}
const previews = new WeakMap<OperationResult, Previewed>();

/** Tells of pods that are waited for, as messages of the run. */
function podsWatch(stack: string, options: DeployOptions, clean: (text: string) => string): PodWatch {
  return podWatch(
    async (namespaces) => {
      // Loaded where an operation takes long: most don't, and Kubernetes' client takes half a second.
      const [{ stackAccess }, { lookAtPods }, { refusedRoutes }] = await Promise.all([
        import("../cluster/stackAccess.ts"),
        import("../cluster/podLook.ts"),
        import("../cluster/refusedRoutes.ts"),
      ]);
      const { access } = stackAccess(stack, options);
      const [pods, routes] = await Promise.all([lookAtPods(access, namespaces), refusedRoutes(access, namespaces)]);
      return { ...pods, stuck: [...pods.stuck, ...routes] };
    },
    (message) => options.onEvent?.({ kind: "message", message: { ...message, text: clean(message.text) } }),
  );
}

/** Opens the stack, runs one call of the engine and turns its end, good or bad, into plain data or a typed error. */
async function run<T>(
  name: string,
  operation: Operation | "outputs" | "cancel",
  options: DeployOptions,
  call: (stack: Stack, engine: EngineCall, isNew: boolean) => Promise<T>,
  former?: OpenedStack,
): Promise<{ readonly value: T; readonly result: OperationResult; readonly outputs: Outputs | undefined }> {
  const env = { ...process.env, ...options.env };
  const clean = (text: string): string => redact(text, env);
  const pods = operation === "up" ? podsWatch(name, options, clean) : undefined;
  const events = collector(clean, (event) => {
    pods?.onEvent(event);
    options.onEvent?.(event);
  });
  const begin = performance.now();
  let opened = false;
  try {
    options.signal?.throwIfAborted();
    const found = former ?? (await openStack(name, options));
    const { isNew } = found;
    // A program that the engine starts by itself inherits what ESC environments set; one that runs already does not.
    const address = escDefinition(name, options) === undefined ? await options.program?.address : undefined;
    const stack = address === undefined ? found.stack : connected(found.stack, address);
    opened = true;
    // The engine hears of a stop from the moment on that it runs.
    options.signal?.throwIfAborted();
    const { signal, heard } = stopOnce(options.signal);
    const isPreview = operation === "preview";
    const planned = plannedResources();
    const target = isPreview
      ? import("../plan/planTarget.ts").then((one) => one.planTarget(name, options, found.stack.workspace))
      : undefined;
    const onEvent = (event: EngineEvent) => {
      heard(event);
      if (isPreview) planned.onEvent(event);
      events.onEvent(event);
    };
    const value = await call(stack, { ...callOptions(options, onEvent), ...(signal ? { signal } : {}) }, isNew);
    const { changes, steps, messages, changesOutputs, outputs, ...plans } = events.collected();
    const { restartPlan, topicPlan, userPlan, volumePlan } = isPreview ? plans : NOTHING;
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
      volumePlan,
      ...(isPreview ? { fingerprint: await fingerprint(found, target, planned) } : {}),
      isUpToDate: isPreview && steps.length === 0 && !changesOutputs,
      seconds,
    };
    if (isPreview) previews.set(result, { opened: found, outputs });
    return { value, result, outputs };
  } catch (error) {
    const context: FailureContext = {
      stack: name,
      collected: opened ? events.collected() : NOTHING,
      expectNoChanges: options.expectNoChanges ?? false,
      cancelled: options.signal?.aborted ?? false,
      backend: env["PULUMI_BACKEND_URL"] && clean(env["PULUMI_BACKEND_URL"]),
      target: options.target,
      stuckPods: pods?.found() ?? [],
      clean,
    };
    throw classify(error, context);
  } finally {
    pods?.stop();
  }
}

function safeOutputs(outputs: OutputMap): Outputs {
  return Object.fromEntries(
    Object.entries(outputs).map(([key, { value, secret }]) => [key, secret ? { secret: true } : (value as unknown)]),
  );
}

function requireSettings(stack: string, { workDir, configFile }: DeployOptions): void {
  // A project of the caller's own may have them elsewhere.
  if (workDir === undefined || configFile !== undefined) settingsFile(stack, configFile);
}

/** What an `up` would do. Touches nothing. */
export async function preview(stack: string, options: DeployOptions = {}): Promise<OperationResult> {
  requireSettings(stack, options);
  const call = (opened: Stack, engine: EngineCall) => opened.preview(engine);
  return (await withProgram(options, (own) => run(stack, "preview", own, call))).result;
}

/** Brings the stack to its settings. */
export async function up(stack: string, options: UpOptions = {}): Promise<UpResult> {
  requireSettings(stack, options);
  if (options.approved !== undefined) return approvedUp(stack, options);
  if (options.plan?.isUpToDate) return checkedUp(stack, options);
  return withProgram(options, (own) => checkedUp(stack, own));
}

/** The program notes in a file what its preview found, and refuses an `up` that finds anything else. */
async function approvedUp(stack: string, options: UpOptions): Promise<UpResult> {
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-approved-"));
  const env = { ...options.env, [KEEPS_TO_PREVIEW]: join(folder, "previewed") };
  try {
    // A process that the caller shares was started without that variable.
    return await withProgram({ ...options, env, program: undefined }, (own) => checkedUp(stack, own));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function checkedUp(stack: string, options: UpOptions): Promise<UpResult> {
  // The engine looks for changes that were not expected after it has made them; a preview finds them before.
  let { plan } = options;
  const { approved } = options;
  if (options.dataLoss !== "allow" || options.expectNoChanges || approved !== undefined) {
    const quiet = { ...options, onEvent: () => undefined };
    const previewed = await run(stack, "preview", quiet, async (opened, engine, isNew) => {
      // A stack that was made just now has nothing to lose.
      const isSeen = !isNew || options.expectNoChanges === true || approved !== undefined;
      if (isSeen) await opened.preview(engine);
      return isSeen;
    });
    const { result } = previewed;
    const differs = approved === undefined ? [] : differingParts(approved, result.fingerprint ?? "");
    if (differs.length > 0) throw new NotApprovedError(stack, differs, result);
    const dangerous = losesData(result.steps);
    if (dangerous.length > 0 && options.dataLoss !== "allow") throw new DataLossError(stack, dangerous);
    if (previewed.value) plan = result;
  }
  // With `refresh` an `up` also takes into the state what a preview has only looked at.
  const previewed = plan && previews.get(plan);
  if (plan?.isUpToDate && !options.refresh) {
    return { ...plan, operation: "up", outputs: previewed?.outputs ?? (await outputs(stack, options)) };
  }
  const call = (opened: Stack, engine: EngineCall) => withoutReading(opened).up(engine);
  const { result, ...made } = await run(stack, "up", options, call, previewed?.opened).catch((error: unknown) => {
    const isChanged =
      error instanceof RefusedByRuleError && error.problems.some(({ rule }) => rule === CHANGED_MEANWHILE);
    throw isChanged && plan ? new NotApprovedError(stack, ["state"], plan) : error;
  });
  return { ...result, outputs: made.outputs ?? (await outputs(stack, options)) };
}

/** After an `up` the Automation API has the CLI read outputs and history, which the engine's events have told. */
const withoutReading = (stack: Stack): Stack =>
  Object.assign(Object.create(stack) as Stack, {
    outputs: () => Promise.resolve({}),
    info: () => Promise.resolve(undefined),
  });

/** Takes the real state of every resource into the stack's state. Changes nothing in the cluster. */
export async function refresh(stack: string, options: DeployOptions = {}): Promise<OperationResult> {
  return (await run(stack, "refresh", options, (opened, engine) => opened.refresh(engine))).result;
}

/**
 * Deletes the stack's resources, but for protected ones (the engine refuses) and what is retained on delete. A namespace that the
 * stack has made goes with every volume in it: {@link destroyedData} says so of the steps of {@link previewDestroy}.
 */
export async function destroy(stack: string, options: DeployOptions = {}): Promise<OperationResult> {
  return (await run(stack, "destroy", options, (opened, engine) => opened.destroy(engine))).result;
}

/** What a `destroy` would delete. Touches nothing. */
export async function previewDestroy(stack: string, options: DeployOptions = {}): Promise<OperationResult> {
  return (await run(stack, "destroy", options, (opened, engine) => opened.previewDestroy(engine))).result;
}

/** The stack's outputs as last deployed. */
export async function outputs(stack: string, options: EngineOptions = {}): Promise<Outputs> {
  return safeOutputs((await run(stack, "outputs", options, (opened) => opened.outputs())).value);
}

/** Releases the lock of an operation that died. On a running one this is dangerous: its state may be lost. */
export async function cancel(stack: string, options: EngineOptions = {}): Promise<void> {
  await run(stack, "cancel", options, (opened) => opened.cancel());
}
