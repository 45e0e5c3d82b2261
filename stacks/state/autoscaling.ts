/**
 * Leaves the replicas of a Deployment to its autoscaler. Otherwise every update would scale the Deployment back to the
 * number in the stack file, and so stop all the pods that the autoscaler has added, at the same time.
 */
import type { Settings } from "../../components/settings.ts";
import { isAutoscaler } from "../../components/shared/api/fieldManager.ts";
import {
  type ComponentSpec,
  filterByKind,
  mapKubernetesObjects,
  withIgnoredChanges,
} from "../../components/shared/objects.ts";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { componentSpecsForSettings, ignoreObjectGenerationError } from "../contents.ts";
import { previousSettings } from "./foreignObjects.ts";
import type { LiveKubernetesObject } from "./manualEdits/objects.ts";
import type { KeptReplicas } from "./manualEdits/types.ts";
import type { PreviousUpdate } from "./read.ts";

export const REPLICAS_PATH = "spec.replicas";

const readReplicas = (object: object): number => Number(getAtPath(object, ["spec", "replicas"]));

/** A Deployment with the strategy `Recreate` is left out, because it must not have a second pod. */
function listDeclaredReplicas(settings: Settings): ReadonlyMap<string, number> {
  const deployments = ignoreObjectGenerationError(() =>
    filterByKind(componentSpecsForSettings(settings), "Deployment"),
  );
  return new Map(
    deployments
      .filter(({ body }) => getAtPath(body, ["spec", "strategy", "type"]) !== "Recreate")
      .map(({ name, body }) => [name, readReplicas(body)]),
  );
}

/**
 * Finds the Deployments that an update must not scale. They include those that run the stack file's number, because an
 * autoscaler may act for the first time during the deployment.
 *
 * The stack file's number is the minimum, because Jobs and alerts rely on that many pods. A changed number is applied,
 * because an autoscaler stays the field's manager even after it was removed.
 */
export function findKeptReplicas(
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[],
): KeptReplicas {
  const deployments = live.filter(({ kind }) => kind === "Deployment");
  const applied = deployments.length === 0 ? undefined : previousSettings(previous, settings);
  if (applied === undefined) return {};
  const [before, after] = [listDeclaredReplicas(applied), listDeclaredReplicas(settings)];
  const kept: Record<string, number> = {};
  for (const deployment of deployments) {
    const name = deployment.metadata?.name ?? "";
    const hasAutoscaler = deployment.metadata?.managedFields?.some(isAutoscaler) === true;
    const [running, declared] = [readReplicas(deployment), after.get(name)];
    if (declared === undefined || declared !== before.get(name)) continue;
    if (running === declared || (running > declared && hasAutoscaler)) kept[name] = running;
  }
  return kept;
}

/** The provider sends the running value of an ignored field, or leaves the field out if only other managers own it. */
export const ignoreKeptReplicas = (specs: readonly ComponentSpec[], keptReplicas: KeptReplicas): ComponentSpec[] =>
  mapKubernetesObjects(specs, (object) =>
    object.kind === "Deployment" && object.name in keptReplicas ? withIgnoredChanges(object, [REPLICAS_PATH]) : object,
  );
