/**
 * What must change so that the cluster holds the desired topics: a pure function of both. It never shrinks, deletes or
 * recreates without the opt-in of that topic, and it leaves topics that nobody declared alone.
 */

import { losesLastRecords } from "../../../kafka/cleanupPolicy.ts";
import { OWN_TOPICS } from "../../../kafka/ownTopics.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { AccessAction } from "../../users/job/plan.ts";
import type { ConfigChange } from "./configChange.ts";
import { isTakenOver, takesRecords } from "./recordsTaken.ts";

const POLICY = "cleanup.policy";
const RETENTION = ["retention.ms", "retention.bytes"] as const;

export interface ActualTopic {
  readonly name: string;
  /** Another one for a topic that is made anew; absent where brokers give none, with an inter.broker.protocol.version before 2.8. */
  readonly topicId?: string | undefined;
  readonly partitions: number;
  /** Replicas that each partition has or is about to have; of those that differ the fewest. */
  readonly replicationFactor: number;
  /** The most replicas; default as many as the others have. */
  readonly mostReplicas?: number;
  /** Fewest replicas in sync of a partition that is being reassigned; absent where none is. */
  readonly inSync?: number;
  /** Configs that are set on the topic itself; defaults are not in here. */
  readonly config: Readonly<Record<string, string>>;
  /** Configs that it has from the brokers, of those that say which records are kept; absent where they were not asked for. */
  readonly defaults?: Config;
}

type Config = Readonly<Record<string, string>>;

export type TopicAction =
  | { readonly kind: "create"; readonly topic: string; readonly spec: TopicSpec }
  | { readonly kind: "grow"; readonly topic: string; readonly from: number; readonly to: number }
  | { readonly kind: "alter"; readonly topic: string; readonly changes: readonly ConfigChange[] }
  /** Another replication factor; the same one where an earlier run has begun it. */
  | { readonly kind: "replicationFactor"; readonly topic: string; readonly from: number; readonly to: number }
  | {
      readonly kind: "delete";
      readonly topic: string;
      readonly topicId?: string | undefined;
      readonly partitions: number;
    }
  | {
      readonly kind: "recreate";
      readonly topic: string;
      readonly topicId?: string | undefined;
      readonly from: number;
      readonly spec: TopicSpec;
    }
  | {
      readonly kind: "refuse";
      readonly topic: string;
      readonly field: "partitions" | "replication.factor" | typeof POLICY | (typeof RETENTION)[number];
      readonly found: number | string;
      readonly wanted: number | string;
      readonly reason: string;
    };

/** A change of the cluster-wide configuration of the brokers. */
export interface Configure {
  readonly kind: "configure";
  readonly changes: readonly ConfigChange[];
}

/** One feature of the cluster; a level that is finalised cannot be taken back. */
export interface FeatureChange {
  readonly feature: string;
  readonly from: number;
  readonly to: number;
}

/** Features that are raised. */
export interface Finalise {
  readonly kind: "finalise";
  readonly features: readonly FeatureChange[];
}

export type Action = TopicAction | Configure | Finalise | AccessAction;

export interface Plan<A extends Action = Action> {
  /** The cluster's first, then topics by name, of which one may both grow and be altered, and users last. */
  readonly actions: readonly A[];
  /** Declared topics and users that need nothing. */
  readonly unchanged: number;
  /** Topics of the cluster that nobody declared, by name; never touched. Kafka's own are left out. */
  readonly unmanaged: readonly string[];
  /** Users and principals of the cluster that nobody declared; never touched. Absent where users are not declared here. */
  readonly unmanagedUsers?: readonly string[];
  /** Declared users, by name to log in with, whom somebody denied something by hand: that stays. Absent as above. */
  readonly deniedUsers?: readonly string[];
}

/** What is refused else. */
export interface Allowed {
  /** Replicas may be added and taken away. */
  readonly movesReplicas?: boolean;
  /** Compacted topics may become ones that brokers delete from by age alone, the last record of a key as well. */
  readonly endOfCompaction?: boolean;
  /** Topics that somebody else made may keep less than they do. */
  readonly lessRetention?: boolean;
  /** Bytes a partition that topics keep which say nothing of it; default no limit. */
  readonly sizeLimit?: string | undefined;
}

/** Set and taken away by reassignment tools while they run; a reconcile that resets them would undo a throttle. */
const OPERATIONAL = new Set(["leader.replication.throttled.replicas", "follower.replication.throttled.replicas"]);

/** @param actual topics of the cluster by name; `config` is needed for declared topics only */
export function planTopics(
  desired: readonly TopicSpec[],
  actual: ReadonlyMap<string, ActualTopic>,
  allowed: Allowed = {},
): Plan<TopicAction> {
  const declared = new Set(desired.map((spec) => spec.name));
  const actions: TopicAction[] = [];
  let unchanged = 0;
  for (const spec of [...desired].sort(byName)) {
    const own = planTopic(spec, actual.get(spec.name), allowed);
    if (own.length === 0) unchanged += 1;
    actions.push(...own);
  }
  const unmanaged = [...actual.keys()].filter((name) => !declared.has(name) && !OWN_TOPICS.includes(name)).sort();
  return { actions, unchanged, unmanaged };
}

