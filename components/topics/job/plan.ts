/**
 * Pure functions that plan the changes from the actual topics to the desired topics. A plan never shrinks, deletes or
 * recreates a topic unless that topic opts in, and it leaves undeclared topics alone.
 */

import { startsDeletingCompactedRecords } from "../../../kafka/cleanupPolicy.ts";
import { KAFKA_INTERNAL_TOPICS } from "../../../kafka/internalTopics.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { AccessAction } from "../../users/job/plan.ts";
import type { ConfigChange } from "./configChange.ts";
import { mayDeleteRecords, suggestsPreexistingTopic } from "./dataLoss.ts";

const CLEANUP_POLICY_KEY = "cleanup.policy";
const RETENTION_KEYS = ["retention.ms", "retention.bytes"] as const;

export interface ActualTopic {
  readonly name: string;
  /** The id changes when a topic is recreated. It is absent if inter.broker.protocol.version is older than 2.8. */
  readonly topicId?: string | undefined;
  readonly partitions: number;
  /**
   * The number of replicas that each partition has or is moving to. If the partitions differ, it is the lowest number.
   */
  readonly replicationFactor: number;
  /** The highest number of replicas of any partition. Defaults to `replicationFactor`. */
  readonly mostReplicas?: number;
  /**
   * The smallest ISR size among the partitions that are being reassigned. It is absent if no partition is being
   * reassigned.
   */
  readonly inSync?: number;
  /** The configs that are set on the topic itself, without defaults. */
  readonly config: Readonly<Record<string, string>>;
  /** The size limit and cleanup policy that the topic inherits from the brokers. It is absent if they were not read. */
  readonly defaults?: Config;
  /** All inherited configs that decide which records are kept, as the responding broker applies them. */
  readonly inherited?: Config;
}

type Config = Readonly<Record<string, string>>;

export type TopicAction =
  | { readonly kind: "create"; readonly topic: string; readonly spec: TopicSpec }
  | { readonly kind: "grow"; readonly topic: string; readonly from: number; readonly to: number }
  | { readonly kind: "alter"; readonly topic: string; readonly changes: readonly ConfigChange[] }
  /** Changes the replication factor. `from` equals `to` if an earlier run has already started the change. */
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
      readonly field: "partitions" | "replication.factor" | typeof CLEANUP_POLICY_KEY | (typeof RETENTION_KEYS)[number];
      readonly found: number | string;
      readonly wanted: number | string;
      readonly reason: string;
    };

/** A change to the cluster-wide broker configuration. */
export interface ConfigureBrokersAction {
  readonly kind: "configure";
  readonly changes: readonly ConfigChange[];
}

/** An increase of one feature level. A finalised level cannot be lowered again. */
export interface FeatureLevelChange {
  readonly feature: string;
  readonly from: number;
  readonly to: number;
}

/** An action that raises feature levels. */
export interface FinaliseFeaturesAction {
  readonly kind: "finalise";
  readonly features: readonly FeatureLevelChange[];
}

export type ReconcileAction = TopicAction | ConfigureBrokersAction | FinaliseFeaturesAction | AccessAction;

export interface ReconcilePlan<A extends ReconcileAction = ReconcileAction> {
  /**
   * Cluster-wide actions come first, then topic actions sorted by name, then user actions. A topic can have several
   * actions.
   */
  readonly actions: readonly A[];
  /** The number of declared topics and users that need no change. */
  readonly unchanged: number;
  /** The names of the undeclared topics in the cluster, except Kafka's internal topics. They are never changed. */
  readonly unmanaged: readonly string[];
  /**
   * The undeclared users and principals in the cluster, which are never changed. It is absent if this run does not
   * manage users.
   */
  readonly unmanagedUsers?: readonly string[];
  /**
   * The login names of declared users that have manually added DENY ACLs, which are kept. It is absent if this run does
   * not manage users.
   */
  readonly deniedUsers?: readonly string[];
  /** Why anonymous clients do not have exactly their roles after this plan, if that is the case. */
  readonly anonymousProblem?: string;
}

/** The risky changes that a plan may contain. Any that are not enabled here are refused. */
export interface AllowedTopicChanges {
  /** Whether replicas may be added or removed. */
  readonly movesReplicas?: boolean;
  /** Whether a compacted topic may switch to deletion by age, which also deletes the last record of each key. */
  readonly endOfCompaction?: boolean;
  /**
   * The subjects of the approved losses, if the caller removes all other losses from the plan. A manual change to one of
   * the stack's own topics then needs no refusal.
   */
  readonly approvedSubjects?: ReadonlySet<string> | undefined;
  /** Whether the retention may be lowered on a topic that somebody else created. */
  readonly lessRetention?: boolean;
  /** The retention size per partition, in bytes, for topics that do not set their own. By default there is no limit. */
  readonly sizeLimit?: string | undefined;
}

/** Reassignment tools set and remove these keys while they run. Resetting them would undo a throttle. */
const THROTTLE_KEYS = new Set(["leader.replication.throttled.replicas", "follower.replication.throttled.replicas"]);

