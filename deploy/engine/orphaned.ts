/**
 * npm runs commands through a shell that does not forward signals. If that shell exits, npm was terminated, for example
 * by a cancelled CI job.
 */
const POLL_INTERVAL_MS = 500;

/**
 * Calls `stop` when the parent process exits, if npm started this process.
 * @returns a function that stops watching
 */
export function onParentProcessExit(stop: () => void): () => void {
  if (process.env["npm_lifecycle_event"] === undefined) return () => undefined;
  const parent = process.ppid;
  const watch = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(watch);
    stop();
  }, POLL_INTERVAL_MS);
  watch.unref();
  return () => {
    clearInterval(watch);
  };
}
