/** The agent commands behind the `backup` command and the backup CronJobs. */

import { type Command, InvalidArgumentError, Option } from "commander";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import { defineCliCommand } from "../../shared/runtime/agentCommand.ts";
import { type ConfirmedEffectsOption, confirmedEffectsFlag } from "../../shared/runtime/confirmedEffects.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import { parseDurationFlag } from "../../shared/runtime/flags.ts";
import {
  BACKUP_REASONS,
  type BackupReason,
  isBackupId,
  METADATA_KIND_BY_CLI_NAME,
  METADATA_KINDS,
  type MetadataKind,
} from "./metadata/format.ts";
import {
  addBucketAndRegistryFlags,
  addBucketFlags,
  BACKUP_COMMAND_TIMEOUT_MS,
  type BackupConnectionFlags,
  openBackupStore,
  openRegistryIfPresent,
} from "./variables.ts";

export * from "./archiveJob.ts";

const KIND_LIST = Object.keys(METADATA_KIND_BY_CLI_NAME).join(",");
/** The longest time that a first deployment waits for the bucket, which it does not need yet. */
const BUCKET_CHECK_TIMEOUT_MS = 10_000;

interface BackupSelection extends BackupConnectionFlags {
  readonly id: string;
  readonly only: ReadonlySet<MetadataKind>;
}

const addSelectionFlags = (command: Command) =>
  command
    .argument("[id]", "backup id; default the newest backup", "latest")
    .option("--only <kinds>", `one or more of ${KIND_LIST}`, parseKinds, new Set(METADATA_KINDS));

/** Opens a store whose requests all share one deadline. */
const openWithDeadline = (source: BackupConnectionFlags, retry: RetryOptions, env: NodeJS.ProcessEnv) =>
  openBackupStore(source, () => retry, env);

export const metadataBackupCommand = defineCliCommand<
  BackupConnectionFlags & { reason: BackupReason; keep: number; aheadOfChange?: string }
>({
  name: "backup",
  description: "Write topics, ACLs, quotas, users without passwords, committed offsets and schemas to a bucket",
  timeout: BACKUP_COMMAND_TIMEOUT_MS,
  flags: (command, env) =>
    addBucketAndRegistryFlags(command, env)
      .addOption(new Option("--reason <reason>", "reason for the backup").choices(BACKUP_REASONS).default("hand"))
      .option(
        "--keep <duration>",
        "how long backups are kept; the newest seven are always kept; default $BACKUP_KEEP",
        parseDurationFlag,
        parseDurationFlag(env["BACKUP_KEEP"] ?? "30d"),
      )
      .option(
        "--ahead-of-change <name>",
        "never fail, and skip the backup if this DNS name of the brokers has no address",
      ),
  async run(flags, { env, connected, out, ...context }) {
    const { backUpMetadata } = await import("./metadata/backUp.ts");
    const { backUpBeforeChange } = await import("./metadata/beforeChange.ts");
    const { listBackupIds } = await import("./metadata/store.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const runBackup = async () => {
      const retry = context.retry();
      const store = await openWithDeadline(flags, retry, env);
      const registry = await openRegistryIfPresent(flags);
      return connected((cluster) => backUpMetadata(cluster, store, { ...flags, registry, retry }, out));
    };
    const { aheadOfChange: discovery } = flags;
    if (discovery === undefined) return runBackup();
    const inspect = async () =>
      listBackupIds(
        await openWithDeadline(flags, { deadline: Date.now() + BUCKET_CHECK_TIMEOUT_MS, say: out.progress }, env),
      );
    const makesBucket = flags.endpoint === undefined;
    return backUpBeforeChange(
      { discovery, api: () => createInClusterApiClient(env), makesBucket, look: inspect },
      runBackup,
      out,
    );
  },
});

