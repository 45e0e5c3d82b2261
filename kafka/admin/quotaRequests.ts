/** Reads and changes client quotas for the disk guard. */
import { ClientQuotaKeys } from "@platformatic/kafka";
import { chunkBySize } from "../client/chunks.ts";
import type { KafkaClusterClient } from "../client/connection.ts";
import { describeErrorCode, TransientError } from "../client/retry.ts";
import {
  type ClientQuotaEntry,
  diskGuardMarkerQuotaChanges,
  guardQuotaChanges,
  type ProducerQuotaChange,
} from "./guardQuotas.ts";

export async function readClientQuotas(cluster: KafkaClusterClient): Promise<readonly ClientQuotaEntry[]> {
  const { errorCode, errorMessage, entries } = await cluster.call("any", "DescribeClientQuotas", [], false);
  if (errorCode !== 0) throw new TransientError(`quotas: ${describeErrorCode(errorCode, errorMessage)}`);
  return entries ?? [];
}

/** @returns how many quotas were changed */
export async function alterProducerQuotas(
  cluster: KafkaClusterClient,
  changes: readonly ProducerQuotaChange[],
): Promise<number> {
  const key = ClientQuotaKeys.PRODUCER_BYTE_RATE;
  const alterations = changes.map(({ entity, rate: value }) => ({
    entities: entity.map(({ entityType, entityName = null }) => ({ entityType: entityType as "user", entityName })),
    ops: [value === undefined ? { key, remove: true as const } : { key, value, remove: false as const }],
  }));
  for (const batch of chunkBySize(alterations, 1_000)) {
    // Every broker accepts this request, also with ZooKeeper. The broker that Metadata reports as the controller may be one that hangs.
    const { entries } = await cluster.call("any", "AlterClientQuotas", batch, false);
    const failure = entries.find(({ errorCode }) => errorCode !== 0);
    if (failure) throw new TransientError(`quotas: ${describeErrorCode(failure.errorCode, failure.errorMessage)}`);
  }
  return changes.length;
}

/**
 * Sets the guard's quotas to a rate.
 * @param rate the rate in bytes per second, or undefined to stop throttling
 * @returns the number of quotas that were changed
 */
export async function setGuardProducerRate(
  cluster: KafkaClusterClient,
  found: readonly ClientQuotaEntry[],
  rate: number | undefined,
): Promise<number> {
  const changes = guardQuotaChanges(found, rate);
  // A broker applies the quotas of a request one by one, in any order. While only one of the two defaults is in force, producers are
  // counted on the wrong meter, so the defaults get a request without the quotas of hundreds of users between them.
  const isDefault = ({ entity }: ProducerQuotaChange): boolean => entity.every(({ entityName }) => entityName == null);
  await alterProducerQuotas(cluster, changes.filter(isDefault));
  await alterProducerQuotas(
    cluster,
    changes.filter((change) => !isDefault(change)),
  );
  return changes.length;
}

/**
 * Removes everything that the guard stores in Kafka.
 * @returns the number of quotas that were removed
 */
export async function removeGuardQuotas(cluster: KafkaClusterClient): Promise<number> {
  const found = await readClientQuotas(cluster);
  return (
    (await setGuardProducerRate(cluster, found, undefined)) +
    (await alterProducerQuotas(cluster, diskGuardMarkerQuotaChanges(found, false)))
  );
}
