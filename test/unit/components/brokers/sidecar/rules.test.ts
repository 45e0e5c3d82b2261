import assert from "node:assert/strict";
import type { QuorumStatus } from "../../../../../components/brokers/job/sidecar/protocol/quorumRequests.ts";
import type {
  BrokerMetadataView,
  HostedReplica,
} from "../../../../../components/brokers/job/sidecar/protocol/requests.ts";
import {
  availablePeerIds,
  brokerStopBlockers,
  brokerUnreadyReasons,
  controllerStopBlockers,
  controllerUnreadyReasons,
  topicsNeedingMinIsrCheck,
} from "../../../../../components/brokers/job/sidecar/rules.ts";
import { peersAheadInShutdownQueue } from "../../../../../components/brokers/job/sidecar/stopQueue.ts";
import { peerStates, runningPeer } from "../../../../support/fakes/peers.ts";

const replica = (isr: number[], change: Partial<HostedReplica> = {}): HostedReplica => ({
  topic: "orders",
  partition: 0,
  leader: isr[0] ?? -1,
  replicas: [0, 1, 2],
  isr,
  ...change,
});
const metadata = (held: HostedReplica[], brokers = [0, 1, 2]): BrokerMetadataView => ({
  brokers: new Map(brokers.map((id) => [id, { host: `kafka-${id}`, port: 9091 }])),
  controller: 0,
  held,
});
const quorum = (lag: Record<number, number>): QuorumStatus => ({
  leader: 100,
  lag: new Map(Object.entries(lag).map(([id, ms]) => [Number(id), ms])),
  replicas: [],
  endpoints: new Map(),
  observers: new Map(),
});

