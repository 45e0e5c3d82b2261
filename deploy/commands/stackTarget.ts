/** Resolves a command's flags to the cluster, Pulumi engine and state backend to use for a stack. */

import { resolve } from "node:path";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { importEscVariables } from "../engine/esc.ts";
import { prepareKubeconfigTarget, prepareLocalTarget } from "../start/local.ts";

export interface EngineTargetFlags {
  readonly local?: true;
  readonly kubeconfig?: string;
  readonly context?: string;
}

export async function resolveEngineOptions(
  stack: string,
  { local, kubeconfig, context }: EngineTargetFlags,
  say: (line: string) => void,
): Promise<EngineOptions> {
  if (context !== undefined && kubeconfig === undefined) throw new Error("--context goes with --kubeconfig.");
  if (local) return prepareLocalTarget(stack, say);
  if (kubeconfig === undefined) {
    await importEscVariables(stack).catch((error: unknown) => {
      say(`warning: ${getErrorMessage(error)}`);
    });
    return {};
  }
  return prepareKubeconfigTarget(stack, { kubeconfig: resolve(kubeconfig), ...(context ? { context } : {}) }, say);
}
