/** On which cluster, by which engine and state a command works on a stack, by the flags that say so. */

import { resolve } from "node:path";
import { messageOf } from "../../kafka/values/words.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { importEscVariables } from "../engine/esc.ts";
import { clusterTarget, localTarget } from "../start/local.ts";

export interface TargetFlags {
  readonly local?: true;
  readonly kubeconfig?: string;
  readonly context?: string;
}

export async function stackTarget(
  stack: string,
  { local, kubeconfig, context }: TargetFlags,
  say: (line: string) => void,
): Promise<EngineOptions> {
  if (context !== undefined && kubeconfig === undefined) throw new Error("--context goes with --kubeconfig.");
  if (local) return localTarget(stack, say);
  if (kubeconfig === undefined) {
    await importEscVariables(stack).catch((error: unknown) => {
      say(`warning: ${messageOf(error)}`);
    });
    return {};
  }
  return clusterTarget(stack, { kubeconfig: resolve(kubeconfig), ...(context ? { context } : {}) }, say);
}
