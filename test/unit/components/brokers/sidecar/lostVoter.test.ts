import assert from "node:assert/strict";
import type { AddressInfo } from "node:net";
import { brokerProperties, controllerProperties } from "../../../../../components/brokers/config/serverProperties.ts";
import {
  createSidecarClusterReader,
  type SidecarClusterReader,
} from "../../../../../components/brokers/job/sidecar/clusterView.ts";
import { findVoterReplacement, watchLostVoter } from "../../../../../components/brokers/job/sidecar/lostVoter.ts";
import { parseLocalKafkaNode } from "../../../../../components/brokers/job/sidecar/node.ts";
import {
  addVoterRequest,
  type QuorumReplica,
  type QuorumStatus,
} from "../../../../../components/brokers/job/sidecar/protocol/quorumRequests.ts";
import { controllerUnreadyReasons } from "../../../../../components/brokers/job/sidecar/rules.ts";
import { CUSTOM_KAFKA_APIS } from "../../../../../kafka/client/apis.ts";
import { POD_CONFIG_PLACEHOLDERS } from "../../../../../kafka/listeners.ts";
import { renderProperties } from "../../../../../kafka/properties.ts";
import { quorumServer } from "../../../../support/fakes/quorumServer.ts";
import { testCluster } from "../../../../support/mocks/fixtures.ts";

const replica = (id: number, change: Partial<QuorumReplica> = {}): QuorumReplica => ({
  id,
  directory: `a${id}`,
  votes: true,
  silent: 100,
  lag: 100,
  ...change,
});
const view = (...replicas: QuorumReplica[]): QuorumStatus => ({
  leader: 100,
  lag: new Map(replicas.filter(({ votes }) => votes).map(({ id, lag }) => [id, lag])),
  observers: new Map(),
  replicas,
  endpoints: new Map([[102, [{ name: "CONTROLLER", host: "kafka-controller-2", port: 9093 }]]]),
});
const gone = { silent: 60_000, lag: 60_000 };
const next = replica(102, { directory: "b102", votes: false });

describe("a voter that has lost its volume", () => {
  it("is replaced by the node's new replica once that replica has caught up", () => {
    const found = findVoterReplacement(102, view(replica(100), replica(101), replica(102, gone), next));
    assert.deepEqual([found?.lost.directory, found?.next.directory, found?.endpoints.length], ["a102", "b102", 1]);
    const copying = { ...next, lag: 60_000 };
    assert.equal(findVoterReplacement(102, view(replica(100), replica(101), replica(102, gone), copying)), undefined);
  });

  it("is not replaced if it is healthy or already removed, or if the other voters lack a majority", () => {
    assert.equal(findVoterReplacement(102, view(replica(100), replica(101), replica(102))), undefined);
    assert.equal(findVoterReplacement(102, view(replica(100), replica(101), replica(102), next)), undefined);
    assert.equal(
      findVoterReplacement(102, view(replica(100), replica(101, gone), replica(102, gone), next)),
      undefined,
    );
    assert.equal(
      findVoterReplacement(102, view(replica(100), replica(101), next)),
      undefined,
      "who votes is the stack's",
    );
  });

  it("is added back only once, so that a later scale-down is not undone", async () => {
    const asked: string[] = [];
    const looks = [
      view(replica(100), replica(101), replica(102, gone), next),
      // The voter was added successfully, and a scale-down removed it before the next poll.
      view(replica(100), replica(101), next),
      view(replica(100), replica(101), next),
    ];
    const node = { id: 102, kraft: true, broker: undefined, controller: undefined, voters: new Map() };
    const clusterView: SidecarClusterReader = {
      ...createSidecarClusterReader(node),
      quorum: () => Promise.resolve(looks.shift()),
      askLeader: ({ name }) => {
        asked.push(name);
        return Promise.resolve(undefined as never);
      },
    };
    await new Promise<void>((done) => {
      const pause = () =>
        looks.length > 0
          ? Promise.resolve()
          : new Promise<void>(() => {
              done();
            });
      void watchLostVoter(clusterView, () => undefined, pause);
    });
    assert.deepEqual(asked, ["RemoveRaftVoter", "AddRaftVoter"]);
  });

  it("is added back with AddRaftVoter version 0, which Kafka 4.1 supports", () => {
    const directory = "0123456789abcdef0123456789abcdef";
    const { version, body } = addVoterRequest({ id: 102, directory }, [{ name: "C", host: "h", port: 9093 }]);
    assert.deepEqual([version, CUSTOM_KAFKA_APIS.AddRaftVoter.version], [0, 0]);
    // The fields are a null cluster id, a timeout of 5 s, the node id, its directory id and one listener.
    assert.equal(body.toString("hex"), `000000138800000066${directory}020243026823850000`);
  });

  it("is not ready until it is replaced, but a joining controller is ready once it has caught up", () => {
    assert.match(
      controllerUnreadyReasons(102, view(replica(100), replica(101), replica(102, gone), next), true).join(),
      /behind/,
    );
    assert.deepEqual(controllerUnreadyReasons(102, view(replica(100), next), true), []);
    assert.match(controllerUnreadyReasons(102, view(replica(100), next)).join(), /is not a voter/);
  });
});

