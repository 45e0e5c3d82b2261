/** Command line of the roles around records in the bucket: `archive`, `drill`, `restore-records`. */
import { type Command, InvalidArgumentError } from "commander";
import type { RetryOptions } from "../../kafka/client/retry.ts";
import { quantityBytes } from "../../kafka/values/units.ts";
import { each, type RoleContext, time } from "../rollout/job.ts";
import type { Common } from "../shared/runtime/options.ts";
import type { Output } from "../shared/runtime/output.ts";
import type { RestoreRecordsOptions } from "./archive/restore.ts";
import type { Store } from "./metadata/store.ts";
import { type BucketSource, openRegistry } from "./variables.ts";

interface Help extends Pick<RoleContext, "runAction" | "connected" | "env"> {
  readonly registryOptions: (command: Command) => Command;
  readonly open: (place: BucketSource, retry: () => RetryOptions) => Promise<Store>;
  readonly retryOptions: (options: Common, out: Output) => RetryOptions;
}

const OBJECT = 4 * 2 ** 20;
const SAMPLE = 64 * 2 ** 20;
const HALF_AN_HOUR = 1_800_000;

/** @param at makes a role that knows the bucket */
export function addArchiveRoles(
  at: (name: string) => Command,
  { runAction, connected, env, registryOptions, open, retryOptions }: Help,
): void {
  at("archive")
    .description("Write what was committed to topics since the last run to a bucket")
    .requiredOption("--topic <name>", "topic to archive; repeatable", each(String))
    .option(
      "--size <bytes>",
      "from which an object is full; each of two partitions at a time takes three times this in memory",
      size,
      OBJECT,
    )
    .action((options: BucketSource & { topic: string[]; size: number }) =>
      runAction(options, async (out) => {
        const { archive } = await import("./archive/archive.ts");
        // A run may last for hours; what it waits for may not.
        const retry = () => retryOptions(options, out);
        const store = await open(options, retry);
        const { topic: topics } = options;
        return connected(options, (cluster) => archive(cluster, store, { ...options, topics, retry }, out));
      }),
    );

  at("drill")
    .description("Restore a sample of archived topics into a topic that is deleted again, and compare what came back")
    .requiredOption("--topic <name>", "archived topic; repeatable", each(String))
    .option(
      "--sample <bytes>",
      "about how much of each topic's archive; the next drill continues after it",
      size,
      SAMPLE,
    )
    .option("--within <duration>", "after which no further object is begun", time, HALF_AN_HOUR)
    .option("--config-map <name>", "where to write down when a restore of each topic was last proven")
    .action((options: BucketSource & { topic: string[]; sample: number; within: number; configMap?: string }) =>
      runAction(options, async (out) => {
        const [{ drill }, { tellProven }, { ownApi }] = await Promise.all([
          import("./drill/drill.ts"),
          import("./drill/told.ts"),
          import("../shared/runtime/apiServer.ts"),
        ]);
        const retry = () => retryOptions(options, out);
        const { topic: topics, configMap } = options;
        const tell = async (topic: string, at: Date) => {
          if (configMap !== undefined) await tellProven(ownApi(env), configMap, topic, at, retry());
        };
        const store = await open(options, retry);
        return connected(options, (cluster) => drill(cluster, store, { ...options, topics, tell, retry }, out));
      }),
    );

  registryOptions(at("restore-records"))
    .description("Show what is archived of a topic, or of a day of it, and write it into a topic with --yes")
    .requiredOption("--topic <name>", "topic that was archived")
    .requiredOption("--to <name>", "topic that they go into: it is made, or empty")
    .option("--date <date>", "day of the records' own times, such as 2024-01-31; default all")
    .option("--zone <name>", "time zone of the day, such as Europe/Berlin", "UTC")
    .option("--id <id>", "which topic, where several of that name are archived; default the last one")
    .option("--backup <id>", "with several of that name: the last one that this backup or an older one knows")
    .option("--yes", "do it", false)
    .action((options: BucketSource & Omit<RestoreRecordsOptions, "retry" | "registry">) =>
      runAction(options, async (out) => {
        const { restoreRecords } = await import("./archive/restore.ts");
        const retry = () => retryOptions(options, out);
        const store = await open(options, retry);
        const registry = await openRegistry(options);
        return connected(options, (cluster) => restoreRecords(cluster, store, { ...options, registry, retry }, out));
      }),
    );
}

function size(text: string): number {
  const bytes = quantityBytes(text);
  if (bytes === undefined || bytes < 1) throw new InvalidArgumentError("expected a size such as 8Mi");
  return bytes;
}
