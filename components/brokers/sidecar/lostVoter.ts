/**
 * Brings a voter back that has lost its volume: the quorum counts on what it had, and the node has begun again as another replica, which
 * does not vote. Once that has the whole log, it takes the place of the lost one. The sidecar does it, so that nobody has to be there.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { majority } from "../../../kafka/quorum.ts";
import type { ClusterView } from "./clusterView.ts";
import { addVoter, type Endpoint, type Quorum, type QuorumReplica, removeVoter } from "./protocol/quorumRequests.ts";
import { QUORUM_LAG } from "./rules.ts";

/** What takes the place of a lost voter. */
export interface Replacement {
  readonly lost: QuorumReplica;
  readonly next: QuorumReplica;
  readonly endpoints: readonly Endpoint[];
}

/** What the node has to replace, if the other voters can do without it meanwhile. */
export function replacementOf(id: number, { replicas, endpoints }: Quorum): Replacement | undefined {
  const own = replicas.filter((replica) => replica.id === id);
  const lost = own.find(({ votes }) => votes);
  const next = own.find((one) => !one.votes && one.lag <= QUORUM_LAG && one.silent <= QUORUM_LAG);
  // Both fetch in turn only while a volume is exchanged under a node that runs: then nothing is lost yet.
  if (!lost || !next || lost.silent <= QUORUM_LAG) return undefined;
  const voters = replicas.filter(({ votes }) => votes);
  const others = voters.filter((one) => one.id !== id && one.lag <= QUORUM_LAG);
  return others.length < majority(voters.length) ? undefined : { lost, next, endpoints: endpoints.get(id) ?? [] };
}

/** Whether the node votes by what it has now. */
const isBack = ({ next }: Replacement, { replicas }: Quorum): boolean =>
  replicas.some(({ votes, directory }) => votes && directory === next.directory);

/** Milliseconds between two looks. */
const PERIOD = 10_000;

/** Looks from time to time, for as long as something else keeps the process alive. */
export async function watchLostVoter(
  clusterView: ClusterView,
  log: (line: string) => void,
  pause: () => Promise<unknown> = () => sleep(PERIOD, undefined, { ref: false }),
): Promise<never> {
  const { id } = clusterView.node;
  /** Begun and not seen to be over: an answer that is lost says nothing of what was done. */
  let open: Replacement | undefined;
  const close = () => {
    log(`controller ${id} votes again, with a new volume`);
    open = undefined;
  };
  for (;;) {
    try {
      const view = await clusterView.quorum();
      if (open && view && isBack(open, view)) close();
      const found = view && replacementOf(id, view);
      open = found ?? open;
      if (found) await clusterView.askLeader(removeVoter(found.lost));
      if (open) {
        await clusterView.askLeader(addVoter(open.next, open.endpoints));
        // Whoever takes it out from now on wants it out.
        close();
      }
    } catch (error) {
      log(`the place of a lost voter: ${error instanceof Error ? error.message : String(error)}`);
    }
    await pause();
  }
}
