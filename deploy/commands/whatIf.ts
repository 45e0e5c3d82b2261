/** `npm run deploy -- preview --set`: the engine gets a copy of the stack file that has the settings in it. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { editStackFile } from "../../stacks/next/edit.ts";
import type { Change } from "../../stacks/next/steps.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { decodeYaml } from "../../stacks/settings/files/engineYaml.ts";
import { stackFileInput } from "../../stacks/settings/files/stackFile.ts";
import { isOwn, layersOf, type SetValues } from "../../stacks/settings/layers.ts";
import { mergeAll } from "../../stacks/settings/merge.ts";
import { projectName, stackSettings } from "../stackSettings.ts";

/**
 * @param file the stack's file, which stays as it is
 * @throws SettingsError where the settings are refused, before the engine starts
 */
export async function withSettings<T>(
  stack: string,
  file: string,
  set: SetValues,
  work: (configFile: string) => Promise<T>,
): Promise<T> {
  stackSettings(stack, { file, set });
  const layers = layersOf(stackFileInput(PROJECT_ROOT, basename(stack), file), set).filter(isOwn);
  const merged = mergeAll(layers);
  const keys = new Set(layers.slice(1).flatMap(({ tree }) => Object.keys(tree)));
  const changes = [...keys].map((key): Change => [[key], merged[key]]);
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-preview-"));
  try {
    const copy = join(folder, basename(file));
    writeFileSync(copy, editStackFile(decodeYaml(readFileSync(file)).text, projectName(), changes));
    return await work(copy);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