/** @param actual the cluster's topics by name. `config` is needed only for declared topics. */
export function planTopics(
  desired: readonly TopicSpec[],
  actual: ReadonlyMap<string, ActualTopic>,
  allowed: AllowedTopicChanges = {},
): ReconcilePlan<TopicAction> {
  const declared = new Set(desired.map((spec) => spec.name));
  const actions: TopicAction[] = [];
  let unchanged = 0;
  for (const spec of [...desired].sort(byName)) {
    const topicActions = planTopic(spec, actual.get(spec.name), allowed);
    if (topicActions.length === 0) unchanged += 1;
    actions.push(...topicActions);
  }
  const unmanaged = [...actual.keys()]
    .filter((name) => !declared.has(name) && !KAFKA_INTERNAL_TOPICS.includes(name))
    .sort();
  return { actions, unchanged, unmanaged };
}

function planTopic(
  spec: TopicSpec,
  actual: ActualTopic | undefined,
  {
    movesReplicas = false,
    endOfCompaction = false,
    lessRetention = false,
    sizeLimit = "-1",
    approvedSubjects,
  }: AllowedTopicChanges,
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
      reason: `Kafka cannot remove partitions; set partitions=${actual.partitions}, or set recreate on this topic, which deletes its data`,
    });
  }
  if (spec.replicationFactor !== actual.replicationFactor && !movesReplicas) {
    refusals.push({
      kind: "refuse",
      topic,
      field: "replication.factor",
      found: actual.replicationFactor,
      wanted: spec.replicationFactor,
      reason: `the replication factor is only changed if you allow it; set replicationFactor=${actual.replicationFactor}, or allow the rule replication-factor-changed for one deployment`,
    });
  }
  const [previous, next] = [actual.config, spec.config].map((config) => ({ ...actual.defaults, ...config })) as [
    Config,
    Config,
  ];
  const changes = diffConfigs(spec.config, actual.config);
  const missingManagedConfigs = changes.filter(suggestsPreexistingTopic).length;
  const takesOver = missingManagedConfigs > (approvedSubjects ? 1 : 0);
  const mayChangePolicy = approvedSubjects?.has(`${topic}: ${CLEANUP_POLICY_KEY}`) ?? true;
  if (startsDeletingCompactedRecords(previous, next) && !endOfCompaction && (takesOver || mayChangePolicy)) {
    refusals.push({
      kind: "refuse",
      topic,
      field: CLEANUP_POLICY_KEY,
      found: previous[CLEANUP_POLICY_KEY] ?? "default",
      wanted: spec.config[CLEANUP_POLICY_KEY] ?? "default",
      reason:
        "the latest record of a key could be deleted by age or size; set cleanupPolicy=compact, or allow the rule compaction-ended for one deployment",
    });
  }
  const deletesByRetention = (next[CLEANUP_POLICY_KEY] ?? "delete").includes("delete");
  // If only one config is missing, somebody deleted it from one of the stack's topics, so the inherited retention was never intended.
  const inherited = missingManagedConfigs > 1 && deletesByRetention ? actual.defaults : undefined;
  for (const field of takesOver && !lessRetention ? RETENTION_KEYS : []) {
    const found = actual.config[field] ?? (field in spec.config ? inherited?.[field] : undefined);
    const { [field]: wanted = field === "retention.bytes" ? sizeLimit : null } = spec.config;
    if (found === undefined || !mayDeleteRecords({ key: field, from: found, to: wanted })) continue;
    refusals.push({
      kind: "refuse",
      topic,
      field,
      found,
      wanted: wanted ?? "default",
      reason: `this topic was created outside the stack, and its older records would be deleted immediately; declare its current ${field} first, and lower it in a later deployment`,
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

function diffConfigs(
  wanted: Readonly<Record<string, string>>,
  found: Readonly<Record<string, string>>,
): ConfigChange[] {
  const keys = [...new Set([...Object.keys(wanted), ...Object.keys(found)])].sort();
  return keys.flatMap((key): ConfigChange[] => {
    const from = found[key] ?? null;
    const to = wanted[key] ?? null;
    if (to === null && THROTTLE_KEYS.has(key)) return [];
    return from !== null && to !== null && isSameConfigValue(from, to) ? [] : [{ key, from, to }];
  });
}

/**
 * Compares two config values the way a broker normalizes them. For example, `0.50` comes back as `0.5`, and `compact,
 * delete` as `compact,delete`.
 */
export function isSameConfigValue(a: string, b: string): boolean {
  if (a === b) return true;
  if (/^-?\d+$/.test(a) && /^-?\d+$/.test(b)) return BigInt(a) === BigInt(b);
  const [x, y] = [normalizeValue(a), normalizeValue(b)];
  return x === y || (x !== "" && y !== "" && Number(x) === Number(y));
}

function normalizeValue(value: string): string {
  return /^(true|false)$/i.test(value) ? value.toLowerCase() : value.replaceAll(/\s*,\s*/g, ",");
}

function byName(a: TopicSpec, b: TopicSpec): number {
  return a.name < b.name ? -1 : 1;
}
