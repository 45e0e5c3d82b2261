/** Change rules for tiered storage. The older records of a tiered topic exist only in the remote store. */

import { listNonAbsentTopics, topicSettingPath } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { type TieredStorageSettingsView, tieredObjectKeyPrefix } from "../../../components/tieredStorage/properties.ts";
import { hasTieredStore } from "../../../components/tieredStorage/settings.ts";
import { isTieredTopic, parseKafkaBoolean, TIERED_STORAGE_KEYS } from "../../../kafka/tieredStorage.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { ALWAYS_ERROR, CHANGE_RULE_DEFAULTS, type ChangeRule, formatNewAndAppliedValue } from "./rule.ts";

const DELETE_ON_DISABLE = "remote.log.delete.on.disable";

const tieredTopics = ({ topics }: AppliedSettings): string[] =>
  topics.items.filter((topic) => topic.state === "present" && isTieredTopic(topic)).map(({ name }) => name);

/** Describes where remote segments are stored, or returns `none` if there is no store. */
function describeStore(settings: TieredStorageSettingsView): string {
  const { bucket, claim, endpoint } = settings.tieredStorage;
  if (!hasTieredStore(settings.tieredStorage)) return "none";
  const server = endpoint?.replace(/\/$/, "") ?? "s3:/";
  return `${bucket === null ? `claim ${String(claim)}` : `${server}/${bucket}`}/${tieredObjectKeyPrefix(settings)}`;
}

/** Returns the old and the new store if the store changes while topics have records in it, and otherwise undefined. */
export function findTieredStoreChange(
  previous: AppliedSettings,
  next: Settings,
): { readonly before: string; readonly after: string; readonly topics: readonly string[] } | undefined {
  // Use the topics that were tiered before the change, even if this deployment turns their tiering off. The brokers
  // restart with the new store before any topic is updated.
  const [before, after, topics] = [describeStore(previous), describeStore(next), tieredTopics(previous)];
  return before === after || before === "none" || topics.length === 0 ? undefined : { before, after, topics };
}

const topicsLeavingTier = (previous: AppliedSettings, next: Settings) => {
  const tiered = new Set(tieredTopics(previous));
  return listNonAbsentTopics(next).filter((topic) => tiered.has(topic.name) && !isTieredTopic(topic));
};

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
          path: "tieredStorage",
          found: formatNewAndAppliedValue(after, before),
          expected: before,
          remedy:
            "keep the store until an earlier deployment has turned tiering off for every topic (docs/tiered-storage.md)",
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "tiered-topic-left",
    severity: ALWAYS_ERROR,
    summary: "A topic can leave tiered storage only if its config confirms that its remote records are deleted.",
    check: (previous, next) =>
      topicsLeavingTier(previous, next)
        .filter(({ config }) => !parseKafkaBoolean(config[DELETE_ON_DISABLE]))
        .map(({ name }) => ({
          message: `Turning tiering off deletes the records of ${name} that exist only in the remote store.`,
          path: topicSettingPath(name, "tiered"),
          found: formatNewAndAppliedValue(false, true),
          expected: "true or stopped",
          remedy: `set ${topicSettingPath(name, "tiered")}=stopped until its retention has passed; to delete the records, give the topic config: { ${TIERED_STORAGE_KEYS.topic}: false, ${DELETE_ON_DISABLE}: true }`,
        })),
  },
];
