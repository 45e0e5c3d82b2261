/** Reports the files that a contributor saves. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { listChangedPaths } from "../../../tools/testPlan/git.ts";

const POLL_MS = 300;

/** Git lists the files, so that ignored folders cost nothing, and the files that tests write there start no run. */
const readModificationTimes = (root: string): Map<string, number> =>
  new Map(
    listChangedPaths(root, "HEAD").map((path) => [
      path,
      statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0,
    ]),
  );

/** Returns a function that waits for saved files. It also reports the files that were saved before it was called. */
export function watchSavedFiles(root: string): () => Promise<string[]> {
  let known = readModificationTimes(root);
  return async () => {
    for (;;) {
      await sleep(POLL_MS);
      const current = readModificationTimes(root);
      const paths = new Set([...known.keys(), ...current.keys()]);
      const saved = [...paths].filter((path) => known.get(path) !== current.get(path));
      known = current;
      if (saved.length > 0) return saved;
    }
  };
}
