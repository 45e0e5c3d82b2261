/** An archive of the topic `orders`, with in-memory brokers and an in-memory bucket. */

import { archiveTopics } from "../../../components/backup/job/archive/archive.ts";
import { restoreRecords } from "../../../components/backup/job/archive/restore.ts";
import { type BackupStore, writeBackup } from "../../../components/backup/job/metadata/store.ts";
import { parseBatchRecords, parseRecordBatches } from "../../../kafka/client/recordBatch.ts";
import { runAgentCommand } from "../agent/runCommand.ts";
import { fakeLog, memoryBucket, recordValue } from "./fakeLog.ts";

export const ARCHIVE_START_MS = Date.parse("2024-01-01T00:00:00Z");
export const ARCHIVE_HOUR_MS = 3_600_000;

interface Restoring {
  readonly date?: string;
  readonly id?: string;
  /** Id of a backup. */
  readonly backup?: string | undefined;
}

export type MemoryArchive = ReturnType<typeof emptyArchive>;

export function emptyArchive() {
  const log = fakeLog();
  const objects = new Map<string, Buffer>();
  const store: BackupStore = { prefix: "dev/", bucket: memoryBucket(objects) };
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
        values.map((value) => ({ time: ARCHIVE_START_MS, value })),
      );
    },
    /** Archives the records that have not been archived yet. */
    run: (size = 1, into = store) =>
      runAgentCommand((out) => archiveTopics(log.cluster, into, { topics: ["orders"], size, retry }, out)),
    restore: (to: string, { date, id, backup }: Restoring = {}) => {
      const options = { topic: "orders", date, id, backup, zone: "UTC", to, yes: true, retry };
      return runAgentCommand((out) => restoreRecords(log.cluster, store, options, out));
    },
    /** Writes a backup that contains only the topic `orders`, with this topic id. */
    backUp: async (id: string, topicId: string) => {
      const topics = [{ name: "orders", id: topicId, partitions: 1, replicationFactor: 1, config: {} }];
      const snapshot = { topics, rights: [], limits: [], users: [], groups: [] };
      await writeBackup(store, snapshot, { taken: "", reason: "hand", cluster: null, id });
    },
    /** Returns the record values of a topic, by partition. */
    valuesIn: (topic: string) =>
      log.topics
        .get(topic)
        ?.partitions.map((batches) =>
          batches.flatMap((bytes) =>
            [...parseRecordBatches(bytes)].flatMap((batch) => [...parseBatchRecords(batch)].map(recordValue)),
          ),
        ),
  };
}
