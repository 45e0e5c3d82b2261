/** Notices that another operation has changed a stack's state since a plan was made from it. */
import { isDeepStrictEqual } from "node:util";
import type { ExportedState } from "../status/pulumiState.ts";
import type { EngineOptions } from "./engine.ts";
import { runOperation } from "./runOperation.ts";

async function readResources(stack: string, options: EngineOptions): Promise<ExportedState["resources"]> {
  const { value } = await runOperation(stack, "state", options, (opened) => opened.exportStack());
  return (value.deployment as ExportedState | null)?.resources;
}

/**
 * Call this before the plan is made, so that a change during the preview is noticed too.
 * @returns a function that reports whether the stack's resources have changed since this call
 */
export async function watchState(stack: string, options: EngineOptions): Promise<() => Promise<boolean>> {
  const before = await readResources(stack, options);
  return async () => !isDeepStrictEqual(await readResources(stack, options), before);
}
