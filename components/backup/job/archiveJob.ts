/** The agent commands that archive records to the bucket and read them back. */

import { defineCliCommand } from "../../shared/runtime/agentCommand.ts";
import { confirmedEffectsFlag } from "../../shared/runtime/confirmedEffects.ts";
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
  description: "Archive the records that were committed since the last run",
  timeout: BACKUP_COMMAND_TIMEOUT_MS,
  flags: (command, env) =>
    addBucketFlags(command, env)
      .requiredOption("--topic <name>", "topic to archive; repeatable", collectRepeatedFlag)
      .option(
        "--size <bytes>",
        "target size of an object; each of the two partitions that are archived at once needs three times this much memory",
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
  description: "Restore a sample of each archived topic into a temporary topic, and compare the records",
  timeout: BACKUP_COMMAND_TIMEOUT_MS,
  flags: (command, env) =>
    addBucketFlags(command, env)
      .requiredOption("--topic <name>", "archived topic; repeatable", collectRepeatedFlag)
      .option(
        "--sample <bytes>",
        "approximate amount to restore from each topic's archive; the next drill continues from there",
        parseSizeFlag,
        DEFAULT_SAMPLE_BYTES,
      )
      .option(
        "--within <duration>",
        "time after which the drill starts no more objects",
        parseDurationFlag,
        HALF_AN_HOUR_MS,
      )
      .option("--config-map <name>", "ConfigMap that records each topic's last successful drill"),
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
  description: "Show a topic's archived records, and restore them with --yes",
  timeout: BACKUP_COMMAND_TIMEOUT_MS,
  flags: (command, env) =>
    addBucketAndRegistryFlags(command, env)
      .requiredOption("--topic <name>", "topic that was archived")
      .requiredOption("--to <name>", "topic that receives the records, which must be new or empty")
      .option("--date <date>", "only records with a timestamp on this day, such as 2024-01-31; default all")
      .option("--zone <name>", "time zone of the day, such as Europe/Berlin", "UTC")
      .option("--id <id>", "topic id, if several archived topics have that name; default the newest")
      .option(
        "--backup <id>",
        "if several archived topics have that name, choose the newest that this backup or an older backup lists",
      )
      .option("--yes", "carry out the plan", false)
      .addOption(confirmedEffectsFlag()),
  async run(flags, { env, retry, connected, out }) {
    const { restoreRecords } = await import("./archive/restore.ts");
    const store = await openBackupStore(flags, retry, env);
    const registry = await openRegistryIfPresent(flags);
    return connected((cluster) => restoreRecords(cluster, store, { ...flags, registry, retry }, out));
  },
});
