/**
 * Runs preview, up, refresh, destroy, outputs and cancel on one of this program's stacks, through the Pulumi Automation
 * API. Each operation runs the engine in its own child process, so a service can work on different stacks concurrently.
 * The data that a preview reads is cached only with its result, for the deployment that receives that result. Failures
 * are thrown as the typed errors in deploy/engine/errors.ts.
 */
import type { OutputMap, Stack } from "@pulumi/pulumi/automation/index.js";
import { findAffected } from "../affected/find.ts";
import type { Affected } from "../affected/result.ts";
import { losesData } from "../plan/dataLoss.ts";
import { formatObjectLabel } from "../plan/objectChanges.ts";
import { findRunningDeploymentWarnings } from "../status/deploymentProgress.ts";
import type { WatchOptions } from "./clusterWatchers.ts";
import { type EngineOptions, requireStackFile } from "./engine.ts";
import { DataLossError, DeployError, NotApprovedError } from "./errors.ts";
import { cancelKilledOperation, type PreparedStack, prepareStackForDeployment } from "./killed/cleanup.ts";
import { isKnownToBeUnlocked } from "./killed/stackLock.ts";
import { withProgramProcess } from "./programProcess.ts";
import type { OperationResult, Outputs, Step, UpResult } from "./results.ts";
import { type DeployOptions, findCachedPreview, type RunOptions, runOperation } from "./runOperation.ts";
import { combineDeployments, findApprovalError, KEEP_WAITING, previewAsApproved } from "./runs/approval.ts";
import { runDeployment } from "./runs/deployment.ts";
import { runPreview, runPreviewWithKafka } from "./runs/previews.ts";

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
   * A plan that loses data must still be allowed with `dataLoss`. If a change waits for a maintenance window, pass the same
   * fingerprint again in the window.
   */
  readonly approved?: string;
  /**
   * A preview of the same settings that the caller has already run. The deployment causes exactly the losses of this plan,
   * and throws NotApprovedError before anything changes if the plan no longer holds. If the plan has no changes, the engine
   * does not run again.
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

/**
 * Returns what a deployment would do, without changing anything.
 * @param prepared is passed only by the `up` command, which has already opened the stack and checked its lock
 */
export async function preview(
  stack: string,
  options: DeployOptions = {},
  prepared: PreparedStack = {},
): Promise<OperationResult> {
  assertStackFileExists(stack, options);
  const isUnlocked = prepared.opened !== undefined || isKnownToBeUnlocked(stack, options);
  const runningDeployment = isUnlocked ? [] : findRunningDeploymentWarnings(stack, options);
  const result = await withProgramProcess(options, (programOptions) =>
    runPreviewWithKafka(stack, programOptions, prepared),
  );
  // The fingerprint is already complete, so an approval does not depend on who happens to be connected.
  const affected = await findAffected(stack, findCachedPreview(result)?.settings, options);
  const warnings = [...result.warnings, ...(await runningDeployment)];
  // The result must remain the same object, because it is the key of the cached preview.
  return Object.assign(result, { warnings }, affected && { affected });
}

/** Deploys the stack so that it matches its settings. */
export async function up(stack: string, options: UpOptions = {}): Promise<UpResult> {
  assertStackFileExists(stack, options);
  const { plan, ...others } = options;
  if (plan && plan.stack !== stack) throw new NotApprovedError(stack, ["target"], plan);
  // A result without the typed plans cannot bind a deployment, so only its fingerprint can show that it still holds.
  if (plan && plan.platformPlans === undefined) return up(stack, { approved: plan.fingerprint ?? "", ...others });
  if (plan?.isUpToDate && !needsOwnPreview(options) && !options.refresh) return reportUpToDate(plan, options);
  return withProgramProcess(options, (programOptions) => checkAndDeploy(stack, programOptions));
}

/** The engine detects unexpected changes only after making them, so a preview checks for them first. */
const needsOwnPreview = ({ dataLoss, expectNoChanges, approved }: UpOptions): boolean =>
  dataLoss !== "allow" || expectNoChanges === true || approved !== undefined;

