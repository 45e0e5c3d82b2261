/** The states that the sidecars of peers report, for tests of the sidecar's rules. */
import type { PeerStatesById, SidecarPeerState } from "../../../components/brokers/job/sidecar/rules.ts";

/** Returns the state of a peer that is running and has not been asked to stop. */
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
