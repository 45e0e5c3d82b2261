/** Command line of the roles around backups: `backup`, `backup-list`, `backup-show`, `backup-diff`, `restore`. */
import { type Command, InvalidArgumentError, Option } from "commander";
import type { RetryOptions } from "../../kafka/client/retry.ts";
import { type RoleContext, time } from "../rollout/job.ts";
import type { Common } from "../shared/runtime/options.ts";
import type { Output } from "../shared/runtime/output.ts";
import { addArchiveRoles } from "./archiveJob.ts";
import { isId, KIND_NAMES, KINDS, type Kind, REASONS, type Reason } from "./metadata/format.ts";
import { type BucketSource, openRegistry, openStore, toldBy } from "./variables.ts";

interface Chosen extends BucketSource {
  readonly only: ReadonlySet<Kind>;
}

const DAY = 24 * 3_600_000;
const NAMES = Object.keys(KIND_NAMES).join(",");
/** A first `up` waits no longer for a bucket that it does not need yet. */
const LOOK_MS = 10_000;

export function addBackupRoles(
  role: (name: string, timeout: number) => Command,
  { runAction, connected, env }: Pick<RoleContext, "runAction" | "connected" | "env">,
): void {
  const { bucketOptions, registryOptions } = toldBy(env);
  const at = (name: string) => bucketOptions(role(name, 300_000), true);
  const chosen = (name: string) =>
    at(name)
      .argument("[id]", "of a backup; default the newest one", "latest")
      .option("--only <kinds>", `some of ${NAMES}`, kinds, new Set(KINDS));
  const retryOptions = ({ timeout }: Common, out: Output): RetryOptions => ({
    deadline: Date.now() + timeout,
    say: out.progress,
  });

  const openLong = (place: BucketSource, retry: () => RetryOptions) => openStore(place, retry, env);
  const open = (place: BucketSource, retry: RetryOptions) => openLong(place, () => retry);

  registryOptions(at("backup"))
    .description("Write topics, ACLs, quotas, users without passwords, committed offsets and schemas to a bucket")
    .addOption(new Option("--reason <reason>", "what the backup is made for").choices(REASONS).default("hand"))
    .option(
      "--keep <duration>",
      "how old backups become; the newest seven stay; default $BACKUP_KEEP",
      time,
      env["BACKUP_KEEP"] === undefined ? 30 * DAY : time(env["BACKUP_KEEP"]),
    )
    .option("--ahead-of-change <name>", "succeed whatever happens, and where this name of the brokers has no address")
    .action((options: BucketSource & { reason: Reason; keep: number; aheadOfChange?: string }) =>
      runAction(options, async (out) => {
        const [{ backup }, { beforeChange }, { ownApi }] = await Promise.all([
          import("./metadata/make.ts"),
          import("./metadata/beforeChange.ts"),
          import("../shared/runtime/apiServer.ts"),
        ]);
        const make = async () => {
          const retry = retryOptions(options, out);
          const store = await open(options, retry);
          const registry = await openRegistry(options);
          return connected(options, (cluster) => backup(cluster, store, { ...options, registry, retry }, out));
        };
        const { aheadOfChange: discovery } = options;
        if (discovery === undefined) return make();
        const look = async () => {
          const { listBackups } = await import("./metadata/store.ts");
          return listBackups(await open(options, { deadline: Date.now() + LOOK_MS, say: out.progress }));
        };
        const makesBucket = options.endpoint === undefined;
        return beforeChange({ discovery, api: () => ownApi(env), makesBucket, look }, make, out);
      }),
    );

  at("backup-list")
    .description("List the backups of a bucket, the newest first, and the topics whose records it has")
    .action((options: BucketSource) =>
      runAction(options, async (out) => {
        const [{ list }, { listArchives }] = await Promise.all([
          import("./metadata/look.ts"),
          import("./archive/look.ts"),
        ]);
        const store = await open(options, retryOptions(options, out));
        const code = await list(store, out);
        await listArchives(store, out);
        return code;
      }),
    );

  chosen("backup-show")
    .description("Print what a backup holds, or, for the name of a topic, which of its records are archived")
    .action((id: string, options: Chosen) =>
      runAction(options, async (out) => {
        const [{ show }, { showArchive }] = await Promise.all([
          import("./metadata/look.ts"),
          import("./archive/look.ts"),
        ]);
        const store = await open(options, retryOptions(options, out));
        return id === "latest" || isId(id) ? show(store, id, options.only, out) : showArchive(store, id, out);
      }),
    );

  registryOptions(chosen("backup-diff"))
    .description("Say how the cluster differs from a backup; exit code 2 when it does")
    .action((id: string, options: Chosen) =>
      runAction(options, async (out) => {
        const { diff, open: read } = await import("./metadata/look.ts");
        const retry = retryOptions(options, out);
        const found = await read(await open(options, retry), id);
        const registry = await openRegistry(options);
        return connected(options, (cluster) => diff(cluster, found, { only: options.only, registry, retry }, out));
      }),
    );

  registryOptions(chosen("restore"))
    .description("Show what a backup would bring back, and bring it back with --yes; it deletes nothing")
    .option("--topics <folder>", "declared topics, as for reconcile: these are restored as declared")
    .option("--users <folder>", "declared users, as for reconcile")
    .option("--yes", "do it", false)
    .action((id: string, options: Chosen & { topics?: string; users?: string; yes: boolean }) =>
      runAction(options, async (out) => {
        const [{ restore }, { open: read }, { readTopicFolder }, { readUserFolder }] = await Promise.all([
          import("./metadata/restore.ts"),
          import("./metadata/look.ts"),
          import("../topics/job/topicFolder.ts"),
          import("../users/job/userFolder.ts"),
        ]);
        const declared = {
          topics: options.topics === undefined ? [] : readTopicFolder(options.topics),
          users: options.users === undefined ? [] : readUserFolder(options.users),
        };
        const retry = retryOptions(options, out);
        const { manifest, snapshot } = await read(await open(options, retry), id);
        const registry = await openRegistry(options);
        return connected(options, (cluster) =>
          restore(cluster, snapshot, { ...options, id: manifest.id, declared, registry, retry }, out),
        );
      }),
    );

  addArchiveRoles(at, { runAction, connected, env, registryOptions, open: openLong, retryOptions });
}

function kinds(text: string): ReadonlySet<Kind> {
  // Releases before took the names of files.
  const found = text.split(",").map((name) => KIND_NAMES[name] ?? KINDS.find((kind) => kind === name));
  if (found.includes(undefined)) throw new InvalidArgumentError(`expected some of ${NAMES}`);
  return new Set(found.filter((kind) => kind !== undefined));
}
