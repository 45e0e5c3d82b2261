/** Does something with each item, so many at a time, in their order. The first failure ends it, once what has begun is done. */
export async function inParallel<T>(
  items: Iterable<T>,
  atATime: number,
  body: (item: T) => Promise<void>,
): Promise<void> {
  // One iterator for all: each takes what is next.
  const rest = items[Symbol.iterator]();
  let failed = false;
  const work = async (): Promise<void> => {
    for (let next = rest.next(); !next.done && !failed; next = rest.next()) {
      try {
        await body(next.value);
      } catch (error) {
        failed = true;
        throw error;
      }
    }
  };
  const workers = Array.from({ length: atATime }, work);
  await Promise.allSettled(workers);
  await Promise.all(workers);
}
