/**
 * Has garbage collected now and then. V8 first waits until a heap of this size has doubled, which in a process that allocates so little
 * takes hours, and each broker has a sidecar.
 */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/** Soon after the start, which leaves the most behind, then seldom: a collection takes some milliseconds. */
const FIRST_MS = 30_000;
const LATER_MS = 300_000;

export function keepHeapSmall(): void {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as (options: { type: "major"; flavor: "last-resort" }) => void;
  const again = (wait: number): void => {
    setTimeout(() => {
      collect({ type: "major", flavor: "last-resort" });
      again(LATER_MS);
    }, wait).unref();
  };
  again(FIRST_MS);
}
