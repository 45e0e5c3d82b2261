/** After its pod was told to stop: when the sidecar leaves, and when its server waits for a quorum in vain. */
import { setTimeout as sleep } from "node:timers/promises";
import type { ClusterView } from "./clusterView.ts";

/** Milliseconds between two looks whether the server is still there. */
const LOOK = 200;
/** Looks in a row that find it gone. */
const GONE = 3;
/** Looks within which the hook of the server's container has asked: it starts when this container is told to stop. */
const HOOK = 25;

/**
 * Resolves when nobody needs the sidecar any more. The kubelet tells all containers of a pod to stop at once: this one stays
 * until its server has gone, for the gate that the server's own stop asks at first, and for peers that look whose turn it is.
 * @param serving rejects where that cannot be told: a server that is too busy to answer has not gone
 * @param asked whether the gate was asked
 */
export async function untilServerExits(
  serving: () => Promise<boolean>,
  asked: () => boolean,
  pause: (milliseconds: number) => Promise<unknown> = sleep,
): Promise<void> {
  let gone = 0;
  for (let looks = 0; gone < GONE || (looks < HOOK && !asked()); looks += 1) {
    await pause(LOOK);
    const there = await serving().catch(() => true);
    gone = there ? 0 : gone + 1;
  }
}

/** Milliseconds within which the pods of other voters are back where they only restart: then the server still stops cleanly. */
const QUORUM_GONE = 30_000;
const BETWEEN_QUORUM_LOOKS = 1_000;

/**
 * Whether the stopping server is stuck in its controlled shutdown, as the quorum has no leader and no other voter goes on.
 * @returns false once the server has closed its port: it is past that wait, and writes its logs to disk
 */
export async function isQuorumGone(
  clusterView: Pick<ClusterView, "node" | "serving" | "quorum" | "peers">,
  now: () => number = Date.now,
  pause: (milliseconds: number) => Promise<unknown> = sleep,
): Promise<boolean> {
  const { id, voters } = clusterView.node;
  const others = new Map([...voters].flatMap(([voter, { host }]) => (voter === id ? [] : [[voter, host] as const])));
  const isPossible = async () =>
    (await clusterView.quorum()) !== undefined ||
    [...(await clusterView.peers(others)).values()].some(({ stopping }) => !stopping);
  let lastPossible = now();
  while (await clusterView.serving().catch(() => true)) {
    if (now() - lastPossible >= QUORUM_GONE) return true;
    await pause(BETWEEN_QUORUM_LOOKS);
    if (await isPossible()) lastPossible = now();
  }
  return false;
}
