/**
 * Decides when the sidecar exits after its pod starts terminating, and detects a server that is waiting for a quorum
 * that is gone.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { SidecarClusterReader } from "./clusterView.ts";

/** The interval between checks of whether the server is still running. */
const POLL_INTERVAL_MS = 200;
/** The server counts as gone after this many failed checks in a row. */
const POLLS_UNTIL_GONE = 3;
/**
 * The number of checks within which the preStop hook calls the gate. The hook starts when this container receives
 * SIGTERM.
 */
const POLLS_FOR_HOOK = 25;

/**
 * Resolves when the sidecar is no longer needed. The kubelet stops all containers of a pod at once, but the sidecar
 * must outlive the server, because the preStop hook and the peers still query it.
 * @param serving rejects if the answer is unknown, in which case the server is assumed to be busy rather than gone
 */
export async function waitForServerExit(
  serving: () => Promise<boolean>,
  wasGateCalled: () => boolean,
  pause: (milliseconds: number) => Promise<unknown> = sleep,
): Promise<void> {
  let gone = 0;
  for (let polls = 0; gone < POLLS_UNTIL_GONE || (polls < POLLS_FOR_HOOK && !wasGateCalled()); polls += 1) {
    await pause(POLL_INTERVAL_MS);
    const isRunning = await serving().catch(() => true);
    gone = isRunning ? 0 : gone + 1;
  }
}

/** Voters that are only restarting are back within this time, and the server can then still stop cleanly. */
const QUORUM_GONE_MS = 30_000;
const QUORUM_POLL_MS = 1_000;

/**
 * Returns whether the stopping server is stuck in its controlled shutdown because the quorum has no leader and no other
 * voter keeps running.
 * @returns false once the server has closed its port, because it is then past that wait and is flushing its logs
 */
export async function isQuorumGone(
  clusterView: Pick<SidecarClusterReader, "node" | "serving" | "quorum" | "peers">,
  now: () => number = Date.now,
  pause: (milliseconds: number) => Promise<unknown> = sleep,
): Promise<boolean> {
  const { id, voters } = clusterView.node;
  const others = new Map([...voters].flatMap(([voter, { host }]) => (voter === id ? [] : [[voter, host] as const])));
  const canHaveLeader = async () =>
    (await clusterView.quorum()) !== undefined ||
    [...(await clusterView.peers(others)).values()].some(({ stopping }) => !stopping);
  let lastPossible = now();
  while (await clusterView.serving().catch(() => true)) {
    if (now() - lastPossible >= QUORUM_GONE_MS) return true;
    await pause(QUORUM_POLL_MS);
    if (await canHaveLeader()) lastPossible = now();
  }
  return false;
}
