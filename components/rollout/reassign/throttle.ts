/**
 * How fast replicas are copied (KIP-73): a rate on each broker, and the replicas that it holds for, on each topic. Replicas
 * in sync are never slowed down. What an interrupted run left behind is found and taken away.
 */
import { ConfigResourceTypes, ConfigSources, IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { describeTopics } from "../../../kafka/client/topicConfigs.ts";
import { added, type Move } from "../planner/model.ts";
import { alter, type Change, configsOf, onBrokers } from "./configs.ts";
import type { BrokerNode, ClusterState } from "./state.ts";

const RATES = ["leader.replication.throttled.rate", "follower.replication.throttled.rate"] as const;
const [LEADER, FOLLOWER] = [
  "leader.replication.throttled.replicas",
  "follower.replication.throttled.replicas",
] as const;
const { SET, DELETE, APPEND } = IncrementalAlterConfigOperationTypes;
/** Partitions of a topic whose replicas can be listed: Kafka takes no value of more than 32,767 bytes. */
const MOST_LISTED = 500;

/**
 * Limits the copying that moves need.
 * @param rate bytes a second that each broker sends at most, and takes at most
 */
export async function throttle(
  cluster: Cluster,
  { brokers, partitions }: ClusterState,
  moves: readonly Move[],
  rate: number,
): Promise<void> {
  const value = String(rate);
  await onBrokers(cluster, brokers, RATES, () => RATES.map((name) => ({ name, configOperation: SET, value })));
  const topics = new Map<string, { leader: string[]; follower: string[] }>();
  for (const move of moves) {
    const { topic, partition, from } = move;
    const entry = topics.get(topic) ?? { leader: [], follower: [] };
    topics.set(topic, entry);
    entry.leader.push(...from.map((id) => `${partition}:${id}`));
    entry.follower.push(...added(move).map((id) => `${partition}:${id}`));
  }
  const sizes = new Map<string, number>();
  for (const { topic } of partitions) sizes.set(topic, (sizes.get(topic) ?? 0) + 1);
  // Appended, because moves of an earlier round may still run under the same key. `*` is every replica, and stands alone.
  const held = (topic: string, replicas: readonly string[]) =>
    (sizes.get(topic) ?? 0) > MOST_LISTED
      ? { configOperation: SET, value: "*" }
      : { configOperation: APPEND, value: replicas.join(",") };
  const changes = [...topics].map(([topic, { leader, follower }]) =>
    ofTopic(topic, [
      { name: LEADER, ...held(topic, leader) },
      { name: FOLLOWER, ...held(topic, follower) },
    ]),
  );
  await alter(cluster, "controller", changes);
}

/**
 * Has a limit hold for moves that an earlier run has begun: whoever raises it wants those to get there.
 * @param rate as for {@link throttle}; null for no limit
 */
export async function throttleRunning(
  cluster: Cluster,
  { brokers, partitions }: ClusterState,
  rate: number | null,
): Promise<void> {
  if (!partitions.some(({ moving }) => moving)) return;
  await onBrokers(cluster, brokers, RATES, (set) =>
    RATES.filter((name) => set.has(name)).map((name) =>
      rate === null ? { name, configOperation: DELETE } : { name, configOperation: SET, value: String(rate) },
    ),
  );
}

/**
 * Removes nothing while a reassignment runs: somebody else's may still need its throttle.
 * @returns how many topics and brokers had a limit
 */
export async function unthrottle(cluster: Cluster, state: ClusterState): Promise<number> {
  if (state.partitions.some(({ moving }) => moving)) return 0;
  const names = [...new Set(state.partitions.map(({ topic }) => topic))];
  const described = await describeTopics(cluster, names, [LEADER, FOLLOWER]);
  const topics = described.flatMap(({ resourceName, configs }) => {
    const set = configs.filter(
      ({ configSource, value }) => configSource === ConfigSources.DYNAMIC_TOPIC_CONFIG && value !== "",
    );
    return set.length > 0
      ? [
          ofTopic(
            resourceName,
            set.map(({ name }) => ({ name, configOperation: DELETE })),
          ),
        ]
      : [];
  });
  await alter(cluster, "controller", topics);
  return topics.length + (await removeRates(cluster, state.brokers));
}

/** Whether a broker has both rates at this value, as {@link throttle} sets them. */
export async function isThrottledTo(
  cluster: Cluster,
  broker: Omit<BrokerNode, "rack">,
  rate: number,
): Promise<boolean> {
  const { set } = await configsOf(cluster, broker, RATES);
  return RATES.every((name) => set.get(name) === String(rate));
}

/** Without rates the lists on topics limit nothing. @returns how many brokers had one */
export const removeRates = (cluster: Cluster, brokers: readonly Omit<BrokerNode, "rack">[]): Promise<number> =>
  onBrokers(cluster, brokers, RATES, (set) =>
    RATES.filter((name) => set.has(name)).map((name) => ({ name, configOperation: DELETE })),
  );

const ofTopic = (resourceName: string, configs: Change["configs"]): Change => ({
  resourceType: ConfigResourceTypes.TOPIC,
  resourceName,
  configs,
});
