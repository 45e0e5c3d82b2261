/** The commands for backups. */
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { Argument, InvalidArgumentError, Option } from "commander";
import { isBackupId } from "../../components/backup/job/metadata/format.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import type { CommandDefinition, CommandGroup, StackArgument } from "../parser/definition.ts";
import { CLUSTER_OPTIONS, CONFIRMATION_OPTIONS, JSON_OPTION, NAMESPACE_OPTION } from "../parser/options.ts";

export const STACK_OR_NAMESPACE: StackArgument = { alternatives: ["--namespace"] };
export const PLATFORM_OPTIONS = [JSON_OPTION, ...CLUSTER_OPTIONS, NAMESPACE_OPTION];

const actions = () => import("../commands/backup.ts");
const COMMON = { stack: STACK_OR_NAMESPACE, page: "backup.md", released: "withoutStackOperand" } as const;

/** In the released form of these commands, a single operand is a backup or a topic. */
const FOR_ONE_BACKUP = {
  ...COMMON,
  stack: {
    ...STACK_OR_NAMESPACE,
    isFirstOperand: ([word = ""]: readonly string[]) => existsSync(join(PROJECT_ROOT, `Pulumi.${basename(word)}.yaml`)),
  },
  arguments: [new Argument("[backup]", "a backup id from `backup list` (default: the newest backup)")],
};
/** These commands take no topic, so a misspelt stack is reported as such instead of selecting the default namespace. */
const STACK_OR_BACKUP_ID: StackArgument = {
  ...STACK_OR_NAMESPACE,
  isFirstOperand: ([word = ""]) => word !== "latest" && !isBackupId(word),
};
const ONLY_OPTION = new Option(
  "--only <kinds>",
  "include only these comma-separated kinds (topics, acls, quotas, users, groups, schemas)",
);

const create: CommandDefinition = {
  name: "create",
  summary: "Create a backup, and archive the records that arrived since the last run",
  stack: STACK_OR_NAMESPACE,
  options: PLATFORM_OPTIONS,
  examples: ["backup create shop"],
  page: "backup.md",
  load: async () => (await actions()).runBackupCreate,
};

const list: CommandDefinition = {
  ...COMMON,
  name: "list",
  summary: "List the backups and the archived topics",
  options: PLATFORM_OPTIONS,
  examples: ["backup list shop"],
  load: async () => (await actions()).runBackupList,
};

const show: CommandDefinition = {
  ...FOR_ONE_BACKUP,
  name: "show",
  summary: "Show the contents of a backup",
  details:
    "If you pass the name of an archived topic instead of a backup id, the command lists the topic's archived records.",
  options: [ONLY_OPTION, ...PLATFORM_OPTIONS],
  examples: ["backup show shop --only topics,acls"],
  load: async () => (await actions()).runBackupShow,
};

const diff: CommandDefinition = {
  ...FOR_ONE_BACKUP,
  name: "diff",
  stack: STACK_OR_BACKUP_ID,
  summary: "Compare the cluster with a backup",
  details: "The command exits with 4 if the cluster differs from the backup.",
  options: [ONLY_OPTION, ...PLATFORM_OPTIONS],
  examples: ["backup diff shop"],
  load: async () => (await actions()).runBackupDiff,
};

const restore: CommandDefinition = {
  ...FOR_ONE_BACKUP,
  name: "restore",
  stack: STACK_OR_BACKUP_ID,
  summary: "Restore a backup, or the records of an archived topic",
  details:
    "The command shows its plan and asks for confirmation. It never deletes a topic or a record, " +
    "but it resets configs, quotas and the offsets of idle consumer groups to the backup's values.",
  options: [
    ONLY_OPTION,
    new Option("--topic <name>", "restore the records of this archived topic"),
    new Option("--to <name>", "the topic to restore the records into, which must be new or empty"),
    new Option("--date <date>", "restore only the records of this day, such as 2027-01-31"),
    new Option("--zone <name>", "the time zone of --date, such as Europe/Berlin (default: UTC)"),
    new Option("--id <id>", "the topic id, if the archive has several topics with that name"),
    ...CONFIRMATION_OPTIONS,
    ...PLATFORM_OPTIONS,
  ],
  examples: ["backup restore shop --only acls", "backup restore shop --topic orders --to orders-restored"],
  page: "backup-restore.md",
  load: async () => (await actions()).runBackupRestore,
};

const drill: CommandDefinition = {
  ...COMMON,
  name: "drill",
  summary: "Test the archive by restoring a sample of each archived topic",
  details: "The drill compares the sample with the original records, and then deletes the sample.",
  options: PLATFORM_OPTIONS,
  examples: ["backup drill shop"],
  page: "backup.md#archive-records",
  load: async () => (await actions()).runBackupDrill,
};

/** `latest` is not accepted, because it would select a backup of the new cluster. */
function parseBackupId(text: string): string {
  if (isBackupId(text)) return text;
  throw new InvalidArgumentError("Expected a backup id, as `backup list` prints it.");
}

const recover: CommandDefinition = {
  name: "recover",
  summary: "Rebuild a lost platform in an empty cluster",
  details:
    "The recovery needs only the stack file and the bucket. The command never asks for confirmation. Without --yes, it shows the steps and changes nothing.",
  stack: {},
  options: [
    new Option("--backup <id>", "the backup to restore (default: the lost cluster's newest backup)").argParser(
      parseBackupId,
    ),
    ...CONFIRMATION_OPTIONS,
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: ["backup recover shop", "backup recover shop --yes"],
  page: "backup-recovery.md",
  released: "always",
  load: async () => (await actions()).runBackupRecover,
};

export const BACKUP: CommandGroup = {
  name: "backup",
  summary: "Create, compare and restore backups",
  details: "Backups contain topics, ACLs, quotas, committed offsets, schemas and the records of selected topics.",
  commands: [
    create,
    list,
    show,
    diff,
    restore,
    drill,
    recover,
    { ...create, name: "now", replacedBy: "backup create" },
  ],
};
