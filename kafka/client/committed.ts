/** Determines which fetched batches a `read_committed` consumer sees, in the same way as Kafka's own clients. */

import type { FetchLogResponse } from "./fetch.ts";
import { isControlBatch, isTransactionalBatch, parseRecordBatches, type RecordBatch } from "./recordBatch.ts";

/** Yields each batch of a fetch response. `counts` is true if the batch holds committed records. */
export function* batchesWithCommitStatus({
  bytes,
  aborted,
}: FetchLogResponse): Generator<{ batch: RecordBatch; counts: boolean }> {
  const pendingAborts = aborted.toSorted((a, b) => a.first - b.first);
  const abortedProducers = new Set<bigint>();
  for (const batch of parseRecordBatches(bytes)) {
    for (let [abort] = pendingAborts; abort && abort.first < batch.next; [abort] = pendingAborts) {
      abortedProducers.add(abort.producer);
      pendingAborts.shift();
    }
    // A control marker ends the transaction, so the producer's next transaction is judged separately.
    if (isControlBatch(batch)) abortedProducers.delete(batch.producer);
    yield {
      batch,
      counts: !isControlBatch(batch) && !(isTransactionalBatch(batch) && abortedProducers.has(batch.producer)),
    };
  }
}
