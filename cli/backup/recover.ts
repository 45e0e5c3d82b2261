/**
 * Implements `backup recover`, which rebuilds a platform from its stack file and backup bucket after the
 * cluster is lost.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import type { KubernetesObject } from "@kubernetes/client-node";
import { isBackupId, PREVIOUS_CLUSTER_SUFFIX, parseBackupIdTime } from "../../components/backup/job/metadata/format.ts";
import { findMissingBackupSetting } from "../../components/backup/location.ts";
import type { Settings } from "../../components/settings.ts";
import { findFailingComponents, formatComponentProblems } from "../../deploy/cluster/blockedComponents.ts";
import { resolveStackAccess } from "../../deploy/cluster/stackAccess.ts";
import { followContextChange } from "../../deploy/engine/context/change.ts";
import { type EngineOptions, requireStackFile } from "../../deploy/engine/engine.ts";
import { StackNotFoundError } from "../../deploy/engine/errors.ts";
import { withGracefulStop } from "../../deploy/engine/gracefulStop.ts";
import * as operations from "../../deploy/engine/operations.ts";
import type { OperationResult } from "../../deploy/engine/results.ts";
import { runOperation } from "../../deploy/engine/runOperation.ts";
import { openStepDurationCache } from "../../deploy/engine/stepTimes.ts";
import { createCommandPause } from "../../deploy/pause/commandPause.ts";
import { losses } from "../../deploy/plan/notices.ts";
import { startProgressDisplay } from "../../deploy/progress/liveProgress.ts";
import { listBrokerSets } from "../../kafka/brokers/pools.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { formatElapsed } from "../../kafka/values/elapsedTime.ts";
import { pluralize } from "../../kafka/values/messageText.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { ENVIRONMENT_LABEL } from "../../stacks/ownership/footprint.ts";
import { belongsToNodes } from "../../stacks/ownership/occupants.ts";
import { decodeYamlBytes } from "../../stacks/settings/files/engineYaml.ts";
import { disableComponentsInYaml } from "../start/omittedComponents.ts";
import { runBackupCommandInPod } from "./backupPod.ts";
import { createBucketSecret, ensureNamespace, findMissingBucketKeys } from "./bucketKeys.ts";
import { deleteRecoveryState, type RecoveryState, readRecoveryState, writeRecoveryState } from "./recoveryState.ts";
import { describeRecoveryStep, planRecoverySteps, type RecoveryStep } from "./recoverySteps.ts";

export interface RecoverOptions {
  /** If true, runs the steps. If false, only prints them. */
  readonly yes: boolean;
  readonly say: (text: string) => void;
  /** The ID of the backup to restore. Defaults to the newest backup from before the recovery. */
  readonly backup?: string | undefined;
  /** The environment that contains the bucket's access keys. Defaults to `process.env`. */
  readonly env?: NodeJS.ProcessEnv;
  /** Deploys the stack without some components. Tests replace this function. */
  readonly up?: typeof deployWithout;
}

/** The output of `--json`. */
export interface RecoveryReport {
  readonly outcome: "planned" | "recovered";
  readonly steps: readonly { readonly step: string; readonly done: boolean }[];
  /** The ID of the backup, or null if it has not been chosen yet. */
  readonly backup: string | null;
  readonly warnings: readonly string[];
}

/**
 * Prints the recovery steps and runs the unfinished steps. All checks that can be made in advance run before anything
 * changes.
 *
 * @param engine - how to reach the stack's state. With `create`, a lost stack is created again.
 * @throws Error that explains what blocks the recovery
 */
