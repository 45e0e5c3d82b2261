/**
 * Removes a killed operation's pending operations from the state. Pulumi keeps a pending creation through all later
 * deployments, and warns about it in each of them.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { getErrorMessage, pluralize } from "../../../kafka/values/messageText.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import type { WatchOptions } from "../clusterWatchers.ts";
import { DeployError } from "../errors.ts";
import { escVariables } from "../esc.ts";
import type { Message } from "../results.ts";
import { runOperation } from "../runOperation.ts";
import {
  describeUnverifiableCreates,
  type PendingObjectClient,
  resolvePendingCreates,
  type StateWithPendingOperations,
} from "./pendingCreates.ts";
import { runStackCommand } from "./stackCommand.ts";
import { assertStackUnlocked } from "./stackLock.ts";

export interface ClearOptions extends WatchOptions {
  /** Leaves the state alone if objects would be added to it, because that would change a plan that was approved. */
  readonly keepsPlan?: boolean;
  /** Whether the user has asked the deployment that follows to refresh. */
  readonly refresh?: boolean;
}

export type ConnectToCluster = (stack: Stack, options: ClearOptions) => Promise<PendingObjectClient>;

export const connectToCluster: ConnectToCluster = async (stack, options) => {
  const { createPendingObjectClient } = await import("./pendingObjectClient.ts");
  const { resources = [] } = (await stack.exportStack()).deployment as StateWithPendingOperations;
  // A deployment that moves the stack to another cluster must change nothing in the previous one.
  const contextEnv = options.refresh
    ? await (await import("../context/change.ts")).followContextChange(stack.name, stack, options)
    : {};
  const env = { ...process.env, ...options.env, ...(await escVariables(stack.name, options)), ...contextEnv };
  return createPendingObjectClient(resources, env, options.workDir ?? PROJECT_ROOT);
};

/** Reports the outcome as message events. A failure is only a warning, because a deployment works nevertheless. */
export async function clearPendingOperations(
  stack: string,
  options: ClearOptions,
  connect: ConnectToCluster = connectToCluster,
): Promise<void> {
  const messages = await runOperation(stack, "state", options, (opened) => rewriteState(opened, options, connect)).then(
    ({ value }) => value,
    (error: unknown): Message[] => {
      const text = `The pending operations of stack "${stack}" were not cleared, so the next deployment tries again. ${getErrorMessage(error)}`;
      return [{ severity: "warning", text }];
    },
  );
  for (const message of messages) options.onEvent?.({ kind: "message", message });
}

async function rewriteState(stack: Stack, options: ClearOptions, connect: ConnectToCluster): Promise<Message[]> {
  const exported = await runStackCommand(stack, ["stack", "export"]);
  const document = JSON.parse(exported) as { readonly deployment: StateWithPendingOperations };
  const { pending_operations: pending = [], ...state } = document.deployment;
  if (pending.length === 0) return [];
  // `pulumi stack import` drops all pending operations, so it is not possible to keep only some.
  const unverifiable = describeUnverifiableCreates(document.deployment);
  if (unverifiable.length > 0) {
    const text =
      `A killed deployment was creating ${unverifiable.join(" and ")}, which may exist although the state lacks it. ` +
      "If it exists, delete it, so that the next deployment can create it. If the stack no longer needs it, also run: " +
      `pulumi refresh --clear-pending-creates --stack ${stack.name}`;
    return [{ severity: "warning", text }];
  }
  const client = await connect(stack, options);
  await assertStackUnlocked(stack.name, options);
  const { adopted, notes } = await resolvePendingCreates(document.deployment, client);
  if (adopted.length > 0 && options.keepsPlan) return [];
  // The import fails while another operation holds the lock. This finds an operation that has already ended.
  if ((await runStackCommand(stack, ["stack", "export"])) !== exported)
    throw new DeployError(stack.name, "Another operation has changed the state in the meantime.");
  await importState(stack, {
    ...document,
    deployment: { ...state, resources: [...(state.resources ?? []), ...adopted] },
  });
  const summary = `Cleared ${pluralize(pending.length, "pending operation")} of a killed deployment.`;
  return [summary, ...notes].map((text) => ({ severity: "info", text }));
}

async function importState(stack: Stack, document: object): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-state-"));
  try {
    const file = join(folder, "state.json");
    writeFileSync(file, JSON.stringify(document));
    await runStackCommand(stack, ["stack", "import", "--file", file]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
