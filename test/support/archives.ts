/** An archive of the topic `orders`, whose brokers and bucket are in memory. */
import { archive } from "../../components/backup/archive/archive.ts";
import { restoreRecords } from "../../components/backup/archive/restore.ts";
import { type Store, writeBackup } from "../../components/backup/metadata/store.ts";
import { batchesOf, recordsOf } from "../../kafka/client/recordBatch.ts";
import { runRole } from "./agentRole.ts";
import { fakeLog, memoryBucket, valueOf } from "./fakeLog.ts";

export const DAY = Date.parse("2024-01-01T00:00:00Z");
export const HOUR = 3_600_000;

interface Restoring {
  readonly date?: string;
  readonly id?: string;
  /** Id of a backup. */
  readonly backup?: string | undefined;
}

export type Archive = ReturnType<typeof emptyArchive>;

export function emptyArchive() {
  const log = fakeLog();
  const objects = new Map<string, Buffer>();
  const store: Store = { prefix: "dev/", bucket: memoryBucket(objects) };
  const retry = () => ({ deadline: 0, say: () => undefined });
  log.make("orders", "first", 1);
  return {
    log,
    objects,
    store,
    append: (...values: readonly string[]) => {
      log.append(
        "orders",
        0,
        values.map((value) => ({ time: DAY, value })),
      );
    },
    /** Archives what is new. */
    run: (size = 1, into = store) =>
      runRole((out) => archive(log.cluster, into, { topics: ["orders"], size, retry }, out)),
    restore: (to: string, { date, id, backup }: Restoring = {}) => {
      const options = { topic: "orders", date, id, backup, zone: "UTC", to, yes: true, retry };
      return runRole((out) => restoreRecords(log.cluster, store, options, out));
    },
    /** Makes a backup that knows one topic. */
    backUp: async (id: string, topicId: string) => {
      const topics = [{ name: "orders", id: topicId, partitions: 1, replicationFactor: 1, config: {} }];
      const snapshot = { topics, rights: [], limits: [], users: [], groups: [] };
      await writeBackup(store, snapshot, { taken: "", reason: "hand", cluster: null, id });
    },
    /** By partition. */
    valuesIn: (topic: string) =>
      log.topics
        .get(topic)
        ?.partitions.map((batches) =>
          batches.flatMap((bytes) => [...batchesOf(bytes)].flatMap((batch) => [...recordsOf(batch)].map(valueOf))),
        ),
  };
}
