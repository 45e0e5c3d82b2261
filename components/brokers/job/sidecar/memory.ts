/**
 * Forces periodic garbage collection to save memory in every Kafka pod. V8 would wait until a heap of this size has
 * doubled, which takes hours in a process that allocates so little.
 */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/**
 * Collect soon after startup, which leaves the most garbage, and then rarely, because a collection takes a few
 * milliseconds.
 */
const FIRST_MS = 30_000;
const LATER_MS = 300_000;

export function schedulePeriodicGc(): void {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as (options: { type: "major"; flavor: "last-resort" }) => void;
  const schedule = (wait: number): void => {
    setTimeout(() => {
      collect({ type: "major", flavor: "last-resort" });
      schedule(LATER_MS);
    }, wait).unref();
  };
  schedule(FIRST_MS);
}
