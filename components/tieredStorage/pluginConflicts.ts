/** Finds properties of the plugin that have the right type, but cannot work with the other settings. */
import { listBrokerHeaps } from "../../kafka/brokers/pools.ts";
import { S3_ARCHIVE_STORAGE_CLASSES, S3_STORAGE_CLASSES } from "../../kafka/catalogue/tieredPluginKeys.ts";
import { parseKafkaBoolean } from "../../kafka/tieredStorage.ts";
import { suggestSimilarWords } from "../../kafka/values/suggestions.ts";
import { formatBytes } from "../../kafka/values/units.ts";
import { sizeInBytes } from "../rule.ts";
import type { Settings } from "../settings.ts";
import { formatRedacted, type RuleFinding } from "../shared/settings/problem.ts";
import { findEncryptionProblems, findUnmountedFile } from "./encryption.ts";
import {
  CACHE_CLASS_KEY,
  isProviderReference,
  isUnreadCacheKey,
  PLUGIN_PACKAGE,
  type PluginConfig,
  readPluginConfig,
} from "./pluginConfig.ts";
import { remedyForPluginCredentials } from "./pluginKeys.ts";

const DISK_CACHE = `${PLUGIN_PACKAGE}.fetch.cache.DiskChunkCache`;
const MEMORY_CACHE = `${PLUGIN_PACKAGE}.fetch.cache.MemoryChunkCache`;

const replaceValue = ({ path, values }: PluginConfig, key: string, expected: string, value: string): RuleFinding => ({
  path: path(key),
  found: values[key] ?? "nothing",
  expected,
  remedy: `set ${path(key)}=${value}`,
});

/** The properties for which the plugin has no default, each with a common value. `tieredStorage` sets all of them. */
const REQUIRED_KEYS = {
  "chunk.size": "4194304",
  "storage.backend.class": `${PLUGIN_PACKAGE}.storage.s3.S3Storage`,
};

const missingKeyFindings = (plugin: PluginConfig): RuleFinding[] =>
  Object.entries(REQUIRED_KEYS)
    .filter(([key]) => plugin.values[key] === undefined)
    .map(([key, value]) => replaceValue(plugin, key, "a value, because the plugin has no default", value));

function segmentFormatFindings(plugin: PluginConfig): RuleFinding[] {
  const format = plugin.values["segment.format"] ?? "kafka";
  if (["kafka", "iceberg"].includes(format) || isProviderReference(format)) return [];
  return [replaceValue(plugin, "segment.format", "kafka or iceberg", /iceberg/i.test(format) ? "iceberg" : "kafka")];
}

function cacheFindings(settings: Settings, plugin: PluginConfig): RuleFinding[] {
  const key = CACHE_CLASS_KEY;
  if (Object.keys(plugin.values).some((other) => isUnreadCacheKey(plugin, other))) {
    const expected = "a class, because the cache's other properties have no effect without one";
    return [{ ...replaceValue(plugin, key, expected, DISK_CACHE), severity: "warning" }];
  }
  const name = plugin.values[key] ?? DISK_CACHE;
  if (name === MEMORY_CACHE) {
    const size = Number(plugin.values["fetch.chunk.cache.size"]);
    const tooSmall = listBrokerHeaps(settings).find(({ heap }) => size > sizeInBytes(heap) / 2);
    if (tooSmall === undefined) return [];
    const expected = `a cache on disk, because ${formatBytes(size)} is more than half of ${tooSmall.path}`;
    return [{ ...replaceValue(plugin, key, expected, DISK_CACHE), severity: "warning" }];
  }
  const isCustom = name.includes(".") && !name.startsWith(`${PLUGIN_PACKAGE}.`);
  if (name === DISK_CACHE || isCustom || isProviderReference(name)) return [];
  return [replaceValue(plugin, key, "a class of the plugin", name.includes("Memory") ? MEMORY_CACHE : DISK_CACHE)];
}

function storageClassFindings(plugin: PluginConfig): RuleFinding[] {
  const key = "storage.s3.storage.class";
  const name = plugin.values[key] ?? "STANDARD";
  if (S3_ARCHIVE_STORAGE_CLASSES.includes(name)) {
    const expected = "a storage class whose objects can be read without restoring them first";
    return [{ ...replaceValue(plugin, key, expected, "GLACIER_IR"), severity: "warning" }];
  }
  if (S3_STORAGE_CLASSES.includes(name) || isProviderReference(name)) return [];
  const [guess = "STANDARD"] = suggestSimilarWords(name, S3_STORAGE_CLASSES);
  return [replaceValue(plugin, key, "a storage class of S3, in capitals", guess)];
}

/** The plugin rejects an access key id without its secret key, which `kafka.config` must not contain. */
function accessKeyFindings(settings: Settings, { prefix, values, path }: PluginConfig): RuleFinding[] {
  const key = "storage.aws.access.key.id";
  if (values[key] === undefined || values["storage.aws.secret.access.key"] !== undefined) return [];
  const remedy = remedyForPluginCredentials(settings, prefix + key) ?? "remove it";
  return [
    { path: path(key), found: formatRedacted(values[key], key), expected: "both access keys in a Secret", remedy },
  ];
}

export function findPluginConflicts(settings: Settings): RuleFinding[] {
  const plugin = readPluginConfig(settings.kafka.config);
  if (plugin === undefined) return [];
  const isOn = (key: string) => parseKafkaBoolean(plugin.values[key]);
  return [
    ...missingKeyFindings(plugin),
    ...segmentFormatFindings(plugin),
    ...findEncryptionProblems(settings, plugin),
    ...(isOn("compression.heuristic.enabled") && !isOn("compression.enabled")
      ? [replaceValue(plugin, "compression.enabled", "true, because compression.heuristic.enabled needs it", "true")]
      : []),
    ...cacheFindings(settings, plugin),
    ...(plugin.backend === "s3"
      ? [
          ...storageClassFindings(plugin),
          ...accessKeyFindings(settings, plugin),
          ...findUnmountedFile(settings, plugin, "storage.aws.credentials.file"),
        ]
      : []),
    ...(plugin.backend === "gcs" ? findUnmountedFile(settings, plugin, "storage.gcs.credentials.path") : []),
  ];
}