describe("sidecar rules", () => {
  describe("a broker is ready", () => {
    const none = new Set<string>();
    it("R-BRK-28 when it is in the ISR of every partition assigned to it", () => {
      assert.deepEqual(
        brokerUnreadyReasons(0, metadata([replica([1, 0]), replica([0], { partition: 1 })]), none, false),
        [],
      );
      assert.deepEqual(brokerUnreadyReasons(0, metadata([replica([1, 2])]), none, false), [
        "broker 0 is not in the ISR of orders-0",
      ]);
      const many = [0, 1, 2, 3].map((partition) => replica([1], { partition }));
      assert.deepEqual(brokerUnreadyReasons(0, metadata(many), none, false), [
        "broker 0 is not in the ISR of 4 partitions: orders-0, orders-1, orders-2, …",
      ]);
    });

    it("only if it is registered and not fenced", () => {
      assert.deepEqual(brokerUnreadyReasons(0, metadata([], [1, 2]), none, false), [
        "broker 0 is not registered or is fenced",
      ]);
    });

    it("even if a replica that a reassignment is adding has not caught up", () => {
      assert.deepEqual(brokerUnreadyReasons(0, metadata([replica([1, 2])]), new Set(["orders-0"]), false), []);
    });

    it("even if its peers are out of sync, or one of its partitions has no leader", () => {
      assert.deepEqual(brokerUnreadyReasons(0, metadata([replica([0])], [0]), none, false), []);
      assert.deepEqual(brokerUnreadyReasons(0, metadata([replica([2], { leader: -1 })], [0, 1]), none, false), []);
    });

    it("after it has caught up once, unless two leaders drop it from an ISR or other followers keep up", () => {
      const ill = [0, 1].map((partition) => replica([2], { partition }));
      const other = replica([1, 2], { partition: 2 });
      const cases: readonly (readonly [string, HostedReplica[], boolean, boolean])[] = [
        ["a leader has nobody in its ISRs but itself", ill, true, true],
        ["it has not caught up since its start", ill, false, false],
        ["two leaders find it behind", [...ill, other], true, false],
        ["the other follower keeps up", [other], true, false],
      ];
      for (const [what, held, wasReady, ready] of cases) {
        assert.equal(brokerUnreadyReasons(0, metadata(held), none, wasReady).length === 0, ready, what);
      }
    });
  });

  describe("a controller is ready", () => {
    it("only if the quorum has a leader and the controller is a voter that has caught up", () => {
      assert.deepEqual(controllerUnreadyReasons(101, quorum({ 100: 0, 101: 400 })), []);
      assert.deepEqual(controllerUnreadyReasons(101, quorum({ 100: 0, 101: 9_000 })), [
        "controller 101 is behind the leader, 100, by 9000 ms",
      ]);
      assert.match(controllerUnreadyReasons(101, quorum({ 100: 0, 101: Infinity })).join(), /by all of its log/);
      assert.deepEqual(controllerUnreadyReasons(102, quorum({ 100: 0 })), ["controller 102 is not a voter"]);
      assert.deepEqual(controllerUnreadyReasons(101, undefined), ["the metadata quorum has no reachable leader"]);
    });
  });

  describe("a broker may stop", () => {
    const up = new Set([1, 2]);
    const two = new Map([["orders", 2]]);
    it("only if every partition for which it is in sync keeps min.insync.replicas", () => {
      assert.deepEqual(brokerStopBlockers(0, up, [replica([0, 1, 2])], two), []);
      assert.deepEqual(brokerStopBlockers(0, up, [replica([0, 1])], two), [
        "stopping would take orders-0 below min.insync.replicas",
      ]);
      assert.deepEqual(brokerStopBlockers(0, up, [replica([1, 2])], two), [], "it is not in sync itself");
    });

    it("only if enough replicas remain without counting peers that are down or stopping", () => {
      assert.equal(brokerStopBlockers(0, new Set([1]), [replica([0, 1, 2])], two).length, 1);
      const states = peerStates(
        runningPeer(1),
        runningPeer(2, { passed: true, stopping: true }),
        runningPeer(3, { serving: false }),
      );
      assert.deepEqual([...availablePeerIds(states)], [1]);
    });

    it("if the replication factor is not above min.insync.replicas, because waiting would not help", () => {
      assert.deepEqual(brokerStopBlockers(0, up, [replica([0], { replicas: [0] })], new Map()), []);
      assert.deepEqual(brokerStopBlockers(0, up, [replica([0, 1], { replicas: [0, 1] })], two), []);
    });

    it("R-BRK-28 only if it is not the last in-sync replica, even with too few replicas for min.insync.replicas", () => {
      const pair = replica([0], { replicas: [0, 1] });
      assert.deepEqual(brokerStopBlockers(0, up, [pair], two), [
        "stopping would remove the last in-sync replica of orders-0",
      ]);
      const leaving = replica([0, 1], { replicas: [0, 1] });
      assert.equal(brokerStopBlockers(0, new Set(), [leaving], two).length, 1, "the other one is on its way down");
    });

    it("without reading the configs of topics whose replicas are all in sync", () => {
      const rest = replica([0, 1], { topic: "short" });
      assert.deepEqual(topicsNeedingMinIsrCheck(0, up, [replica([0, 1, 2]), rest]), ["short"]);
      assert.deepEqual(topicsNeedingMinIsrCheck(0, new Set([1]), [replica([0, 1, 2])]), ["orders"]);
    });
  });

  describe("a controller may stop", () => {
    it("only if the other voters that are up and caught up form a majority", () => {
      const all = new Set([101, 102]);
      assert.deepEqual(controllerStopBlockers(100, all, quorum({ 100: 0, 101: 0, 102: 0 })), []);
      assert.deepEqual(controllerStopBlockers(100, all, quorum({ 100: 0, 101: 0, 102: 60_000 })), [
        "only 1 of 3 voters would be up and caught up, but 2 are needed",
      ]);
      assert.equal(controllerStopBlockers(100, new Set([101]), quorum({ 100: 0, 101: 0, 102: 0 })).length, 1);
      assert.equal(controllerStopBlockers(100, all, undefined).length, 1);
    });

    it("if the quorum has too few voters to ever spare one, or if it is not a voter", () => {
      assert.deepEqual(controllerStopBlockers(100, new Set(), quorum({ 100: 0 })), []);
      assert.deepEqual(controllerStopBlockers(100, new Set(), quorum({ 100: 0, 101: 0 })), []);
      assert.deepEqual(controllerStopBlockers(103, new Set(), quorum({ 100: 0, 101: 0, 102: 0 })), []);
    });
  });

  describe("a stopping controller in a quorum of two voters", () => {
    const two = (...observers: [number, number][]): QuorumStatus => ({
      ...quorum({ 100: 0, 101: 0 }),
      observers: new Map(observers),
    });
    const pods = new Set([100, 101, 102, 103]);
    it("R-BRK-28 waits for a third controller that is about to rejoin after losing its volume", () => {
      assert.deepEqual(controllerStopBlockers(100, new Set([101, 102]), two([102, 100]), pods), [
        "only 1 of 2 voters would be up and caught up, but 2 are needed, and controllers 102 are not voters yet",
      ]);
    });

    it("does not wait for a broker, or for a controller that is gone", () => {
      assert.deepEqual(controllerStopBlockers(100, new Set([101]), two([0, 100]), pods), []);
      assert.deepEqual(controllerStopBlockers(100, new Set([101]), two([102, 60_000]), pods), []);
    });
  });

  describe("the shutdown queue", () => {
    it("orders nodes by ticket number and then by id, and waits for peers that are still choosing a number", () => {
      const ticket = { choosing: false, number: 4 };
      const others = [
        runningPeer(0, { number: 5 }),
        runningPeer(2, { number: 4 }),
        runningPeer(3),
        runningPeer(4, { passed: true }),
      ];
      assert.deepEqual(peersAheadInShutdownQueue(1, ticket, peerStates(...others)), []);
      assert.deepEqual(
        peersAheadInShutdownQueue(3, ticket, peerStates(runningPeer(2, { number: 4 }), runningPeer(5, { number: 3 }))),
        [2, 5],
      );
      assert.deepEqual(peersAheadInShutdownQueue(1, ticket, peerStates(runningPeer(7, { choosing: true }))), [7]);
    });
  });
});
