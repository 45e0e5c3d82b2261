/** Topics: they are made, grown and altered in place; whatever would cost records has to be said by name. */

import { replication } from "../../../components/brokers/config/serverProperties.ts";
import { topicPath } from "../../../components/rule.ts";
import type { Settings, TopicSettings } from "../../../components/settings.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import type { Finding } from "../../../components/shared/settings/problem.ts";
import { ownersOf } from "../../../components/teams/request/owner.ts";
import { beginsToCompact, losesLastRecords } from "../../../kafka/cleanupPolicy.ts";
import { humanBytes, humanDuration, quantityBytes } from "../../../kafka/values/units.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { CHANGE, type ChangeRule, ERROR, insteadOf, keep, STRICT, WARNING, written } from "./rule.ts";

/** Allowing it for an `up` makes that one move the copies. */
export const REPLICATION_CHANGED = "replication-factor-changed";
/** Allowing it for an `up` makes that one end the compaction. */
export const COMPACTION_ENDED = "compaction-ended";

const partitions = (topics: readonly { readonly after: TopicSettings }[]): string => {
  const sum = topics.reduce((all, { after }) => all + after.partitions, 0);
  return `${sum} partition${sum === 1 ? "" : "s"}`;
};
const orMove = (what: string): string =>
  `or allow one up to reassign the replicas of ${what}, throttled by kafka.rebalance: allowUnsafe: [{ rule: ${REPLICATION_CHANGED}, reason: …, until: … }]`;

/** Topics that were there and are to be there, as pairs. */
function kept(previous: AppliedSettings, next: Settings): { before: TopicSettings; after: TopicSettings }[] {
  const old = new Map(previous.topics.items.map((topic) => [topic.name, topic]));
  return next.topics.items.flatMap((after) => {
    const before = old.get(after.name);
    return before?.state === "present" && after.state === "present" ? [{ before, after }] : [];
  });
}

/** Topics that follow kafka.replicationFactor are one finding, not one each. */
function inherited(previous: AppliedSettings, next: Settings, topics: ReturnType<typeof kept>): Finding[] {
  const [old, factor] = [replication(previous.kafka).factor, replication(next.kafka).factor];
  if (old === factor) return [];
  const path = "kafka.replicationFactor";
  const those = topics.length === 0 ? "" : ` and ${topics.length} of the topics`;
  const reached = topics.length === 0 ? "" : `${partitions(topics)} and `;
  return [
    {
      path,
      found: insteadOf(factor, old),
      expected: `${old}: Kafka's internal topics${those} keep the replication factor that they were created with`,
      remedy: `set ${path}=${old}, ${orMove(`${reached}Kafka's internal topics`)}`,
    },
  ];
}

const POLICY = "cleanup.policy";

const DELETION = "delete.topic.enable";

const LIMITS = ["retention.ms", "retention.bytes"] as const;
/** The setting behind each, and how a person writes its value. */
const SETTING = { "retention.ms": "retention", "retention.bytes": "retentionBytes" } as const;
const amount = (key: (typeof LIMITS)[number], value: number): string => {
  if (value === Infinity) return "unlimited";
  return key === "retention.ms" ? humanDuration(value) : humanBytes(value).replace(" ", "").replace(/iB$/, "i");
};

/** How much a topic keeps, in milliseconds or in bytes a partition; `Infinity` for no limit. */
function limit(
  { kafka }: AppliedSettings | Settings,
  { config }: Pick<TopicSettings, "config">,
  key: (typeof LIMITS)[number],
): number {
  const inherited = key === "retention.bytes" ? (quantityBytes(kafka.retentionBytes) ?? -1) : -1;
  const value = Number(config[key] ?? inherited);
  return value < 0 ? Infinity : value;
}

/** A topic's configs with the size limit that it has from the brokers where it states none. */
function inForce(settings: AppliedSettings | Settings, topic: TopicSettings): TopicSettings["config"] {
  const size = limit(settings, topic, "retention.bytes");
  return { ...topic.config, "retention.bytes": size === Infinity ? "-1" : String(size) };
}

const BROKERS_POLICY = "log.cleanup.policy";

/** What the brokers give to topics that have no entry, such as those that are made on their first use. */
const ofOthers = ({ kafka }: AppliedSettings | Settings): TopicSettings["config"] => ({
  [POLICY]: kafka.config[BROKERS_POLICY] ?? "delete",
  "retention.ms": String(kafka.retention),
  "retention.bytes": String(quantityBytes(kafka.retentionBytes) ?? -1),
});