export async function recoverPlatform(
  stack: string,
  engine: EngineOptions,
  { yes, say, backup, env = process.env, up = deployWithout }: RecoverOptions,
): Promise<RecoveryReport> {
  const { access, settings } = resolveStackAccess(stack, engine);
  const namespace = settings.namespace.name;
  await assertBackupConfigured(stack, settings, engine);
  const savedState = await readRecoveryState(access, namespace);
  if (savedState === undefined) await assertNoBrokers(`${stack} ${engine.target ?? ""}`.trimEnd(), access, settings);
  await assertMayLeaveCluster(stack, settings, engine);
  const { secret } = settings.backup;
  const secretRef = secret === null ? undefined : { namespace, secret };
  const keys = secretRef && (await findMissingBucketKeys(access, secretRef, env));

  const steps = planRecoverySteps(settings);
  const state = initialRecoveryState(savedState, backup);
  const remainingSteps = steps.filter((step) => !state.done.includes(describeRecoveryStep(step)));
  if (keys)
    say(`+ Secret ${secretRef.secret} in namespace ${namespace}, with the access key from your environment variables`);
  for (const step of steps) say(`${remainingSteps.includes(step) ? "+" : "  done:"} ${describeRecoveryStep(step)}`);
  if (!yes) {
    const count = remainingSteps.length + (keys ? 1 : 0);
    say(`plan: ${pluralize(count, "step")}; nothing was changed. To start the recovery, add --yes`);
    return {
      outcome: "planned",
      steps: listSteps(steps, state.done),
      backup: state.backup ?? null,
      warnings: state.warnings ?? [],
    };
  }

  const begin = Date.now();
  await ensureNamespace(access, settings.namespace);
  if (keys) await createBucketSecret(access, secretRef, keys);
  await writeRecoveryState(access, namespace, state);
  const done = [...state.done];
  const warnings = [...(state.warnings ?? [])];
  let backupId = state.backup;
  // An unattended deployment would start the components that must wait for the restored offsets and records.
  await createCommandPause({ stack, access, namespace, say }, "backup recover", engine.target).during(async () => {
    for (const step of remainingSteps) {
      const since = Date.now();
      const result = await runRecoveryStep(step, {
        stack,
        engine,
        access,
        namespace,
        state,
        say,
        backup: backupId,
        hasRestored: done.length > 0,
        up,
      });
      backupId = result.backup;
      warnings.push(...result.warnings);
      done.push(describeRecoveryStep(step));
      await writeRecoveryState(access, namespace, { ...state, done, backup: backupId, warnings });
      say(`done in ${formatTimeSince(since)}: ${describeRecoveryStep(step)}`);
    }
  });
  await deleteRecoveryState(access, namespace);
  const failing = await findFailingComponents(stack, engine);
  for (const warning of warnings) say(warning);
  say(`recovered in ${formatTimeSince(begin)}: applications can start${formatComponentProblems(failing)}`);
  return {
    outcome: "recovered",
    steps: listSteps(steps, done),
    backup: backupId ?? null,
    warnings: [...warnings, ...failing],
  };
}

const listSteps = (steps: readonly RecoveryStep[], done: readonly string[]): RecoveryReport["steps"] =>
  steps.map(describeRecoveryStep).map((step) => ({ step, done: done.includes(step) }));

/**
 * Returns the state to start or resume the recovery from.
 * @throws Error if topics and offsets were already restored from a different backup
 */
function initialRecoveryState(savedState: RecoveryState | undefined, backup: string | undefined): RecoveryState {
  const { begun, done, backup: chosen = backup, warnings = [] } = savedState ?? { begun: Date.now(), done: [] };
  if (backup !== undefined && backup !== chosen && done.includes(describeRecoveryStep({ kind: "metadata" })))
    throw new Error(
      `This recovery has already restored the topics and offsets of backup ${chosen}, so it cannot switch to ${backup}. To continue, run the same command without --backup. To start again with another backup, delete the namespace first.`,
    );
  return { begun, done, backup: backup ?? chosen, warnings };
}

const formatTimeSince = (start: number): string => formatElapsed((Date.now() - start) / 1000);

