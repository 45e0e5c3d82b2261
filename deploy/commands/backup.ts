#!/usr/bin/env node
/**
 * Implements `npm run backup`, which creates, shows and restores backups of a platform's metadata and selected records.
 * A copy of the nightly CronJob's pod does the work, so this machine does not need access to the brokers or the bucket.
 */
import { Command, InvalidArgumentError, Option } from "commander";
import { calendarDaySpan } from "../../components/backup/job/archive/day.ts";
import { isBackupId } from "../../components/backup/job/metadata/format.ts";
import { runBackupCommandInPod } from "../backup/backupPod.ts";
import { listCronJobPodSpecs } from "../cluster/cluster.ts";
import { printStderr, runCliProgram } from "./arguments.ts";
import { addPlatformFlags, type NamespaceTarget, type PlatformFlags, resolveAndPrintTarget } from "./clusterFlags.ts";
import type { EngineTargetFlags } from "./stackTarget.ts";

interface Flags extends PlatformFlags {
  readonly only?: string;
  readonly yes?: true;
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
  const { access, namespace } = platform ?? (await resolveAndPrintTarget(flags));
  const { yes: changes = false } = flags;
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
async function backUp(flags: Flags): Promise<void> {
  const platform = await resolveAndPrintTarget(flags);
  await runAndPrint("backup", [], flags, platform);
  const archives = await listCronJobPodSpecs(platform.access, platform.namespace, "archive");
  if (archives.length > 0) await runAndPrint("archive", [], flags, platform);
}

/** Restores a sample of each archived topic now. */
async function drill(flags: Flags): Promise<void> {
  const platform = await resolveAndPrintTarget(flags);
  const { access, namespace } = platform;
  if ((await listCronJobPodSpecs(access, namespace, "drill")).length === 0)
    throw new Error(
      `Namespace ${namespace} has no CronJob for drills: name the topics to archive in backup.topics, and leave backup.drill.enabled on.`,
    );
  await runAndPrint("drill", [], flags, platform);
}

const program = new Command("backup")
  .description("Back up and restore topics, ACLs, quotas, committed offsets, schemas and the records of chosen topics.")
  .showHelpAfterError()
  .exitOverride();

const addSubcommand = (name: string, text: string): Command =>
  addPlatformFlags(program.command(name).description(text));

/** Adds a subcommand that operates on a single backup. */
function addSingleBackupSubcommand(name: string, text: string, role: string): Command {
  return addSubcommand(name, text)
    .argument("[id]", "id of a backup, as `list` prints it; default: the newest")
    .option("--only <kinds>", "only these kinds, of topics,acls,quotas,users,groups,schemas")
    .action((id: string | undefined, flags: Flags) => runAndPrint(role, selectionArgs(id, flags), flags));
}

/**
 * Parses an option's value as a backup ID. `latest` is not accepted, because it would select a backup of the new
 * cluster.
 */
function parseBackupId(text: string): string {
  if (!isBackupId(text))
    throw new InvalidArgumentError("Expected the id of a backup, as `npm run backup -- list` has it.");
  return text;
}

const selectionArgs = (id: string | undefined, { only, yes }: Flags): string[] => [
  ...(id === undefined ? [] : [id]),
  ...(only === undefined ? [] : ["--only", only]),
  ...(yes ? ["--yes"] : []),
];

addSubcommand("now", "Make a backup, and archive records that came since the last run.").action(backUp);
addSubcommand("list", "List backups, the newest first, and topics whose records are archived.").action((flags: Flags) =>
  runAndPrint("backup-list", [], flags),
);
addSubcommand("drill", "Restore a sample of each archived topic, compare it, and delete it again.").action(drill);
addSingleBackupSubcommand(
  "show",
  "Print what a backup holds, or which records of a topic are archived.",
  "backup-show",
);
addSingleBackupSubcommand(
  "diff",
  "Say how the cluster differs from a backup; exit code 2 when it does.",
  "backup-diff",
);
addSingleBackupSubcommand(
  "restore",
  "Show what a restore of a backup, or of a topic's records, would change; with --yes, restore.",
  "restore",
)
  .option("--topic <name>", "restore the records of this archived topic into the topic --to")
  .option("--to <name>", "target topic for the records: a new or an empty one")
  .option("--date <date>", "only records with a timestamp of this day, such as 2024-01-31")
  .option("--zone <name>", "time zone of that day, such as Europe/Berlin; default UTC")
  .option("--id <id>", "topic id, where the archive has several topics of that name")
  .option("--yes", "restore; without it nothing is changed")
  .action(async (backup: string | undefined, flags: Flags & RecordRestoreFlags) => {
    const { topic, to, date, zone, id } = flags;
    const recordArgs = Object.entries({ topic, to, date, zone, id }).flatMap(([key, value]) =>
      value === undefined ? [] : [`--${key}`, value],
    );
    if (recordArgs.length === 0) return runAndPrint("restore", selectionArgs(backup, flags), flags);
    if (topic === undefined || to === undefined || backup !== undefined || flags.only !== undefined)
      return program.error("records are restored by --topic and --to, without a backup's id or --only");
    // Validates the date and time zone before a pod is started.
    if (date !== undefined) calendarDaySpan(date, zone ?? "UTC");
    return runAndPrint("restore-records", [...recordArgs, ...(flags.yes ? ["--yes"] : [])], flags);
  });

program
  .command("recover")
  .description("Rebuild a platform whose cluster is lost, in an empty cluster, from its stack file and its bucket.")
  .argument("<stack>", "name of the stack")
  .option("--yes", "recover; without it the steps are only shown")
  .option("--backup <id>", "the backup to restore; default: the newest one of the lost cluster", parseBackupId)
  .option("--kubeconfig <path>", "as for `npm run deploy`: what `npm start -- --kubeconfig` brought up on that cluster")
  .option("--context <name>", "context of that kubeconfig; default its current one")
  .addOption(new Option("--local", "the cluster of `npm start` on this machine").conflicts("kubeconfig"))
  .action(
    async (
      stack: string,
      { yes, backup, ...flags }: EngineTargetFlags & { readonly yes?: true; readonly backup?: string },
    ) => {
      const { recoverPlatform } = await import("../backup/recover.ts");
      const { resolveEngineOptions } = await import("./stackTarget.ts");
      const engine = { ...(await resolveEngineOptions(stack, flags, printStderr)), create: true };
      await recoverPlatform(stack, engine, { yes: yes === true, say: printStderr, backup });
    },
  );

await runCliProgram(program);
