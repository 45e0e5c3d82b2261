/** What the roles around backups are told by the same variables of their pods: the bucket, and the schema registry. */
import { type Command, Option } from "commander";
import type { RetryOptions } from "../../kafka/client/retry.ts";
import { REGISTRIES, type RegistryKind } from "../schemaRegistry/distributions.ts";
import type { RegistryContents } from "../schemaRegistry/job/contents.ts";
import type { Common } from "../shared/runtime/options.ts";
import type { Store } from "./metadata/store.ts";

/** Where backups are. */
export interface BucketPlace {
  readonly bucket: string;
  readonly region?: string;
  readonly endpoint?: string;
  readonly prefix?: string;
  readonly keys?: string;
}
/** Where schemas are; nowhere without an address. */
export interface RegistryPlace {
  readonly registry?: string;
  readonly registryKind?: RegistryKind;
  readonly registryKey?: string;
}
export interface BucketSource extends Common, BucketPlace, RegistryPlace {}

/** What servers expect that have no regions. */
const ANY_REGION = "us-east-1";

export function toldBy(env: NodeJS.ProcessEnv) {
  const told = (flag: string, text: string, variable: string) => {
    const option = new Option(flag, `${text}; default $${variable}`);
    const value = env[variable] ?? "";
    return value === "" ? option : option.default(value);
  };
  return {
    bucketOptions: (command: Command, mandatory: boolean): Command =>
      command
        .addOption(told("--bucket <name>", "S3 bucket", "BACKUP_BUCKET").makeOptionMandatory(mandatory))
        .addOption(told("--region <name>", "its region, where it has one", "BACKUP_REGION"))
        .addOption(told("--endpoint <url>", "S3 API of another provider than AWS", "BACKUP_ENDPOINT"))
        .addOption(told("--prefix <path>", "what its keys begin with", "BACKUP_PREFIX"))
        .addOption(told("--keys <folder>", "a mounted Secret with keys; without it AWS lends some", "BACKUP_KEYS")),
    registryOptions: (command: Command): Command =>
      command
        .addOption(told("--registry <url>", "the schema registry, where there is one", "REGISTRY_URL"))
        .addOption(told("--registry-kind <name>", "which one it is", "REGISTRY_KIND").choices(REGISTRIES))
        .addOption(told("--registry-key <file>", "what it asks of whoever changes something", "REGISTRY_KEY")),
  };
}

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
  const [{ openContents }, { exists }, { readFileSync }] = await Promise.all([
    import("../schemaRegistry/job/contents.ts"),
    import("../rollout/preflight/domain.ts"),
    import("node:fs"),
  ]);
  if (!(await exists(new URL(url).hostname))) return undefined;
  return openContents(kind, url, registryKey === undefined ? undefined : readFileSync(registryKey, "utf8").trim());
}
