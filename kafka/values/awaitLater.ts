/** Marks work that is started now and awaited later, so that an early failure is not reported as an unhandled rejection. */
export function awaitLater<T>(work: Promise<T>): Promise<T> {
  work.catch(() => undefined);
  return work;
}
