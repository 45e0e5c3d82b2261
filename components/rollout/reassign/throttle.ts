/**
 * How fast replicas are copied (KIP-73): a rate on each broker, and on each topic the replicas that the rate applies to.
 *
 * Kafka does not record who set a rate. A rate that equals the stack's counts as the platform's own. Any other rate may be an
 * administrator's, so a balance never changes it, and a deployment logs the value that it replaces.
 */
import { IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { some } from "../../../kafka/values/words.ts";
import type { Move } from "../planner/model.ts";
import { alterBroker, type Change, configsOf, onBrokers } from "./configs.ts";
import type { BrokerNode, ClusterState } from "./state.ts";
import { removeLists, ThrottledReplicas } from "./throttledReplicas.ts";

const RATES = ["leader.replication.throttled.rate", "follower.replication.throttled.rate"] as const;
const { SET, DELETE } = IncrementalAlterConfigOperationTypes;

type Say = (line: string) => void;
type Address = Omit<BrokerNode, "rack">;

/** A rate that is set on one broker. */
export interface BrokerRate {
  readonly broker: number;
  readonly name: string;
  readonly value: string;
}

/** What the throttles of one run share. */
export interface ThrottleRun {
  readonly say?: Say;
  readonly replicas?: ThrottledReplicas;
}

export async function ratesOf(cluster: Cluster, brokers: readonly Address[]): Promise<BrokerRate[]> {
  const found = await Promise.all(
    brokers.map(async (broker) => {
      const { set } = await configsOf(cluster, broker, RATES);
      return [...set].map(([name, value]) => ({ broker: broker.id, name, value: value ?? "" }));
    }),
  );
  return found.flat().sort((a, b) => a.broker - b.broker);
}

/** @param own the stack's rate, or null if it has none */
export const foreignRates = (rates: readonly BrokerRate[], own: number | null): BrokerRate[] =>
  rates.filter(({ value }) => own === null || value !== String(own));

/** Lists every value with its brokers, so that an administrator can set it again. */
export function describeRates(rates: readonly BrokerRate[]): string {
  const brokers = new Map<string, number[]>();
  for (const { broker, name, value } of rates)
    brokers.set(`${name}=${value}`, [...(brokers.get(`${name}=${value}`) ?? []), broker]);
  return [...brokers].map(([setting, ids]) => `${setting} on broker ${ids.join(", ")}`).join(" and ");
}

/** The command that removes the rates of a broker. */
export const removalCommand = (broker: number): string =>
  `kafka-configs.sh --alter --entity-type brokers --entity-name ${broker} --delete-config ${RATES.join()}`;

/**
 * Gives brokers the stack's rate, and reports each other value that it replaces.
 * @param isAdded whether a broker that has no rate gets one
 */
async function setRates(
  cluster: Cluster,
  brokers: readonly Address[],
  rate: number | null,
  isAdded: boolean,
  say: Say | undefined,
): Promise<void> {
  const found = await ratesOf(cluster, brokers);
  const replaced = foreignRates(found, rate);
  // The values are logged first, so that they are not lost if the run ends in between.
  if (replaced.length > 0)
    say?.(`replacing ${describeRates(replaced)} with kafka.rebalance.throttle, which is ${rate ?? "unlimited"}`);
  const changesOf = ({ id }: Address): Change["configs"] =>
    RATES.filter((name) => isAdded || found.some((one) => one.broker === id && one.name === name)).map((name) =>
      rate === null ? { name, configOperation: DELETE } : { name, configOperation: SET, value: String(rate) },
    );
  await Promise.all(brokers.map((broker) => alterBroker(cluster, broker, changesOf(broker))));
}

/**
 * Limits the copying that moves need.
 * @param rate bytes a second that each broker sends at most, and receives at most
 */
export async function throttle(
  cluster: Cluster,
  state: ClusterState,
  moves: readonly Move[],
  rate: number,
  { say, replicas = new ThrottledReplicas(say) }: ThrottleRun = {},
): Promise<void> {
  await setRates(cluster, state.brokers, rate, true, say);
  await replicas.add(cluster, state, moves);
}

/**
 * Applies a rate to the moves that an earlier run began, because whoever raises the rate wants those moves to finish.
 * @param rate as for {@link throttle}; null for no limit
 * @param say gets the rates that are replaced
 */
export async function throttleRunning(
  cluster: Cluster,
  { brokers, partitions }: ClusterState,
  rate: number | null,
  say?: Say,
): Promise<void> {
  if (partitions.some(({ moving }) => moving)) await setRates(cluster, brokers, rate, false, say);
}

/**
 * Removes nothing while a reassignment runs, because somebody else's may still need its throttle.
 * @param say gets what was removed, with the rates
 * @returns how many topics and brokers had a limit
 */
export async function unthrottle(cluster: Cluster, state: ClusterState, say?: Say): Promise<number> {
  if (state.partitions.some(({ moving }) => moving)) return 0;
  const rates = await ratesOf(cluster, state.brokers);
  const topics = await removeLists(cluster, state);
  const removed = topics.length + new Set(rates.map(({ broker }) => broker)).size;
  const details = [describeRates(rates), topics.length > 0 ? `the throttled replicas of ${some(topics, 20)}` : ""];
  if (removed > 0) say?.(`removed replication throttles: ${details.filter(Boolean).join("; ")}`);
  if (rates.length > 0) await removeRates(cluster, state.brokers);
  return removed;
}

/** Whether a broker has both rates at this value, as {@link throttle} sets them. */
export async function isThrottledTo(cluster: Cluster, broker: Address, rate: number): Promise<boolean> {
  const { set } = await configsOf(cluster, broker, RATES);
  return RATES.every((name) => set.get(name) === String(rate));
}

/** Without rates the lists on topics limit nothing. @returns how many brokers had one */
export const removeRates = (cluster: Cluster, brokers: readonly Address[]): Promise<number> =>
  onBrokers(cluster, brokers, RATES, (set) =>
    RATES.filter((name) => set.has(name)).map((name) => ({ name, configOperation: DELETE })),
  );
