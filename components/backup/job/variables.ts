/**
 * Locates the bucket and the schema registry for the backup commands. They come from the pod's environment variables
 * unless a flag overrides them.
 */
import { type Command, Option } from "commander";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import { readTextFile } from "../../shared/runtime/input.ts";
import { SCHEMA_REGISTRY_KINDS, type SchemaRegistryKind } from "../../shared/services.ts";
import type { BackupStore } from "./metadata/store.ts";
import type { SchemaRegistryContents } from "./schemas/contents.ts";

/** The location of the backup bucket and of its credentials. */
export interface BucketConnection {
  readonly bucket: string;
  readonly region?: string | undefined;
  readonly endpoint?: string | undefined;
  readonly prefix?: string | undefined;
  /** The folder of a mounted Secret with access keys. Without it, the pod assumes its IAM role. */
  readonly keys?: string | undefined;
}
/** The location of the schema registry. If `registry` is not set, there is no registry. */
export interface RegistryConnection {
  readonly registry?: string;
  readonly registryKind?: SchemaRegistryKind;
  readonly registryKey?: string;
}
export interface BackupConnectionFlags extends BucketConnection, RegistryConnection {}

/** The region that S3 servers without regions expect. */
const DEFAULT_REGION = "us-east-1";

/** The default value of `--timeout`. */
export const BACKUP_COMMAND_TIMEOUT_MS = 300_000;

/** Returns the bucket that the environment variables specify. They are set in components/backup/bucketAccess.ts. */
export function readBucketFromEnv(env: NodeJS.ProcessEnv): BucketConnection | undefined {
  const { BACKUP_BUCKET: bucket, BACKUP_REGION: region, BACKUP_ENDPOINT: endpoint } = env;
  return bucket ? { bucket, region, endpoint, prefix: env["BACKUP_PREFIX"], keys: env["BACKUP_KEYS"] } : undefined;
}

function optionWithEnvDefault(env: NodeJS.ProcessEnv, name: string, text: string, variable: string): Option {
  const option = new Option(name, `${text}; default $${variable}`);
  return env[variable] ? option.default(env[variable]) : option;
}

export const addBucketFlags = (command: Command, env: NodeJS.ProcessEnv): Command =>
  command
    .addOption(optionWithEnvDefault(env, "--bucket <name>", "S3 bucket", "BACKUP_BUCKET").makeOptionMandatory())
    .addOption(optionWithEnvDefault(env, "--region <name>", "region of the bucket, if any", "BACKUP_REGION"))
    .addOption(optionWithEnvDefault(env, "--endpoint <url>", "endpoint of an S3-compatible server", "BACKUP_ENDPOINT"))
    .addOption(optionWithEnvDefault(env, "--prefix <path>", "prefix of the object keys", "BACKUP_PREFIX"))
    .addOption(
      optionWithEnvDefault(
        env,
        "--keys <folder>",
        "mounted Secret with access keys; without it, the pod's IAM role is used",
        "BACKUP_KEYS",
      ),
    );

/** Adds the flags of the bucket and of the schema registry to a command. */
export const addBucketAndRegistryFlags = (command: Command, env: NodeJS.ProcessEnv): Command =>
  addBucketFlags(command, env)
    .addOption(optionWithEnvDefault(env, "--registry <url>", "URL of the schema registry, if any", "REGISTRY_URL"))
    .addOption(
      optionWithEnvDefault(env, "--registry-kind <name>", "distribution of the registry", "REGISTRY_KIND").choices(
        SCHEMA_REGISTRY_KINDS,
      ),
    )
    .addOption(
      optionWithEnvDefault(
        env,
        "--registry-key <file>",
        "file with the key that the registry requires for changes",
        "REGISTRY_KEY",
      ),
    );

/**
 * Opens the backup store in a bucket.
 * @throws Error if no credentials for the bucket are available
 */
export async function openBackupStore(
  connection: BucketConnection,
  retry: () => RetryOptions,
  env: NodeJS.ProcessEnv,
): Promise<BackupStore> {
  const [{ openS3Bucket }, { loadS3Credentials }, { retryUntilDeadline }] = await Promise.all([
    import("./metadata/bucket.ts"),
    import("./metadata/credentials.ts"),
    import("../../../kafka/client/retry.ts"),
  ]);
  const { prefix = "", region = DEFAULT_REGION } = connection;
  const keys = () => loadS3Credentials(connection.keys, region, env);
  const initialKeys = await retryUntilDeadline("credentials for the bucket", retry(), keys);
  return { prefix, bucket: openS3Bucket({ ...connection, region }, initialKeys, retry, keys) };
}

/**
 * Opens the schema registry.
 * @returns undefined if the stack has no registry, or if the deployment has not created it yet
 */
export async function openRegistryIfPresent(
  connection: RegistryConnection,
): Promise<SchemaRegistryContents | undefined> {
  const { registry: url, registryKind: kind = "apicurio", registryKey } = connection;
  if (url === undefined) return undefined;
  const { openRegistryContents } = await import("./schemas/contents.ts");
  const { hostnameResolves } = await import("../../rollout/job/preflight/domain.ts");
  if (!(await hostnameResolves(new URL(url).hostname))) return undefined;
  return openRegistryContents(kind, url, registryKey === undefined ? undefined : readTextFile(registryKey).trim());
}
