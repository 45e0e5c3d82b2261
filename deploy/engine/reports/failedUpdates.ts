/** Finds out whether Pulumi's state records a failed operation. The program cannot read that part of the state. */
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import type { ExportedState } from "../../status/pulumiState.ts";
import { runStackCommand } from "../killed/stackCommand.ts";

/** @throws the engine's error if the state cannot be read. A guess could make a deployment differ from its preview. */
export async function hasFailedResource(stack: Stack): Promise<boolean> {
  const exported = await runStackCommand(stack, ["stack", "export"]);
  const { deployment } = JSON.parse(exported) as { readonly deployment?: ExportedState | null };
  return (deployment?.resources ?? []).some(({ initErrors = [] }) => initErrors.length > 0);
}
