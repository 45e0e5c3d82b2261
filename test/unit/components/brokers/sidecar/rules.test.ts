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

    it("not before it is registered, or while it is fenced", () => {
      assert.deepEqual(brokerUnreadyReasons(0, metadata([], [1, 2]), none, false), [
        "broker 0 is not registered or is fenced",
      ]);
    });

    it("whatever replicas it is only being given", () => {
      assert.deepEqual(brokerUnreadyReasons(0, metadata([replica([1, 2])]), new Set(["orders-0"]), false), []);
    });

    it("whatever is wrong with its peers: out of sync with it, or gone with the only leader", () => {
      assert.deepEqual(brokerUnreadyReasons(0, metadata([replica([0])], [0]), none, false), []);
      assert.deepEqual(brokerUnreadyReasons(0, metadata([replica([2], { leader: -1 })], [0, 1]), none, false), []);
    });

    it("once in sync, unless more than one leader finds it behind, or finds it alone", () => {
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
    it("when it has caught up with the leader, and not without a leader", () => {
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
    it("when every partition that it is in sync with keeps its minISR", () => {
      assert.deepEqual(brokerStopBlockers(0, up, [replica([0, 1, 2])], two), []);
      assert.deepEqual(brokerStopBlockers(0, up, [replica([0, 1])], two), [
        "stopping would take orders-0 below min.insync.replicas",
      ]);
      assert.deepEqual(brokerStopBlockers(0, up, [replica([1, 2])], two), [], "it is not in sync itself");
    });

    it("not on the strength of peers that are down, or on their way", () => {
      assert.equal(brokerStopBlockers(0, new Set([1]), [replica([0, 1, 2])], two).length, 1);
      const states = peerStates(
        runningPeer(1),
        runningPeer(2, { passed: true, stopping: true }),
        runningPeer(3, { serving: false }),
      );
      assert.deepEqual([...availablePeerIds(states)], [1]);
    });

    it("when no order of stops would help: there are no more replicas than minISR", () => {
      assert.deepEqual(brokerStopBlockers(0, up, [replica([0], { replicas: [0] })], new Map()), []);
      assert.deepEqual(brokerStopBlockers(0, up, [replica([0, 1], { replicas: [0, 1] })], two), []);
    });

    it("R-BRK-28 not as the last one in sync, though writes need more than there can be without it", () => {
      const pair = replica([0], { replicas: [0, 1] });
      assert.deepEqual(brokerStopBlockers(0, up, [pair], two), [
        "stopping would remove the last in-sync replica of orders-0",
      ]);
      const leaving = replica([0, 1], { replicas: [0, 1] });
      assert.equal(brokerStopBlockers(0, new Set(), [leaving], two).length, 1, "the other one is on its way down");
    });

    it("without asking for configs where all replicas are in sync", () => {
      const rest = replica([0, 1], { topic: "short" });
      assert.deepEqual(topicsNeedingMinIsrCheck(0, up, [replica([0, 1, 2]), rest]), ["short"]);
      assert.deepEqual(topicsNeedingMinIsrCheck(0, new Set([1]), [replica([0, 1, 2])]), ["orders"]);
    });
  });

  describe("a controller may stop", () => {
    it("when the others that have caught up are a majority of all", () => {
      const all = new Set([101, 102]);
      assert.deepEqual(controllerStopBlockers(100, all, quorum({ 100: 0, 101: 0, 102: 0 })), []);
      assert.deepEqual(controllerStopBlockers(100, all, quorum({ 100: 0, 101: 0, 102: 60_000 })), [
        "only 1 of 3 voters would be up and caught up, but 2 are needed",
      ]);
      assert.equal(controllerStopBlockers(100, new Set([101]), quorum({ 100: 0, 101: 0, 102: 0 })).length, 1);
      assert.equal(controllerStopBlockers(100, all, undefined).length, 1);
    });

    it("when it can never be spared, and when it is no voter", () => {
      assert.deepEqual(controllerStopBlockers(100, new Set(), quorum({ 100: 0 })), []);
      assert.deepEqual(controllerStopBlockers(100, new Set(), quorum({ 100: 0, 101: 0 })), []);
      assert.deepEqual(controllerStopBlockers(103, new Set(), quorum({ 100: 0, 101: 0, 102: 0 })), []);
    });
  });

  describe("a controller of two that vote", () => {
    const two = (...observers: [number, number][]): QuorumStatus => ({
      ...quorum({ 100: 0, 101: 0 }),
      observers: new Map(observers),
    });
    const pods = new Set([100, 101, 102, 103]);
    it("R-BRK-28 waits for a third one that is about to: it has lost its volume, and has left for a moment", () => {
      assert.deepEqual(controllerStopBlockers(100, new Set([101, 102]), two([102, 100]), pods), [
        "only 1 of 2 voters would be up and caught up, but 2 are needed, and controllers 102 are not voters yet",
      ]);
    });

    it("waits for no broker, and for no controller that is gone", () => {
      assert.deepEqual(controllerStopBlockers(100, new Set([101]), two([0, 100]), pods), []);
      assert.deepEqual(controllerStopBlockers(100, new Set([101]), two([102, 60_000]), pods), []);
    });
  });

  describe("turns", () => {
    it("are taken by number, then by id, and not before all that choose have chosen", () => {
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
