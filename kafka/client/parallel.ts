/**
 * Runs `body` for each item in order, with limited concurrency. After the first failure it waits for the running calls
 * and then throws.
 */
export async function forEachConcurrently<T>(
  items: Iterable<T>,
  concurrency: number,
  body: (item: T) => Promise<void>,
): Promise<void> {
  // All workers share one iterator, so each takes the next unprocessed item.
  const iterator = items[Symbol.iterator]();
  let failed = false;
  const runWorker = async (): Promise<void> => {
    for (let next = iterator.next(); !next.done && !failed; next = iterator.next()) {
      try {
        await body(next.value);
      } catch (error) {
        failed = true;
        throw error;
      }
    }
  };
  const workers = Array.from({ length: concurrency }, runWorker);
  await Promise.allSettled(workers);
  await Promise.all(workers);
}

/** Like {@link forEachConcurrently}, but returns the results in the order of the items. */
export async function mapConcurrently<T, R>(
  items: readonly T[],
  concurrency: number,
  body: (item: T) => Promise<R>,
): Promise<R[]> {
  const results: R[] = [];
  await forEachConcurrently(items.entries(), concurrency, async ([index, item]) => {
    results[index] = await body(item);
  });
  return results;
}