async function assertBackupConfigured(stack: string, { backup }: Settings, engine: EngineOptions): Promise<void> {
  const missing = findMissingBackupSetting(backup);
  if (!backup.enabled) throw new Error(`Stack "${stack}" has no backups, because backup.enabled is false.`);
  if (missing) throw new Error(`Set backup.${missing.key}: expected ${missing.expected}.`);
  if (backup.bucket !== null) return;
  const outputs = await operations.outputs(stack, { ...engine, create: false }).catch((error: unknown) => {
    if (error instanceof StackNotFoundError) return {};
    throw error;
  });
  if (!("backups" in outputs))
    throw new Error(
      "The stack's state is lost, so the name of the bucket that the stack created is unknown. Set backup.bucket to that name.",
    );
}

/** The first deployment makes the same check, but only after the recovery has created objects in the selected cluster. */
async function assertMayLeaveCluster(stack: string, { kubernetes }: Settings, engine: EngineOptions): Promise<void> {
  if ((kubernetes.context ?? kubernetes.kubeconfig) === null) return;
  const options = { ...engine, create: false };
  await runOperation(stack, "state", options, (opened) => followContextChange(stack, opened, options)).catch(
    (error: unknown) => {
      if (!(error instanceof StackNotFoundError)) throw error;
    },
  );
}

/**
 * Rejects a namespace with brokers or their volumes, because recovery would dismantle them or find records that are not
 * in the archive.
 */
async function assertNoBrokers(stackArguments: string, access: KubeconfigSource, settings: Settings): Promise<void> {
  const { names, environment } = settings;
  const namespace = settings.namespace.name;
  const { apps, core } = createKubernetesClient(access);
  const [{ items: sets }, { items: claims }] = await Promise.all([
    apps.listNamespacedStatefulSet({ namespace }),
    core.listNamespacedPersistentVolumeClaim({ namespace }),
  ]);
  // The labels also identify the brokers of pools, and those of another stack with other names.
  const isOfBrokers = (object: KubernetesObject): boolean =>
    belongsToNodes(object) && object.metadata?.labels?.["app"] === "kafka";
  const brokerSets = sets.filter((set) => set.metadata?.name === names.brokers || isOfBrokers(set));
  const ownNames = [names.brokers, ...listBrokerSets(settings).map(({ statefulSet }) => statefulSet)];
  const isOwn = ({ metadata }: KubernetesObject): boolean =>
    ownNames.includes(metadata?.name ?? "") && (metadata?.labels?.[ENVIRONMENT_LABEL] ?? environment) === environment;
  if (brokerSets.some(isOwn))
    throw new Error(
      `Namespace ${namespace} already has brokers. To restore their metadata, run: ${commandLine(`backup restore ${stackArguments}`)}`,
    );
  if (brokerSets[0])
    throw new Error(
      `Namespace ${namespace} already has brokers of another stack (StatefulSet ${brokerSets[0].metadata?.name}). Select another cluster with --context, or set namespace.name to an unused namespace.`,
    );
  if (claims.some(({ metadata }) => metadata?.name?.startsWith(`data-${names.brokers}-`)))
    throw new Error(
      `Namespace ${namespace} still has the brokers' volumes. To recover from the bucket, delete these volumes first. To keep their records, run: ${commandLine(`up ${stackArguments}`)}`,
    );
}

interface RecoveryContext {
  readonly stack: string;
  readonly engine: EngineOptions;
  readonly access: KubeconfigSource;
  readonly namespace: string;
  readonly state: RecoveryState;
  readonly say: (text: string) => void;
  readonly backup: string | undefined;
  /** Whether the cluster may already contain restored data. */
  readonly hasRestored: boolean;
  readonly up: typeof deployWithout;
}

interface StepResult {
  /** The ID of the backup being restored, once it has been chosen. */
  readonly backup: string | undefined;
  /** These warnings are repeated at the end of the recovery, because they are easy to miss in the long log. */
  readonly warnings: readonly string[];
}

