#!/usr/bin/env node
/**
 * `npm run backup`: makes, shows and restores backups of a platform's metadata and of chosen records. The work is done by a pod in the
 * cluster, like that of the nightly CronJob, so that neither brokers nor bucket have to be reached from here.
 */
import { Command, InvalidArgumentError, Option } from "commander";
import { spanOf } from "../../components/backup/archive/day.ts";
import { isId } from "../../components/backup/metadata/format.ts";
import { runBackupRole } from "../backup/backupRole.ts";
import { scheduledPodsOf } from "../cluster/cluster.ts";
import { runProgram, say } from "./arguments.ts";
import { announcedPlatform, type Platform, type PlatformFlags, withPlatformFlags } from "./clusterFlags.ts";
import type { TargetFlags } from "./stackTarget.ts";

interface Flags extends PlatformFlags {
  readonly only?: string;
  readonly yes?: true;
}
interface Records {
  readonly topic?: string;
  readonly date?: string;
  readonly to?: string;
  readonly zone?: string;
  readonly id?: string;
}

async function runRole(role: string, args: readonly string[], flags: Flags, platform?: Platform): Promise<void> {
  const { access, namespace } = platform ?? (await announcedPlatform(flags));
  const { yes: changes = false } = flags;
  const ended = await runBackupRole(access, { namespace, role, args, changes, say });
  process.stdout.write(`${ended.log}\n`);
  if (role === "backup-show" && ended.succeeded && !hasBeginning(ended.log))
    say(
      "The beginning is missing, as nodes keep the end of a log alone: `--only` with one kind after another shows all.",
    );
  if (ended.tooLong) say("The same command goes on where this one was stopped.");
  process.exitCode = ended.succeeded ? process.exitCode : (ended.exitCode ?? 1);
}

/** Whether there is the line that `show` begins with. */
const hasBeginning = (log: string): boolean =>
  log.split("\n").some((line) => line.startsWith("partition ") || isId(line.split("  ")[0] ?? ""));

/** A backup, and what came to archived topics since the last run. */
async function backUp(flags: Flags): Promise<void> {
  const platform = await announcedPlatform(flags);
  await runRole("backup", [], flags, platform);
  const archives = await scheduledPodsOf(platform.access, platform.namespace, "archive");
  if (archives.length > 0) await runRole("archive", [], flags, platform);
}

/** Restores a sample of each archived topic now. */
async function drill(flags: Flags): Promise<void> {
  const platform = await announcedPlatform(flags);
  const { access, namespace } = platform;
  if ((await scheduledPodsOf(access, namespace, "drill")).length === 0)
    throw new Error(
      `Namespace ${namespace} has no CronJob for drills: name the topics to archive in backup.topics, and leave backup.drill.enabled on.`,
    );
  await runRole("drill", [], flags, platform);
}

const program = new Command("backup")
  .description("Back up and restore topics, ACLs, quotas, committed offsets, schemas and the records of chosen topics.")
  .showHelpAfterError()
  .exitOverride();

const verb = (name: string, text: string): Command => withPlatformFlags(program.command(name).description(text));

/** A verb that is about one backup. */
function verbOfOne(name: string, text: string, role: string): Command {
  return verb(name, text)
    .argument("[id]", "id of a backup, as `list` prints it; default: the newest")
    .option("--only <kinds>", "only these kinds, of topics,acls,quotas,users,groups,schemas")
    .action((id: string | undefined, flags: Flags) => runRole(role, chosen(id, flags), flags));
}

/** Parser of an option that takes a backup's id; `latest` would be one of the new cluster. */
function backupId(text: string): string {
  if (!isId(text)) throw new InvalidArgumentError("Expected the id of a backup, as `npm run backup -- list` has it.");
  return text;
}

const chosen = (id: string | undefined, { only, yes }: Flags): string[] => [
  ...(id === undefined ? [] : [id]),
  ...(only === undefined ? [] : ["--only", only]),
  ...(yes ? ["--yes"] : []),
];

verb("now", "Make a backup, and archive records that came since the last run.").action(backUp);
verb("list", "List backups, the newest first, and topics whose records are archived.").action((flags: Flags) =>
  runRole("backup-list", [], flags),
);
verb("drill", "Restore a sample of each archived topic, compare it, and delete it again.").action(drill);
verbOfOne("show", "Print what a backup holds, or which records of a topic are archived.", "backup-show");
verbOfOne("diff", "Say how the cluster differs from a backup; exit code 2 when it does.", "backup-diff");
verbOfOne(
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
  .action(async (backup: string | undefined, flags: Flags & Records) => {
    const { topic, to, date, zone, id } = flags;
    const given = Object.entries({ topic, to, date, zone, id }).flatMap(([key, value]) =>
      value === undefined ? [] : [`--${key}`, value],
    );
    if (given.length === 0) return runRole("restore", chosen(backup, flags), flags);
    if (topic === undefined || to === undefined || backup !== undefined || flags.only !== undefined)
      return program.error("records are restored by --topic and --to, without a backup's id or --only");
    // Says at once what is wrong with them.
    if (date !== undefined) spanOf(date, zone ?? "UTC");
    return runRole("restore-records", [...given, ...(flags.yes ? ["--yes"] : [])], flags);
  });

program
  .command("recover")
  .description("Rebuild a platform whose cluster is lost, in an empty cluster, from its stack file and its bucket.")
  .argument("<stack>", "name of the stack")
  .option("--yes", "recover; without it the steps are only shown")
  .option("--backup <id>", "the backup to restore; default: the newest one of the lost cluster", backupId)
  .option("--kubeconfig <path>", "as for `npm run deploy`: what `npm start -- --kubeconfig` brought up on that cluster")
  .option("--context <name>", "context of that kubeconfig; default its current one")
  .addOption(new Option("--local", "the cluster of `npm start` on this machine").conflicts("kubeconfig"))
  .action(
    async (
      stack: string,
      { yes, backup, ...flags }: TargetFlags & { readonly yes?: true; readonly backup?: string },
    ) => {
      const { recover } = await import("../backup/recover.ts");
      const { stackTarget } = await import("./stackTarget.ts");
      const engine = { ...(await stackTarget(stack, flags, say)), create: true };
      await recover(stack, engine, { yes: yes === true, say, backup });
    },
  );

await runProgram(program);