/** A finding where the brokers' own policy changes in a way that costs records. */
function othersLose(previous: AppliedSettings, next: Settings, loses: typeof losesLastRecords): Finding[] {
  const [before, after] = [ofOthers(previous), ofOthers(next)];
  if (!loses(before, after)) return [];
  const path = formatPath(["kafka", "config", BROKERS_POLICY]);
  return [
    {
      path,
      found: insteadOf(after[POLICY], before[POLICY]),
      expected: `${written(before[POLICY])}: topics without an entry here follow it at once, and lose records`,
      remedy: `${keep(path, before[POLICY])}, and state cleanupPolicy in the entries of topics that are to have another one`,
    },
  ];
}

/** The same for topics that brokers have made on their first use. */
function othersKeepLess(previous: AppliedSettings, next: Settings): Finding[] {
  if (!previous.kafka.autoCreateTopics) return [];
  const [before, after] = [{ config: ofOthers(previous) }, { config: ofOthers(next) }];
  return LIMITS.filter((key) => limit(next, after, key) < limit(previous, before, key)).map((key) => ({
    path: `kafka.${SETTING[key]}`,
    found: insteadOf(amount(key, limit(next, after, key)), amount(key, limit(previous, before, key))),
    expected: "no less, as topics that were made on their first use follow it",
    remedy: "give those of them that are to keep more an entry of their own first",
  }));
}

