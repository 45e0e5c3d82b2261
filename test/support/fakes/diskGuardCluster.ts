/** A fake cluster that answers the disk guard's requests for brokers, volumes and client quotas. */
import type { ClientQuotaEntry } from "../../../kafka/admin/guardQuotas.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";

interface Alteration {
  readonly entities: ClientQuotaEntry["entity"];
  readonly ops: readonly { readonly key: string; readonly value: number; readonly remove: boolean }[];
}

/** @param names the entity names by type. A null name stands for Kafka's default entity. */
export const quotaEntry = (names: Record<string, string | null>, values: Record<string, number>): ClientQuotaEntry => ({
  entity: Object.entries(names).map(([entityType, entityName]) => ({ entityType, entityName })),
  values: Object.entries(values).map(([key, value]) => ({ key, value })),
});

export class DiskGuardCluster {
  /** The volumes of the running brokers, by broker id. If the value is an error, DescribeLogDirs throws it. */
  readonly volumes = new Map<number, { total: number; free: number } | Error>();
  quotas: ClientQuotaEntry[] = [];
  /** The error to throw when a broker is asked for the sizes of its replicas. */
  listingError: Error | undefined;

  readonly cluster = {
    call: (target: { port?: number }, name: string, argument: unknown) =>
      Promise.resolve().then(() => this.#answer(target.port ?? 0, name, argument)),
  } as unknown as KafkaClusterClient;

  #answer(id: number, name: string, argument: unknown): object {
    if (name === "Metadata")
      return { brokers: [...this.volumes.keys()].map((nodeId) => ({ nodeId, host: "localhost", port: nodeId })) };
    if (name === "DescribeClientQuotas") return { errorCode: 0, entries: this.quotas };
    if (name === "AlterClientQuotas") {
      for (const { entities, ops } of argument as Alteration[]) {
        const others = this.quotas.filter(({ entity }) => JSON.stringify(entity) !== JSON.stringify(entities));
        const values = ops.filter(({ remove }) => !remove).map(({ key, value }) => ({ key, value }));
        this.quotas = values.length > 0 ? [...others, { entity: entities, values }] : others;
      }
      return { entries: [] };
    }
    const volume = this.volumes.get(id);
    if (name !== "DescribeLogDirs" || volume === undefined) throw new Error(`unexpected ${name} to broker ${id}`);
    if (volume instanceof Error) throw volume;
    if (argument === null && this.listingError) throw this.listingError;
    const [totalBytes, usableBytes] = [BigInt(Math.round(volume.total)), BigInt(Math.round(volume.free))];
    const topics = [{ name: "t", partitions: [{ partitionIndex: 0, partitionSize: totalBytes - usableBytes }] }];
    return { results: [{ errorCode: 0, totalBytes, usableBytes, topics: argument === null ? topics : [] }] };
  }
}
