/** Rules that validate the topics in a team's request. */

import { managedTopicKeyReason } from "../../../kafka/managedKeys.ts";
import { isValidTopicName } from "../../../kafka/topicFile.ts";
import type { RequestedTopic } from "./request.ts";
import {
  ALL_TEAMS,
  contactPlatformOwnerHint,
  contactTeamHint,
  describeAllowedTeamNames,
  indexTeamNames,
  NAME_OUTSIDE_TEAM_RULE,
  type RequestedTopicOrUserRule,
  type RequestRuleFinding,
} from "./rule.ts";

/**
 * The topic configs that every team may set. Other configs either put load on the whole cluster or have a dedicated
 * request key.
 */
export const ALLOWED_TEAM_TOPIC_CONFIGS: readonly string[] = [
  "delete.retention.ms",
  "max.compaction.lag.ms",
  "max.message.bytes",
  "message.timestamp.type",
  "min.cleanable.dirty.ratio",
  "min.compaction.lag.ms",
];

/**
 * Brokers roll a new segment at this interval (`LogConfig.maxSegmentMs` in Kafka 4.3), so a tiny value would exhaust
 * their file handles. Ten minutes is also the minimum that the platform uses for segments.
 */
const MIN_COMPACTION_LAG_MS = 600_000;
const COMPACTION_LAG_KEY = "max.compaction.lag.ms";

const TIERED_CONFIG_REMEDIES: ReadonlyMap<string, string> = new Map([
  ["remote.storage.enable", "write tiered: true instead"],
  ["remote.log.copy.disable", "write tiered: stopped instead"],
  ["local.retention.ms", "write tiered: true and localRetention instead"],
  ["local.retention.bytes", "write tiered: true and localRetentionBytes instead"],
]);

/** The rules for a topic. The first rule that reports an error refuses the topic. */
export const TEAM_TOPIC_RULES: readonly RequestedTopicOrUserRule<RequestedTopic>[] = [
  {
    ...NAME_OUTSIDE_TEAM_RULE,
    check: ({ name, team, owners, around }) => {
      const owner = owners(name);
      if (owner?.name === team.name) return [];
      if (owner) {
        const remedy = contactTeamHint(around, owner.name);
        return [
          {
            found: `${JSON.stringify(name)}, which belongs to team ${owner.name}`,
            expected: describeAllowedTeamNames(team),
            remedy,
          },
        ];
      }
      const [prefix] = team.prefixes;
      const remedy =
        prefix === undefined
          ? contactPlatformOwnerHint(around)
          : `rename it to ${prefix}${name}, or ${contactPlatformOwnerHint(around)} for the name`;
      return [{ found: JSON.stringify(name), expected: describeAllowedTeamNames(team), remedy }];
    },
  },
  {
    id: "topic-name-invalid",
    summary: "A topic's name must be valid in Kafka, and must not be the name of an internal topic.",
    check: ({ name }) =>
      isValidTopicName(name)
        ? []
        : [
            {
              found: JSON.stringify(name),
              expected: "1 to 249 characters from a-z A-Z 0-9 . _ -",
              remedy: "rename it",
            },
          ],
  },
  {
    id: "team-topic-of-stack",
    summary: "A topic must be declared in only one place: by its team, or in the stack file.",
    check: ({ name, around }) =>
      around.platform.topics.has(name)
        ? [
            {
              found: `${name}, declared in the stack file`,
              expected: "only one declaration",
              remedy: `${contactPlatformOwnerHint(around)} to remove it from the stack file in the same change, which keeps its records`,
            },
          ]
        : [],
  },
  {
    id: "team-config-refused",
    summary:
      "A team may only set topic configs that do not affect other teams, or that the platform's owner has allowed.",
    check: ({ item, team }) => {
      const allowed = [...ALLOWED_TEAM_TOPIC_CONFIGS, ...team.configs].filter(
        (key) => managedTopicKeyReason(key) === undefined,
      );
      const { [COMPACTION_LAG_KEY]: lag } = item.config ?? {};
      if (lag !== undefined && !team.configs.includes(COMPACTION_LAG_KEY) && !(Number(lag) >= MIN_COMPACTION_LAG_MS)) {
        const remedy = `set ${MIN_COMPACTION_LAG_MS} or more`;
        return [{ key: ["config", COMPACTION_LAG_KEY], found: lag, expected: "ten minutes or more", remedy }];
      }
      return Object.keys(item.config ?? {})
        .filter((key) => !allowed.includes(key))
        .map((key) => {
          const [, instead] = managedTopicKeyReason(key)?.split("; ") ?? [];
          const isOff = item.config?.[key]?.toLowerCase() === "false";
          const remedy =
            (isOff ? undefined : TIERED_CONFIG_REMEDIES.get(key)) ??
            (instead === undefined || key === "min.insync.replicas"
              ? "remove it, because the platform sets it"
              : instead);
          return { key: ["config", key], found: key, expected: `one of ${allowed.sort().join(", ")}`, remedy };
        });
    },
  },
  {
    id: "team-tiered-refused",
    summary: "A team's topic can be tiered only if the platform has tiered storage and the topic is not compacted.",
    check: ({ item: { tiered = false, cleanupPolicy = "delete", state }, around }) => {
      if (tiered === false || state === "absent") return [];
      const refused = (expected: string, remedy: string) => [
        { key: ["tiered"], found: String(tiered), expected, remedy },
      ];
      if (around.platform.hasTieredStorage !== true)
        return refused(
          "a platform with tiered storage",
          `remove it, or ${contactPlatformOwnerHint(around)} to set up tieredStorage`,
        );
      return cleanupPolicy.includes("compact") ? refused("a topic that is not compacted", "remove it") : [];
    },
  },
  {
    id: "team-topic-undescribed",
    summary: "A topic that is shared with other teams must have a purpose.",
    check: ({ item }) =>
      [...(item.readers ?? []), ...(item.writers ?? [])].length > 0 && item.purpose === undefined
        ? [
            {
              found: "readers or writers without a purpose",
              expected: "a one-line description for other teams",
              remedy: "describe the records in purpose",
            },
          ]
        : [],
  },
  {
    id: "team-topic-in-use",
    summary: "A topic must not be deleted while other teams read or write it.",
    check: ({ name, item, around }) => {
      const users = around.topics.get(name)?.usedBy ?? [];
      if (item.state !== "absent" || users.length === 0) return [];
      const remedy = `have the other teams stop using it first: ${[...new Set(users.map((user) => contactTeamHint(around, user.split(".")[0] ?? "")))].join(", ")}`;
      return [
        {
          key: ["state"],
          found: "absent",
          expected: `no users of other teams, but it is used by ${users.join(", ")}`,
          remedy,
        },
      ];
    },
  },
  {
    id: "team-unknown",
    summary: "A topic's `readers` and `writers` must be teams of this platform.",
    check: ({ item, around }) => {
      const known = indexTeamNames(around.teams);
      return (["readers", "writers"] as const).flatMap((key) =>
        (item[key] ?? [])
          .filter((name) => name !== ALL_TEAMS && !known.has(name))
          .map((name): RequestRuleFinding => {
            const guess = known.findClosest(name);
            const remedy = guess === undefined ? "remove it" : `did you mean ${guess}?`;
            // This is only a warning, because removing a team must not block the teams that shared topics with it.
            return { key: [key], found: JSON.stringify(name), expected: "a team, or all", remedy, isWarning: true };
          }),
      );
    },
  },
];