export const TOPIC_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "topic-keeps-less",
    severity: WARNING,
    summary: "Lower retention deletes older records at once, and `kafka.retention` applies to many topics.",
    check: (previous, next) => [
      ...othersKeepLess(previous, next),
      ...kept(previous, next).flatMap(({ before, after }) =>
        LIMITS.filter((key) => limit(next, after, key) < limit(previous, before, key)).map((key) => {
          const [path, old] = [topicPath(after.name, SETTING[key]), amount(key, limit(previous, before, key))];
          return {
            path,
            found: insteadOf(amount(key, limit(next, after, key)), old),
            expected: "no less, unless the older records aren't needed",
            remedy: `${keep(path, old)} where they are needed`,
          };
        }),
      ),
    ],
  },
  {
    ...CHANGE,
    id: COMPACTION_ENDED,
    severity: ERROR,
    summary:
      "A topic that keeps the last record of every key stays compacted: else brokers delete it by age. An `up` ends that only where this rule is allowed for it.",
    check: (previous, next) => [
      ...othersLose(previous, next, losesLastRecords),
      ...kept(previous, next)
        .filter(({ before, after }) => losesLastRecords(inForce(previous, before), inForce(next, after)))
        .map(({ before, after: { name, config } }) => ({
          path: topicPath(name, "cleanupPolicy"),
          found: insteadOf(config[POLICY], before.config[POLICY]),
          expected: "compact, or compact,delete with retention and retentionBytes unlimited",
          remedy: `${keep(topicPath(name, "cleanupPolicy"), before.config[POLICY])}, or have one up end it: allowUnsafe: [{ rule: ${COMPACTION_ENDED}, reason: …, until: … }]`,
        })),
    ],
  },
  {
    ...CHANGE,
    id: "compaction-begins",
    severity: STRICT,
    summary:
      "A topic that becomes compacted loses all but the last record of each key, and producers that send none are refused.",
    check: (previous, next) => [
      ...othersLose(previous, next, beginsToCompact),
      ...kept(previous, next)
        .filter(({ before, after }) => beginsToCompact(before.config, after.config))
        .map(({ before, after: { name, config } }) => ({
          path: topicPath(name, "cleanupPolicy"),
          found: insteadOf(config[POLICY], before.config[POLICY]),
          expected: `${before.config[POLICY] ?? "delete"}, or records whose keys say all`,
          remedy: `${keep(topicPath(name, "cleanupPolicy"), before.config[POLICY])}, or write to a new topic that is compacted`,
        })),
    ],
  },
  {
    ...CHANGE,
    id: "default-partitions-changed",
    severity: ERROR,
    summary:
      "Existing topics set their partitions before the default changes: they would get more, and can't get fewer again.",
    check: (previous, next) => {
      const [old, count] = [previous.kafka.defaultPartitions, next.kafka.defaultPartitions];
      const grown = kept(previous, next).filter(
        ({ before, after }) => before.partitions === old && after.partitions === count && count > old,
      );
      const [first] = grown;
      if (!first) return [];
      return [
        {
          path: "kafka.defaultPartitions",
          found: insteadOf(count, old),
          expected: `${old}, or partitions stated by the ${grown.length} topics that follow it, such as ${first.after.name}`,
          remedy: `set ${topicPath(first.after.name, "partitions")}=${old}: with more, records of a key go to another partition`,
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "partitions-decreased",
    severity: ERROR,
    summary: "A topic never loses partitions, unless it has recreate=true: Kafka could only delete and recreate it.",
    check: (previous, next) =>
      kept(previous, next)
        .filter(({ before, after }) => after.partitions < before.partitions && !after.recreate)
        .map(({ before, after: { name, partitions } }) => ({
          path: topicPath(name, "partitions"),
          found: insteadOf(partitions, before.partitions),
          expected: `at least ${before.partitions}`,
          remedy: `${keep(topicPath(name, "partitions"), before.partitions)}; a smaller topic has another name, or recreate=true, which deletes every record`,
        })),
  },
  {
    ...CHANGE,
    id: "topic-deletion-off",
    severity: ERROR,
    summary: "Topics are only deleted or recreated where brokers allow it (delete.topic.enable).",
    check: (previous, next) => {
      if (next.kafka.config[DELETION]?.toLowerCase() !== "false") return [];
      const old = new Map(previous.topics.items.map((topic) => [topic.name, topic]));
      return next.topics.items
        .filter(({ name, state, recreate, partitions }) => {
          const before = old.get(name);
          return before?.state === "present" && (state === "absent" || (recreate && partitions < before.partitions));
        })
        .map(({ name, state }) => ({
          path: topicPath(name, state === "absent" ? "state" : "partitions"),
          found: `a topic to delete, with ${DELETION}=false`,
          expected: "brokers that let topics be deleted",
          remedy: `keep the topic, or take ${formatPath(["kafka", "config", DELETION])} out for this up`,
        }));
    },
  },
  {
    ...CHANGE,
    id: "recreate-kept",
    severity: WARNING,
    summary:
      "A topic's `recreate` is for one `up`: later ones would delete the topic as soon as somebody adds partitions by hand.",
    check: (previous, next) =>
      kept(previous, next)
        .filter(({ before, after }) => before.recreate && after.recreate)
        .map(({ after: { name } }) => ({
          path: topicPath(name, "recreate"),
          found: "true, as in the up before",
          expected: "an entry without it",
          remedy: "take it out: that changes nothing of the topic",
        })),
  },
  {
    ...CHANGE,
    id: REPLICATION_CHANGED,
    severity: ERROR,
    summary:
      "Another replication factor moves data, which can take long: an `up` only does it where this rule is allowed.",
    check: (previous, next) => {
      const topics = kept(previous, next).filter(
        ({ before, after }) => before.replicationFactor !== after.replicationFactor,
      );
      const follows = ({ before, after }: (typeof topics)[number]) =>
        before.replicationFactor === previous.kafka.replicationFactor &&
        after.replicationFactor === next.kafka.replicationFactor;
      return [
        ...inherited(previous, next, topics.filter(follows)),
        ...topics
          .filter((topic) => !follows(topic))
          .map(({ before: { replicationFactor: old }, after }) => ({
            path: topicPath(after.name, "replicationFactor"),
            found: insteadOf(after.replicationFactor, old),
            expected: `${old}: the topic's replication factor`,
            remedy: `${keep(topicPath(after.name, "replicationFactor"), old)}, ${orMove(partitions([{ after }]))}`,
          })),
      ];
    },
  },
  {
    ...CHANGE,
    id: "topic-name-taken",
    severity: ERROR,
    summary:
      "A new topic's name differs from existing ones by more than `.` and `_`: their metric names collide, so Kafka rejects it.",
    check: (previous, next) => {
      const named = new Map(next.topics.items.map((topic) => [topic.name, topic]));
      const stays = previous.topics.items.filter(({ name, state }) => state === "present" && !named.has(name));
      const taken = new Map(stays.map(({ name }) => [name.replaceAll(".", "_"), name]));
      return next.topics.items.flatMap(({ name, state }) => {
        const other = taken.get(name.replaceAll(".", "_"));
        if (state !== "present" || other === undefined) return [];
        return [
          {
            path: formatPath(["topics", "items", name]),
            found: `a new topic beside ${other}, which stays when it leaves the settings`,
            expected: "a name that differs by more than . and _",
            remedy: `keep ${other}, or copy its records to a topic of another name`,
          },
        ];
      });
    },
  },
  {
    ...CHANGE,
    id: "topic-left-out",
    severity: STRICT,
    summary: "A topic is removed by state absent, which deletes it; left out of the settings, it stays, unmanaged.",
    check: (previous, next) => {
      const named = new Set(next.topics.items.map(({ name }) => name));
      const ownerOf = ownersOf(Object.values(next.teams?.items ?? {}));
      // A team that asks in its namespaces from now on has its topics there, and none goes by being left out.
      const asks = (name: string) => next.teams?.items[ownerOf(name)?.name ?? ""]?.requests === true;
      return previous.topics.items
        .filter(({ name, state }) => state === "present" && !named.has(name) && !asks(name))
        .map(({ name }) => ({
          path: formatPath(["topics", "items", name]),
          found: "nothing, applied is a topic",
          expected: "an entry; a renamed topic would be a second, empty one",
          remedy: `keep it, or set ${topicPath(name, "state")}=absent, which deletes its records`,
        }));
    },
  },
];
