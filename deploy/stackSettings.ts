/** The settings of a stack, as every command loads them: its stack file, its teams' files, and `--set` on top. */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { parse } from "yaml";
import { PROJECT_ROOT } from "../stacks/projectFolder.ts";
import { stackFileInput } from "../stacks/settings/files/stackFile.ts";
import type { SetValues } from "../stacks/settings/layers.ts";
import { type LoadedSettings, loadSettings } from "../stacks/settings/load.ts";
import { teamFilesOf } from "../stacks/settings/teams/files.ts";

export interface StackSource {
  /** Folder of Pulumi.yaml; default the project's. */
  readonly dir?: string | undefined;
  /** Default Pulumi.<stack>.yaml there. */
  readonly file?: string | undefined;
  readonly set?: SetValues;
  /** Checks as strictly as for a first `up`. Default false: what a running stack may keep is accepted. */
  readonly isNew?: boolean;
}

/** Keys of settings in a stack file begin with it. */
export const projectName = (): string =>
  (parse(readFileSync(join(PROJECT_ROOT, "Pulumi.yaml"), "utf8")) as { name: string }).name;

/** Overrides of rules end by this date. */
export const today = (): string => new Date().toISOString().slice(0, 10);

/**
 * @param stack its name, also as `organization/project/dev`
 * @throws SettingsError with every problem at once
 */
export function stackSettings(
  stack: string,
  { dir = PROJECT_ROOT, file, set = [], isNew = false }: StackSource = {},
): LoadedSettings {
  return loadSettings(stackFileInput(dir, basename(stack), file, isNew), {
    today: today(),
    set,
    running: (next) => (isNew ? undefined : next),
    teamFiles: teamFilesOf(dir, stack),
  });
}