async function reportUpToDate(plan: OperationResult, options: UpOptions): Promise<UpResult> {
  return {
    ...plan,
    operation: "up",
    outputs: findCachedPreview(plan)?.outputs ?? (await outputs(plan.stack, options)),
  };
}

/** The caller's listeners are meant for the deployment, and not for the previews that precede it. */
const withoutListeners = (options: UpOptions): UpOptions & Pick<RunOptions, "onPlan"> => ({
  ...options,
  onEvent: () => undefined,
  onPlan: undefined,
});

/** @returns undefined for a newly created stack, which has no data to lose */
async function previewForChecks(
  stack: string,
  options: UpOptions,
  prepared: PreparedStack,
): Promise<OperationResult | undefined> {
  const { approved, expectNoChanges, checkPlan } = options;
  const isNew = (await prepared.opened?.catch(() => undefined))?.isNew === true;
  if (isNew && approved === undefined && !expectNoChanges && !checkPlan) return undefined;
  return (approved === undefined ? runPreview : runPreviewWithKafka)(stack, withoutListeners(options), prepared);
}

function assertNoNewDeletions(shown: OperationResult, current: OperationResult): void {
  const listDeletions = ({ steps }: OperationResult): Step[] => [
    ...steps.filter(({ op }) => op === "delete"),
    ...losesData(steps),
  ];
  const listed = new Set(listDeletions(shown).map(({ urn }) => urn));
  const added = listDeletions(current).flatMap((step) =>
    listed.has(step.urn) ? [] : `${step.op} ${formatObjectLabel(step)}`,
  );
  if (added.length > 0) throw new NotApprovedError(current.stack, ["steps"], current, [...new Set(added)]);
}

async function checkAndDeploy(stack: string, options: UpOptions): Promise<UpResult> {
  // A plan that the caller has already shown must not change, and the engine reports a lock at once.
  const prepared = options.plan === undefined ? await prepareStackForDeployment(stack, options) : {};
  // A platform's plan binds only that platform. A program that cannot be served may also have other resources and platforms.
  const hasOtherResources = options.plan !== undefined && options.program === undefined;
  const ownPlan =
    needsOwnPreview(options) || hasOtherResources ? await previewForChecks(stack, options, prepared) : undefined;
  const refusal = ownPlan && findApprovalError(ownPlan, options);
  if (refusal === undefined) return deployCheckedPlan(stack, ownPlan, options, prepared);
  if (options.plan) throw refusal;
  const shown = await previewAsApproved(refusal, withoutListeners(options), prepared);
  const first = await deployCheckedPlan(stack, shown, { ...options, request: KEEP_WAITING }, prepared);
  return combineDeployments(first, await deployRemainder(stack, options, prepared));
}

/** Deploys the change that has waited in the approved plan, directly after the deployment of that plan. */
async function deployRemainder(stack: string, options: UpOptions, prepared: PreparedStack): Promise<UpResult> {
  try {
    const plan = await runPreviewWithKafka(stack, withoutListeners(options), prepared);
    const refusal = findApprovalError(plan, options);
    if (refusal) throw refusal;
    return await deployCheckedPlan(stack, plan, options, prepared);
  } catch (error) {
    if (error instanceof DeployError) error.markAsPartlyApplied();
    throw error;
  }
}

/** @param ownPlan the plan that `up` has previewed for its own checks */
async function deployCheckedPlan(
  stack: string,
  ownPlan: OperationResult | undefined,
  options: UpOptions & Pick<RunOptions, "request">,
  prepared: PreparedStack,
): Promise<UpResult> {
  if (ownPlan) {
    const dangerous = losesData(ownPlan.steps);
    if (dangerous.length > 0 && options.dataLoss !== "allow") throw new DataLossError(stack, dangerous);
    options.checkPlan?.(ownPlan);
    if (options.plan) assertNoNewDeletions(options.plan, ownPlan);
  }
  const latest = ownPlan ?? options.plan;
  // With `refresh` the engine must still run, because a preview does not save the refreshed state.
  if (latest?.isUpToDate && !options.refresh) return reportUpToDate(latest, options);
  const { result, ...deployed } = await runDeployment(stack, options.plan ?? ownPlan, options, prepared);
  return { ...result, outputs: deployed.outputs ?? (await outputs(stack, options)) };
}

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
