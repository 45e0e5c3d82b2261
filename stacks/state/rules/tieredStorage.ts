/** Change rules for tiered storage. The older records of a tiered topic exist only in the remote store. */

import { listNonAbsentTopics, topicSettingPath } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { findUnknownRegion, lacksS3Api } from "../../../components/shared/s3/bucketRules.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { tieredBucketLocation } from "../../../components/tieredStorage/bucketAccess.ts";
import { findLostEncryptionKeys } from "../../../components/tieredStorage/encryption.ts";
import { readPluginConfig } from "../../../components/tieredStorage/pluginConfig.ts";
import { type TieredStorageSettingsView, tieredObjectKeyPrefix } from "../../../components/tieredStorage/properties.ts";
import { hasTieredStore } from "../../../components/tieredStorage/settings.ts";
import {
  builtInMetadataManagerPrefix,
  isTieredTopic,
  parseKafkaBoolean,
  TIERED_STORAGE_KEYS,
} from "../../../kafka/tieredStorage.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { ALWAYS_ERROR, CHANGE_RULE_DEFAULTS, type ChangeRule, formatNewAndAppliedValue } from "./rule.ts";

const DELETE_ON_DISABLE = TIERED_STORAGE_KEYS.deleteOnDisable;

/** The plugin's keys that determine where it looks for a segment. `key.prefix.mask` affects only its log. */
const LOCATION_KEY =
  /^(?:key\.prefix|storage\.(?:backend\.class|root|\w+\.(?:(?:bucket|container|account)\.name|endpoint\.url)))$/;
const INDEX_PARTITIONS_KEY = "remote.log.metadata.topic.num.partitions";
const DEFAULT_INDEX_PARTITIONS = "50";

const tieredTopics = ({ topics }: AppliedSettings): string[] =>
  topics.items.filter((topic) => topic.state === "present" && isTieredTopic(topic)).map(({ name }) => name);

/** Lists what may have remote records. That includes the requested topics of teams, which no stack file declares. */
const remoteStoreUsers = (settings: AppliedSettings): string[] => [
  ...tieredTopics(settings),
  ...Object.values(settings.teams?.items ?? {})
    .filter(({ requests, limits }) => requests === true && limits.tiered !== false)
    .map(({ name }) => `any tiered topics of team ${name}`),
];

/** Describes where remote segments are stored, or returns `none` if there is no store. */
function describeStore(settings: TieredStorageSettingsView): string {
  const { bucket, claim, endpoint } = settings.tieredStorage;
  if (!hasTieredStore(settings.tieredStorage)) return "none";
  const server = endpoint?.replace(/\/$/, "") ?? "s3:/";
  return `${bucket === null ? `claim ${String(claim)}` : `${server}/${bucket}`}/${tieredObjectKeyPrefix(settings)}`;
}

/** Describes the store by the plugin's properties, which also covers a plugin that `kafka.config` sets up. */
function describeStoreProperties({ kafka }: AppliedSettings): string {
  const { values = {} } = readPluginConfig(kafka.config) ?? {};
  const location = Object.entries(values)
    .filter(([key, value]) => LOCATION_KEY.test(key) && value !== "")
    .map(([key, value]) => `${key}=${key === "key.prefix" ? value : value.replace(/\/$/, "")}`);
  return location.sort().join(", ") || "none";
}

/** Whether a change corrects the address of a store that brokers could not reach, which loses no records. */
function correctsUnreachableStore(previous: AppliedSettings, next: Settings): boolean {
  const location = tieredBucketLocation(previous);
  if (location.bucket === null || !hasTieredStore(next.tieredStorage)) return false;
  if (lacksS3Api(location)) return true;
  // An earlier deployment may have had a valid region, so the bucket and the prefix must stay.
  const withOldEndpoint = { ...next, tieredStorage: { ...next.tieredStorage, endpoint: null } };
  return (
    findUnknownRegion("tieredStorage", location).length > 0 &&
    describeStore(withOldEndpoint) === describeStore(previous)
  );
}

/** Returns the old and the new store if the store changes, and otherwise undefined. */
function compareStores(
  previous: AppliedSettings,
  next: Settings,
): { readonly before: string; readonly after: string } | undefined {
  if (correctsUnreachableStore(previous, next)) return undefined;
  return [describeStore, describeStoreProperties]
    .map((describe) => ({ before: describe(previous), after: describe(next) }))
    .find(({ before, after }) => before !== after && before !== "none");
}

/** Returns the old and the new store if the store changes while topics have records in it, and otherwise undefined. */
export function findTieredStoreChange(
  previous: AppliedSettings,
  next: Settings,
): { readonly before: string; readonly after: string; readonly topics: readonly string[] } | undefined {
  // Use the topics that were tiered before the change, even if this deployment turns their tiering off. The brokers
  // restart with the new store before any topic is updated.
  const topics = remoteStoreUsers(previous);
  const change = topics.length > 0 ? compareStores(previous, next) : undefined;
  return change && { ...change, topics };
}

