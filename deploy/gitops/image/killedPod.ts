/**
 * Cleans up after the operator's pod was killed during a deployment, because the operator never releases a lock. The pod
 * belongs to a StatefulSet, so it has its predecessor's host name, and starts only after that predecessor has stopped.
 */
import { readdirSync, readFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import type { EngineOptions } from "../../engine/engine.ts";
import { isOfAnotherCluster, type StateWithPendingOperations } from "../../engine/killed/pendingCreates.ts";
import {
  type ConnectToCluster,
  clearPendingOperations,
  connectToCluster,
} from "../../engine/killed/pendingOperations.ts";
import { findLockHolders, probeLock, tryExportState } from "../../engine/killed/stackLock.ts";
import { runOperation } from "../../engine/runOperation.ts";
import { findStateBackend } from "../../stateBackend.ts";

export interface RecoveryOptions extends EngineOptions {
  readonly report: (line: string) => void;
  /** The folder with the pod's processes. Defaults to /proc. */
  readonly procFolder?: string;
  readonly connect?: ConnectToCluster;
}

/** Returns the stack that the arguments of the Pulumi CLI select. The Automation API always specifies it. */
export function findStackArgument(args: readonly string[]): string | undefined {
  const index = args.findLastIndex((word) => word === "--stack" || word === "-s");
  return index >= 0 ? args[index + 1] : args.findLast((word) => word.startsWith("--stack="))?.slice("--stack=".length);
}

/** A process id in a lock says nothing here, because a new pod uses the same ids again. */
function isAnotherPulumiRunning(procFolder: string): boolean {
  // The parent is the wrapper, which has the same name as the CLI. A second wrapper counts, so that only one of them acts.
  const others = readdirSync(procFolder).filter((entry) => /^\d+$/.test(entry) && Number(entry) !== process.ppid);
  return others.some((pid) => {
    try {
      return /^\d+ \(pulumi\) [^Z]/.test(readFileSync(join(procFolder, pid, "stat"), "utf8"));
    } catch {
      // The process has exited.
      return false;
    }
  });
}

/** A bucket is always probed, because a pod that was killed before its first step leaves a lock but no trace in the state. */
function findHolders(stack: string, options: EngineOptions): Promise<readonly string[]> {
  const backend = findStateBackend({ ...process.env, ...options.env }, options.workDir) ?? "";
  return /^(?:file|https?):/.test(backend) ? findLockHolders(stack, options) : probeLock(stack, options);
}

/** Releases the lock if this pod's predecessor holds it, and clears pending operations. A failure is only reported. */
export async function recoverKilledPod(
  stack: string,
  { report, procFolder = "/proc", connect = connectToCluster, ...options }: RecoveryOptions,
): Promise<void> {
  try {
    if (isAnotherPulumiRunning(procFolder)) return;
    const holders = await findHolders(stack, options);
    // `pulumi cancel` deletes all locks, so each of them must be this pod's.
    if (!holders.every((holder) => holder.includes(`@${hostname()} (pid `))) return;
    const state = (await tryExportState(stack, options)) as StateWithPendingOperations | undefined;
    if (holders.length === 0 && !state?.pending_operations?.length) return;
    if (state === undefined) throw new Error("The state could not be read.");
    // The pod of a Stack with the same name in another cluster has the same host name, and may still be deploying.
    const { value: client } = await runOperation(stack, "state", options, (opened) => connect(opened, options));
    if (await isOfAnotherCluster(state, client))
      throw new Error("The stack's objects are not in this Kubernetes cluster, so its lock and state were left alone.");
    if (holders.length > 0) {
      await runOperation(stack, "cancel", options, (opened) => opened.cancel());
      report(`Released the lock of a killed deployment (${holders.join("; ")}).`);
    }
    if (!state.pending_operations?.length) return;
    await clearPendingOperations(stack, {
      ...options,
      onEvent: (event) => {
        if (event.kind === "message") report(event.message.text);
      },
    });
  } catch (error) {
    report(`warning: The check for a killed deployment failed. ${getErrorMessage(error)}`);
  }
}
