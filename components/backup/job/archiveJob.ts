/** The agent commands that archive records to the bucket and read them back. */

import { defineCliCommand } from "../../shared/runtime/agentCommand.ts";
import { collectRepeatedFlag, parseDurationFlag, parseSizeFlag } from "../../shared/runtime/flags.ts";
import type { RestoreRecordsOptions } from "./archive/restore.ts";
import {
  addBucketAndRegistryFlags,
  addBucketFlags,
  BACKUP_COMMAND_TIMEOUT_MS,
  type BackupConnectionFlags,
  openBackupStore,
  openRegistryIfPresent,
} from "./variables.ts";

const DEFAULT_OBJECT_BYTES = 4 * 2 ** 20;
const DEFAULT_SAMPLE_BYTES = 64 * 2 ** 20;
const HALF_AN_HOUR_MS = 1_800_000;

export const archiveCommand = defineCliCommand<BackupConnectionFlags & { topic: string[]; size: number }>({
  name: "archive",
  description: "Write what was committed to topics since the last run to a bucket",
  timeout: BACKUP_COMMAND_TIMEOUT_MS,
  flags: (command, env) =>
    addBucketFlags(command, env)
      .requiredOption("--topic <name>", "topic to archive; repeatable", collectRepeatedFlag)
      .option(
        "--size <bytes>",
        "from which an object is full; each of two partitions at a time takes three times this in memory",
        parseSizeFlag,
        DEFAULT_OBJECT_BYTES,
      ),
  async run(flags, { env, retry, connected, out }) {
    const { archiveTopics } = await import("./archive/archive.ts");
    // A run may last for hours, so the timeout applies to each operation and not to the whole run.
    const store = await openBackupStore(flags, retry, env);
    return connected((cluster) => archiveTopics(cluster, store, { ...flags, topics: flags.topic, retry }, out));
  },
});

export const restoreDrillCommand = defineCliCommand<
  BackupConnectionFlags & { topic: string[]; sample: number; within: number; configMap?: string }
>({
  name: "drill",
  description: "Restore a sample of archived topics into a topic that is deleted again, and compare what came back",
  timeout: BACKUP_COMMAND_TIMEOUT_MS,
  flags: (command, env) =>
    addBucketFlags(command, env)
      .requiredOption("--topic <name>", "archived topic; repeatable", collectRepeatedFlag)
      .option(
        "--sample <bytes>",
        "about how much of each topic's archive; the next drill goes on there",
        parseSizeFlag,
        DEFAULT_SAMPLE_BYTES,
      )
      .option("--within <duration>", "after which no further object is begun", parseDurationFlag, HALF_AN_HOUR_MS)
      .option("--config-map <name>", "where to write down when a restore of each topic was last proven"),
  async run(flags, { env, retry, connected, out }) {
    const { runRestoreDrill } = await import("./drill/drill.ts");
    const { recordSuccessfulDrill: recordProvenRestore } = await import("./drill/provenRestores.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const { topic: topics, configMap } = flags;
    const tell = async (topic: string, at: Date) => {
      if (configMap !== undefined)
        await recordProvenRestore(createInClusterApiClient(env), configMap, topic, at, retry());
    };
    const store = await openBackupStore(flags, retry, env);
    return connected((cluster) => runRestoreDrill(cluster, store, { ...flags, topics, tell, retry }, out));
  },
});

export const restoreRecordsCommand = defineCliCommand<
  BackupConnectionFlags & Omit<RestoreRecordsOptions, "retry" | "registry">
>({
  name: "restore-records",
  description: "Show what is archived of a topic, or of a day of it, and write it into a topic with --yes",
  timeout: BACKUP_COMMAND_TIMEOUT_MS,
  flags: (command, env) =>
    addBucketAndRegistryFlags(command, env)
      .requiredOption("--topic <name>", "topic that was archived")
      .requiredOption("--to <name>", "topic that they go into: it is made, or empty")
      .option("--date <date>", "day of the records' own times, such as 2024-01-31; default all")
      .option("--zone <name>", "time zone of the day, such as Europe/Berlin", "UTC")
      .option("--id <id>", "which topic, where several of that name are archived; default the last one")
      .option("--backup <id>", "with several of that name: the last one that this backup or an older one knows")
      .option("--yes", "do it", false),
  async run(flags, { env, retry, connected, out }) {
    const { restoreRecords } = await import("./archive/restore.ts");
    const store = await openBackupStore(flags, retry, env);
    const registry = await openRegistryIfPresent(flags);
    return connected((cluster) => restoreRecords(cluster, store, { ...flags, registry, retry }, out));
  },
});