/** Finds changed properties without which brokers cannot read the remote segments that they wrote earlier. */
function findIncompatibleProperties(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const changed = (key: string, fallback: string): RuleFinding[] => {
    const [before, after] = [previous.kafka.config[key] ?? fallback, next.kafka.config[key] ?? fallback];
    const path = formatSettingPath(["kafka", "config", key]);
    const found = formatNewAndAppliedValue(after, before);
    return before === after ? [] : [{ path, found, expected: before, remedy: `set ${path}=${before}` }];
  };
  const plugin = readPluginConfig(previous.kafka.config);
  const indexPrefix = builtInMetadataManagerPrefix(previous.kafka.config);
  return [
    ...findLostEncryptionKeys(previous, next),
    // In the Iceberg format the plugin reads both formats, but in Kafka's format it reads only that.
    ...(plugin?.values["segment.format"] === "iceberg" ? changed(`${plugin.prefix}segment.format`, "kafka") : []),
    // The number determines the partition in which brokers look for a segment's metadata.
    ...(indexPrefix !== undefined && indexPrefix === builtInMetadataManagerPrefix(next.kafka.config)
      ? changed(indexPrefix + INDEX_PARTITIONS_KEY, DEFAULT_INDEX_PARTITIONS)
      : []),
  ];
}

/** Finds the incompatible properties while topics have remote records. */
export function findUnreadableSegments(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const topics = remoteStoreUsers(previous);
  if (topics.length === 0) return [];
  return findIncompatibleProperties(previous, next).map((finding) => ({
    message: `Brokers could no longer read the remote records of ${summarizeList(topics)}.`,
    ...finding,
  }));
}

const hasRemoteStorage = ({ kafka }: AppliedSettings): boolean =>
  parseKafkaBoolean(kafka.config[TIERED_STORAGE_KEYS.system]);

/** Whether a change would cut a tiered topic off from its remote records. */
export const losesRemoteRecords = (previous: AppliedSettings, next: Settings): boolean =>
  hasRemoteStorage(previous) &&
  (!hasRemoteStorage(next) ||
    compareStores(previous, next) !== undefined ||
    findIncompatibleProperties(previous, next).length > 0);

const topicsLeavingTier = (previous: AppliedSettings, next: Settings) => {
  const tiered = new Set(tieredTopics(previous));
  return listNonAbsentTopics(next).filter((topic) => tiered.has(topic.name) && !isTieredTopic(topic));
};

const isOfTeam = ({ teams }: Settings, topic: string): boolean =>
  Object.values(teams?.items ?? {}).some(({ topics }) => Object.hasOwn(topics, topic));

export const TIERED_STORAGE_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "tiered-store-changed",
    severity: ALWAYS_ERROR,
    summary: "The remote store must stay the same while topics use it, because their older records exist only there.",
    check: (previous, next) => {
      const change = findTieredStoreChange(previous, next);
      if (change === undefined) return [];
      const { before, after, topics } = change;
      return [
        {
          message: `The remote store would change, but it holds the only copy of the older records of ${summarizeList(topics)}.`,
          path: hasTieredStore(previous.tieredStorage) ? "tieredStorage" : "kafka.config",
          found: formatNewAndAppliedValue(after, before),
          expected: before,
          remedy: `keep the store until an earlier deployment has turned tiering off for every topic${
            topics.length > tieredTopics(previous).length ? " and set limits.tiered=false for teams with requests" : ""
          } (docs/tiered-storage.md)`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "tiered-segments-unreadable",
    severity: ALWAYS_ERROR,
    summary:
      "While any topic is tiered, you must keep the encryption settings, the key pairs and the layout of the remote data, because older segments cannot be read without them.",
    check: findUnreadableSegments,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "tiered-topic-left",
    severity: ALWAYS_ERROR,
    summary:
      "To turn off tiered storage for a topic, you must also set `remote.log.delete.on.disable` in its config, to confirm that its remote records will be deleted.",
    check: (previous, next) =>
      topicsLeavingTier(previous, next)
        .filter(({ config }) => !parseKafkaBoolean(config[DELETE_ON_DISABLE]))
        .map(({ name }) => ({
          message: `Turning tiering off deletes the records of ${name} that exist only in the remote store.`,
          path: topicSettingPath(name, "tiered"),
          found: formatNewAndAppliedValue(false, true),
          expected: "true or stopped",
          remedy: `set ${topicSettingPath(name, "tiered")}=stopped until its retention has passed; to delete the records, give the topic config: { ${isOfTeam(next, name) ? "" : `${TIERED_STORAGE_KEYS.topic}: false, `}${DELETE_ON_DISABLE}: true }${isOfTeam(next, name) ? ", which the platform's owner must allow in the team's configs" : ""}`,
        })),
  },
];
