/**
 * Cordons keep new replicas off brokers that are about to be removed (KIP-1066, Kafka 4.3), because topics may be created between the
 * proof that such a broker is empty and the end of its pod.
 *
 * The platform cordons a broker by the path of its log directory. Any other value, usually `*`, belongs to an administrator and stays.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import type { LiveBroker } from "../../../../kafka/admin/clusterState.ts";
import { alterBrokerConfigs, type ConfigAlteration, readBrokerConfigs } from "../../../../kafka/admin/configs.ts";
import type { BrokerCapacity } from "../../../../kafka/admin/placement.ts";
import {
  ADMIN_OPERATION_TIMEOUT_MS,
  fetchApiVersions,
  type KafkaClusterClient,
} from "../../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { METADATA_VERSION_FEATURE, metadataVersionLevel } from "../../../../kafka/features.ts";
import { LEAVING_BROKER_CONFIG } from "../../../brokers/sidecarContract.ts";
import { listRegisteredBrokers } from "./registered.ts";

const CORDON_KEY = "cordoned.log.dirs";
const LOG_DIRS = "log.dirs";
/**
 * This marker is set on a broker once it has joined, so that a later run of the same Job does not mistake a new cordon
 * for an old cordon. Kafka ignores it.
 */
const JOINED_KEY = "kafka.platform.joined";
const { SET, DELETE } = IncrementalAlterConfigOperationTypes;

/** Brokers do not support cordons below this metadata version. */
export const CORDON_METADATA_VERSION = "4.3-IV0";
const MIN_METADATA_LEVEL = metadataVersionLevel(CORDON_METADATA_VERSION) ?? Number.POSITIVE_INFINITY;
/** How long a broker may still report a cordon that the controller has removed. */
const LAG_MS = 10_000;
const INVALID_REPLICATION_FACTOR = 38;

export async function supportsCordons(cluster: KafkaClusterClient): Promise<boolean> {
  const { finalizedFeatures } = await fetchApiVersions(cluster);
  return (finalizedFeatures ?? []).some(
    ({ name, maxVersionLevel }) => name === METADATA_VERSION_FEATURE && maxVersionLevel >= MIN_METADATA_LEVEL,
  );
}

interface CordonState {
  /** Undefined if the broker is not cordoned. */
  readonly value: string | undefined;
  /** The value that the platform sets on this broker; undefined if the broker cannot be cordoned. */
  readonly ownValue: string | undefined;
  readonly hasJoined: boolean;
  readonly isLeaving: boolean;
}

async function readCordon(cluster: KafkaClusterClient, broker: LiveBroker): Promise<CordonState> {
  const keys = [CORDON_KEY, LOG_DIRS, JOINED_KEY, LEAVING_BROKER_CONFIG];
  const { set, known, values } = await readBrokerConfigs(cluster, broker, keys);
  const value = set.get(CORDON_KEY) ?? "";
  return {
    value: value === "" ? undefined : value,
    ownValue: known.has(CORDON_KEY) ? (values.get(LOG_DIRS) ?? undefined) : undefined,
    hasJoined: set.has(JOINED_KEY),
    isLeaving: set.has(LEAVING_BROKER_CONFIG),
  };
}

/** @returns how many brokers accept no new replicas from now on; 0 if Kafka does not support cordons */
export async function cordonBrokers(cluster: KafkaClusterClient, brokers: readonly LiveBroker[]): Promise<number> {
  if (brokers.length === 0 || !(await supportsCordons(cluster))) return 0;
  const changed = await Promise.all(
    brokers.map(async (broker) => {
      const { value, ownValue } = await readCordon(cluster, broker);
      if (value !== undefined || ownValue === undefined) return false;
      await alterBrokerConfigs(cluster, broker, [{ name: CORDON_KEY, configOperation: SET, value: ownValue }]);
      return true;
    }),
  );
  return changed.filter(Boolean).length;
}

/** Tells the sidecars of brokers that cannot be cordoned to delay the stop until all new replicas have moved away. */
export async function markLeavingBrokers(cluster: KafkaClusterClient, brokers: readonly LiveBroker[]): Promise<void> {
  const change = { name: LEAVING_BROKER_CONFIG, configOperation: SET, value: "true" };
  await Promise.all(brokers.map((broker) => alterBrokerConfigs(cluster, broker, [change])));
}

/**
 * Waits until the controller places no replicas on these cordoned brokers. It learns of a cordon only from the broker's
 * heartbeat, and no request lists its cordons. So this asks it to validate a topic that needs one of these brokers.
 * @throws TransientError at the deadline
 */
