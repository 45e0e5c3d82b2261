/** `npm run backup -- recover`: a platform whose cluster is lost, back from its stack file and its bucket. */
import "../engine/lightSdk.ts";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { missingKey } from "../../components/backup/location.ts";
import { FORMER_CLUSTER, isId, timeOf } from "../../components/backup/metadata/format.ts";
import type { Settings } from "../../components/settings.ts";
import { apiServer } from "../../stacks/apiServer/client.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { decodeYaml } from "../../stacks/settings/files/engineYaml.ts";
import { stackAccess } from "../cluster/stackAccess.ts";
import { failingParts, waitingText } from "../cluster/waitingParts.ts";
import { type EngineOptions, settingsFile } from "../engine/engine.ts";
import { StackNotFoundError } from "../engine/errors.ts";
import * as operations from "../engine/operations.ts";
import { stepTimes } from "../engine/stepTimes.ts";
import { uninterrupted } from "../engine/uninterrupted.ts";
import { liveProgress } from "../plan/liveProgress.ts";
import { withoutParts } from "../start/leftOut.ts";
import { runBackupRole } from "./backupRole.ts";
import { ensureNamespace, keysToStore, storeKeys } from "./bucketKeys.ts";
import { endRecovery, type RecoveryNote, readRecovery, writeRecovery } from "./recoveryNote.ts";
import { type RecoveryStep, recoverySteps, stepText } from "./recoverySteps.ts";

export interface RecoverOptions {
  /** Whether it is done, or only shown. */
  readonly yes: boolean;
  readonly say: (text: string) => void;
  /** Id of the backup that is restored. Default: the newest one of before. */
  readonly backup?: string | undefined;
  /** Where the keys to the bucket are. Default: the process's own. */
  readonly env?: NodeJS.ProcessEnv;
  /** Brings the stack up without some parts; for tests. */
  readonly up?: typeof bringUp;
}

/**
 * Shows the steps, and takes those that are not done yet. Nothing is changed before all is known that can be known.
 *
 * @param engine - how the stack's state is reached; with `create` a state that was lost is made anew
 * @throws Error that says what is in the way
 */
export async function recover(
  stack: string,
  engine: EngineOptions,
  { yes, say, backup, env = process.env, up = bringUp }: RecoverOptions,
): Promise<void> {
  const { access, settings } = stackAccess(stack, engine);
  const namespace = settings.namespace.name;
  await checkBackup(stack, settings, engine);
  const former = await readRecovery(access, namespace);
  if (former === undefined) await checkEmpty(access, settings);
  const { secret } = settings.backup;
  const place = secret === null ? undefined : { namespace, secret };
  const keys = place && (await keysToStore(access, place, env));

  const steps = recoverySteps(settings);
  const note = noteOf(former, backup);
  const left = steps.filter((step) => !note.done.includes(stepText(step)));
  if (keys) say(`+ Secret ${place.secret} in namespace ${namespace}, with the keys of the environment`);
  for (const step of steps) say(`${left.includes(step) ? "+" : "  done:"} ${stepText(step)}`);
  if (!yes) {
    say(`plan: ${left.length} steps; nothing was changed. Again with --yes takes them`);
    return;
  }

  const begin = Date.now();
  await ensureNamespace(access, namespace);
  if (keys) await storeKeys(access, place, keys);
  await writeRecovery(access, namespace, note);
  const done = [...note.done];
  const warnings = [...(note.warnings ?? [])];
  let chosen = note.backup;
  for (const step of left) {
    const since = Date.now();
    const taken = await takeStep(step, { stack, engine, access, namespace, note, say, backup: chosen, up });
    chosen = taken.backup;
    warnings.push(...taken.warnings);
    done.push(stepText(step));
    await writeRecovery(access, namespace, { ...note, done, backup: chosen, warnings });
    say(`done in ${seconds(since)}: ${stepText(step)}`);
  }
  await endRecovery(access, namespace);
  const waiting = waitingText(await failingParts(stack, engine));
  for (const warning of warnings) say(warning);
  say(`recovered in ${seconds(begin)}: applications can start${waiting}`);
}

/** @throws Error where topics and offsets came from another backup */
function noteOf(former: RecoveryNote | undefined, backup: string | undefined): RecoveryNote {
  const { begun, done, backup: chosen = backup, warnings = [] } = former ?? { begun: Date.now(), done: [] };
  if (backup !== undefined && backup !== chosen && done.includes(stepText({ kind: "metadata" })))
    throw new Error(
      `Found --backup ${backup}, expected ${chosen}, whose topics and offsets are restored. Run the same command without --backup; to begin anew with another backup, delete the namespace first.`,
    );
  return { begun, done, backup: backup ?? chosen, warnings };
}

const seconds = (since: number): string => `${Math.round((Date.now() - since) / 1000)} s`;

