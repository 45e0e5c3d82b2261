/** Which batches of an answer a consumer sees that reads what is committed, as Kafka's own clients decide it. */

import type { LogAnswer } from "./fetch.ts";
import { type Batch, batchesOf, isControl, isTransactional } from "./recordBatch.ts";

/** Every batch of the answer, and whether its records are committed. */
export function* committed({ bytes, aborted }: LogAnswer): Generator<{ batch: Batch; counts: boolean }> {
  const begun = aborted.toSorted((a, b) => a.first - b.first);
  const givenUp = new Set<bigint>();
  for (const batch of batchesOf(bytes)) {
    for (let [one] = begun; one && one.first < batch.next; [one] = begun) {
      givenUp.add(one.producer);
      begun.shift();
    }
    // The marker ends the transaction; a later one of the same producer counts for itself.
    if (isControl(batch)) givenUp.delete(batch.producer);
    yield { batch, counts: !isControl(batch) && !(isTransactional(batch) && givenUp.has(batch.producer)) };
  }
}
