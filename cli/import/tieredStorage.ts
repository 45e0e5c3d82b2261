/** Converts the broker properties and topic configs of tiered storage to stack settings. */
import type { JsonObject } from "../../components/shared/settings/path.ts";
import { parseKafkaBoolean, TIERED_STORAGE_KEYS } from "../../kafka/tieredStorage.ts";
import { formatDuration } from "../../kafka/values/units.ts";

type Properties = Readonly<Record<string, string>>;

export interface ImportedTieredStorage {
  /** The section `tieredStorage`, or undefined if the source's store is unknown or not supported. */
  readonly settings: JsonObject | undefined;
  /** The broker properties that have nothing to do with the plugin. */
  readonly otherProperties: Properties;
  readonly notes: readonly string[];
  readonly changes: readonly string[];
}

export const PLUGIN_PROPERTY_PREFIX = "rsm.config.";
const PLUGIN_PROPERTY = /^(?:rsm\.config\.|remote\.log\.storage\.(?:manager|system)\.)/;
const ENCRYPTION_KEY = "rsm.config.encryption.enabled";
const COPY_DISABLED_KEY = "remote.log.copy.disable";
const LOCAL_RETENTION_KEYS = ["local.retention.ms", "local.retention.bytes"];
const STORE_SETTINGS: Properties = {
  "rsm.config.storage.s3.bucket.name": "bucket",
  "rsm.config.storage.s3.region": "region",
  "rsm.config.storage.s3.endpoint.url": "endpoint",
};
/** The stack derives these properties from its store. */
const DERIVED_PROPERTIES: readonly string[] = [
  TIERED_STORAGE_KEYS.system,
  TIERED_STORAGE_KEYS.plugin,
  "remote.log.storage.manager.class.path",
  "remote.log.storage.manager.impl.prefix",
  "rsm.config.storage.backend.class",
  "rsm.config.storage.root",
];

/** @param known the settings that do not follow from properties, such as the claim and the plugin's image */
export function convertTieredStorage(properties: Properties, known: JsonObject = {}): ImportedTieredStorage {
  const entries = Object.entries(properties);
  const store = entries
    // An endpoint with credentials must not reach the stack file.
    .filter(([key, value]) => Object.hasOwn(STORE_SETTINGS, key) && value !== "" && !value.includes("@"))
    .map(([key, value]) => [STORE_SETTINGS[key] ?? "", value] as const);
  const settings: JsonObject = { ...Object.fromEntries(store), ...known };
  const hasStore = "bucket" in settings || "claim" in settings;
  const isImported = (key: string) => DERIVED_PROPERTIES.includes(key) || (STORE_SETTINGS[key] ?? "") in settings;
  const skipped = Object.keys(properties).filter((key) => PLUGIN_PROPERTY.test(key) && !(hasStore && isImported(key)));
  const reason = hasStore
    ? "the stack configures the plugin itself; use tieredStorage.secret for credentials, and kafka.config for tuning and encryption"
    : "use tieredStorage, which supports an S3 bucket or a shared claim";
  return {
    settings: hasStore ? settings : undefined,
    otherProperties: Object.fromEntries(entries.filter(([key]) => !PLUGIN_PROPERTY.test(key))),
    notes: [
      ...(skipped.length > 0 ? [`tiered storage properties ${skipped.join(", ")}: ${reason}`] : []),
      ...(hasStore && !("plugin" in settings) ? [describeMissingPlugin(settings)] : []),
    ],
    changes: [
      ...(hasStore ? ["tiered storage starts empty, in its own folder of the store (tieredStorage.prefix)"] : []),
      ...(hasStore && parseKafkaBoolean(properties[ENCRYPTION_KEY])
        ? ["the plugin does not encrypt segments until you configure its keys again (docs/tiered-storage.md)"]
        : []),
    ],
  };
}

const describeMissingPlugin = (settings: JsonObject): string =>
  `the tiered storage plugin: the source does not show where its jars come from; build an image with the plugin's core and ${"bucket" in settings ? "s3" : "filesystem"} archives (docs/tiered-storage.md), and set tieredStorage.plugin.image=<image>`;

/**
 * Splits a topic's configs into the settings of a tiered topic and the other configs.
 * @param brokers the broker properties, which contain the default local retention
 */
export function convertTieredTopic(
  config: Properties,
  brokers: Properties,
): { settings: JsonObject; others: Properties } {
  if (!parseKafkaBoolean(config[TIERED_STORAGE_KEYS.topic])) return { settings: {}, others: config };
  const without = (keys: readonly string[]): Properties =>
    Object.fromEntries(
      Object.entries(config).filter(([key]) => ![TIERED_STORAGE_KEYS.topic, COPY_DISABLED_KEY, ...keys].includes(key)),
    );
  if (parseKafkaBoolean(config[COPY_DISABLED_KEY])) return { settings: { tiered: "stopped" }, others: without([]) };
  // A value such as -2, which means the topic's whole retention, has no setting and stays a config.
  const limit = (key: string): string | undefined => /^[1-9]\d*$/.exec(config[key] ?? brokers[`log.${key}`] ?? "")?.[0];
  const [time, localRetentionBytes] = LOCAL_RETENTION_KEYS.map(limit);
  return {
    settings: {
      tiered: true,
      localRetention: time === undefined ? undefined : formatDuration(Number(time)),
      localRetentionBytes,
    },
    others: without(LOCAL_RETENTION_KEYS.filter((key) => limit(key) !== undefined)),
  };
}
