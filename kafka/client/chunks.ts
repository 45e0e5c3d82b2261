/** Splits long lists into chunks that fit in one request. */

/** Splits items into lists of at most `size` items, keeping their order. */
export function chunkBySize<T>(items: readonly T[], size: number): T[][] {
  return chunkByWeight(items, () => 1, size);
}

/**
 * Splits items into lists whose total weight is at most `limit`, keeping their order. A heavier item gets a list of its
 * own. This is needed because a KRaft controller rejects a request that creates more than 10,000 metadata records (one
 * per topic, partition and config).
 */
export function chunkByWeight<T>(items: readonly T[], weight: (item: T) => number, limit: number): T[][] {
  const lists: T[][] = [];
  let remaining = 0;
  for (const item of items) {
    const itemWeight = weight(item);
    if (lists.length === 0 || itemWeight > remaining) {
      lists.push([]);
      remaining = limit;
    }
    lists.at(-1)?.push(item);
    remaining -= itemWeight;
  }
  return lists;
}