export async function waitForControllerCordons(
  cluster: KafkaClusterClient,
  cordoned: readonly number[],
  retry: RetryOptions,
): Promise<void> {
  const attempt = async (): Promise<void> => {
    const usable = ((await listRegisteredBrokers(cluster)) ?? []).filter((id) => !cordoned.includes(id));
    const name = `cordon-check-${randomUUID()}`;
    const topic = { name, numPartitions: 1, replicationFactor: usable.length + 1, assignments: [], configs: [] };
    const { topics } = await cluster.call("controller", "CreateTopics", [topic], ADMIN_OPERATION_TIMEOUT_MS, true);
    if (topics[0]?.errorCode !== INVALID_REPLICATION_FACTOR)
      throw new TransientError("the controller has not confirmed the cordons");
  };
  await retryUntilDeadline("the controller to learn of the cordons", retry, attempt, { first: 50, longest: 500 });
}

export interface UncordonOptions {
  /**
   * The ids of the brokers that the deployment adds, or keeps after an interrupted scale-down. Kafka remembers the cordon of a
   * removed broker, and earlier releases of the platform cordoned with `*`, so these brokers lose a cordon of any value, once.
   */
  readonly joining?: readonly number[] | undefined;
  readonly say?: (line: string) => void;
}

/**
 * Removes the platform's cordons, and waits until the brokers report that, because plans leave cordoned brokers out.
 * It also removes the mark of {@link markLeavingBrokers}.
 * @returns how many brokers accept replicas again
 */
export async function uncordonBrokers(
  cluster: KafkaClusterClient,
  brokers: readonly LiveBroker[],
  { joining = [], say }: UncordonOptions = {},
): Promise<number> {
  const hasCordons = joining.length > 0 && (await supportsCordons(cluster));
  const changed = await Promise.all(
    brokers.map(async (broker) => {
      const { value, ownValue, hasJoined, isLeaving } = await readCordon(cluster, broker);
      const isJoining = hasCordons && joining.includes(broker.id) && !hasJoined;
      const isRemoved = value !== undefined && (value === ownValue || isJoining);
      const changes: ConfigAlteration["configs"] = [];
      if (isRemoved) changes.push({ name: CORDON_KEY, configOperation: DELETE });
      if (isLeaving) changes.push({ name: LEAVING_BROKER_CONFIG, configOperation: DELETE });
      if (isJoining) changes.push({ name: JOINED_KEY, configOperation: SET, value: "true" });
      if (changes.length > 0) await alterBrokerConfigs(cluster, broker, changes);
      if (!isRemoved) return false;
      say?.(
        `broker ${broker.id} accepts replicas again: removed ${CORDON_KEY}=${value}, which was left from a scale-down`,
      );
      await waitUntilUncordoned(cluster, broker);
      return true;
    }),
  );
  return changed.filter(Boolean).length;
}

async function waitUntilUncordoned(cluster: KafkaClusterClient, broker: LiveBroker): Promise<void> {
  const deadline = Date.now() + LAG_MS;
  while ((await readCordon(cluster, broker)).value !== undefined) {
    if (Date.now() > deadline) throw new TransientError(`broker ${broker.id} still reports ${CORDON_KEY}`);
    await sleep(100);
  }
}

/** Returns the ids of all cordoned brokers, regardless of who cordoned them. */
export async function findCordonedBrokers(
  cluster: KafkaClusterClient,
  brokers: readonly LiveBroker[],
): Promise<number[]> {
  const states = await Promise.all(brokers.map((broker) => readCordon(cluster, broker)));
  return brokers
    .filter((_, at) => states[at]?.value !== undefined)
    .map(({ id }) => id)
    .sort((a, b) => a - b);
}

/** Marks cordoned brokers for the planner. Before 4.3.2, Kafka does not check cordons when partitions are reassigned. */
export const markCordonedBrokers = (
  brokers: readonly BrokerCapacity[],
  cordoned: readonly number[],
): BrokerCapacity[] =>
  brokers.map((broker) => (cordoned.includes(broker.id) ? { ...broker, isCordoned: true } : broker));

/** Explains why a broker is left out of a plan, and how to change that. */
export const describeCordonedBroker = (id: number): string =>
  `broker ${id} is cordoned and gets no replicas, and its partitions are not rebalanced; to change that, run ` +
  `kafka-configs.sh --alter --entity-type brokers --entity-name ${id} --delete-config ${CORDON_KEY}`;
