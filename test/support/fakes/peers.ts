/** What sidecars of peers say, for tests of the rules. */
import type { PeerStatesById, SidecarPeerState } from "../../../components/brokers/job/sidecar/rules.ts";

/** A peer that goes on. */
export const runningPeer = (id: number, change: Partial<SidecarPeerState> = {}): SidecarPeerState => ({
  id,
  choosing: false,
  number: 0,
  stopping: false,
  passed: false,
  serving: true,
  seen: [],
  ...change,
});
export const peerStates = (...states: SidecarPeerState[]): PeerStatesById =>
  new Map(states.map((state) => [state.id, state]));
