/**
 * Restores a voter that lost its volume, without operator action. The node restarts as a new, non-voting replica, while
 * the quorum still expects the old replica. Once the new replica has caught up, the sidecar makes it a voter in place
 * of the old replica.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { majoritySize } from "../../../../kafka/quorum.ts";
import type { SidecarClusterReader } from "./clusterView.ts";
import {
  addVoterRequest,
  type QuorumReplica,
  type QuorumStatus,
  removeVoterRequest,
  type VoterListenerEndpoint,
} from "./protocol/quorumRequests.ts";
import { MAX_QUORUM_LAG_MS } from "./rules.ts";

/** A lost voter and the replica that replaces it. */
export interface VoterReplacement {
  readonly lost: QuorumReplica;
  readonly next: QuorumReplica;
  readonly endpoints: readonly VoterListenerEndpoint[];
}

/** Returns the replacement that this node needs, provided that the other voters keep a majority during the swap. */
export function findVoterReplacement(id: number, { replicas, endpoints }: QuorumStatus): VoterReplacement | undefined {
  const nodeReplicas = replicas.filter((replica) => replica.id === id);
  const lost = nodeReplicas.find(({ votes }) => votes);
  const next = nodeReplicas.find(
    (replica) => !replica.votes && replica.lag <= MAX_QUORUM_LAG_MS && replica.silent <= MAX_QUORUM_LAG_MS,
  );
  // If both replicas are fetching, the volume is being swapped under a running node and nothing is lost yet.
  if (!lost || !next || lost.silent <= MAX_QUORUM_LAG_MS) return undefined;
  const voters = replicas.filter(({ votes }) => votes);
  const others = voters.filter((replica) => replica.id !== id && replica.lag <= MAX_QUORUM_LAG_MS);
  return others.length < majoritySize(voters.length) ? undefined : { lost, next, endpoints: endpoints.get(id) ?? [] };
}

/** Returns whether the node's new replica is a voter. */
const isBack = ({ next }: VoterReplacement, { replicas }: QuorumStatus): boolean =>
  replicas.some(({ votes, directory }) => votes && directory === next.directory);

const CHECK_INTERVAL_MS = 10_000;

/** Checks periodically for a lost voter. The timer does not keep the process alive. */
export async function watchLostVoter(
  clusterView: SidecarClusterReader,
  log: (line: string) => void,
  pause: () => Promise<unknown> = () => sleep(CHECK_INTERVAL_MS, undefined, { ref: false }),
): Promise<never> {
  const { id } = clusterView.node;
  /** A replacement that was started but not confirmed. If a response is lost, the request may still have succeeded. */
  let pending: VoterReplacement | undefined;
  const finish = () => {
    log(`controller ${id} is a voter again, with a new volume`);
    pending = undefined;
  };
  for (;;) {
    try {
      const view = await clusterView.quorum();
      if (pending && view && isBack(pending, view)) finish();
      const found = view && findVoterReplacement(id, view);
      pending = found ?? pending;
      if (found) await clusterView.askLeader(removeVoterRequest(found.lost));
      if (pending) {
        await clusterView.askLeader(addVoterRequest(pending.next, pending.endpoints));
        // From now on, any removal of this voter is intentional.
        finish();
      }
    } catch (error) {
      log(`could not replace a lost voter: ${error instanceof Error ? error.message : String(error)}`);
    }
    await pause();
  }
}
