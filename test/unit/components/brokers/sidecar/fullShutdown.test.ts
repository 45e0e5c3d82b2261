import assert from "node:assert/strict";
import {
  type ClusterMembers,
  isWholeClusterStopping,
  type LastPeerStatesByNodeId,
  updateLastPeerStates,
} from "../../../../../components/brokers/job/sidecar/fullShutdown.ts";
import type { SidecarPeerState } from "../../../../../components/brokers/job/sidecar/rules.ts";
import { peerStates, runningPeer } from "../../../../support/fakes/peers.ts";

/**
 * One poll by node 0, with the peers' responses, the peers that are active in the cluster (all by default), and the
 * time in seconds.
 */
interface Look {
  readonly answers: readonly SidecarPeerState[];
  readonly active?: readonly number[];
  readonly at?: number;
}

const ALL = [1, 2];
const stops = (id: number, seen: number[] = []) => runningPeer(id, { stopping: true, seen });

/** Returns whether node 0 concludes after the last poll that the whole cluster is stopping. */
function judged(...looks: readonly Look[]): boolean {
  let history: LastPeerStatesByNodeId = new Map();
  let whole = false;
  for (const [index, { answers, active = ALL, at = index }] of looks.entries()) {
    const members: ClusterMembers = { hosts: new Map(), active: new Set(active), all: new Set(ALL) };
    const heard = peerStates(...answers);
    history = updateLastPeerStates(history, members, heard, at * 1000);
    whole = isWholeClusterStopping(history, heard, at * 1000);
  }
  return whole;
}

describe("a shutdown of the whole cluster", () => {
  it("is detected if all other nodes are stopping", () => {
    assert.equal(judged({ answers: [stops(1), stops(2)] }), true);
    assert.equal(judged({ answers: [stops(1), runningPeer(2)] }), false);
  });

  it("R-BRK-28 is not assumed while a peer that was never seen stopping does not respond", () => {
    assert.equal(judged({ answers: [stops(2)] }), false);
    assert.equal(judged({ answers: [] }), false);
    assert.equal(judged({ answers: [stops(2)], at: 0 }, { answers: [stops(2)], at: 1_000 }), false);
  });

  it("is detected if peers that were seen stopping no longer respond", () => {
    assert.equal(judged({ answers: [stops(1), runningPeer(2)] }, { answers: [stops(2)] }), true);
    assert.equal(judged({ answers: [stops(1), runningPeer(2)] }, { answers: [stops(2)], active: [2] }), true);
    assert.equal(judged({ answers: [stops(1), stops(2)] }, { answers: [] }), true);
  });

  it("is detected if a peer left before the first poll and another peer saw it stopping", () => {
    assert.equal(judged({ answers: [stops(2, [1])] }), true);
    assert.equal(judged({ answers: [stops(2, [1]), runningPeer(1)] }), false, "it is there again");
    assert.equal(judged({ answers: [runningPeer(2, { seen: [1] })] }), false, "who told it goes on");
    assert.equal(judged({ answers: [stops(2, [1])] }, { answers: [stops(2)] }), false, "not told any more");
  });

  it("R-BRK-28 is not assumed if a stopped peer has come back, even if its sidecar does not respond", () => {
    const seen = { answers: [stops(1), runningPeer(2)] };
    assert.equal(judged(seen, { answers: [runningPeer(1), stops(2)] }), false);
    assert.equal(judged(seen, { answers: [runningPeer(1), stops(2)] }, { answers: [stops(2)] }), false);
    const gone = { answers: [runningPeer(2)], active: [2] };
    assert.equal(judged(seen, gone, { answers: [stops(2)] }), false);
    assert.equal(judged(seen, gone, { answers: [stops(2, [1])] }), false, "another one has not noticed yet");
    assert.equal(judged(seen, gone, { answers: [stops(1), stops(2)] }), true, "it stops once more");
  });

  it("R-BRK-28 is assumed only after a missing peer has been gone for a minute, because it may be restarting", () => {
    const gone = { answers: [stops(2)], active: [2] };
    assert.equal(judged({ ...gone, at: 0 }, { ...gone, at: 59 }), false);
    assert.equal(judged({ ...gone, at: 0 }, { ...gone, at: 60 }), true);
    assert.equal(
      judged({ ...gone, at: 0 }, { answers: [runningPeer(1), stops(2)], at: 30 }, { ...gone, at: 60 }),
      false,
    );
    assert.equal(judged({ answers: [], active: [], at: 0 }, { answers: [], active: [], at: 90 }), false, "none stops");
  });
});
