/**
 * Sets and removes replication throttles (KIP-73). A throttle consists of a rate on each broker and, on each topic, a
 * list of the replicas that the rate applies to.
 *
 * Kafka does not record who set a rate, so a rate that equals the stack's rate counts as the platform's. Any other rate
 * may be an administrator's, so a rebalance never changes it, and a deployment logs the value that it replaces.
 */
import { IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import type { KafkaClusterClient } from "../client/connection.ts";
import { summarizeList } from "../values/messageText.ts";
import type { ClusterState, LiveBroker } from "./clusterState.ts";
import { alterBrokerConfigs, alterConfigsOnBrokers, type ConfigAlteration, readBrokerConfigs } from "./configs.ts";
import type { PartitionMove } from "./placement.ts";
import { removeThrottledReplicaLists, ThrottledReplicaLists } from "./throttledReplicas.ts";

const THROTTLE_RATE_KEYS = ["leader.replication.throttled.rate", "follower.replication.throttled.rate"] as const;
const { SET, DELETE } = IncrementalAlterConfigOperationTypes;

type Log = (line: string) => void;
type Address = Omit<LiveBroker, "rack">;

/** A rate that is set on one broker. */
export interface BrokerThrottleRate {
  readonly broker: number;
  readonly name: string;
  readonly value: string;
}

/** The state that all throttle operations of one run share. */
export interface ThrottleContext {
  readonly say?: Log;
  readonly replicas?: ThrottledReplicaLists;
}

export async function readThrottleRates(
  cluster: KafkaClusterClient,
  brokers: readonly Address[],
): Promise<BrokerThrottleRate[]> {
  const found = await Promise.all(
    brokers.map(async (broker) => {
      const { set } = await readBrokerConfigs(cluster, broker, THROTTLE_RATE_KEYS);
      return [...set].map(([name, value]) => ({ broker: broker.id, name, value: value ?? "" }));
    }),
  );
  return found.flat().sort((a, b) => a.broker - b.broker);
}

/**
 * Returns the rates that differ from the stack's rate, which means that somebody else set them.
 * @param stackRate the stack's rate, or null if it has none
 */
export const foreignThrottleRates = (
  rates: readonly BrokerThrottleRate[],
  stackRate: number | null,
): BrokerThrottleRate[] => rates.filter(({ value }) => stackRate === null || value !== String(stackRate));

/** Lists every value with its brokers, so that an administrator can set it again. */
export function describeThrottleRates(rates: readonly BrokerThrottleRate[]): string {
  const brokers = new Map<string, number[]>();
  for (const { broker, name, value } of rates)
    brokers.set(`${name}=${value}`, [...(brokers.get(`${name}=${value}`) ?? []), broker]);
  return [...brokers].map(([setting, ids]) => `${setting} on broker ${ids.join(", ")}`).join(" and ");
}

/** The command that removes the rates of a broker. */
export const throttleRemovalCommand = (broker: number): string =>
  `kafka-configs.sh --alter --entity-type brokers --entity-name ${broker} --delete-config ${THROTTLE_RATE_KEYS.join()}`;

/**
 * Sets the stack's rate on the brokers, and logs every other value that it replaces.
 * @param addIfMissing whether to set the rate on brokers that have no rate yet
 */
async function setRates(
  cluster: KafkaClusterClient,
  brokers: readonly Address[],
  rate: number | null,
  addIfMissing: boolean,
  log: Log | undefined,
): Promise<void> {
  const found = await readThrottleRates(cluster, brokers);
  const replaced = foreignThrottleRates(found, rate);
  // The values are logged first, so that they are not lost if the run ends in between.
  if (replaced.length > 0)
    log?.(
      `replacing ${describeThrottleRates(replaced)} with kafka.rebalance.throttle, which is ${rate ?? "unlimited"}`,
    );
  const changesForBroker = ({ id }: Address): ConfigAlteration["configs"] =>
    THROTTLE_RATE_KEYS.filter(
      (name) => addIfMissing || found.some((existing) => existing.broker === id && existing.name === name),
    ).map((name) =>
      rate === null ? { name, configOperation: DELETE } : { name, configOperation: SET, value: String(rate) },
    );
  await Promise.all(brokers.map((broker) => alterBrokerConfigs(cluster, broker, changesForBroker(broker))));
}

/**
 * Throttles the replication traffic of the given moves.
 * @param rate the maximum bytes per second that each broker sends, and also the maximum that it receives
 */
export async function throttleMoves(
  cluster: KafkaClusterClient,
  state: ClusterState,
  moves: readonly PartitionMove[],
  rate: number,
  { say, replicas = new ThrottledReplicaLists(say) }: ThrottleContext = {},
): Promise<void> {
  await setRates(cluster, state.brokers, rate, true, say);
  await replicas.add(cluster, state, moves);
}

/**
 * Applies a rate to the moves that an earlier run started, because a user who raises the rate wants those moves to
 * finish.
 * @param rate the same as for {@link throttleMoves}, or null for no limit
 * @param log receives a message about the rates that are replaced
 */
export async function throttleRunningMoves(
  cluster: KafkaClusterClient,
  { brokers, partitions }: ClusterState,
  rate: number | null,
  log?: Log,
): Promise<void> {
  if (partitions.some(({ moving }) => moving)) await setRates(cluster, brokers, rate, false, log);
}

/**
 * Removes all replication throttles. It does nothing while a reassignment is running, because that reassignment may be
 * somebody else's and still need its throttle.
 * @param log receives a message about what was removed, including the rates
 * @returns the number of topics and brokers that had a throttle
 */
export async function removeThrottlesIfIdle(
  cluster: KafkaClusterClient,
  state: ClusterState,
  log?: Log,
): Promise<number> {
  if (state.partitions.some(({ moving }) => moving)) return 0;
  const rates = await readThrottleRates(cluster, state.brokers);
  const topics = await removeThrottledReplicaLists(cluster, state);
  const removed = topics.length + new Set(rates.map(({ broker }) => broker)).size;
  const details = [
    describeThrottleRates(rates),
    topics.length > 0 ? `the throttled replicas of ${summarizeList(topics, 20)}` : "",
  ];
  if (removed > 0) log?.(`removed replication throttles: ${details.filter(Boolean).join("; ")}`);
  if (rates.length > 0) await removeThrottleRates(cluster, state.brokers);
  return removed;
}

/** Returns whether both of a broker's rates have this value, which is how {@link throttleMoves} sets them. */
export async function hasThrottleRate(cluster: KafkaClusterClient, broker: Address, rate: number): Promise<boolean> {
  const { set } = await readBrokerConfigs(cluster, broker, THROTTLE_RATE_KEYS);
  return THROTTLE_RATE_KEYS.every((name) => set.get(name) === String(rate));
}

/**
 * Removes the brokers' rates. The lists on the topics have no effect without them.
 * @returns the number of brokers that had a rate
 */
export const removeThrottleRates = (cluster: KafkaClusterClient, brokers: readonly Address[]): Promise<number> =>
  alterConfigsOnBrokers(cluster, brokers, THROTTLE_RATE_KEYS, (set) =>
    THROTTLE_RATE_KEYS.filter((name) => set.has(name)).map((name) => ({ name, configOperation: DELETE })),
  );
