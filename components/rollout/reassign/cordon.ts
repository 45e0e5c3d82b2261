/**
 * Cordons keep new replicas off brokers that are about to be removed (KIP-1066, Kafka 4.3), because topics may be created between the
 * proof that such a broker is empty and the end of its pod.
 *
 * The platform cordons a broker by the path of its log directory. Any other value, usually `*`, belongs to an administrator and stays.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import { askVersions, type Cluster } from "../../../kafka/client/connection.ts";
import { TransientError } from "../../../kafka/client/retry.ts";
import { METADATA_VERSION, metadataLevel } from "../../../kafka/features.ts";
import type { Broker } from "../planner/model.ts";
import { alterBroker, type Change, configsOf } from "./configs.ts";
import type { BrokerNode } from "./state.ts";

const KEY = "cordoned.log.dirs";
const LOG_DIRS = "log.dirs";
/** Set on a broker once it has joined, so that a later run of the same Job does not take a new cordon for an old one. Kafka ignores it. */
const JOINED = "kafka.platform.joined";
const { SET, DELETE } = IncrementalAlterConfigOperationTypes;

/** Brokers do not support cordons below this metadata version. */
const FROM = metadataLevel("4.3-IV0") ?? Number.POSITIVE_INFINITY;
/** How long a broker may still report a cordon that the controller has removed. */
const LAG_MS = 10_000;

async function isSupported(cluster: Cluster): Promise<boolean> {
  const { finalizedFeatures } = await askVersions(cluster);
  return (finalizedFeatures ?? []).some(
    ({ name, maxVersionLevel }) => name === METADATA_VERSION && maxVersionLevel >= FROM,
  );
}

interface CordonState {
  /** Undefined if the broker is not cordoned. */
  readonly value: string | undefined;
  /** The value that the platform sets on this broker; undefined if the broker cannot be cordoned. */
  readonly ownValue: string | undefined;
  readonly hasJoined: boolean;
}

async function cordonOf(cluster: Cluster, broker: BrokerNode): Promise<CordonState> {
  const { set, known, values } = await configsOf(cluster, broker, [KEY, LOG_DIRS, JOINED]);
  const value = set.get(KEY) ?? "";
  return {
    value: value === "" ? undefined : value,
    ownValue: known.has(KEY) ? (values.get(LOG_DIRS) ?? undefined) : undefined,
    hasJoined: set.has(JOINED),
  };
}

/** @returns how many brokers accept no new replicas from now on; 0 if Kafka does not support cordons */
export async function cordon(cluster: Cluster, brokers: readonly BrokerNode[]): Promise<number> {
  if (brokers.length === 0 || !(await isSupported(cluster))) return 0;
  const changed = await Promise.all(
    brokers.map(async (broker) => {
      const { value, ownValue } = await cordonOf(cluster, broker);
      if (value !== undefined || ownValue === undefined) return false;
      await alterBroker(cluster, broker, [{ name: KEY, configOperation: SET, value: ownValue }]);
      return true;
    }),
  );
  return changed.filter(Boolean).length;
}

export interface UncordonOptions {
  /**
   * The lowest id of the brokers that the deployment adds, or keeps after an interrupted scale-down. Kafka remembers the cordon of a
   * removed broker, and earlier releases of the platform cordoned with `*`, so these brokers lose a cordon of any value, once.
   */
  readonly joinedFrom?: number | undefined;
  readonly say?: (line: string) => void;
}

/**
 * Removes the platform's cordons, and waits until the brokers report that, because plans leave cordoned brokers out.
 * @returns how many brokers accept replicas again
 */
export async function uncordon(
  cluster: Cluster,
  brokers: readonly BrokerNode[],
  { joinedFrom, say }: UncordonOptions = {},
): Promise<number> {
  const firstJoined = joinedFrom !== undefined && (await isSupported(cluster)) ? joinedFrom : Number.POSITIVE_INFINITY;
  const changed = await Promise.all(
    brokers.map(async (broker) => {
      const { value, ownValue, hasJoined } = await cordonOf(cluster, broker);
      const isJoining = broker.id >= firstJoined && !hasJoined;
      const isRemoved = value !== undefined && (value === ownValue || isJoining);
      const changes: Change["configs"] = [];
      if (isRemoved) changes.push({ name: KEY, configOperation: DELETE });
      if (isJoining) changes.push({ name: JOINED, configOperation: SET, value: "true" });
      if (changes.length > 0) await alterBroker(cluster, broker, changes);
      if (!isRemoved) return false;
      say?.(`broker ${broker.id} accepts replicas again: removed ${KEY}=${value}, which was left from a scale-down`);
      await untilUncordoned(cluster, broker);
      return true;
    }),
  );
  return changed.filter(Boolean).length;
}

async function untilUncordoned(cluster: Cluster, broker: BrokerNode): Promise<void> {
  const deadline = Date.now() + LAG_MS;
  while ((await cordonOf(cluster, broker)).value !== undefined) {
    if (Date.now() > deadline) throw new TransientError(`broker ${broker.id} still reports ${KEY}`);
    await sleep(100);
  }
}

/** The ids of the brokers that are cordoned, by anybody. */
export async function cordonedBrokers(cluster: Cluster, brokers: readonly BrokerNode[]): Promise<number[]> {
  const states = await Promise.all(brokers.map((broker) => cordonOf(cluster, broker)));
  return brokers
    .filter((_, at) => states[at]?.value !== undefined)
    .map(({ id }) => id)
    .sort((a, b) => a - b);
}

/** Marks cordoned brokers for the planner. Kafka itself does not check cordons when partitions are reassigned. */
export const withCordons = (brokers: readonly Broker[], cordoned: readonly number[]): Broker[] =>
  brokers.map((broker) => (cordoned.includes(broker.id) ? { ...broker, isCordoned: true } : broker));

/** Explains why a broker is left out of a plan, and how to change that. */
export const cordonNote = (id: number): string =>
  `broker ${id} is cordoned and gets no replicas; to change that, run ` +
  `kafka-configs.sh --alter --entity-type brokers --entity-name ${id} --delete-config ${KEY}`;
