/** Where the backup roles find the bucket and the schema registry: in the variables of their pods, unless a flag says otherwise. */
import { type Command, Option } from "commander";
import type { RetryOptions } from "../../kafka/client/retry.ts";
import { readText } from "../shared/runtime/input.ts";
import { REGISTRIES, type RegistryKind } from "../shared/services.ts";
import type { Store } from "./metadata/store.ts";
import type { RegistryContents } from "./schemas/contents.ts";

/** Where backups are. */
export interface BucketPlace {
  readonly bucket: string;
  readonly region?: string | undefined;
  readonly endpoint?: string | undefined;
  readonly prefix?: string | undefined;
  readonly keys?: string | undefined;
}
/** Where schemas are; nowhere without an address. */
export interface RegistryPlace {
  readonly registry?: string;
  readonly registryKind?: RegistryKind;
  readonly registryKey?: string;
}
export interface BucketSource extends BucketPlace, RegistryPlace {}

/** What servers expect that have no regions. */
const ANY_REGION = "us-east-1";

/** Default of `--timeout`. */
export const RETRY_MS = 300_000;

/** The bucket that the variables name, see place.ts. */
export function bucketIn(env: NodeJS.ProcessEnv): BucketPlace | undefined {
  const { BACKUP_BUCKET: bucket, BACKUP_REGION: region, BACKUP_ENDPOINT: endpoint } = env;
  return bucket ? { bucket, region, endpoint, prefix: env["BACKUP_PREFIX"], keys: env["BACKUP_KEYS"] } : undefined;
}

function flag(env: NodeJS.ProcessEnv, name: string, text: string, variable: string): Option {
  const option = new Option(name, `${text}; default $${variable}`);
  return env[variable] ? option.default(env[variable]) : option;
}

export const bucketFlags = (command: Command, env: NodeJS.ProcessEnv): Command =>
  command
    .addOption(flag(env, "--bucket <name>", "S3 bucket", "BACKUP_BUCKET").makeOptionMandatory())
    .addOption(flag(env, "--region <name>", "its region, where it has one", "BACKUP_REGION"))
    .addOption(flag(env, "--endpoint <url>", "S3 API of another provider than AWS", "BACKUP_ENDPOINT"))
    .addOption(flag(env, "--prefix <path>", "what its keys begin with", "BACKUP_PREFIX"))
    .addOption(flag(env, "--keys <folder>", "a mounted Secret with keys; without it AWS lends some", "BACKUP_KEYS"));

/** Those of the bucket, and of the schema registry. */
export const sourceFlags = (command: Command, env: NodeJS.ProcessEnv): Command =>
  bucketFlags(command, env)
    .addOption(flag(env, "--registry <url>", "the schema registry, where there is one", "REGISTRY_URL"))
    .addOption(flag(env, "--registry-kind <name>", "which one it is", "REGISTRY_KIND").choices(REGISTRIES))
    .addOption(flag(env, "--registry-key <file>", "what it asks of whoever changes something", "REGISTRY_KEY"));

/** @throws Error where nobody gives keys to it */
export async function openStore(place: BucketPlace, retry: () => RetryOptions, env: NodeJS.ProcessEnv): Promise<Store> {
  const [{ openBucket }, { findKeys }, { retryUntil }] = await Promise.all([
    import("./metadata/bucket.ts"),
    import("./metadata/login.ts"),
    import("../../kafka/client/retry.ts"),
  ]);
  const { prefix = "", region = ANY_REGION } = place;
  const keys = () => findKeys(place.keys, region, env);
  const first = await retryUntil("keys to the bucket", retry(), keys);
  return { prefix, bucket: openBucket({ ...place, region }, first, retry, keys) };
}

/** @returns undefined where the stack has none, or its `up` is still to make it */
export async function openRegistry(place: RegistryPlace): Promise<RegistryContents | undefined> {
  const { registry: url, registryKind: kind = "apicurio", registryKey } = place;
  if (url === undefined) return undefined;
  const { openContents } = await import("./schemas/contents.ts");
  const { exists } = await import("../rollout/preflight/domain.ts");
  if (!(await exists(new URL(url).hostname))) return undefined;
  return openContents(kind, url, registryKey === undefined ? undefined : readText(registryKey).trim());
}
