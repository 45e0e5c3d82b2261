/**
 * Determines the settings of a deployment. Some values that the stack file omits, such as the Kafka version or the kind
 * of quorum, come from the running stack, from its existing volumes or from the Kubernetes cluster.
 */

import * as pulumi from "@pulumi/pulumi";
import type { SettingsInput } from "../components/schema.ts";
import type { Settings } from "../components/settings.ts";
import type { JsonObject } from "../components/shared/settings/path.ts";
import type { KubernetesClusterLookups } from "./embedding/lookups.ts";
import type { LoadedSettings } from "./settings/load.ts";
import { loadSettingsOnce } from "./settings/loadOnce.ts";
import { createTeamFileReader } from "./settings/teams/files.ts";
import { readAppliedValue, restoreAppliedSettings } from "./state/appliedSettings.ts";
import {
  type AutomaticSettings,
  applyAutomaticSettings,
  chooseAutomaticSettings,
  inheritedStorageClasses,
  keepAutomaticSettings,
  LATEST_POD_DEFAULTS,
  podDefaultsOverride,
  restoreAutomaticSettings,
  usesLatestDefaults,
} from "./state/automaticSettings.ts";
import type { ClusterTraits } from "./state/clusterTraits.ts";
import { interruptedDeploymentSettings } from "./state/history.ts";
import { findClusterIdentity, type PlatformIdentity } from "./state/identity.ts";
import { chooseInitialQuorumKind, keepAppliedQuorumKind, pinKafkaReleaseLine } from "./state/pinnedDefaults.ts";
import type { PreviousUpdate } from "./state/read.ts";

export interface DeploymentSettings extends Omit<LoadedSettings, "provenance"> {
  readonly identity: PlatformIdentity;
  /** The settings as the user wrote them, without defaults. */
  readonly stackFile: object;
  /** The settings of a new stack before any value was chosen from the cluster, which a preview may be unable to reach. */
  readonly beforeChoices?: Settings;
  /**
   * The values that this deployment chose because it is the first one and the stack file omits them. A choice that
   * existing volumes record is not included, because it is no longer open.
   */
  readonly chosen: AutomaticSettings;
}

/**
 * Loads and checks the settings of a deployment, and looks up the identity of its cluster.
 * @param input the contents of a stack file, or a function that returns them and is told whether the stack is new
 * @throws SettingsError that lists all problems
 */
export async function loadDeploymentSettings(
  previous: PreviousUpdate,
  input: SettingsInput | ((isNew: boolean) => JsonObject),
  { findVolumes, findTraits }: Pick<KubernetesClusterLookups, "findVolumes" | "findTraits">,
): Promise<DeploymentSettings> {
  const { applied } = previous;
  const stackFile = typeof input === "function" ? input(applied === undefined) : input;
  // Other defaults depend on `podDefaults`, so the value must be known before the settings are loaded.
  const load = (podDefaults: unknown): LoadedSettings =>
    loadSettingsOnce(stackFile, {
      today: new Date().toISOString().slice(0, 10),
      set: { ...pinKafkaReleaseLine(stackFile, applied), ...podDefaultsOverride(stackFile, podDefaults) },
      running: (next) => runningSettings(previous, next),
      teamFiles: createTeamFileReader(pulumi.getRootDirectory(), pulumi.getStack()),
    });

  if (applied !== undefined) {
    const loaded = load(readAppliedValue(applied, "podDefaults"));
    const unfinished = interruptedDeploymentSettings(previous);
    const withKeptValues = (next: Settings): Settings =>
      keepAutomaticSettings(keepAppliedQuorumKind(next, applied), applied, unfinished);
    const settings = withKeptValues(loaded.settings);
    const identity = await findClusterIdentity(previous, settings, findVolumes);
    const { warnings, checkVariant } = loaded;
    const resolveVariant: LoadedSettings["resolveVariant"] = (edit) => withKeptValues(loaded.resolveVariant(edit));
    return { settings, identity, stackFile, warnings, checkVariant, resolveVariant, chosen: {} };
  }

  const loadedAsNew = load(LATEST_POD_DEFAULTS);
  const [identity, traits] = await Promise.all([
    findClusterIdentity(previous, loadedAsNew.settings, findVolumes),
    // An unreachable cluster is not reported here, because the search for volumes warns about it.
    findTraits(loadedAsNew.settings).catch((): ClusterTraits => ({})),
  ]);
  const markers = identity.claims?.length ? identity.former : undefined;
  const loaded = markers && !usesLatestDefaults(markers) ? load(null) : loadedAsNew;
  const values = markers
    ? restoreAutomaticSettings(loaded.settings, markers)
    : chooseAutomaticSettings(loaded.settings, traits);
  const chosen = markers ? inheritedStorageClasses(loaded.settings, values) : values;
  const settings = chooseInitialQuorumKind(
    applyAutomaticSettings(loaded.settings, values),
    identity.quorum,
    previous.record,
  );
  const { warnings, checkVariant, resolveVariant } = loaded;
  const beforeChoices = loadedAsNew.settings;
  return { settings, identity, stackFile, beforeChoices, warnings, checkVariant, resolveVariant, chosen };
}

/**
 * Returns the settings of the last deployment, so that rules can compare the new settings with them. Returns undefined
 * if the stack was never deployed or the stored settings are unreadable.
 */
function runningSettings({ applied }: PreviousUpdate, next: Settings): Settings | undefined {
  const before = applied && restoreAppliedSettings(applied, next);
  return before === undefined || before instanceof Error ? undefined : { ...before, kubernetes: next.kubernetes };
}
