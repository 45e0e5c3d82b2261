/** Lets the engine read an edited stack file while the user's own file stays unchanged. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { decodeYamlBytes } from "../../stacks/settings/files/engineYaml.ts";
import { readProjectName } from "../stackSettings.ts";
import { editStackFile } from "./edit.ts";
import type { SettingChange } from "./procedure.ts";

/** Runs `work` with the path of a temporary copy of the stack file that contains the changes. */
export async function withEditedCopy<T>(
  file: string,
  changes: readonly SettingChange[],
  work: (copy: string) => T | Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-preview-"));
  try {
    const copy = join(folder, basename(file));
    writeFileSync(copy, editStackFile(decodeYamlBytes(readFileSync(file)).text, readProjectName(), changes));
    return await work(copy);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