async function checkBackup(stack: string, { backup }: Settings, engine: EngineOptions): Promise<void> {
  const missing = missingKey(backup);
  if (!backup.enabled) throw new Error(`Stack "${stack}" has no backups: backup.enabled is false.`);
  if (missing) throw new Error(`Set backup.${missing.key}: expected ${missing.expected}.`);
  if (backup.bucket !== null) return;
  const known = await operations.outputs(stack, { ...engine, create: false }).catch((error: unknown) => {
    if (error instanceof StackNotFoundError) return {};
    throw error;
  });
  if (!("backups" in known))
    throw new Error(
      "The stack's state is lost, and with it the name of the bucket that it created: set backup.bucket.",
    );
}

/** What is there would be taken apart, or have other records than the archive. */
async function checkEmpty(access: ClusterAccess, { namespace: { name: namespace }, names }: Settings): Promise<void> {
  const { apps, core } = apiServer(access);
  const [{ items: sets }, { items: claims }] = await Promise.all([
    apps.listNamespacedStatefulSet({ namespace }),
    core.listNamespacedPersistentVolumeClaim({ namespace }),
  ]);
  if (sets.some(({ metadata }) => metadata?.name === names.brokers))
    throw new Error(
      `Namespace ${namespace} has brokers already: \`npm run backup -- restore\` brings back what they lack.`,
    );
  if (claims.some(({ metadata }) => metadata?.name?.startsWith(`data-${names.brokers}-`)))
    throw new Error(
      `Namespace ${namespace} has volumes of brokers: \`npm run deploy -- up\` opens them with their records. To recover from the bucket, delete them first.`,
    );
}

interface Recovery {
  readonly stack: string;
  readonly engine: EngineOptions;
  readonly access: ClusterAccess;
  readonly namespace: string;
  readonly note: RecoveryNote;
  readonly say: (text: string) => void;
  readonly backup: string | undefined;
  readonly up: typeof bringUp;
}

interface Taken {
  /** The one that is restored, once it is chosen. */
  readonly backup: string | undefined;
  /** Repeated at the end of the recovery, as a large log lies in between. */
  readonly warnings: readonly string[];
}

async function takeStep(step: RecoveryStep, recovery: Recovery): Promise<Taken> {
  if (step.kind === "up") {
    await recovery.up(step.without, recovery);
    return { backup: recovery.backup, warnings: [] };
  }
  const backup = recovery.backup ?? (await backupOfBefore(recovery));
  if (step.kind === "metadata") {
    await role("restore", [backup, "--yes"], recovery);
    return { backup, warnings: [] };
  }
  const { topic } = step;
  const args = ["--topic", topic, "--to", topic, "--backup", backup, "--yes"];
  const { log } = await role("restore-records", args, recovery);
  const warnings = log.split("\n").flatMap((line) => (line.startsWith("! ") ? [`! ${topic}: ${line.slice(2)}`] : []));
  return { backup, warnings };
}

/** An `up` of the stack without some parts, by a copy of its file. */
async function bringUp(
  without: readonly string[],
  { stack, engine }: Pick<Recovery, "stack" | "engine">,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-recover-"));
  const progress = liveProgress(process.stderr, stepTimes(stack));
  try {
    const configFile = join(folder, `Pulumi.${basename(stack)}.yaml`);
    const { text } = decodeYaml(readFileSync(settingsFile(stack, engine.configFile)));
    if (without.length > 0) writeFileSync(configFile, withoutParts(text, without));
    const options = { ...engine, ...(without.length > 0 ? { configFile } : {}), refresh: true };
    await uninterrupted((signal) => operations.up(stack, { ...options, signal, onEvent: progress.onEvent }));
  } finally {
    progress.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * The newest one of the lost cluster: the new one makes some as well, before it has anything.
 * @throws Error where an `up` into the empty cluster may have made the newest ones of before, too
 */
async function backupOfBefore(recovery: Recovery): Promise<string> {
  const { log } = await role("backup-list", [], recovery);
  const idOf = (line: string) => line.split("  ")[0] ?? "";
  const [found, ...older] = log
    .split("\n")
    .filter((line) => isId(idOf(line)) && timeOf(idOf(line)) < recovery.note.begun);
  if (found === undefined)
    throw new Error(
      `Found no backup of before this recovery: check backup.bucket and backup.prefix against the former cluster's.\n${log}`,
    );
  const former = older.find((line) => line.endsWith(FORMER_CLUSTER));
  if (former !== undefined)
    throw new Error(
      `Found backups of two clusters from before this recovery, expected one cluster:\n${found}\n${former}\nRun the same command with --backup ${idOf(former)} if an \`up\` into the empty cluster made the first one, else with --backup ${idOf(found)}. It continues here.`,
    );
  return idOf(found);
}

async function role(name: string, args: readonly string[], { access, namespace, say }: Recovery) {
  const changes = args.includes("--yes");
  const ended = await runBackupRole(access, { namespace, role: name, args, changes, say });
  if (!ended.succeeded) throw new Error(`${ended.log}\nThe same command continues here once that is put right.`);
  if (changes) say(ended.log);
  return ended;
}
