/** The roles behind `npm run backup` and the backup CronJobs. */
import { type Command, InvalidArgumentError, Option } from "commander";
import type { RetryOptions } from "../../kafka/client/retry.ts";
import { duration } from "../shared/runtime/flags.ts";
import { commandRole } from "../shared/runtime/role.ts";
import { isId, KIND_NAMES, KINDS, type Kind, REASONS, type Reason } from "./metadata/format.ts";
import { type BucketSource, bucketFlags, openRegistry, openStore, RETRY_MS, sourceFlags } from "./variables.ts";

export * from "./archiveJob.ts";

const NAMES = Object.keys(KIND_NAMES).join(",");
/** A first `up` waits no longer for a bucket that it does not need yet. */
const LOOK_MS = 10_000;

interface Chosen extends BucketSource {
  readonly id: string;
  readonly only: ReadonlySet<Kind>;
}

const chosenFlags = (command: Command) =>
  command
    .argument("[id]", "of a backup; default the newest one", "latest")
    .option("--only <kinds>", `some of ${NAMES}`, kinds, new Set(KINDS));

/** All requests to this store share one deadline. */
const open = (source: BucketSource, retry: RetryOptions, env: NodeJS.ProcessEnv) => openStore(source, () => retry, env);

export const backupRole = commandRole<BucketSource & { reason: Reason; keep: number; aheadOfChange?: string }>({
  name: "backup",
  description: "Write topics, ACLs, quotas, users without passwords, committed offsets and schemas to a bucket",
  timeout: RETRY_MS,
  flags: (command, env) =>
    sourceFlags(command, env)
      .addOption(new Option("--reason <reason>", "what the backup is made for").choices(REASONS).default("hand"))
      .option(
        "--keep <duration>",
        "how old backups become; the newest seven stay; default $BACKUP_KEEP",
        duration,
        duration(env["BACKUP_KEEP"] ?? "30d"),
      )
      .option(
        "--ahead-of-change <name>",
        "succeed whatever happens, and where this name of the brokers has no address",
      ),
  async run(flags, { env, connected, out, ...context }) {
    const { backup } = await import("./metadata/make.ts");
    const { beforeChange } = await import("./metadata/beforeChange.ts");
    const { listBackups } = await import("./metadata/store.ts");
    const { ownApi } = await import("../shared/runtime/apiServer.ts");
    const make = async () => {
      const retry = context.retry();
      const store = await open(flags, retry, env);
      const registry = await openRegistry(flags);
      return connected((cluster) => backup(cluster, store, { ...flags, registry, retry }, out));
    };
    const { aheadOfChange: discovery } = flags;
    if (discovery === undefined) return make();
    const look = async () => listBackups(await open(flags, { deadline: Date.now() + LOOK_MS, say: out.progress }, env));
    const makesBucket = flags.endpoint === undefined;
    return beforeChange({ discovery, api: () => ownApi(env), makesBucket, look }, make, out);
  },
});

export const listRole = commandRole<BucketSource>({
  name: "backup-list",
  description: "List the backups of a bucket, the newest first, and the topics whose records it has",
  timeout: RETRY_MS,
  flags: bucketFlags,
  async run(flags, { env, retry, out }) {
    const { list } = await import("./metadata/look.ts");
    const { listArchives } = await import("./archive/look.ts");
    const store = await open(flags, retry(), env);
    const code = await list(store, out);
    await listArchives(store, out);
    return code;
  },
});

export const showRole = commandRole<Chosen>({
  name: "backup-show",
  description: "Print what a backup holds, or, for the name of a topic, which of its records are archived",
  timeout: RETRY_MS,
  flags: (command, env) => chosenFlags(bucketFlags(command, env)),
  async run({ id, only, ...source }, { env, retry, out }) {
    const { show } = await import("./metadata/look.ts");
    const { showArchive } = await import("./archive/look.ts");
    const store = await open(source, retry(), env);
    return id === "latest" || isId(id) ? show(store, id, only, out) : showArchive(store, id, out);
  },
});

export const diffRole = commandRole<Chosen>({
  name: "backup-diff",
  description: "Say how the cluster differs from a backup; exit code 2 when it does",
  timeout: RETRY_MS,
  flags: (command, env) => chosenFlags(sourceFlags(command, env)),
  async run({ id, only, ...source }, { env, connected, out, ...context }) {
    const { diff, open: read } = await import("./metadata/look.ts");
    const retry = context.retry();
    const found = await read(await open(source, retry, env), id);
    const registry = await openRegistry(source);
    return connected((cluster) => diff(cluster, found, { only, registry, retry }, out));
  },
});

export const restoreRole = commandRole<Chosen & { topics?: string; users?: string; yes: boolean }>({
  name: "restore",
  description: "Show what a backup would bring back, and bring it back with --yes; it deletes nothing",
  timeout: RETRY_MS,
  flags: (command, env) =>
    chosenFlags(sourceFlags(command, env))
      .option("--topics <folder>", "declared topics, one file each: these are restored as declared")
      .option("--users <folder>", "declared users, one file each")
      .option("--yes", "do it", false),
  async run(flags, { env, connected, out, ...context }) {
    const { restore } = await import("./metadata/restore.ts");
    const { open: read } = await import("./metadata/look.ts");
    const { readTopicFolder } = await import("../topics/job/topicFolder.ts");
    const { readUserFolder } = await import("../users/job/userFolder.ts");
    const declared = {
      topics: flags.topics === undefined ? [] : readTopicFolder(flags.topics),
      users: flags.users === undefined ? [] : readUserFolder(flags.users),
    };
    const retry = context.retry();
    const { manifest, snapshot } = await read(await open(flags, retry, env), flags.id);
    const options = { ...flags, id: manifest.id, declared, registry: await openRegistry(flags), retry };
    return connected((cluster) => restore(cluster, snapshot, options, out));
  },
});

function kinds(text: string): ReadonlySet<Kind> {
  // Releases before took the names of files.
  const found = text.split(",").map((name) => KIND_NAMES[name] ?? KINDS.find((kind) => kind === name));
  if (found.includes(undefined)) throw new InvalidArgumentError(`expected some of ${NAMES}`);
  return new Set(found.filter((kind) => kind !== undefined));
}
