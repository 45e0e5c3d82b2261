/** What a team's topics may not be. */

import { ownedTopicKey } from "../../../kafka/ownedKeys.ts";
import { isTopicName } from "../../../kafka/topicFile.ts";
import { nearest } from "../../../kafka/values/nearest.ts";
import type { RequestTopic } from "./request.ts";
import { ALL, askOwner, askTeam, beginnings, type Finding, NAME_OUTSIDE, type Row } from "./rule.ts";

/** Topic configs that every team may set; others cost the whole cluster something, or have a key of their own. */
export const TEAM_CONFIGS: readonly string[] = [
  "delete.retention.ms",
  "max.compaction.lag.ms",
  "max.message.bytes",
  "message.timestamp.type",
  "min.cleanable.dirty.ratio",
  "min.compaction.lag.ms",
];

/**
 * Brokers begin a new segment as often (LogConfig.maxSegmentMs of Kafka 4.3): by the millisecond they would run out of files. Ten
 * minutes are also what {@link ../segments.ts} has as the least.
 */
const LEAST_LAG = 600_000;
const LAG = "max.compaction.lag.ms";

/** Rows on topics; the first that finds something refuses the topic. */
export const TOPIC_ROWS: readonly Row<RequestTopic>[] = [
  {
    ...NAME_OUTSIDE,
    check: ({ name, team, owners, around }) => {
      const owner = owners(name);
      if (owner?.name === team.name) return [];
      if (owner) {
        const remedy = askTeam(around, owner.name);
        return [{ found: `${JSON.stringify(name)}, which is ${owner.name}'s`, expected: beginnings(team), remedy }];
      }
      const [prefix] = team.prefixes;
      const remedy =
        prefix === undefined ? askOwner(around) : `rename it to ${prefix}${name}, or ${askOwner(around)} for the name`;
      return [{ found: JSON.stringify(name), expected: beginnings(team), remedy }];
    },
  },
  {
    id: "topic-name-invalid",
    summary: "A topic's name is one that Kafka accepts and that is not Kafka's own.",
    check: ({ name }) =>
      isTopicName(name)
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
              remedy: `${askOwner(around)} to take it out there in the same change: its records stay`,
            },
          ]
        : [],
  },
  {
    id: "team-config-refused",
    summary:
      "A team sets those topic configs that cost nobody else anything, and those that the platform's owner allows it.",
    check: ({ item, team }) => {
      const allowed = [...TEAM_CONFIGS, ...team.configs].filter((key) => ownedTopicKey(key) === undefined);
      const { [LAG]: lag } = item.config ?? {};
      if (lag !== undefined && !team.configs.includes(LAG) && !(Number(lag) >= LEAST_LAG)) {
        const remedy = `set ${LEAST_LAG} or more`;
        return [{ key: ["config", LAG], found: lag, expected: "ten minutes or more", remedy }];
      }
      return Object.keys(item.config ?? {})
        .filter((key) => !allowed.includes(key))
        .map((key) => {
          const [, instead] = ownedTopicKey(key)?.split("; ") ?? [];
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
      const remedy = `have them take it out first: ${[...new Set(users.map((user) => askTeam(around, user.split(".")[0] ?? "")))].join(", ")}`;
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
          .filter((name) => name !== ALL && !known.includes(name))
          .map((name): Finding => {
            const [guess] = nearest(name, known);
            const remedy = guess === undefined ? "take it out" : `did you mean ${guess}?`;
            // A team that the platform's owner takes out must not stop those that shared with it.
            return { key: [key], found: JSON.stringify(name), expected: "a team, or all", remedy, isWarning: true };
          }),
      );
    },
  },
];