async function runRecoveryStep(step: RecoveryStep, recovery: RecoveryContext): Promise<StepResult> {
  if (step.kind === "up") {
    await recovery.up(step.without, recovery);
    return { backup: recovery.backup, warnings: [] };
  }
  const backup = recovery.backup ?? (await findLastBackupBeforeLoss(recovery));
  if (step.kind === "metadata") {
    await runCommandOrThrow("restore", [backup, "--yes"], recovery);
    return { backup, warnings: [] };
  }
  const { topic } = step;
  const args = ["--topic", topic, "--to", topic, "--backup", backup, "--yes"];
  const { log } = await runCommandOrThrow("restore-records", args, recovery);
  const warnings = log.split("\n").flatMap((line) => (line.startsWith("! ") ? [`! ${topic}: ${line.slice(2)}`] : []));
  return { backup, warnings };
}

/** The stack file may have been edited since the recovery began, and nobody confirms the plans of its deployments. */
export function assertKeepsRestoredData(plan: OperationResult): void {
  const { lostData } = losses(plan);
  if (lostData.length === 0) return;
  const advice =
    "Undo that change in the stack file and run the same command again. Deploy the change after the recovery.";
  throw new Error(
    ["The next step of the recovery would delete data:", ...lostData.map((line) => `  ${line}`), advice].join("\n"),
  );
}

/** Deploys the stack with some components disabled, using a temporary copy of the stack file. */
async function deployWithout(
  without: readonly string[],
  { stack, engine, hasRestored }: Pick<RecoveryContext, "stack" | "engine" | "hasRestored">,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-recover-"));
  const progress = startProgressDisplay(process.stderr, openStepDurationCache(stack));
  try {
    const configFile = join(folder, `Pulumi.${basename(stack)}.yaml`);
    const { text } = decodeYamlBytes(readFileSync(requireStackFile(stack, engine.configFile)));
    if (without.length > 0) writeFileSync(configFile, disableComponentsInYaml(text, without));
    const options = {
      ...engine,
      ...(without.length > 0 ? { configFile } : {}),
      refresh: true,
      whilePaused: true,
      now: true,
      ...(hasRestored && { checkPlan: assertKeepsRestoredData }),
    };
    await withGracefulStop((signal) => operations.up(stack, { ...options, signal, onEvent: progress.onEvent }));
  } finally {
    progress.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Returns the newest backup of the lost cluster. Later backups are skipped, because the new cluster is also backed up
 * while it is empty.
 * @throws Error if the newest backups may come from an earlier deployment into the empty cluster
 */
async function findLastBackupBeforeLoss(recovery: RecoveryContext): Promise<string> {
  const { log } = await runCommandOrThrow("backup-list", [], recovery);
  const parseId = (line: string) => line.split("  ")[0] ?? "";
  const [found, ...older] = log
    .split("\n")
    .filter((line) => isBackupId(parseId(line)) && parseBackupIdTime(parseId(line)) < recovery.state.begun);
  if (found === undefined)
    throw new Error(
      `Found no backup from before this recovery. Check that backup.bucket and backup.prefix are the same as in the lost cluster.\n${log}`,
    );
  const olderClusterBackup = older.find((line) => line.endsWith(PREVIOUS_CLUSTER_SUFFIX));
  if (olderClusterBackup !== undefined)
    throw new Error(
      `Found backups of two clusters from before this recovery, expected one cluster:\n${found}\n${olderClusterBackup}\n` +
        `If you deployed an empty cluster after the loss, the newer backup is of that cluster, so add --backup ${parseId(olderClusterBackup)}. ` +
        `Otherwise add --backup ${parseId(found)}. The recovery then continues from this step.`,
    );
  return parseId(found);
}

async function runCommandOrThrow(name: string, args: readonly string[], { access, namespace, say }: RecoveryContext) {
  const changes = args.includes("--yes");
  const result = await runBackupCommandInPod(access, { namespace, role: name, args, changes, say });
  if (!result.succeeded)
    throw new Error(
      `${result.log}\nFix the cause and run the same command again. The recovery continues from this step.`,
    );
  if (changes) say(result.log);
  return result;
}
