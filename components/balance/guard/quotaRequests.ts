/** Reads and changes client quotas for the disk guard. */
import { ClientQuotaKeys } from "@platformatic/kafka";
import { chunks } from "../../../kafka/client/chunks.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { explainCode, TransientError } from "../../../kafka/client/retry.ts";
import { markerChanges, type QuotaChange, type QuotaEntry, quotaChanges } from "./quotas.ts";

export async function readQuotas(cluster: Cluster): Promise<readonly QuotaEntry[]> {
  const { errorCode, errorMessage, entries } = await cluster.call("any", "DescribeClientQuotas", [], false);
  if (errorCode !== 0) throw new TransientError(`quotas: ${explainCode(errorCode, errorMessage)}`);
  return entries ?? [];
}

/** @returns how many quotas were changed */
export async function alterQuotas(cluster: Cluster, changes: readonly QuotaChange[]): Promise<number> {
  const key = ClientQuotaKeys.PRODUCER_BYTE_RATE;
  const alterations = changes.map(({ entity, rate: value }) => ({
    entities: entity.map(({ entityType, entityName = null }) => ({ entityType: entityType as "user", entityName })),
    ops: [value === undefined ? { key, remove: true as const } : { key, value, remove: false as const }],
  }));
  for (const batch of chunks(alterations, 1_000)) {
    // Every broker accepts this request, also with ZooKeeper. The broker that Metadata reports as the controller may be one that hangs.
    const { entries } = await cluster.call("any", "AlterClientQuotas", batch, false);
    const refused = entries.find(({ errorCode }) => errorCode !== 0);
    if (refused) throw new TransientError(`quotas: ${explainCode(refused.errorCode, refused.errorMessage)}`);
  }
  return changes.length;
}

/** @param rate undefined stops throttling @returns how many quotas were changed */
export async function setRate(
  cluster: Cluster,
  found: readonly QuotaEntry[],
  rate: number | undefined,
): Promise<number> {
  const changes = quotaChanges(found, rate);
  // A broker applies the quotas of a request one by one, in any order. While only one of the two defaults is in force, producers are
  // counted on the wrong meter, so the defaults get a request without the quotas of hundreds of users between them.
  const isDefault = ({ entity }: QuotaChange): boolean => entity.every(({ entityName }) => entityName == null);
  await alterQuotas(cluster, changes.filter(isDefault));
  await alterQuotas(
    cluster,
    changes.filter((change) => !isDefault(change)),
  );
  return changes.length;
}

/** Removes everything that the guard stores in Kafka. @returns how many quotas were removed */
export async function removeGuardQuotas(cluster: Cluster): Promise<number> {
  const found = await readQuotas(cluster);
  return (await setRate(cluster, found, undefined)) + (await alterQuotas(cluster, markerChanges(found, false)));
}
