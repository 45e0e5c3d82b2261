/**
 * Determines the settings of a deployment. If the stack file omits the Kafka version or the kind of quorum, they come
 * from the running stack or from its existing volumes.
 */
import * as pulumi from "@pulumi/pulumi";
import type { SettingsInput } from "../components/schema.ts";
import type { Settings } from "../components/settings.ts";
import type { JsonObject } from "../components/shared/settings/path.ts";
import { type LoadedSettings, loadSettings } from "./settings/load.ts";
import { createTeamFileReader } from "./settings/teams/files.ts";
import { restoreAppliedSettings } from "./state/appliedSettings.ts";
import type { VolumeLookup } from "./state/existingVolumes.ts";
import { findClusterIdentity, type PlatformIdentity } from "./state/identity.ts";
import { chooseInitialQuorumKind, keepAppliedQuorumKind, pinKafkaReleaseLine } from "./state/pinnedDefaults.ts";
import type { PreviousUpdate } from "./state/read.ts";

export interface DeploymentSettings extends Pick<LoadedSettings, "settings" | "warnings"> {
  readonly identity: PlatformIdentity;
}

/**
 * Loads and checks the settings of a deployment, and looks up the identity of its cluster.
 * @param input the contents of a stack file, or a function that returns them and is told whether the stack is new
 * @param findVolumes finds the volumes that an earlier stack left in the namespace. By default the cluster in the
 * settings is queried.
 * @throws SettingsError that lists all problems
 */
export async function loadDeploymentSettings(
  previous: PreviousUpdate,
  input: SettingsInput | ((isNew: boolean) => JsonObject),
  findVolumes?: VolumeLookup,
): Promise<DeploymentSettings> {
  const isNew = previous.applied === undefined;
  const stackFile = typeof input === "function" ? input(isNew) : input;
  const loaded = loadSettings(stackFile, {
    today: new Date().toISOString().slice(0, 10),
    set: pinKafkaReleaseLine(stackFile, previous.applied),
    running: (next) => runningSettings(previous, next),
    teamFiles: createTeamFileReader(pulumi.getRootDirectory(), pulumi.getStack()),
  });
  const withAppliedQuorum = keepAppliedQuorumKind(loaded.settings, previous.applied);
  const identity = await findClusterIdentity(previous, withAppliedQuorum, findVolumes);
  const settings = isNew
    ? chooseInitialQuorumKind(withAppliedQuorum, identity.quorum, previous.record)
    : withAppliedQuorum;
  return { settings, identity, warnings: loaded.warnings };
}

/**
 * Returns the settings of the last deployment, so that rules can compare the new settings with them. Returns undefined
 * if the stack was never deployed or the stored settings are unreadable.
 */
function runningSettings({ applied }: PreviousUpdate, next: Settings): Settings | undefined {
  const before = applied && restoreAppliedSettings(applied, next);
  return before === undefined || before instanceof Error ? undefined : { ...before, kubernetes: next.kubernetes };
}
