/**
 * Predicts from the stack file and the state whether a deployment needs no preview. The program's forecast confirms the
 * prediction later. A wrong "yes" is therefore safe, but costs time and leaves a failed update in the stack's history.
 */
import { isDeepStrictEqual } from "node:util";
import { backupBucket } from "../../../components/backup/index.ts";
import { clusterWideBrokerConfig } from "../../../components/brokers/config/serverProperties.ts";
import type { Settings } from "../../../components/settings.ts";
import { listKubernetesObjects, type PlatformObject } from "../../../components/shared/objects.ts";
import { componentSpecsForSettings } from "../../../stacks/contents.ts";
import { outlineResources } from "../../../stacks/forecast/outline.ts";
import {
  type AppliedSettingsByPath,
  flattenAppliedSettings,
  readAppliedValue,
  toAppliedSettings,
} from "../../../stacks/state/appliedSettings.ts";
import { keepAutomaticSettings, podDefaultsOverride } from "../../../stacks/state/automaticSettings.ts";
import { findDataAndAccessLosses } from "../../../stacks/state/notices.ts";
import { formatLossNotices } from "../../../stacks/state/noticeText.ts";
import { keepAppliedQuorumKind, pinKafkaReleaseLine } from "../../../stacks/state/pinnedDefaults.ts";
import { findRiskyChanges } from "../../affected/changes.ts";
import { restorePlannedSettings } from "../../affected/find.ts";
import type { PlannedSettings } from "../../affected/settingsRecorder.ts";
import { readPackageVersions } from "../../plan/fingerprint.ts";
import { loadStackSettings, type SettingChooser, type StackSettingsSource } from "../../stackSettings.ts";
import { determineProgress, readPreviousRecords } from "../../status/deploymentProgress.ts";
import { type ExportedState, stackOutputsOf } from "../../status/pulumiState.ts";
import { findNotableResources, needsEngineWork } from "./resources.ts";

export interface RoutineChange {
  readonly state: ExportedState;
  /** Undefined for a first deployment. */
  readonly settings?: PlannedSettings;
}

/** A static property in `kafka.config` changes the pod template, which the comparison of the resources finds. */
const ROUTINE_PATH = /^(topics\.items|users|kafka\.config)([.[]|$)/;

function changesOnlyRoutineSettings(before: AppliedSettingsByPath, after: AppliedSettingsByPath): boolean {
  const brokerConfigWith = (edit: AppliedSettingsByPath): Record<string, string> =>
    clusterWideBrokerConfig(toAppliedSettings({ ...before, ...edit }));
  const isDynamicConfig = (path: string, value = after[path]): boolean =>
    path.startsWith("kafka.") &&
    value !== undefined &&
    !isDeepStrictEqual(brokerConfigWith({}), brokerConfigWith({ [path]: value }));
  const changed = Object.keys({ ...before, ...after }).filter((path) => before[path] !== after[path]);
  return changed.length > 0 && changed.every((path) => ROUTINE_PATH.test(path) || isDynamicConfig(path));
}

/** Another version of a provider may replace resources whose inputs are unchanged. */
function hasCurrentProviders({ resources = [] }: ExportedState): boolean {
  const versions = readPackageVersions();
  return ["kubernetes", "random"].every((name) => {
    const provider = resources.find(({ urn }) => urn.endsWith(`::pulumi:providers:${name}::${name}`));
    return provider?.inputs?.["version"] === versions[`@pulumi/${name}`];
  });
}

const readsSuppliedSecret = (object: PlatformObject): boolean =>
  object.kind === "Group" ? object.objects.some(readsSuppliedSecret) : object.kind === "Issued" && object.by === "";

/** In a namespace that already exists, a preview is worth its time, because the API server tries every object. */
function startsFromNothing(settings: Settings): boolean {
  const specs = componentSpecsForSettings(settings);
  const usesNamespace = listKubernetesObjects(specs).some((object) => object.kind === "Namespace" && !object.create);
  return !usesNamespace && !specs.some(readsSuppliedSecret) && !backupBucket.isEnabled(settings);
}

function findRoutineUpdate(
  stack: string,
  source: StackSettingsSource,
  state: ExportedState,
): RoutineChange | undefined {
  const previous = readPreviousRecords(state);
  const { applied } = previous;
  const isSettled =
    determineProgress(state, undefined) === "finished" &&
    stackOutputsOf(state)["pending"] === undefined &&
    !state.resources?.some(needsEngineWork);
  if (applied === undefined || !isSettled || !hasCurrentProviders(state)) return undefined;

  const choose: SettingChooser = (stackFile) => ({
    ...pinKafkaReleaseLine(stackFile, applied),
    ...podDefaultsOverride(stackFile, readAppliedValue(applied, "podDefaults")),
  });
  const loaded = loadStackSettings(stack, { ...source, choose }).settings;
  const next = keepAutomaticSettings(keepAppliedQuorumKind(loaded, applied), applied);
  const settings = { previous: { ...previous, applied }, next: flattenAppliedSettings(next) };
  if (backupBucket.isEnabled(next) || !changesOnlyRoutineSettings(applied, settings.next)) return undefined;

  const { earlier, planned } = restorePlannedSettings(settings);
  const outline = (one: Settings) => outlineResources(componentSpecsForSettings(one), one.namespace.name);
  const running = { ...toAppliedSettings(applied), kubernetes: next.kubernetes };
  const isHarmless =
    formatLossNotices(findDataAndAccessLosses(previous, next)).length === 0 &&
    findRiskyChanges(earlier, planned).length === 0 &&
    findNotableResources(outline(running), outline(next)).length === 0;
  return isHarmless ? { state, settings } : undefined;
}

/** Returns undefined if the deployment needs a preview. */
export function findRoutineChange(
  stack: string,
  source: StackSettingsSource,
  state: ExportedState,
): RoutineChange | undefined {
  try {
    // A first deployment that was refused leaves only the stack's own resource.
    if (state.resources?.some(({ type }) => type !== "pulumi:pulumi:Stack"))
      return findRoutineUpdate(stack, source, state);
    return startsFromNothing(loadStackSettings(stack, { ...source, isNew: true }).settings) ? { state } : undefined;
  } catch {
    // The preview reports invalid settings and an unreadable state.
    return undefined;
  }
}
