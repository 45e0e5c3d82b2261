/**
 * Limits each topic's lists of throttled replicas to the partitions that are moving. Kafka never slows down a replica
 * that is in sync, but it counts the traffic of every listed replica against the rate. A partition that stayed listed
 * after its move would therefore use up the rate that the remaining copies need.
 */
import { ConfigResourceTypes, ConfigSources, IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import type { KafkaClusterClient } from "../client/connection.ts";
import { describeTopicConfigs } from "../client/topicConfigs.ts";
import { pluralize, summarizeList } from "../values/messageText.ts";
import { CatchUpTracker } from "./catchingUp.ts";
import { type ClusterState, formatTopicPartition, type PartitionState } from "./clusterState.ts";
import { alterResourceConfigs, type ConfigAlteration } from "./configs.ts";
import { addedReplicaIds, type PartitionMove, type PartitionPlacement } from "./placement.ts";

const [LEADER, FOLLOWER] = ["leader.replication.throttled.replicas", "follower.replication.throttled.replicas"];
const LIST_KEYS = [LEADER, FOLLOWER];
const EVERY_REPLICA = "*";
const { SET, DELETE, APPEND, SUBTRACT } = IncrementalAlterConfigOperationTypes;

/**
 * The maximum number of partitions per topic that are listed individually, because Kafka rejects values longer than
 * 32,767 bytes.
 */
export const MAX_THROTTLED_PARTITIONS = 500;

const partitionKey = ({ topic, partition }: PartitionPlacement): string => formatTopicPartition(topic, partition);
const listEntries = ({ partition }: PartitionPlacement, ids: readonly number[]): string[] =>
  ids.map((id) => `${partition}:${id}`);
const topicAlteration = (resourceName: string, configs: ConfigAlteration["configs"]): ConfigAlteration[] =>
  configs.length > 0 ? [{ resourceType: ConfigResourceTypes.TOPIC, resourceName, configs }] : [];
const byTopic = <T extends PartitionPlacement>(partitions: readonly T[]) =>
  Map.groupBy(partitions, ({ topic }) => topic);

/** Returns the throttled replica lists that are set on each topic. */
async function readThrottleLists(
  cluster: KafkaClusterClient,
  topics: Iterable<string>,
): Promise<Map<string, Map<string, string>>> {
  const described = await describeTopicConfigs(cluster, [...topics], LIST_KEYS);
  return new Map(
    described.map(({ resourceName, configs }) => {
      const set = configs.filter(({ configSource }) => configSource === ConfigSources.DYNAMIC_TOPIC_CONFIG);
      return [resourceName, new Map(set.map(({ name, value }) => [name, value ?? ""]))];
    }),
  );
}

/** The platform sets `*` only on topics that are too large for a list, so on any other topic it belongs to an administrator. */
const isForeign = (list: string, partitions: number): boolean =>
  list === EVERY_REPLICA && partitions <= MAX_THROTTLED_PARTITIONS;

/**
 * Deletes the lists of all topics, except an administrator's `*`.
 * @returns the topics that listed a replica
 */
export async function removeThrottledReplicaLists(
  cluster: KafkaClusterClient,
  { partitions }: ClusterState,
): Promise<string[]> {
  const topics = byTopic(partitions);
  const found = [...(await readThrottleLists(cluster, topics.keys()))].map(([topic, lists]) => ({
    topic,
    lists: [...lists].filter(([, list]) => !isForeign(list, topics.get(topic)?.length ?? 0)),
  }));
  const deletion = ([name]: readonly [string, string]) => ({ name, configOperation: DELETE });
  await alterResourceConfigs(
    cluster,
    "controller",
    found.flatMap(({ topic, lists }) => topicAlteration(topic, lists.map(deletion))),
  );
  return found.filter(({ lists }) => lists.some(([, list]) => list !== "")).map(({ topic }) => topic);
}

/**
 * Maintains the lists during one run. All lasting state is in Kafka, so a run that follows an interrupted run starts
 * with a new instance.
 */
export class ThrottledReplicaLists {
  readonly #log: (line: string) => void;
  /** The partitions that are moving, each with its old and new replicas. */
  readonly #listed = new Map<string, PartitionPlacement>();
  /** The topics that list `*`, because too many of their partitions are moving. */
  readonly #wildcardTopics = new Set<string>();
  readonly #catchUp = new CatchUpTracker();
  /** The new replicas that are no longer throttled although their partitions still move, by partition. */
  readonly #released = new Map<string, readonly number[]>();
  #hasSwept = false;

  constructor(log: (line: string) => void = () => undefined) {
    this.#log = log;
  }

  /** Lists the replicas of moves that are about to begin. */
  async add(cluster: KafkaClusterClient, state: ClusterState, moves: readonly PartitionMove[]): Promise<void> {
    await this.#sweep(cluster, state);
    const topics = byTopic(moves);
    const keys = new Set(moves.map(partitionKey));
    await this.#catchUp.observe(
      cluster,
      state,
      state.partitions.filter((item) => keys.has(partitionKey(item))),
    );
    for (const key of keys) this.#released.delete(key);
    const [current, moving] = [await readThrottleLists(cluster, topics.keys()), byTopic(movingPartitions(state))];
    for (const move of moves)
      this.#listed.set(partitionKey(move), { ...move, replicas: [...move.from, ...addedReplicaIds(move)] });
    const changes = [...topics].flatMap(([topic, topicPartitions]) => {
      if (topicPartitions.length + (moving.get(topic)?.length ?? 0) > MAX_THROTTLED_PARTITIONS)
        this.#wildcardTopics.add(topic);
      const configs = LIST_KEYS.flatMap((name): ConfigAlteration["configs"] => {
        // Kafka rejects a list that contains `*` and anything else.
        if (this.#wildcardTopics.has(topic)) return [{ name, configOperation: SET, value: EVERY_REPLICA }];
        if (current.get(topic)?.get(name) === EVERY_REPLICA) return [];
        const value = topicPartitions
          .flatMap((move) => listEntries(move, name === LEADER ? move.from : addedReplicaIds(move)))
          .join();
        return [{ name, configOperation: APPEND, value }];
      });
      return topicAlteration(topic, configs);
    });
    await alterResourceConfigs(cluster, "controller", changes);
  }

  /**
   * Takes the partitions whose moves have ended off the lists, and the replicas that have nearly caught up. Call it with
   * every new state, before more moves begin.
   */
  async releaseFinished(cluster: KafkaClusterClient, state: ClusterState): Promise<void> {
    const moving = movingPartitions(state);
    if (moving.length > 0) await this.#sweep(cluster, state);
    const [names, stillMoving] = [new Set(moving.map(partitionKey)), byTopic(moving)];
    const finished = [...this.#listed.values()].filter((item) => !names.has(partitionKey(item)));
    const narrowed = [...this.#wildcardTopics].filter(
      (topic) => (stillMoving.get(topic)?.length ?? 0) <= MAX_THROTTLED_PARTITIONS,
    );
    const subtractions = [...byTopic(finished)].flatMap(([topic, topicPartitions]) => {
      const value = topicPartitions.flatMap((item) => listEntries(item, item.replicas)).join();
      return topicAlteration(
        topic,
        this.#wildcardTopics.has(topic) ? [] : LIST_KEYS.map((name) => ({ name, configOperation: SUBTRACT, value })),
      );
    });
    const replacements = narrowed.flatMap((topic) =>
      topicAlteration(topic, replacementLists(stillMoving.get(topic) ?? [])),
    );
    await alterResourceConfigs(cluster, "controller", [...subtractions, ...replacements]);
    for (const topic of narrowed) {
      this.#wildcardTopics.delete(topic);
      // The new lists contain the released replicas again.
      for (const item of stillMoving.get(topic) ?? []) this.#released.delete(partitionKey(item));
    }
    for (const item of finished) {
      this.#listed.delete(partitionKey(item));
      this.#released.delete(partitionKey(item));
      this.#catchUp.forget(item);
    }
    for (const item of moving) if (!this.#listed.has(partitionKey(item))) this.#listed.set(partitionKey(item), item);
    await this.#releaseNearlyInSync(
      cluster,
      state,
      moving.filter(({ topic }) => !this.#wildcardTopics.has(topic)),
    );
  }

  /**
   * The leader's entry applies to all followers of a partition, so it is removed with the first such replica. The other new
   * replicas remain limited by their own entries.
   */
  async #releaseNearlyInSync(
    cluster: KafkaClusterClient,
    state: ClusterState,
    moving: readonly PartitionState[],
  ): Promise<void> {
    const nearlyInSync = Map.groupBy(
      await this.#catchUp.findNearlyInSync(cluster, state, moving),
      ({ topic, partition }) => formatTopicPartition(topic, partition),
    );
    const due = moving.flatMap((item) => {
      const released = this.#released.get(partitionKey(item)) ?? [];
      const brokers = (nearlyInSync.get(partitionKey(item)) ?? [])
        .map(({ broker }) => broker)
        .filter((id) => !released.includes(id));
      return brokers.length === 0 ? [] : [{ ...item, brokers: [...released, ...brokers] }];
    });
    const subtractions = [...byTopic(due)].flatMap(([topic, items]) =>
      topicAlteration(
        topic,
        LIST_KEYS.map((name) => ({
          name,
          configOperation: SUBTRACT,
          value: items.flatMap((item) => listEntries(item, name === LEADER ? item.replicas : item.brokers)).join(),
        })),
      ),
    );
    await alterResourceConfigs(cluster, "controller", subtractions);
    for (const item of due) this.#released.set(partitionKey(item), item.brokers);
  }

  /** Unthrottles the partitions whose moves finished while no Job was watching. This happens once per run. */
  async #sweep(cluster: KafkaClusterClient, state: ClusterState): Promise<void> {
    if (this.#hasSwept) return;
    const changes: ConfigAlteration[] = [];
    const topics = byTopic(state.partitions);
    for (const [topic, lists] of await readThrottleLists(cluster, topics.keys())) {
      const partitions = topics.get(topic) ?? [];
      const moving = new Set(partitions.filter((item) => item.moving).map(({ partition }) => partition));
      const configs = [...lists].flatMap(([name, list]): ConfigAlteration["configs"] => {
        if (list === EVERY_REPLICA && !isForeign(list, partitions.length)) this.#wildcardTopics.add(topic);
        const ended = list.split(",").filter((entry) => entry.includes(":") && !moving.has(Number.parseInt(entry, 10)));
        return ended.length > 0 ? [{ name, configOperation: SUBTRACT, value: ended.join() }] : [];
      });
      changes.push(...topicAlteration(topic, configs));
    }
    await alterResourceConfigs(cluster, "controller", changes);
    this.#hasSwept = true;
    const names = changes.map(({ resourceName }) => resourceName);
    if (names.length > 0)
      this.#log(
        `replicas that are not moving are no longer throttled in ${pluralize(names.length, "topic")}: ${summarizeList(names)}`,
      );
  }
}

const movingPartitions = ({ partitions }: ClusterState): PartitionState[] => partitions.filter(({ moving }) => moving);

/**
 * Returns the changes that replace both lists of a topic with these partitions. Their out-of-sync replicas are the
 * replicas being copied.
 */
function replacementLists(moving: readonly PartitionState[]): ConfigAlteration["configs"] {
  const behind = ({ target, isr }: PartitionState) => target.filter((id) => !isr.includes(id));
  return LIST_KEYS.map((name) => ({
    name,
    configOperation: SET,
    value: moving.flatMap((item) => listEntries(item, name === LEADER ? item.isr : behind(item))).join(),
  }));
}
