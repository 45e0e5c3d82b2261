/** Rules that validate the topics in a team's request. */

import { managedTopicKeyReason } from "../../../kafka/managedKeys.ts";
import { isValidTopicName } from "../../../kafka/topicFile.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import type { RequestedTopic } from "./request.ts";
import {
  ALL_TEAMS,
  contactPlatformOwnerHint,
  contactTeamHint,
  describeAllowedTeamNames,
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
            found: `${JSON.stringify(name)}, which is ${owner.name}'s`,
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
    summary: "A topic's name is one that Kafka accepts and that is not Kafka's own.",
    check: ({ name }) =>
      isValidTopicName(name)
        ? []
        : [{ found: JSON.stringify(name), expected: "1 to 249 of a-z A-Z 0-9 . _ -", remedy: "rename it" }],
  },
  {
    id: "team-topic-of-stack",
    summary: "A topic is declared in one place: by its team, or in the stack file.",
    check: ({ name, around }) =>
      around.platform.topics.has(name)
        ? [
            {
              found: `${name}, declared in the stack file`,
              expected: "one place",
              remedy: `${contactPlatformOwnerHint(around)} to take it out there in the same change: its records stay`,
            },
          ]
        : [],
  },
  {
    id: "team-config-refused",
    summary:
      "A team sets those topic configs that cost nobody else anything, and those that the platform's owner allows it.",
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
          const remedy =
            instead === undefined || key === "min.insync.replicas" ? "leave it out: the platform sets it" : instead;
          return { key: ["config", key], found: key, expected: `one of ${allowed.sort().join(", ")}`, remedy };
        });
    },
  },
  {
    id: "team-topic-undescribed",
    summary: "A topic for other teams says what it is for.",
    check: ({ item }) =>
      [...(item.readers ?? []), ...(item.writers ?? [])].length > 0 && item.purpose === undefined
        ? [
            {
              found: "readers or writers without a purpose",
              expected: "a line for those who look for it",
              remedy: "say in purpose what a record is",
            },
          ]
        : [],
  },
  {
    id: "team-topic-in-use",
    summary: "A topic that other teams read or write is not deleted.",
    check: ({ name, item, around }) => {
      const users = around.topics.get(name)?.usedBy ?? [];
      if (item.state !== "absent" || users.length === 0) return [];
      const remedy = `have them take it out first: ${[...new Set(users.map((user) => contactTeamHint(around, user.split(".")[0] ?? "")))].join(", ")}`;
      return [{ key: ["state"], found: "absent", expected: `nobody who lists it: ${users.join(", ")} does`, remedy }];
    },
  },
  {
    id: "team-unknown",
    summary: "Readers and writers are teams of this platform.",
    check: ({ item, around }) => {
      const known = around.teams.map(({ name }) => name);
      return (["readers", "writers"] as const).flatMap((key) =>
        (item[key] ?? [])
          .filter((name) => name !== ALL_TEAMS && !known.includes(name))
          .map((name): RequestRuleFinding => {
            const [guess] = suggestSimilarWords(name, known);
            const remedy = guess === undefined ? "take it out" : `did you mean ${guess}?`;
            // This is only a warning, because removing a team must not block the teams that shared topics with it.
            return { key: [key], found: JSON.stringify(name), expected: "a team, or all", remedy, isWarning: true };
          }),
      );
    },
  },
];
