/** Finds out whether Pulumi's state records a failed operation. The program cannot read that part of the state. */
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { runStackCommand } from "../killed/stackCommand.ts";

interface ExportedState {
  readonly deployment?: { readonly resources?: readonly { readonly initErrors?: readonly string[] }[] } | null;
}

/** An unreadable state counts as failed. The operation that follows reports why it cannot be read. */
export async function hasFailedResource(stack: Stack): Promise<boolean> {
  try {
    const { deployment } = JSON.parse(await runStackCommand(stack, ["stack", "export"])) as ExportedState;
    return (deployment?.resources ?? []).some(({ initErrors = [] }) => initErrors.length > 0);
  } catch {
    return true;
  }
}
