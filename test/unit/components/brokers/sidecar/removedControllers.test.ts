import assert from "node:assert/strict";
import {
  createSidecarClusterReader,
  type SidecarClusterReader,
} from "../../../../../components/brokers/job/sidecar/clusterView.ts";
import type { LocalKafkaNode } from "../../../../../components/brokers/job/sidecar/node.ts";
import type {
  FeatureLevels,
  NodeBelowFeatureLevel,
} from "../../../../../components/brokers/job/sidecar/protocol/featureRequests.ts";
import type { QuorumStatus } from "../../../../../components/brokers/job/sidecar/protocol/quorumRequests.ts";
import { watchRemovedControllers } from "../../../../../components/brokers/job/sidecar/removedControllers.ts";

const replicas = (ids: readonly number[], votes: boolean) =>
  ids.map((id) => ({ id, directory: `a${id}`, votes, silent: 100, lag: 100 }));

interface Place {
  /** The voters, with the leader first. */
  readonly voters: readonly number[];
  readonly observers: readonly number[];
  /** The ids of the nodes that are listed as the quorum's bootstrap servers. */
  readonly bootstrap?: readonly number[];
  /** The registrations from an older Kafka release, in the order in which the controller finds them. */
  readonly behind: readonly NodeBelowFeatureLevel[];
  readonly finalised?: number;
}

/**
 * Runs the watcher of node `id` for at most `most` polls. Returns the controllers that it registered again, and the
 * number of polls until it finished.
 */
async function watched(id: number, place: Place, most = 20) {
  const { voters, observers, bootstrap, finalised = 29 } = place;
  let behind = [...place.behind];
  const registered: number[] = [];
  const node: LocalKafkaNode = {
    id,
    kraft: true,
    broker: undefined,
    controller: undefined,
    voters: new Map(),
    dynamic: bootstrap && { listener: "CONTROLLER", bootstrap },
  };
  const quorum: QuorumStatus = {
    leader: voters[0] ?? -1,
    lag: new Map(),
    observers: new Map(),
    endpoints: new Map(),
    replicas: [...replicas(voters, true), ...replicas(observers, false)],
  };
  const features: FeatureLevels = {
    supported: new Map([["metadata.version", [7, 30]]]),
    finalised: new Map([["metadata.version", finalised]]),
  };
  const clusterView: SidecarClusterReader = {
    ...createSidecarClusterReader(node),
    quorum: () => Promise.resolve(quorum),
    askLeader: ({ name, body }) => {
      if (name === "UpdateFeatures") return Promise.resolve(behind[0] as never);
      assert.equal(name, "ControllerRegistration");
      const former = body.readInt32BE();
      registered.push(former);
      behind = behind.filter((one) => one.node === "broker" || one.id !== former);
      return Promise.resolve(undefined as never);
    },
  };
  let looks = 1;
  const ended = await new Promise<boolean>((done) => {
    const pause = () => {
      looks += 1;
      if (looks <= most) return Promise.resolve();
      done(false);
      return new Promise<void>(() => undefined);
    };
    const own = () => Promise.resolve(features);
    void watchRemovedControllers(clusterView, own, () => undefined, pause).then(() => {
      done(true);
    });
  });
  return { registered, looks: ended ? looks : undefined };
}

const controller = (id: number): NodeBelowFeatureLevel => ({ node: "controller", id });

describe("controllers that have left the quorum", () => {
  const dedicated = { voters: [100, 101, 102], observers: [0, 1, 2], bootstrap: [100, 101, 102] };

  it("are registered again, both after a scale-down and if they have become pure brokers", async () => {
    const behind = [0, 1, 2, 103, 104].map(controller);
    assert.deepEqual(await watched(100, { ...dedicated, behind }), { registered: [0, 1, 2, 103, 104], looks: 2 });
  });

  it("are registered again by a follower's sidecar only after the leader's sidecar has had time to do so", async () => {
    assert.deepEqual(await watched(101, { ...dedicated, behind: [controller(0)] }), { registered: [0], looks: 7 });
  });

  it("are not confused with running controllers that have not restarted yet, whether they vote or not", async () => {
    for (const id of [101, 103]) {
      const place = { ...dedicated, observers: [0, 103], behind: [controller(id), controller(0)] };
      assert.deepEqual(await watched(100, place), { registered: [], looks: undefined });
    }
    // On combined nodes, also while dedicated controllers are taking over, a node that lost its volume is not a voter
    // again yet.
    for (const bootstrap of [
      [0, 1, 2],
      [0, 1, 2, 100, 101, 102],
    ]) {
      const place = { voters: [0, 1], observers: [2], bootstrap, behind: [controller(2)] };
      assert.deepEqual(await watched(0, place), { registered: [], looks: undefined });
    }
  });

  it("are not registered again while brokers still have to restart, or once the metadata version is raised", async () => {
    const behind: NodeBelowFeatureLevel[] = [{ node: "broker", id: 0 }, controller(0)];
    assert.deepEqual(await watched(100, { ...dedicated, behind }), { registered: [], looks: undefined });
    assert.deepEqual(await watched(100, { ...dedicated, behind, finalised: 30 }), { registered: [], looks: 2 });
  });

  it("are also found in a static quorum", async () => {
    const { voters, observers } = dedicated;
    assert.deepEqual((await watched(100, { voters, observers, behind: [controller(0)] })).registered, [0]);
  });
});
