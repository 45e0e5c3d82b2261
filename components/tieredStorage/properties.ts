/**
 * Broker properties that `tieredStorage` stands for. The plugin is Aiven's (github.com/Aiven-Open/tiered-storage-for-apache-kafka); its
 * keys are those of its release 1.0.0. What the metadata topic needs is added in components/brokers/config/tieredStorage.ts.
 */

import { TIERED } from "../../kafka/tieredStorage.ts";
import { MIB, quantityBytes } from "../../kafka/values/units.ts";
import { hasStore, type TieredSettings } from "./settings.ts";

type Config = Readonly<Record<string, string>>;

export const TIERED_PATHS = {
  plugin: "/opt/kafka-platform/tiered-plugin",
  cache: "/var/cache/kafka-tiered",
  /** Where `tieredStorage.claim` is mounted. */
  store: "/var/lib/kafka-tiered",
} as const;

const PLUGIN = "io.aiven.kafka.tieredstorage";

export interface TieredStack {
  readonly tieredStorage: TieredSettings;
  readonly environment: string;
  readonly namespace: { readonly name: string };
}

/** The plugin puts it before a topic's name as it is, so it ends in a slash. */
export const prefixOf = ({ tieredStorage: { prefix }, environment, namespace }: TieredStack): string =>
  (prefix ?? `tiered/${environment}/${namespace.name}`).replace(/\/?$/, "/");

/** What follows from a setting, or belongs to a mount: `kafka.config` can't say otherwise. */
export function ownedProperties(stack: TieredStack): Config {
  if (!hasStore(stack.tieredStorage)) return {};
  return {
    [TIERED.system]: "true",
    [TIERED.plugin]: `${PLUGIN}.RemoteStorageManager`,
    "remote.log.storage.manager.class.path": `${TIERED_PATHS.plugin}/*`,
    "remote.log.storage.manager.impl.prefix": "rsm.config.",
    "rsm.config.key.prefix": prefixOf(stack),
    "rsm.config.fetch.chunk.cache.path": TIERED_PATHS.cache,
    "rsm.config.fetch.chunk.cache.size": String(Math.floor(quantityBytes(stack.tieredStorage.cache) ?? 0)),
    ...backend(stack.tieredStorage),
  };
}

function backend({ bucket, region, endpoint }: TieredSettings): Config {
  if (bucket === null)
    return {
      "rsm.config.storage.backend.class": `${PLUGIN}.storage.filesystem.FileSystemStorage`,
      "rsm.config.storage.root": TIERED_PATHS.store,
    };
  return {
    "rsm.config.storage.backend.class": `${PLUGIN}.storage.s3.S3Storage`,
    "rsm.config.storage.s3.bucket.name": bucket,
    // The plugin needs one for a server that has none, too.
    "rsm.config.storage.s3.region": region ?? "us-east-1",
    ...(endpoint === null ? {} : { "rsm.config.storage.s3.endpoint.url": endpoint }),
  };
}

const TUNING: Config = {
  "rsm.config.chunk.size": String(4 * MIB),
  // A read that takes longer than the broker waits, by default 500 ms, starts over: without these a consumer of a slow store gets no
  // record and no error.
  "remote.fetch.max.wait.ms": "5000",
  "rsm.config.fetch.chunk.cache.class": `${PLUGIN}.fetch.cache.DiskChunkCache`,
  "rsm.config.fetch.chunk.cache.prefetch.max.size": String(16 * MIB),
};

const S3_TUNING: Config = {
  // Each of the ten copier threads holds one part on the heap; the default is 25 MiB.
  "rsm.config.storage.s3.multipart.upload.part.size": String(8 * MIB),
  // By default a request has no time limit.
  "rsm.config.storage.s3.api.call.timeout": "60000",
  "rsm.config.storage.s3.api.call.attempt.timeout": "20000",
};

/** `kafka.config` with the properties of tiered storage; it may change those that tune the plugin. */
export function withTieredStorage(config: Config, stack: TieredStack): Config {
  const { bucket, endpoint } = stack.tieredStorage;
  if (!hasStore(stack.tieredStorage)) return config;
  return {
    ...TUNING,
    ...(bucket === null ? {} : S3_TUNING),
    ...(bucket === null || endpoint === null ? {} : { "rsm.config.storage.s3.path.style.access.enabled": "true" }),
    ...config,
    ...ownedProperties(stack),
  };
}
