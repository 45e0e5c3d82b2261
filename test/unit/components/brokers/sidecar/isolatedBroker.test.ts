/** Tests which brokers stay ready during a network partition. */
import assert from "node:assert/strict";
import type { SidecarClusterReader } from "../../../../../components/brokers/job/sidecar/clusterView.ts";
import type { QuorumStatus } from "../../../../../components/brokers/job/sidecar/protocol/quorumRequests.ts";
import type { BrokerMetadataView } from "../../../../../components/brokers/job/sidecar/protocol/requests.ts";
import { findUnreadyReasons } from "../../../../../components/brokers/job/sidecar/readiness.ts";
import { peerStates, runningPeer } from "../../../../support/fakes/peers.ts";

interface Network {
  readonly brokers: number;
  /** The groups of nodes that can reach each other. By default, all nodes can. */
  readonly parts?: readonly (readonly number[])[];
  readonly dead?: readonly number[];
  /** The nodes whose Kafka server is too busy to respond, although their sidecar still responds. */
  readonly busy?: readonly number[];
  /** The leader of the quorum. By default, there is no leader. */
  readonly leader?: number;
  readonly combined?: boolean;
  /** False for brokers on ZooKeeper, which have no quorum. */
  readonly kraft?: boolean;
  /** The fenced brokers. Only nodes that can reach the leader know that these brokers are fenced. */
  readonly fenced?: readonly number[];
}

const ADDRESS = { host: "localhost", port: 1 };

describe("an isolated broker", () => {
  const asked: number[] = [];
  const viewOf = (id: number, network: Network): SidecarClusterReader => {
    const { brokers, parts, dead = [], busy = [], leader, combined = false, kraft = true, fenced = [] } = network;
    const ids = [...Array(brokers).keys()];
    const hears = (one: number, other: number) =>
      !dead.includes(other) && (parts?.some((part) => part.includes(one) && part.includes(other)) ?? true);
    /** Returns the brokers that a node knows. A node that cannot reach the leader still lists the fenced brokers. */
    const known = (by: number) =>
      ids.filter((one) => !(leader !== undefined && hears(by, leader) && fenced.includes(one)));
    const metadata: BrokerMetadataView = {
      brokers: new Map(known(id).map((one) => [one, ADDRESS])),
      controller: 0,
      held: [],
    };
    const quorum: QuorumStatus = {
      leader: leader ?? -1,
      lag: new Map(ids.map((one) => [one, 0])),
      observers: new Map(),
      replicas: [],
      endpoints: new Map(),
    };
    const never = () => Promise.reject(new Error("not asked here"));
    return {
      node: { id, broker: ADDRESS, controller: combined ? ADDRESS : undefined, kraft, voters: new Map() },
      metadata: () => Promise.resolve(metadata),
      added: () => Promise.resolve(new Set()),
      quorum: () => Promise.resolve(leader !== undefined && hears(id, leader) ? quorum : undefined),
      countedOn: (others) => {
        asked.push(others.size);
        const heard = [...others.keys()].filter((one) => hears(id, one) && !busy.includes(one));
        return Promise.resolve(new Map(heard.map((one) => [one, known(one).includes(id)])));
      },
      peers: (hosts) =>
        Promise.resolve(
          peerStates(...[...hosts.keys()].filter((one) => hears(id, one)).map((one) => runningPeer(one))),
        ),
      minIsr: never,
      askLeader: never,
      reload: never,
      serving: never,
      members: never,
    };
  };
  /** Returns the brokers that are still ready after many readiness checks. Each broker starts out ready. */
  const inService = async (network: Network): Promise<number[]> => {
    const ids = [...Array(network.brokers).keys()].filter((id) => network.dead?.includes(id) !== true);
    const found = await Promise.all(
      ids.map(async (id) => {
        let reasons: string[] = [];
        for (let look = 0; look < 50; look += 1)
          reasons = await findUnreadyReasons(viewOf(id, network), reasons.length === 0);
        return reasons.length === 0 ? [id] : [];
      }),
    );
    return found.flat();
  };

  const three = { brokers: 3, leader: 100 };
  const cases: readonly (readonly [string, Network, readonly number[]])[] = [
    ["becomes unready, while the other brokers stay ready", { ...three, parts: [[0, 2, 100], [1]] }, [0, 2]],
    ["becomes unready in ZooKeeper mode too", { brokers: 3, kraft: false, parts: [[0, 2], [1]] }, [0, 2]],
    [
      "becomes unready if it is a combined node",
      { brokers: 3, combined: true, leader: 0, parts: [[0, 2], [1]] },
      [0, 2],
    ],
    [
      "becomes unready if it is cut off only from the controllers and they have fenced it",
      {
        ...three,
        fenced: [1],
        parts: [
          [0, 2, 100],
          [0, 1, 2],
        ],
      },
      [0, 2],
    ],
    [
      "becomes unready together with the rest of its zone",
      {
        brokers: 6,
        leader: 100,
        parts: [
          [0, 1],
          [2, 3, 4, 5, 100],
        ],
      },
      [2, 3, 4, 5],
    ],
    ["is not confused with a broker whose quorum has no leader", { brokers: 3 }, [0, 1, 2]],
    ["is not confused with a combined node whose quorum has no leader", { brokers: 3, combined: true }, [0, 1, 2]],
    ["is not confused with a broker that has lost one peer and the quorum's leader", { brokers: 3, dead: [1] }, [0, 2]],
    ["is not confused with the survivor of two brokers", { brokers: 2, dead: [1] }, [0]],
    ["is not confused with a broker whose peers are too busy to respond", { brokers: 3, busy: [1, 2] }, [0, 1, 2]],
  ];
  for (const [what, network, expected] of cases) {
    it(what, async () => {
      assert.deepEqual(await inService(network), expected);
    });
  }

  it("reports which brokers do not respond or do not list it as registered", async () => {
    assert.deepEqual(await findUnreadyReasons(viewOf(1, { ...three, parts: [[0, 2, 100], [1]] })), [
      "broker 1 is cut off: no answer from brokers 0, 2",
    ]);
    assert.deepEqual(
      await findUnreadyReasons(
        viewOf(1, {
          ...three,
          fenced: [1],
          parts: [
            [0, 2, 100],
            [0, 1, 2],
          ],
        }),
      ),
      ["broker 1 is not registered or is fenced, according to brokers 0, 2"],
    );
  });

  it("is ruled out with a request to a single peer while the cluster is healthy", async () => {
    asked.length = 0;
    await findUnreadyReasons(viewOf(0, { brokers: 30, leader: 100 }), true);
    assert.deepEqual(asked, [1]);
  });

  it("stays unready if it is a starting combined node and the quorum has no leader", async () => {
    assert.deepEqual(await findUnreadyReasons(viewOf(0, { brokers: 3, combined: true })), [
      "the metadata quorum has no reachable leader",
    ]);
  });
});
