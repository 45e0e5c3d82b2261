/** Helpers for the downloads and builds that run at the same time. */

type Results<T> = { -readonly [K in keyof T]: Awaited<T[K]> };

/**
 * Works like `Promise.all`, but rejects only after all promises have settled. A lock must not be released while work
 * that it protects is still running.
 */
export async function finishAll<T extends readonly unknown[] | []>(promises: T): Promise<Results<T>> {
  await Promise.allSettled(promises);
  return await Promise.all(promises);
}

/**
 * Works like {@link finishAll}, but aborts the signal at the first failure, so that the error is not held back by long
 * builds. It throws that first error, and not the errors of the aborted tasks.
 */
export async function runUntilFirstFailure<T extends readonly Promise<unknown>[] | []>(
  start: (signal: AbortSignal) => T,
): Promise<Results<T>> {
  const controller = new AbortController();
  const tasks = start(controller.signal);
  const abort = (error: unknown): void => {
    controller.abort(error);
  };
  await Promise.all(tasks.map((task) => task.catch(abort)));
  controller.signal.throwIfAborted();
  return await Promise.all(tasks);
}

/** Returns a function that runs tasks one at a time, in the order of the calls. A failed task does not stop the rest. */
export function createTaskQueue(): <T>(task: () => Promise<T>) => Promise<T> {
  let last: Promise<unknown> = Promise.resolve();
  return (task) => {
    const result = last.then(task);
    last = result.catch(() => undefined);
    return result;
  };
}
