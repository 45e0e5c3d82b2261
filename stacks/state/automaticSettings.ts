/**
 * Fills in the settings whose best value suits new stacks only, because it would restart the pods of a running stack,
 * keep them from returning to their volumes, or undo manual edits. Such a setting defaults to null. The first deployment chooses a value, and
 * later deployments keep that value unless the stack file specifies one.
 */

import { findZoneLimitConflicts } from "../../components/brokers/rules/selectors.ts";
import type { Settings } from "../../components/settings.ts";
import { shortDigest } from "../../components/shared/digest.ts";
import type { GeneratedValues } from "../../components/shared/generatedValues.ts";
import { getAtPath, type JsonObject, withValueAtPath } from "../../components/shared/settings/path.ts";
import {
  type AppliedSettings,
  type AppliedSettingsByPath,
  readAppliedValue,
  restoreAppliedSettings,
} from "./appliedSettings.ts";
import type { ClusterTraits } from "./clusterTraits.ts";
import { hasDedicatedControllers, hasZooKeeperEnsemble } from "./rules/rule.ts";

export const LATEST_POD_DEFAULTS = 2;

/** The number of zones that a stack needs to survive the loss of one zone. */
const ZONES_NEEDED = 3;

/** The components that use the brokers' StorageClass by default, each with a test of whether a stack has it. */
const INHERITING_COMPONENTS = {
  controllers: hasDedicatedControllers,
  zookeeper: hasZooKeeperEnsemble,
  ksqldb: (settings: Partial<AppliedSettings>): boolean => settings.ksqldb?.enabled === true,
} as const;

/** Values by the path of their setting. */
export type AutomaticSettings = {
  readonly podDefaults?: Settings["podDefaults"];
  readonly "namespace.podUser"?: Settings["namespace"]["podUser"];
  readonly "rackAwareness.strict"?: Settings["rackAwareness"]["strict"];
  readonly "repair.enabled"?: Settings["repair"]["enabled"];
} & { readonly [C in keyof typeof INHERITING_COMPONENTS as `${C}.storage.class`]?: string | null };

/**
 * The values that the identity Secret records, because they must outlive the state, as the volumes do. Each key has only
 * one possible value, so that a later stack never conflicts with an entry of an earlier stack.
 */
const MARKERS = {
  podDefaults: LATEST_POD_DEFAULTS,
  "namespace.podUser": "assigned",
  "rackAwareness.strict": true,
  "repair.enabled": true,
} as const satisfies AutomaticSettings;

const readSetting = (settings: Settings, path: string): unknown => getAtPath(settings, path.split("."));

/**
 * Returns the entries for the identity Secret. A StorageClass is recorded only if the other entries do not imply it, so
 * that all components follow a `kafka.storage.class` that is corrected after a failed first deployment.
 */
export function automaticSettingMarkers(settings: Settings): Readonly<Record<string, string>> {
  const markers = Object.fromEntries(
    Object.entries(MARKERS).flatMap(([path, value]) =>
      readSetting(settings, path) === value ? [[path, String(value)]] : [],
    ),
  );
  const classes = Object.entries(storageClasses(settings, (path) => readSetting(settings, path)))
    .filter(([, className]) => className !== impliedStorageClass(settings, markers))
    // The digest gives each class its own key.
    .map(([path, className]) => [`${path}.${shortDigest(className)}`, JSON.stringify(className)] as const);
  return { ...markers, ...Object.fromEntries(classes) };
}

export const usesLatestDefaults = (markers: GeneratedValues): boolean => "podDefaults" in markers;

const impliedStorageClass = ({ kafka }: Settings, markers: GeneratedValues): string | null =>
  usesLatestDefaults(markers) ? kafka.storage.class : null;

/** Returns the override that sets `podDefaults`, unless the stack file specifies a value. */
export const podDefaultsOverride = (stackFile: JsonObject, value: unknown): Readonly<Record<string, unknown>> =>
  value === null || (stackFile["podDefaults"] ?? "") !== "" ? {} : { podDefaults: value };

const selectorsAllowStrictZones = (settings: Settings): boolean =>
  findZoneLimitConflicts({ ...settings, rackAwareness: { ...settings.rackAwareness, strict: true } }).length === 0;

