/** Waits for a run of the repair that began before the stack was paused. */
import { setTimeout as sleep } from "node:timers/promises";
import type { V1Pod } from "@kubernetes/client-node";
import { REPAIR_NAME } from "../../components/repair/names.ts";
import { API_REQUEST_TIMEOUT_MS } from "../../components/shared/runtime/apiServer.ts";
import { listPodsByApp } from "../cluster/cluster.ts";
import { MissingPermissionError } from "../cluster/direct/errors.ts";
import { explainForbidden } from "../cluster/direct/permissions.ts";
import { findAgentStatus } from "../cluster/logs/agentContainer.ts";
import type { PauseLocation } from "./configMap.ts";

/**
 * The repair looks for the pause before each write, so only a request that is under way can still change an object. The
 * API server ends a request after a minute. A longer wait would only block on a pod whose Kubernetes node is down.
 */
const LONGEST_WAIT_MS = 65_000;
const POLL_MS = 300;

/** A container that starts later sees the pause. One that is reported as being created may already run. */
function mayBeWriting({ spec, status }: V1Pod): boolean {
  const waitsFor = findAgentStatus({ spec, status })?.state?.waiting?.reason ?? "";
  return (
    spec?.serviceAccountName === REPAIR_NAME &&
    spec.nodeName !== undefined &&
    !["Succeeded", "Failed"].includes(status?.phase ?? "") &&
    ["", "ContainerCreating", "PodInitializing"].includes(waitsFor)
  );
}

export async function waitForRunningRepair(
  { core, namespace }: PauseLocation,
  say: (line: string) => void,
  longestWaitMs: number = LONGEST_WAIT_MS,
): Promise<void> {
  const deadline = Date.now() + longestWaitMs;
  const listWriters = async (): Promise<string[]> => {
    const pods = await listPodsByApp(core, namespace, "kafka-agent").catch(explainForbidden("list pods", namespace));
    return pods.filter(mayBeWriting).map(({ metadata }) => metadata?.name ?? "");
  };
  const earlier = await listWriters().catch((error: unknown) => {
    if (!(error instanceof MissingPermissionError)) throw error;
  });
  if (earlier === undefined) {
    // The repair itself gives up a request after this time.
    const waitMs = Math.min(longestWaitMs, API_REQUEST_TIMEOUT_MS);
    say(`Waiting ${waitMs / 1000} s in case the repair is running, because this account may not list pods.`);
    return sleep(waitMs);
  }
  if (earlier.length === 0) return;
  say(`Waiting up to a minute for the repair that is running in pod ${earlier.join(", ")}.`);
  do await sleep(POLL_MS);
  while (Date.now() < deadline && (await listWriters()).some((name) => earlier.includes(name)));
}
