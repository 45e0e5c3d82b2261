/** npm runs commands by a shell, which passes no signal on: where that shell is gone, npm was told to end, as by a cancelled CI job. */
const LOOK_MS = 500;

/** @returns ends the watch */
export function whenOrphaned(stop: () => void): () => void {
  if (process.env["npm_lifecycle_event"] === undefined) return () => undefined;
  const parent = process.ppid;
  const watch = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(watch);
    stop();
  }, LOOK_MS);
  watch.unref();
  return () => {
    clearInterval(watch);
  };
}
