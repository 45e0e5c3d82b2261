/**
 * Leaves the replicas of a Deployment to its autoscaler. Otherwise every update would scale the Deployment back to the
 * number in the stack file, and so stop all the pods that the autoscaler has added, at the same time.
 */
import type { Settings } from "../../components/settings.ts";
import { isAutoscaler } from "../../components/shared/api/fieldManager.ts";
import { workloadTimeouts } from "../../components/shared/availability.ts";
import {
  type ComponentSpec,
  filterByKind,
  mapKubernetesObjects,
  withIgnoredChanges,
} from "../../components/shared/objects.ts";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { componentSpecsForSettings, ignoreObjectGenerationError } from "../contents.ts";
import { previousSettings } from "./foreignObjects.ts";
import { indexObjects, type LiveKubernetesObject } from "./manualEdits/objects.ts";
import type { RunningReplicas } from "./manualEdits/types.ts";
import type { PreviousUpdate } from "./read.ts";

export const REPLICAS_PATH = "spec.replicas";

const readReplicas = (object: unknown): number => Number(getAtPath(object, ["spec", "replicas"]));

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

const hasAutoscaler = (deployment: LiveKubernetesObject | undefined): boolean =>
  deployment?.metadata?.managedFields?.some(isAutoscaler) === true;

export interface DeploymentScaling {
  readonly runningReplicas: RunningReplicas;
  /**
   * Whether the stack file changes to a number that a refresh has stored, but that no longer runs. The provider would see
   * no difference, so the deployment must send every object.
   */
  readonly hasStaleReplicas: boolean;
}

/**
 * Finds the Deployments that an update must not scale. The stack file's number is the minimum, because Jobs and alerts
 * rely on that many pods. A changed number is applied, because an autoscaler stays the field's manager after its removal.
 */
export function planDeploymentScaling(
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[],
  stored: readonly LiveKubernetesObject[],
): DeploymentScaling {
  const deployments = indexObjects(live.filter(({ kind }) => kind === "Deployment"));
  const applied = deployments.size === 0 ? undefined : previousSettings(previous, settings);
  const runningReplicas: Record<string, RunningReplicas[string]> = {};
  let hasStaleReplicas = false;
  if (applied === undefined) return { runningReplicas, hasStaleReplicas };
  const [before, after] = [listDeclaredReplicas(applied), listDeclaredReplicas(settings)];
  const storedByKey = indexObjects(stored);
  for (const [key, deployment] of deployments) {
    const name = deployment.metadata?.name ?? "";
    const [running, declared, seen] = [readReplicas(deployment), after.get(name), storedByKey.get(key)];
    if (declared === undefined) continue;
    const isAutoscaled = running >= declared && hasAutoscaler(deployment);
    // The state still has the autoscaler's number, which would cause a needless update.
    const wasScaledBack = running === declared && hasAutoscaler(seen);
    const hasNewNumber = declared !== before.get(name);
    hasStaleReplicas ||= hasNewNumber && running !== declared && readReplicas(seen) === declared;
    runningReplicas[name] = { count: running, isKept: !hasNewNumber && (isAutoscaled || wasScaledBack) };
  }
  return { runningReplicas, hasStaleReplicas };
}

/** The provider sends the running value of an ignored field, or leaves the field out if only other managers own it. */
export const ignoreKeptReplicas = (specs: readonly ComponentSpec[], replicas: RunningReplicas): ComponentSpec[] =>
  mapKubernetesObjects(specs, (object) => {
    const running = replicas[object.name];
    if (object.kind !== "Deployment" || !running?.isKept) return object;
    // A rolling restart replaces all the running pods, so it needs more time than the declared number would get.
    const options = { customTimeouts: workloadTimeouts(running.count), ...object.options };
    return withIgnoredChanges({ ...object, options }, [REPLICAS_PATH]);
  });
