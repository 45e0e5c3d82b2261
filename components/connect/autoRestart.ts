/** Determines which workers have their failed connectors restarted, and names the pods that restart them. */

import { SHARED_SERVICES } from "../shared/services.ts";

export const WORKER_GROUPS = ["connect", "mirrorMaker"] as const;

/** The `connect` or `mirrorMaker` section of the settings. */
export interface WorkerGroupSettings {
  readonly enabled: boolean;
  readonly autoRestart?: boolean | undefined;
  /** Only MirrorMaker 2 has clusters. */
  readonly clusters?: Readonly<Record<string, unknown>>;
}

export interface AutoRestartSettingsView {
  readonly connect: WorkerGroupSettings;
  readonly mirrorMaker: WorkerGroupSettings;
}

/** Returns the name and the `app` label of the Deployment that restarts the failed connectors of a worker group. */
export const connectorRestartsName = (workers: string): string => `${workers}-restarts`;

export const isConnectorRestartsName = (name: string | undefined): boolean =>
  WORKER_GROUPS.some((group) => connectorRestartsName(SHARED_SERVICES[group].app) === name);

/** MirrorMaker 2 has no workers until another cluster is configured. */
export const hasWorkers = ({ enabled, clusters }: WorkerGroupSettings): boolean =>
  enabled && (clusters === undefined || Object.keys(clusters).length > 0);

/** Returns the number of restart pods of a worker group, or undefined if the group has no Deployment for them. */
export function connectorRestartsReplicas(settings: WorkerGroupSettings): 0 | 1 | undefined {
  const { autoRestart } = settings;
  if (!hasWorkers(settings) || autoRestart === undefined) return undefined;
  // `false` scales the Deployment to zero rather than leaving it out. Pulumi deletes resources last, so the pod would
  // otherwise keep running for as long as the connectors' Job fails.
  return autoRestart ? 1 : 0;
}

/** Returns the names of the worker groups whose failed connectors are restarted. */
export const workersWithAutoRestart = (stack: AutoRestartSettingsView): string[] =>
  WORKER_GROUPS.filter((group) => connectorRestartsReplicas(stack[group]) === 1).map(
    (group) => SHARED_SERVICES[group].app,
  );
