/** The roles that write records to the bucket and read them back. */
import { duration, repeated, size } from "../shared/runtime/flags.ts";
import { commandRole } from "../shared/runtime/role.ts";
import type { RestoreRecordsOptions } from "./archive/restore.ts";
import { type BucketSource, bucketFlags, openRegistry, openStore, RETRY_MS, sourceFlags } from "./variables.ts";

const OBJECT = 4 * 2 ** 20;
const SAMPLE = 64 * 2 ** 20;
const HALF_AN_HOUR = 1_800_000;

export const archiveRole = commandRole<BucketSource & { topic: string[]; size: number }>({
  name: "archive",
  description: "Write what was committed to topics since the last run to a bucket",
  timeout: RETRY_MS,
  flags: (command, env) =>
    bucketFlags(command, env)
      .requiredOption("--topic <name>", "topic to archive; repeatable", repeated)
      .option(
        "--size <bytes>",
        "from which an object is full; each of two partitions at a time takes three times this in memory",
        size,
        OBJECT,
      ),
  async run(flags, { env, retry, connected, out }) {
    const { archive } = await import("./archive/archive.ts");
    // A run may last for hours: the timeout is for each thing that it waits for.
    const store = await openStore(flags, retry, env);
    return connected((cluster) => archive(cluster, store, { ...flags, topics: flags.topic, retry }, out));
  },
});

export const drillRole = commandRole<
  BucketSource & { topic: string[]; sample: number; within: number; configMap?: string }
>({
  name: "drill",
  description: "Restore a sample of archived topics into a topic that is deleted again, and compare what came back",
  timeout: RETRY_MS,
  flags: (command, env) =>
    bucketFlags(command, env)
      .requiredOption("--topic <name>", "archived topic; repeatable", repeated)
      .option("--sample <bytes>", "about how much of each topic's archive; the next drill goes on there", size, SAMPLE)
      .option("--within <duration>", "after which no further object is begun", duration, HALF_AN_HOUR)
      .option("--config-map <name>", "where to write down when a restore of each topic was last proven"),
  async run(flags, { env, retry, connected, out }) {
    const { drill } = await import("./drill/drill.ts");
    const { tellProven } = await import("./drill/told.ts");
    const { ownApi } = await import("../shared/runtime/apiServer.ts");
    const { topic: topics, configMap } = flags;
    const tell = async (topic: string, at: Date) => {
      if (configMap !== undefined) await tellProven(ownApi(env), configMap, topic, at, retry());
    };
    const store = await openStore(flags, retry, env);
    return connected((cluster) => drill(cluster, store, { ...flags, topics, tell, retry }, out));
  },
});

export const restoreRecordsRole = commandRole<BucketSource & Omit<RestoreRecordsOptions, "retry" | "registry">>({
  name: "restore-records",
  description: "Show what is archived of a topic, or of a day of it, and write it into a topic with --yes",
  timeout: RETRY_MS,
  flags: (command, env) =>
    sourceFlags(command, env)
      .requiredOption("--topic <name>", "topic that was archived")
      .requiredOption("--to <name>", "topic that they go into: it is made, or empty")
      .option("--date <date>", "day of the records' own times, such as 2024-01-31; default all")
      .option("--zone <name>", "time zone of the day, such as Europe/Berlin", "UTC")
      .option("--id <id>", "which topic, where several of that name are archived; default the last one")
      .option("--backup <id>", "with several of that name: the last one that this backup or an older one knows")
      .option("--yes", "do it", false),
  async run(flags, { env, retry, connected, out }) {
    const { restoreRecords } = await import("./archive/restore.ts");
    const store = await openStore(flags, retry, env);
    const registry = await openRegistry(flags);
    return connected((cluster) => restoreRecords(cluster, store, { ...flags, registry, retry }, out));
  },
});