function planTopic(
  spec: TopicSpec,
  actual: ActualTopic | undefined,
  { movesReplicas = false, endOfCompaction = false, lessRetention = false, sizeLimit = "-1" }: Allowed,
): TopicAction[] {
  const topic = spec.name;
  if (spec.state === "absent")
    return actual ? [{ kind: "delete", topic, topicId: actual.topicId, partitions: actual.partitions }] : [];
  if (!actual) return [{ kind: "create", topic, spec }];
  const shrinks = spec.partitions < actual.partitions;
  if (shrinks && spec.recreate)
    return [{ kind: "recreate", topic, topicId: actual.topicId, from: actual.partitions, spec }];

  const refusals: TopicAction[] = [];
  if (shrinks) {
    refusals.push({
      kind: "refuse",
      topic,
      field: "partitions",
      found: actual.partitions,
      wanted: spec.partitions,
      reason: `Kafka cannot take partitions away; set partitions to ${actual.partitions} or more, or set recreate on this topic, which deletes its data`,
    });
  }
  if (spec.replicationFactor !== actual.replicationFactor && !movesReplicas) {
    refusals.push({
      kind: "refuse",
      topic,
      field: "replication.factor",
      found: actual.replicationFactor,
      wanted: spec.replicationFactor,
      reason: `replicas move only where that is asked for; set replicationFactor to ${actual.replicationFactor}, or allow the rule replication-factor-changed for one \`up\``,
    });
  }
  const [former, next] = [actual.config, spec.config].map((own) => ({ ...actual.defaults, ...own })) as [
    Config,
    Config,
  ];
  if (losesLastRecords(former, next) && !endOfCompaction) {
    refusals.push({
      kind: "refuse",
      topic,
      field: POLICY,
      found: former[POLICY] ?? "default",
      wanted: spec.config[POLICY] ?? "default",
      reason:
        "the last record of a key would be deleted by age or size; set cleanupPolicy to compact, or allow the rule compaction-ended for one `up`",
    });
  }
  const changes = configChanges(spec.config, actual.config);
  const deletesByRetention = (next[POLICY] ?? "delete").includes("delete");
  const missingMarks = changes.filter(isTakenOver).length;
  const takesOver = missingMarks > 0;
  // If only one config is missing, somebody deleted it from one of the stack's topics, so the inherited retention was never intended.
  const inherited = missingMarks > 1 && deletesByRetention ? actual.defaults : undefined;
  for (const field of takesOver && !lessRetention ? RETENTION : []) {
    const found = actual.config[field] ?? (field in spec.config ? inherited?.[field] : undefined);
    const { [field]: wanted = field === "retention.bytes" ? sizeLimit : null } = spec.config;
    if (found === undefined || !takesRecords({ key: field, from: found, to: wanted })) continue;
    refusals.push({
      kind: "refuse",
      topic,
      field,
      found,
      wanted: wanted ?? "default",
      reason: `somebody else made this topic, and older records would go at once; state that ${field} for it, and less in a later \`up\``,
    });
  }
  if (refusals.length > 0) return refusals;

  const actions: TopicAction[] = [];
  if (spec.partitions > actual.partitions) {
    actions.push({ kind: "grow", topic, from: actual.partitions, to: spec.partitions });
  }
  if (changes.length > 0) actions.push({ kind: "alter", topic, changes });
  const { replicationFactor: fewest, mostReplicas: most = fewest, inSync } = actual;
  const to = spec.replicationFactor;
  if (movesReplicas && (fewest !== to || most !== to || inSync !== undefined)) {
    actions.push({ kind: "replicationFactor", topic, from: fewest === to ? most : fewest, to });
  }
  return actions;
}

function configChanges(
  wanted: Readonly<Record<string, string>>,
  found: Readonly<Record<string, string>>,
): ConfigChange[] {
  const keys = [...new Set([...Object.keys(wanted), ...Object.keys(found)])].sort();
  return keys.flatMap((key): ConfigChange[] => {
    const from = found[key] ?? null;
    const to = wanted[key] ?? null;
    if (to === null && OPERATIONAL.has(key)) return [];
    return from !== null && to !== null && sameValue(from, to) ? [] : [{ key, from, to }];
  });
}

/** The broker parses a value and prints it anew: `0.50` comes back as `0.5`, `compact, delete` as `compact,delete`. */
export function sameValue(a: string, b: string): boolean {
  if (a === b) return true;
  if (/^-?\d+$/.test(a) && /^-?\d+$/.test(b)) return BigInt(a) === BigInt(b);
  const [x, y] = [canonical(a), canonical(b)];
  return x === y || (x !== "" && y !== "" && Number(x) === Number(y));
}

function canonical(value: string): string {
  return /^(true|false)$/i.test(value) ? value.toLowerCase() : value.replaceAll(/\s*,\s*/g, ",");
}

function byName(a: TopicSpec, b: TopicSpec): number {
  return a.name < b.name ? -1 : 1;
}
