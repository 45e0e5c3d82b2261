/**
 * Checks the keys and values that brokers pass to the storage plugin and to the remote log metadata manager. The rules
 * for all Kafka properties report these findings (stacks/settings/rules/keys.ts).
 */

import { clientsSupportingKey, knownClientConfigKeys } from "../../kafka/catalogue/catalogue.ts";
import {
  METADATA_CLIENT_KEY,
  METADATA_MANAGER_KEY_TYPES,
  NEWEST_KNOWN_PLUGIN_RELEASE,
  PLUGIN_BACKEND_KEYS,
  PLUGIN_KEY_ADDED_AFTER_1_0,
  PLUGIN_PASS_THROUGH_KEY,
  pluginKeyTypes,
} from "../../kafka/catalogue/tieredPluginKeys.ts";
import { validateByType, validateClientConfigValue } from "../../kafka/catalogue/validateValue.ts";
import { builtInMetadataManagerPrefix, parseKafkaBoolean } from "../../kafka/tieredStorage.ts";
import { editDistance, suggestSimilarDottedKeys } from "../../kafka/values/suggestions.ts";
import { isReleaseBefore } from "../../kafka/versions.ts";
import type { Settings } from "../settings.ts";
import { formatSettingPath } from "../shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../shared/settings/problem.ts";
import { pluginRelease } from "./archives.ts";
import {
  ENCRYPTION_KEYS,
  isProviderReference,
  isUnreadCacheKey,
  KEY_FILE_PROPERTY,
  keyFileProperty,
  keyPairIds,
  type PluginConfig,
  propertiesWithPrefix,
  readPluginConfig,
} from "./pluginConfig.ts";
import { hasTieredStore } from "./settings.ts";

const brokerPath = (key: string): string => formatSettingPath(["kafka", "config", key]);
const isTypoOf = (key: string, guess: string | undefined): boolean =>
  guess !== undefined && editDistance(key, guess) <= 2;

/** Prefers a key that only adds a prefix, because `storage.` and `fetch.` are easily left out. */
const suggestKey = (key: string, known: readonly string[]): string | undefined =>
  known.find((candidate) => candidate.endsWith(`.${key}`)) ?? suggestSimilarDottedKeys(key, known)[0];

/** Recognizes encryption keys that are too different for a spelling suggestion, such as those in the plugin's demo. */
function suggestEncryptionKey(key: string, { values }: PluginConfig): string | undefined {
  if (!key.includes("encrypt")) return undefined;
  const id = values[ENCRYPTION_KEYS.activePair] ?? "key1";
  const half = (["public", "private"] as const).find((name) => key.endsWith(`encryption.${name}.key.file`));
  if (half !== undefined) return keyFileProperty(id, half);
  return parseKafkaBoolean(values[key]) ? ENCRYPTION_KEYS.enabled : undefined;
}

/** A warning, because the brokers run without the property. */
const ignoredKey = (key: string, reader: string, expected: string, remedy: string): RuleFinding => ({
  message: `${reader} ignores ${key}.`,
  path: brokerPath(key),
  found: formatRedacted(key),
  expected,
  remedy,
  severity: "warning",
});

function unknownPluginKeyFindings(plugin: PluginConfig, release: string | undefined): RuleFinding[] {
  const { prefix, values, backend } = plugin;
  const types = pluginKeyTypes(backend);
  const keyFiles = keyPairIds(plugin).flatMap((id) => [keyFileProperty(id, "public"), keyFileProperty(id, "private")]);
  const isNewer = isReleaseBefore(NEWEST_KNOWN_PLUGIN_RELEASE, release ?? "");
  return Object.keys(values).flatMap((key): RuleFinding[] => {
    const ignored = (expected: string, remedy: string) =>
      ignoredKey(prefix + key, "The tiered storage plugin", expected, remedy);
    if (release?.startsWith("1.0.") && PLUGIN_KEY_ADDED_AFTER_1_0.test(key))
      return [ignored(`a key of release ${release}`, `use the archives of release ${NEWEST_KNOWN_PLUGIN_RELEASE}`)];
    const isOfCustomBackend = backend === undefined && key.startsWith("storage.");
    if (types.has(key) || isOfCustomBackend || KEY_FILE_PROPERTY.test(key) || PLUGIN_PASS_THROUGH_KEY.test(key))
      return [];
    const [owner] = Object.entries(PLUGIN_BACKEND_KEYS).find(([, keys]) => Object.hasOwn(keys, key)) ?? [];
    if (owner !== undefined)
      return [ignored(`a key of the backend in use, which is ${String(backend)} and not ${owner}`, "remove it")];
    const similar = suggestKey(key, [...types.keys(), ...keyFiles]);
    if (isNewer && !isTypoOf(key, similar)) return [];
    const guess = suggestEncryptionKey(key, plugin) ?? similar;
    const finding = ignored(
      `a key that release ${NEWEST_KNOWN_PLUGIN_RELEASE} of the plugin knows`,
      guess === undefined ? "remove it, or allow this rule if your plugin is newer" : `did you mean ${prefix}${guess}?`,
    );
    // Segments that were uploaded unencrypted by mistake stay unencrypted, so a warning is not enough.
    const losesEncryption =
      guess === ENCRYPTION_KEYS.enabled && values[guess] === undefined && values[key]?.toLowerCase() !== "false";
    const { severity: _warning, ...error } = finding;
    return [losesEncryption ? error : finding];
  });
}