export const listBackupsCommand = defineCliCommand<BackupConnectionFlags & { withArchives?: true }>({
  name: "backup-list",
  description: "List the backups in a bucket, newest first, and the archived topics",
  timeout: BACKUP_COMMAND_TIMEOUT_MS,
  flags: (command, env) =>
    addBucketFlags(command, env).option(
      "--with-archives",
      "with --json, print { backups, archives } instead of the list of backups",
    ),
  async run(flags, { env, retry, out }) {
    const { printBackupLines, printBackupList } = await import("./metadata/inspect.ts");
    const { printArchiveList } = await import("./archive/inspect.ts");
    const store = await openWithDeadline(flags, retry(), env);
    if (flags.withArchives) {
      out.document({ backups: await printBackupLines(store, out), archives: await printArchiveList(store, out) });
      return AGENT_EXIT_CODES.ok;
    }
    const code = await printBackupList(store, out);
    await printArchiveList(store, out);
    return code;
  },
});

export const showBackupCommand = defineCliCommand<BackupSelection>({
  name: "backup-show",
  description: "Show the contents of a backup, or the archived records of a topic",
  timeout: BACKUP_COMMAND_TIMEOUT_MS,
  flags: (command, env) => addSelectionFlags(addBucketFlags(command, env)),
  async run({ id, only, ...source }, { env, retry, out }) {
    const { printBackup } = await import("./metadata/inspect.ts");
    const { printTopicArchive } = await import("./archive/inspect.ts");
    const store = await openWithDeadline(source, retry(), env);
    return id === "latest" || isBackupId(id) ? printBackup(store, id, only, out) : printTopicArchive(store, id, out);
  },
});

export const diffBackupCommand = defineCliCommand<BackupSelection>({
  name: "backup-diff",
  description: "Compare the cluster with a backup; exit code 2 if they differ",
  timeout: BACKUP_COMMAND_TIMEOUT_MS,
  flags: (command, env) => addSelectionFlags(addBucketAndRegistryFlags(command, env)),
  async run({ id, only, ...source }, { env, connected, out, ...context }) {
    const { printBackupDiff, readBackupOrLatest: read } = await import("./metadata/inspect.ts");
    const retry = context.retry();
    const found = await read(await openWithDeadline(source, retry, env), id);
    const registry = await openRegistryIfPresent(source);
    return connected((cluster) => printBackupDiff(cluster, found, { only, registry, retry }, out));
  },
});

export const restoreMetadataCommand = defineCliCommand<
  BackupSelection & ConfirmedEffectsOption & { topics?: string; users?: string; yes: boolean }
>({
  name: "restore",
  description: "Show the plan for restoring a backup, and restore it with --yes; nothing is deleted",
  timeout: BACKUP_COMMAND_TIMEOUT_MS,
  flags: (command, env) =>
    addSelectionFlags(addBucketAndRegistryFlags(command, env))
      .option("--topics <folder>", "declared topics, one file each: these are restored as declared")
      .option("--users <folder>", "declared users, one file each")
      .option("--yes", "carry out the plan", false)
      .addOption(confirmedEffectsFlag()),
  async run(flags, { env, connected, out, ...context }) {
    const { restoreMetadata } = await import("./metadata/restore.ts");
    const { readBackupOrLatest: read } = await import("./metadata/inspect.ts");
    const { readTopicFolder } = await import("../../topics/job/topicFolder.ts");
    const { readUserFolder } = await import("../../users/job/userFolder.ts");
    const declared = {
      topics: flags.topics === undefined ? [] : readTopicFolder(flags.topics),
      users: flags.users === undefined ? [] : readUserFolder(flags.users),
    };
    const retry = context.retry();
    const { manifest, snapshot } = await read(await openWithDeadline(flags, retry, env), flags.id);
    const options = { ...flags, id: manifest.id, declared, registry: await openRegistryIfPresent(flags), retry };
    return connected((cluster) => restoreMetadata(cluster, snapshot, options, out));
  },
});

function parseKinds(text: string): ReadonlySet<MetadataKind> {
  // Earlier releases took the file names here, so accept those too.
  const found = text
    .split(",")
    .map((name) => METADATA_KIND_BY_CLI_NAME[name] ?? METADATA_KINDS.find((kind) => kind === name));
  if (found.includes(undefined)) throw new InvalidArgumentError(`expected one or more of ${KIND_LIST}`);
  return new Set(found.filter((kind) => kind !== undefined));
}
