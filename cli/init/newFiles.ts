/** Creates files so that a failure leaves none of them behind. */
import { closeSync, mkdirSync, openSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { getErrorMessage } from "../../kafka/values/messageText.ts";

/** Creates a file and its folders, and fails if the file exists. */
export type CreateFile = (path: string, text: string) => void;

/** Runs `work`, and removes the files and folders that it has created if it throws. */
export function createAllOrNothing<T>(work: (create: CreateFile) => T): T {
  const created: string[] = [];
  try {
    return work((path, text) => {
      const folder = mkdirSync(dirname(path), { recursive: true });
      if (folder !== undefined) created.push(folder);
      closeSync(openSync(path, "wx"));
      created.push(path);
      writeFileSync(path, text);
    });
  } catch (error) {
    for (const path of created.toReversed()) rmSync(path, { recursive: true, force: true });
    throw new Error(`Nothing was written, because a file could not be created: ${getErrorMessage(error)}`);
  }
}