function unknownMetadataKeyFindings(config: Settings["kafka"]["config"]): RuleFinding[] {
  const prefix = builtInMetadataManagerPrefix(config);
  if (prefix === undefined) return [];
  return Object.keys(propertiesWithPrefix(config, prefix)).flatMap((key) => {
    if (METADATA_MANAGER_KEY_TYPES.has(key)) return [];
    const ignored = (remedy: string) => [
      ignoredKey(prefix + key, "Kafka", "a key of its remote log metadata manager", remedy),
    ];
    const [, , property] = METADATA_CLIENT_KEY.exec(key) ?? [];
    if (property === undefined) {
      const guess =
        clientsSupportingKey(key).length > 0
          ? `remote.log.metadata.common.client.${key}`
          : suggestKey(key, [...METADATA_MANAGER_KEY_TYPES.keys()]);
      return ignored(guess === undefined ? "remove it" : `did you mean ${prefix}${guess}?`);
    }
    if (clientsSupportingKey(property).length > 0) return [];
    // Report only typos, because login modules and interceptors read keys that no client defines.
    const known = [...knownClientConfigKeys("producer"), ...knownClientConfigKeys("consumer")];
    const [guess] = suggestSimilarDottedKeys(property, known);
    const client = prefix + key.slice(0, -property.length);
    return isTypoOf(property, guess) ? ignored(`did you mean ${client}${String(guess)}?`) : [];
  });
}

export function findUnknownTieredKeys({ kafka: { config }, tieredStorage }: Settings): RuleFinding[] {
  const plugin = readPluginConfig(config);
  return [
    ...(plugin ? unknownPluginKeyFindings(plugin, pluginRelease(tieredStorage)) : []),
    ...unknownMetadataKeyFindings(config),
  ];
}

function validateMetadataValue(key: string, value: string): string | undefined {
  const [, client, property] = METADATA_CLIENT_KEY.exec(key) ?? [];
  if (property === undefined) return validateByType(METADATA_MANAGER_KEY_TYPES.get(key), value);
  return clientsSupportingKey(property)
    .filter((kind) => client === kind || client === "common.client")
    .map((kind) => validateClientConfigValue(kind, property, value))
    .find((expected) => expected !== undefined);
}

export interface InvalidTieredValue {
  readonly path: string;
  readonly key: string;
  readonly value: string;
  readonly expected: string;
}

/** Finds the values with which the plugin or the metadata manager cannot start. */
export function findInvalidTieredValues({ kafka: { config } }: Settings): InvalidTieredValue[] {
  const check = (prefix: string | undefined, validate: (key: string, value: string) => string | undefined) =>
    Object.entries(prefix === undefined ? {} : propertiesWithPrefix(config, prefix)).flatMap(([key, value]) => {
      const expected = isProviderReference(value) ? undefined : validate(key, value);
      return expected === undefined ? [] : [{ path: brokerPath(`${String(prefix)}${key}`), key, value, expected }];
    });
  const plugin = readPluginConfig(config);
  const types = pluginKeyTypes(plugin?.backend);
  return [
    ...check(plugin?.prefix, (key, value) =>
      plugin && isUnreadCacheKey(plugin, key) ? undefined : validateByType(types.get(key), value),
    ),
    ...check(builtInMetadataManagerPrefix(config), validateMetadataValue),
  ];
}

/** Returns the remedy for a broker property that contains the plugin's AWS keys, or undefined for other properties. */
export function remedyForPluginCredentials({ tieredStorage }: Settings, key: string): string | undefined {
  if (!/\.storage\.aws\.(?:access\.key\.id|secret\.access\.key)$/.test(key)) return undefined;
  const store = hasTieredStore(tieredStorage) ? "" : "describe the bucket in tieredStorage, ";
  return `${store}move both access keys from kafka.config into a Secret as AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and set tieredStorage.secret=${tieredStorage.secret ?? "tiered-keys"}; or let the plugin authenticate with its pod's identity`;
}
