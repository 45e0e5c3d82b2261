/**
 * Decides what happens to a StatefulSet of brokers, controllers or ZooKeeper whose pod template was edited by hand. Any
 * update of such a StatefulSet reverts the edits and restarts its pods. The program cannot see which objects Pulumi will
 * update, so it makes the decision itself. Either it announces the restart and runs the preflight Job, or it makes
 * Pulumi leave the StatefulSet alone.
 */
import type * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../../components/settings.ts";
import { shortDigest } from "../../../components/shared/digest.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { VOLUME_SIZES_ANNOTATION } from "../../../components/shared/statefulSets.ts";
import { containsValue, getField, hasExtraValue } from "../../apiServer/fieldValues.ts";
import { ignoreObjectGenerationError } from "../../contents.ts";
import { previousSettings } from "../foreignObjects.ts";
import type { PreviousUpdate } from "../read.ts";
import { type DesiredObject, type LiveKubernetesObject, listDesiredObjects } from "./objects.ts";

export interface ComparedObject {
  readonly desired: DesiredObject;
  readonly live: LiveKubernetesObject;
  /** Only StatefulSets and Deployments have a stored form. */
  readonly stored: LiveKubernetesObject | undefined;
}

export interface UpdateContext {
  readonly previous: PreviousUpdate;
  readonly settings: Settings;
  /** Whether the deployment sends every object again (see `forceFullUpdate`). */
  readonly isFullUpdate: boolean;
  readonly isRefreshing: boolean;
}

const volumeSizes = ({ manifest }: DesiredObject): unknown =>
  getField(manifest.metadata.annotations, VOLUME_SIZES_ANNOTATION);

/** A Job expands the volumes, so their sizes are no reason to update a StatefulSet. */
const withoutVolumeSizes = ({ manifest: { metadata, spec } }: DesiredObject): { metadata: object; spec: object } => ({
  metadata: { ...metadata, annotations: { ...metadata.annotations, [VOLUME_SIZES_ANNOTATION]: undefined } },
  spec: { ...(spec as object), volumeClaimTemplates: undefined },
});

/** Whether the deployment must update a StatefulSet whose pod template the settings do not change. */
export function needsUpdate(
  { desired, live, stored }: ComparedObject,
  { previous, settings, isFullUpdate, isRefreshing }: UpdateContext,
): boolean {
  const listSets = (values: Settings | undefined): DesiredObject[] =>
    ignoreObjectGenerationError(() => (values ? listDesiredObjects(values) : [])).filter(volumeSizes);
  const before = new Map(listSets(previousSettings(previous, settings)).map((set) => [set.name, set]));
  const wanted = withoutVolumeSizes(desired);
  if (shortDigest(withoutVolumeSizes(before.get(desired.name) ?? desired)) !== shortDigest(wanted)) return true;
  if (isFullUpdate && getAtPath(live, ["spec", "replicas"]) !== getField(wanted.spec, "replicas")) return true;
  // A node may be down with a full disk. The preflight Job would then refuse the restart, and with it the expansion.
  if (listSets(settings).some((set) => volumeSizes(before.get(set.name) ?? set) !== volumeSizes(set))) return false;
  if (isFullUpdate) return true;
  // An earlier full update may have raised `minReadySeconds`.
  const comparable = { ...wanted, spec: { ...wanted.spec, minReadySeconds: undefined } };
  const seenByPulumi = isRefreshing ? live : stored;
  return seenByPulumi !== undefined && !containsValue(seenByPulumi, comparable);
}

/**
 * Whether Kubernetes may keep some pods when the desired template is applied. That happens if a manual edit has not
 * reached all pods, or if the settings now specify exactly what was edited by hand.
 */
export function mayHaveCurrentPods({ desired, live }: ComparedObject, changesTemplate: boolean): boolean {
  if (!changesTemplate)
    return getAtPath(live, ["status", "currentRevision"]) !== getAtPath(live, ["status", "updateRevision"]);
  const [found, wanted] = [live, desired.manifest].map((object) => getAtPath(object, ["spec", "template"]));
  return containsValue(found, wanted) && !hasExtraValue(found, wanted);
}

/**
 * The fields that can be updated in place. If a refresh finds a pod that is not ready, Pulumi updates the StatefulSet
 * anyway, and stores the live values of these fields as its inputs. The list must therefore not cover all of `spec`,
 * because the next deployment would replace the StatefulSet to remove the default of `revisionHistoryLimit`.
 */
const KEPT_PATHS: readonly string[] = [
  "metadata.annotations",
  "metadata.labels",
  "spec.minReadySeconds",
  "spec.persistentVolumeClaimRetentionPolicy",
  "spec.replicas",
  "spec.template",
  "spec.updateStrategy",
];

/** Returns a transformation that makes Pulumi leave these StatefulSets as they are, even after a refresh. */
export const keepStatefulSets =
  (names: readonly string[]): pulumi.ResourceTransformation =>
  ({ type, props, opts }) =>
    type === "kubernetes:apps/v1:StatefulSet" && names.some((name) => name === getField(props["metadata"], "name"))
      ? { props, opts: { ...opts, ignoreChanges: [...(opts.ignoreChanges ?? []), ...KEPT_PATHS] } }
      : undefined;
