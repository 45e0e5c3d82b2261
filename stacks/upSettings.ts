/** The settings of an `up`: what the stack file says, and where that names nothing what the stack runs with or its volumes are of. */
import * as pulumi from "@pulumi/pulumi";
import type { SettingsInput } from "../components/schema.ts";
import type { Settings } from "../components/settings.ts";
import type { Tree } from "../components/shared/settings/path.ts";
import { settingsBefore } from "./lastUp/appliedSettings.ts";
import { type Identity, identityBefore } from "./lastUp/identity.ts";
import { keepKind, keepLine, newKind } from "./lastUp/kept.ts";
import type { LastUp } from "./lastUp/read.ts";
import type { Look } from "./lastUp/volumesLook.ts";
import { type LoadedSettings, loadSettings } from "./settings/load.ts";
import { teamFilesOf } from "./settings/teams/files.ts";

export interface UpSettings extends Pick<LoadedSettings, "settings" | "warnings"> {
  readonly identity: Identity;
}

/**
 * @param input what a stack file would say; a function is told whether the stack is new
 * @param look how to see what a namespace has of before; default the cluster of the settings is asked
 * @throws SettingsError with every problem at once
 */
export async function upSettings(
  last: LastUp,
  input: SettingsInput | ((isNew: boolean) => Tree),
  look?: Look,
): Promise<UpSettings> {
  const isNew = last.applied === undefined;
  const stackFile = typeof input === "function" ? input(isNew) : input;
  const loaded = loadSettings(stackFile, {
    today: new Date().toISOString().slice(0, 10),
    set: keepLine(stackFile, last.applied),
    running: (next) => running(last, next),
    teamFiles: teamFilesOf(pulumi.getRootDirectory(), pulumi.getStack()),
  });
  const kept = keepKind(loaded.settings, last.applied);
  const identity = await identityBefore(last, kept, look);
  const settings = isNew ? newKind(kept, identity.quorum, last.record) : kept;
  return { settings, identity, warnings: loaded.warnings };
}

/** For rules of settings; undefined where nothing was applied, or nobody can read what was. */
function running({ applied }: LastUp, next: Settings): Settings | undefined {
  const before = applied && settingsBefore(applied, next);
  return before === undefined || before instanceof Error ? undefined : { ...before, kubernetes: next.kubernetes };
}
