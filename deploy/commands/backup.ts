/**
 * Implements the `backup` commands. A copy of the nightly CronJob's pod does the work, so this machine does not need
 * access to the brokers or the bucket.
 */
import { calendarDaySpan } from "../../components/backup/job/archive/day.ts";
import { isBackupId } from "../../components/backup/job/metadata/format.ts";
import { runBackupCommandInPod } from "../backup/backupPod.ts";
import { UsageError } from "../cli/definition.ts";
import { listCronJobPodSpecs } from "../cluster/cluster.ts";
import { printStderr } from "./output.ts";
import { type NamespaceTarget, type PlatformFlags, resolvePlatform, type StackInput } from "./target/cluster.ts";

interface Flags extends PlatformFlags {
  readonly only?: string;
  readonly yes?: boolean;
  readonly dryRun?: boolean;
  readonly backup?: string;
}
interface RecordRestoreFlags {
  readonly topic?: string;
  readonly date?: string;
  readonly to?: string;
  readonly zone?: string;
  readonly id?: string;
}

async function runAndPrint(
  role: string,
  args: readonly string[],
  flags: Flags,
  platform?: NamespaceTarget,
): Promise<void> {
  const { access, namespace } = platform ?? (await resolvePlatform(flags));
  const changes = args.includes("--yes");
  const result = await runBackupCommandInPod(access, { namespace, role, args, changes, say: printStderr });
  process.stdout.write(`${result.log}\n`);
  if (role === "backup-show" && result.succeeded && !isLogComplete(result.log))
    printStderr(
      "The beginning is missing, as nodes keep the end of a log alone: `--only` with one kind after another shows all.",
    );
  if (result.tooLong) printStderr("The same command goes on where this one was stopped.");
  process.exitCode = result.succeeded ? process.exitCode : (result.exitCode ?? 1);
}

/** Checks whether the log contains the first line that `show` prints. */
const isLogComplete = (log: string): boolean =>
  log.split("\n").some((line) => line.startsWith("partition ") || isBackupId(line.split("  ")[0] ?? ""));

/** Creates a backup, then archives the records that have arrived since the last run. */
export async function runBackupCreate(flags: Flags): Promise<void> {
  const platform = await resolvePlatform(flags);
  await runAndPrint("backup", [], flags, platform);
  const archives = await listCronJobPodSpecs(platform.access, platform.namespace, "archive");
  if (archives.length > 0) await runAndPrint("archive", [], flags, platform);
}

/** Restores a sample of each archived topic now. */
export async function runBackupDrill(flags: Flags): Promise<void> {
  const platform = await resolvePlatform(flags);
  const { access, namespace } = platform;
  if ((await listCronJobPodSpecs(access, namespace, "drill")).length === 0)
    throw new Error(
      `Namespace ${namespace} has no CronJob for drills: name the topics to archive in backup.topics, and leave backup.drill.enabled on.`,
    );
  await runAndPrint("drill", [], flags, platform);
}

const confirmationArgs = ({ yes, dryRun }: Flags): string[] => (yes && !dryRun ? ["--yes"] : []);

const selectionArgs = ({ backup, only }: Flags): string[] => [
  ...(backup === undefined ? [] : [backup]),
  ...(only === undefined ? [] : ["--only", only]),
];

export const runBackupList = (flags: Flags): Promise<void> => runAndPrint("backup-list", [], flags);

export const runBackupShow = (flags: Flags): Promise<void> => runAndPrint("backup-show", selectionArgs(flags), flags);

export const runBackupDiff = (flags: Flags): Promise<void> => runAndPrint("backup-diff", selectionArgs(flags), flags);

export function runBackupRestore(flags: Flags & RecordRestoreFlags): Promise<void> {
  const { topic, to, date, zone, id } = flags;
  const recordArgs = Object.entries({ topic, to, date, zone, id }).flatMap(([key, value]) =>
    value === undefined ? [] : [`--${key}`, value],
  );
  if (recordArgs.length === 0)
    return runAndPrint("restore", [...selectionArgs(flags), ...confirmationArgs(flags)], flags);
  if (topic === undefined || to === undefined || selectionArgs(flags).length > 0)
    throw new UsageError("records are restored with --topic and --to, without a backup's id or --only.");
  // Validates the date and time zone before a pod is started.
  if (date !== undefined) calendarDaySpan(date, zone ?? "UTC");
  return runAndPrint("restore-records", [...recordArgs, ...confirmationArgs(flags)], flags);
}

export async function runBackupRecover(input: Flags & StackInput): Promise<void> {
  const { stack, backup } = input;
  const { recoverPlatform } = await import("../backup/recover.ts");
  const { engine } = await (await import("./target/engine.ts")).resolveEngineTarget(stack, input);
  const yes = confirmationArgs(input).length > 0;
  await recoverPlatform(stack, { ...engine, create: true }, { yes, say: printStderr, backup });
}
