/** Pauses and resumes the repair and the unattended deployments of a stack. Neither needs the Pulumi state. */
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { resolveStackAccess } from "../cluster/stackAccess.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { deletePause, type Pause, type PauseRequest, type WritablePauseLocation, writePause } from "./configMap.ts";
import { requestReconciliation } from "./operatorStack.ts";
import { waitForRunningRepair } from "./runningRepair.ts";

export interface PauseTarget {
  readonly stack: string;
  readonly access: KubeconfigSource;
  readonly namespace: string;
  /** Receives messages about waits and warnings. */
  readonly say: (line: string) => void;
}

export interface ResumeOptions extends EngineOptions {
  /** Receives messages about waits and warnings. */
  readonly onProgress?: ((line: string) => void) | undefined;
}

export interface PauseOptions extends ResumeOptions {
  /** The text that `status` and refused deployments show. */
  readonly reason: string;
}

export interface ResumeResult {
  /** The pause that has ended, or null if the stack was not paused. */
  readonly ended: Pause | null;
  /** Whether the Pulumi Kubernetes Operator was asked to deploy the stack. */
  readonly reconciliationRequested: boolean;
}

/**
 * Pauses a stack, and returns when the repair can no longer write.
 * @returns the pause that is in effect. If somebody has already paused the stack, it keeps their reason.
 */
export async function pause(stack: string, options: PauseOptions): Promise<Pause> {
  return await pausePlatform(resolveTarget(stack, options), { reason: options.reason });
}

/** Ends the pause of a stack, whoever began it. */
export async function resume(stack: string, options: ResumeOptions = {}): Promise<ResumeResult> {
  return await resumePlatform(resolveTarget(stack, options));
}

export async function pausePlatform(target: PauseTarget, request: PauseRequest): Promise<Pause> {
  if (request.reason.trim() === "")
    throw new Error('The reason for the pause is empty. Expected a few words, such as "controller recovery".');
  const location = locatePause(target);
  const current = await writePause(location, request);
  // This also applies to an existing pause, because the command that began it may have been interrupted while it waited.
  await waitForRunningRepair(location, target.say);
  return current;
}

/** Asks the operator even if there was no pause, because an earlier run may have been interrupted between the two steps. */
export async function resumePlatform(target: PauseTarget): Promise<ResumeResult> {
  const ended = (await deletePause(locatePause(target))) ?? null;
  return { ended, reconciliationRequested: await requestReconciliation(target, target.say) };
}

export function locatePause({ access, namespace }: PauseTarget): WritablePauseLocation {
  const { core, applyConfigMap } = createKubernetesClient(access);
  return { core, applyConfigMap, namespace };
}

function resolveTarget(stack: string, options: ResumeOptions): PauseTarget {
  const { access, settings } = resolveStackAccess(stack, options);
  return { stack, access, namespace: settings.namespace.name, say: options.onProgress ?? (() => undefined) };
}
