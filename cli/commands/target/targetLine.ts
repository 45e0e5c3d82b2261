/** Tells the user what a command is about to act on, because the current context may not be the one that they expect. */

import { colorsFor } from "../../../deploy/colors.ts";
import { type KubeconfigSource, loadKubeconfig } from "../../../stacks/apiServer/kubeconfig.ts";
import { printStderr } from "../output.ts";

export interface TargetDescription {
  readonly stack?: string | undefined;
  readonly context: string;
  /** Is undefined if the stack file is invalid. */
  readonly namespace: string | undefined;
  /** Pulumi's backend, for commands that use the state. */
  readonly state?: string;
}

/** Returns the name of the selected context. A kubeconfig that cannot be used is reported by the command itself. */
export function describeContext(access: KubeconfigSource): string {
  try {
    return loadKubeconfig(access).getCurrentContext() || "(none)";
  } catch {
    return access.context ?? "(none)";
  }
}

export function printTargetLine({ stack, context, namespace, state }: TargetDescription): void {
  const { heading } = colorsFor(process.stderr);
  const line = Object.entries({ stack, context, namespace, state })
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name} ${heading(value)}`]))
    .join(", ");
  printStderr(`${line.charAt(0).toUpperCase()}${line.slice(1)}.`);
}