/** Chooses the values for a first deployment without existing volumes. */
export function chooseAutomaticSettings(
  settings: Settings,
  { isRendered, isOpenShift, zones }: ClusterTraits,
): AutomaticSettings {
  // A production stack stays strict with too few zones, so that the check of the cluster makes the user decide.
  const isStrict =
    zones === undefined
      ? selectorsAllowStrictZones(settings)
      : settings.profile === "production" || zones.length >= ZONES_NEEDED;
  return onlyUnset(settings, {
    ...(isOpenShift === true ? { "namespace.podUser": "assigned" } : {}),
    ...(settings.rackAwareness.enabled ? { "rackAwareness.strict": isStrict } : {}),
    // The tool that applies rendered manifests restores them itself.
    ...(isRendered === true ? {} : { "repair.enabled": true }),
    ...storageClasses(settings, () => settings.kafka.storage.class),
  });
}

/**
 * Returns the values for a first deployment on existing volumes. An earlier stack or an interrupted deployment has made
 * the choice, and its pods may still be running.
 * @param markers the contents of the identity Secret
 */
export function restoreAutomaticSettings(settings: Settings, markers: GeneratedValues): AutomaticSettings {
  const recordedClass = (path: string): unknown => {
    const [, recorded] = Object.entries(markers).find(([key]) => key.startsWith(`${path}.`)) ?? [];
    return recorded === undefined ? impliedStorageClass(settings, markers) : JSON.parse(recorded);
  };
  return onlyUnset(settings, {
    ...("namespace.podUser" in markers ? { "namespace.podUser": "assigned" } : {}),
    ...(settings.rackAwareness.enabled ? { "rackAwareness.strict": "rackAwareness.strict" in markers } : {}),
    ...("repair.enabled" in markers ? { "repair.enabled": true } : {}),
    ...storageClasses(settings, recordedClass),
  });
}

/** Returns those of the values that follow `kafka.storage.class`. */
export const inheritedStorageClasses = ({ kafka }: Settings, values: AutomaticSettings): AutomaticSettings =>
  Object.fromEntries(
    Object.entries(values).filter(([path, value]) => path.endsWith(".storage.class") && value === kafka.storage.class),
  );

/**
 * Returns the settings with the values that the stack was last deployed with. A component that the stack gets for the
 * first time uses the brokers' StorageClass.
 * @param unfinished the settings of interrupted deployments, oldest first, which may have created such a component
 */
export function keepAutomaticSettings(
  settings: Settings,
  applied: AppliedSettingsByPath,
  unfinished: readonly AppliedSettingsByPath[] = [],
): Settings {
  const kept = Object.fromEntries(Object.keys(MARKERS).map((path) => [path, readAppliedValue(applied, path)]));
  const deployed = [applied, ...unfinished.toReversed()].map((values) => ({
    values,
    restored: restoreAppliedSettings(values, settings),
  }));
  const classes = storageClasses(settings, (path, isIn) => {
    // Unreadable settings may have had the component.
    const found = deployed.find(({ restored }) => restored instanceof Error || isIn(restored));
    return found ? readAppliedValue(found.values, path) : settings.kafka.storage.class;
  });
  return applyAutomaticSettings(settings, onlyUnset(settings, { ...kept, ...classes }));
}

function storageClasses(
  settings: Settings,
  classOf: (path: string, isIn: (settings: AppliedSettings) => boolean) => unknown,
): AutomaticSettings {
  const entries = Object.entries(INHERITING_COMPONENTS)
    .filter(([, isIn]) => isIn(settings))
    .map(([component, isIn]) => [`${component}.storage.class`, classOf(`${component}.storage.class`, isIn)]);
  return Object.fromEntries(entries) as AutomaticSettings;
}

const onlyUnset = (settings: Settings, values: AutomaticSettings): AutomaticSettings =>
  Object.fromEntries(
    Object.entries(values).filter(([path, value]) => value !== null && readSetting(settings, path) === null),
  );

export const applyAutomaticSettings = (settings: Settings, values: AutomaticSettings): Settings =>
  Object.entries(values).reduce(
    (result, [path, value]) => withValueAtPath(result, path.split("."), value) as Settings,
    settings,
  );
