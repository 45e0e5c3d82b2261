/**
 * The limits on the numbers of pods, topics, users and partitions. They are checked before all other rules, which build the stack's
 * objects and would run out of memory first.
 */

import { listPoolRanges } from "../../../kafka/brokers/ids.ts";
import {
  ALWAYS_ERROR,
  coordinationNodeSets,
  listNonAbsentTopics,
  type SettingsRule,
  topicSettingPath,
} from "../../rule.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";

/** The node ids of dedicated controllers start at 100, so broker ids must stay below that. */
export const MAX_BROKERS = 100;
const MAX_VOTERS = 1_000;
const MAX_APPLICATION_PODS = 10_000;
/** Applies to topics and to users. */
const MAX_ITEMS = 100_000;
const MAX_TOPIC_PARTITIONS = 1_000_000;
const MAX_PARTITIONS = 5_000_000;

const APPLICATIONS = ["connect", "mirrorMaker", "schemaRegistry", "ksqldb"] as const;

/** Summaries are formatted when this module loads, and `toLocaleString` would load the locale data for every command. */
const format = (count: number): string => String(count).replace(/\B(?=(?:\d{3})+$)/g, ",");

const overLimit = (path: string, count: number, limit: number, remedy: string): RuleFinding[] =>
  count <= limit ? [] : [{ path, found: String(count), expected: `at most ${format(limit)}`, remedy }];

type ItemKind = "topics" | "users";

/** Takes a number, so that the items can also be counted before they are parsed. */
export const itemCountFindings = (kind: ItemKind, count: number): RuleFinding[] =>
  overLimit(`${kind}.items`, count, MAX_ITEMS, `split the ${kind} over several clusters`);

export const itemCountRule = (kind: ItemKind): SettingsRule => ({
  id: kind === "topics" ? "too-many-topics" : "too-many-users",
  severity: ALWAYS_ERROR,
  overridable: false,
  summary: `A stack must declare at most ${format(MAX_ITEMS)} ${kind}.`,
  check: (settings) => itemCountFindings(kind, Object.keys(settings[kind].items).length),
});

export const SIZE_LIMIT_RULES: readonly SettingsRule[] = [
  {
    id: "too-many-brokers",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A cluster must have at most 100 brokers, because node ids from 100 are reserved for the controllers.",
    check: (settings) =>
      listPoolRanges(settings)
        // The rule `pool-ids` checks the other pools.
        .filter(({ name }) => name === undefined)
        .flatMap(({ replicas }) =>
          overLimit("kafka.replicas", replicas, MAX_BROKERS, "split the load over several clusters"),
        ),
  },
  {
    id: "too-many-pods",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: `A stack must have at most ${format(MAX_VOTERS)} controllers or ZooKeeper servers, and at most ${format(MAX_APPLICATION_PODS)} pods of any other component.`,
    check: (settings) => [
      ...coordinationNodeSets(settings).flatMap((key) =>
        overLimit(`${key}.replicas`, settings[key].replicas, MAX_VOTERS, `set ${key}.replicas=3`),
      ),
      ...APPLICATIONS.filter((key) => settings[key].enabled).flatMap((key) =>
        overLimit(`${key}.replicas`, settings[key].replicas, MAX_APPLICATION_PODS, `set ${key}.replicas=2`),
      ),
    ],
  },
  itemCountRule("topics"),
  itemCountRule("users"),
  {
    id: "too-many-partitions",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: `A topic must have at most ${format(MAX_TOPIC_PARTITIONS)} partitions, and all topics together at most ${format(MAX_PARTITIONS)}.`,
    check: (settings) => {
      const topics = listNonAbsentTopics(settings);
      const ofTopics = topics.flatMap(({ name, partitions }) =>
        overLimit(topicSettingPath(name, "partitions"), partitions, MAX_TOPIC_PARTITIONS, "use fewer partitions"),
      );
      if (ofTopics.length > 0) return ofTopics;
      const total = topics.reduce((sum, { partitions }) => sum + partitions, 0);
      const remedy = "use fewer partitions, or split the topics over several clusters";
      return overLimit("topics.items", total, MAX_PARTITIONS, remedy).map((finding) => ({
        ...finding,
        found: `${total} partitions in total`,
      }));
    },
  },
];