describe("a node of a dynamic quorum", () => {
  const kinds = { coordination: { mode: "kraft", phase: "kraft", quorum: "dynamic" } } as const;
  const hosts = (text: string, id: number) => {
    const { voters, dynamic } = parseLocalKafkaNode("f", text.replaceAll(POD_CONFIG_PLACEHOLDERS.nodeId, String(id)));
    return [
      dynamic?.listener,
      [...voters].map(([voter, { host }]) => `${voter} ${host.split(".")[0] ?? ""}`).slice(0, 4),
    ];
  };

  it("looks for the leader on every pod that could be a voter", () => {
    const combined = renderProperties(brokerProperties(testCluster(kinds)));
    assert.deepEqual(hosts(combined, 1), ["CONTROLLER", ["0 kafka-0", "1 kafka-1", "2 kafka-2", "3 kafka-3"]]);
    const dedicated = testCluster({ ...kinds, controllers: { mode: "dedicated" } });
    const controllers = ["100", "101", "102", "103"].map((id, ordinal) => `${id} kafka-controller-${ordinal}`);
    assert.deepEqual(hosts(renderProperties(brokerProperties(dedicated)), 1), ["CONTROLLER", controllers]);
    assert.deepEqual(hosts(renderProperties(controllerProperties(dedicated)), 102), ["CONTROLLER", controllers]);
  });

  it("bootstraps from both brokers and controllers while dedicated controllers are taking over", () => {
    const taking = testCluster({ ...kinds, controllers: { mode: "dedicated", joining: true } });
    const { voters, dynamic } = parseLocalKafkaNode(
      "f",
      renderProperties(controllerProperties(taking)).replaceAll(POD_CONFIG_PLACEHOLDERS.nodeId, "102"),
    );
    assert.deepEqual(
      dynamic?.bootstrap.map((id) => `${id} ${voters.get(id)?.host.split(".")[0]}`),
      [
        "0 kafka-0",
        "1 kafka-1",
        "2 kafka-2",
        "100 kafka-controller-0",
        "101 kafka-controller-1",
        "102 kafka-controller-2",
      ],
    );
  });

  it("finds the new leader even if all voters have changed between two polls", async () => {
    // Two nodes respond, and one of them leads at a time. The other node does not report the leader.
    const leads = { id: 0 };
    const servers = await Promise.all([0, 100].map((id) => quorumServer(() => (leads.id === id ? id : undefined))));
    const [broker = 0, controller = 0] = servers.map((server) => (server.address() as AddressInfo).port);
    const at = (port: number) => ({ host: "127.0.0.1", port });
    const clusterView = createSidecarClusterReader({
      id: 100,
      kraft: true,
      broker: undefined,
      controller: at(controller),
      voters: new Map([0, 100].map((id) => [id, at(id === 0 ? broker : controller)])),
      dynamic: { listener: "CONTROLLER", bootstrap: [0, 100] },
    });
    try {
      const leaders = [(await clusterView.quorum())?.leader];
      leads.id = 100;
      leaders.push((await clusterView.quorum())?.leader, (await clusterView.quorum())?.leader);
      assert.deepEqual(leaders, [0, 100, 100]);
    } finally {
      for (const server of servers) server.close();
    }
  });
});
