/** Tests the shutdown gate on one node, and on concurrent peers in the orders that a scheduler generates. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import type { SidecarClusterReader } from "../../../../../components/brokers/job/sidecar/clusterView.ts";
import { createSafeShutdownGate } from "../../../../../components/brokers/job/sidecar/gate.ts";
import type { LocalKafkaNode } from "../../../../../components/brokers/job/sidecar/node.ts";
import { ResponseTimeoutError } from "../../../../../components/brokers/job/sidecar/protocol/kafkaConnection.ts";
import type { HostedReplica } from "../../../../../components/brokers/job/sidecar/protocol/requests.ts";
import {
  type GateClusterShape,
  GateModel,
  type GateModelStep,
  gateClusterShapes,
  MAY_STOP_MESSAGE,
  STOP_BUDGET_MS,
} from "../../../../support/fakes/gateModel.ts";
import { peerStates, runningPeer } from "../../../../support/fakes/peers.ts";
import { propertyRunCount } from "../../../../support/generators/runCount.ts";

describe("the sidecar's shutdown gate", function () {
  this.timeout(240_000);

  const play = async (shape: GateClusterShape, scheduler: fc.Scheduler): Promise<GateModel> => {
    const step: GateModelStep = (what, then) => scheduler.schedule(Promise.resolve(), what).then(then);
    const model = new GateModel(structuredClone(shape), step);
    await scheduler.waitFor(model.run());
    return model;
  };

  it("R-BRK-28 never lets nodes stop that together would take a partition below min.insync.replicas", async () => {
    await fc.assert(
      fc.property(gateClusterShapes({ healthy: false }), fc.scheduler(), async (shape, scheduler) => {
        assert.deepEqual((await play(shape, scheduler)).broken, []);
      }),
      { numRuns: propertyRunCount(1000) },
    );
  });

  it("lets the nodes of a healthy cluster stop one after another, without timing out", async () => {
    await fc.assert(
      fc.property(gateClusterShapes({ healthy: true }), fc.scheduler(), async (shape, scheduler) => {
        const { verdicts, broken } = await play(shape, scheduler);
        assert.deepEqual(broken, []);
        assert.deepEqual(
          [...verdicts.values()],
          shape.stops.map(() => MAY_STOP_MESSAGE),
        );
      }),
      { numRuns: 100 },
    );
  });

  it("does not time out if all nodes are stopping, even in an unhealthy cluster", async () => {
    await fc.assert(
      fc.property(gateClusterShapes({ healthy: false, spared: 0 }), fc.scheduler(), async (shape, scheduler) => {
        const { verdicts } = await play({ ...shape, silent: [] }, scheduler);
        assert.equal(verdicts.size, shape.nodes);
        for (const verdict of verdicts.values()) assert.doesNotMatch(verdict, /timed out/);
      }),
      { numRuns: 100 },
    );
  });

  describe("on a single node", () => {
    const address = { host: "localhost", port: 1 };
    const replica: HostedReplica = { topic: "orders", partition: 0, leader: 0, replicas: [0, 1, 2], isr: [0, 1] };
    const node: LocalKafkaNode = { id: 0, broker: address, controller: undefined, kraft: true, voters: new Map() };
    /** Two peers keep running. Stopping node 0 would take its partition below min.insync.replicas. */
    const held: SidecarClusterReader = {
      node,
      metadata: () => Promise.resolve({ brokers: new Map(), controller: 0, held: [replica] }),
      minIsr: () => Promise.resolve(new Map([["orders", 2]])),
      countedOn: () => Promise.resolve(new Map()),
      added: () => Promise.resolve(new Set()),
      reload: () => Promise.resolve(),
      askLeader: () => Promise.reject(new Error("nobody leads")),
      quorum: () => Promise.resolve(undefined),
      serving: () => Promise.resolve(true),
      members: () => Promise.resolve({ hosts: new Map(), active: new Set([1, 2]), all: new Set([1, 2]) }),
      peers: () => Promise.resolve(peerStates(runningPeer(1), runningPeer(2))),
    };
    const silent = () => Promise.reject(new ResponseTimeoutError(5_000));
    const enter = async (change: Partial<SidecarClusterReader>, budget = STOP_BUDGET_MS) => {
      let clock = 0;
      const lines: string[] = [];
      const options = {
        budget,
        log: (line: string) => lines.push(line),
        now: () => clock,
        pause: (ms: number) => {
          clock += ms;
          return Promise.resolve();
        },
      };
      const gate = createSafeShutdownGate({ ...held, ...change }, options);
      return { gate, why: await gate.enter(), lines, seconds: clock / 1000 };
    };

    it("opens at the timeout, and logs the reason for waiting once", async () => {
      const { why, lines, seconds } = await enter({});
      const reason = "stopping would take orders-0 below min.insync.replicas";
      assert.equal(why, `timed out after 15 s: ${reason}`);
      assert.deepEqual(lines, [`stop waits: ${reason}`, `stop allowed: ${why}`]);
      assert.equal(seconds, 15);
    });

    it("queues only behind the brokers with which it shares a partition", async () => {
      const pair = { ...replica, replicas: [0, 1], isr: [0, 1] };
      const verdict = async (queued: number, partners: readonly number[]) => {
        const all = new Set([1, 2]);
        const { why } = await enter({
          metadata: () => Promise.resolve({ brokers: new Map(), controller: 0, held: [pair] }),
          members: () => Promise.resolve({ hosts: new Map(), active: all, all, partners: new Set(partners) }),
          peers: () => Promise.resolve(peerStates(...[1, 2].map((id) => runningPeer(id, { choosing: id === queued })))),
        });
        return why;
      };
      assert.equal(await verdict(2, [1]), MAY_STOP_MESSAGE);
      assert.match(await verdict(1, [1]), /nodes 1 come first$/);
      assert.match(await verdict(1, []), /the broker's partitions have changed$/);
    });

    it("waits for a partition with a single replica only if the broker is being removed", async () => {
      const single = { ...replica, replicas: [0], isr: [0] };
      const metadata = () => Promise.resolve({ brokers: new Map(), controller: 0, held: [single] });
      const verdict = async (isLeaving: boolean) =>
        (await enter({ metadata, isLeaving: () => Promise.resolve(isLeaving) })).why;
      assert.equal(await verdict(false), MAY_STOP_MESSAGE);
      assert.match(
        await verdict(true),
        /^timed out .*: the broker is being removed, and has the only replica of orders-0$/,
      );
    });

    it("R-BRK-28 stays closed, and logs why, while the sidecar of the remaining node does not respond", async () => {
      const { why, lines } = await enter({
        peers: () => Promise.resolve(peerStates(runningPeer(2, { stopping: true }))),
      });
      const reason = "stopping would take orders-0 below min.insync.replicas; no answer from the sidecars of nodes 1";
      assert.equal(why, `timed out after 15 s: ${reason}`);
      assert.equal(lines[0], `stop waits: ${reason}`);
    });

    it("R-BRK-28 stays closed if a peer was allowed to stop while the metadata was being read", async () => {
      let told = false;
      const metadata = () => {
        told = true;
        return Promise.resolve({ brokers: new Map(), controller: 0, held: [{ ...replica, isr: [0, 1, 2] }] });
      };
      const asked = () => Promise.resolve(peerStates(runningPeer(1, { stopping: told, passed: told }), runningPeer(2)));
      const { lines } = await enter({ metadata, peers: asked });
      assert.equal(lines[0], "stop waits: nodes 1 have just been allowed to stop");
      assert.match(lines[1] ?? "", /^stop (waits|allowed: timed out after 15 s): stopping would take orders-0 below/);
    });

    it("R-BRK-28 reports to peers that it has opened at the timeout, even if a request is still pending", async () => {
      let clock = 0;
      const metadata = () => new Promise<never>(() => undefined);
      const gate = createSafeShutdownGate(
        { ...held, metadata },
        { budget: STOP_BUDGET_MS, log: () => undefined, now: () => clock },
      );
      void gate.enter();
      await new Promise(setImmediate);
      const before = gate.state().passed;
      // The preStop hook does not wait for a response that arrives much later.
      clock = STOP_BUDGET_MS;
      assert.deepEqual([before, gate.state().passed], [false, true]);
    });

    it("opens at once if all remaining peers are stopping and saw the missing peers stop", async () => {
      const left = runningPeer(2, { stopping: true, seen: [0, 1] });
      const { why, seconds } = await enter({ peers: () => Promise.resolve(peerStates(left)) });
      assert.deepEqual([why, seconds], ["all nodes are stopping", 0]);
    });

    it("opens at once for a server that is down", async () => {
      const { why, seconds } = await enter({ serving: () => Promise.resolve(false) });
      assert.deepEqual([why, seconds], ["the Kafka server is already down", 0]);
    });

    it("opens if the server has not responded to any request for 30 s", async () => {
      for (const change of [{ serving: silent }, { metadata: silent }]) {
        const { why, seconds } = await enter(change, 60_000);
        assert.deepEqual([why, seconds], ["the Kafka server does not respond: no answer within 5000 ms", 30]);
      }
    });

    it("R-BRK-28 stays closed if the server responds only occasionally, or responds with an error", async () => {
      let asked = 0;
      const busy = () => (++asked % 4 === 0 ? Promise.resolve(true) : silent());
      assert.match((await enter({ serving: busy }, 60_000)).why, /^timed out after 60 s: /);
      const metadata = () => Promise.reject(new Error("SaslAuthenticate: error 58"));
      assert.equal((await enter({ metadata }, 60_000)).why, "timed out after 60 s: SaslAuthenticate: error 58");
    });

    it("R-BRK-28 stays closed if the broker is running but its request for min.insync.replicas times out", async () => {
      const { why } = await enter({ minIsr: silent }, 60_000);
      assert.equal(why, "timed out after 60 s: min.insync.replicas is not known: no answer within 5000 ms");
    });

    it("R-BRK-28 stays closed for one of two voters while a third controller is about to rejoin the quorum", async () => {
      const replaced = {
        leader: 101,
        lag: new Map([100, 101].map((one) => [one, 0])),
        replicas: [],
        endpoints: new Map(),
        observers: new Map([0, 102].map((one) => [one, 100])),
      };
      const voters = new Map([100, 101, 102, 103].map((one) => [one, address]));
      const dynamic = { listener: "CONTROLLER", bootstrap: [100, 101, 102] };
      const { why } = await enter({
        node: { ...node, id: 100, broker: undefined, controller: address, voters, dynamic },
        quorum: () => Promise.resolve(replaced),
        peers: () => Promise.resolve(peerStates(runningPeer(101), runningPeer(102))),
        members: () => Promise.resolve({ hosts: new Map(), active: new Set([101]), all: new Set([101]) }),
      });
      assert.match(why, /^timed out after 15 s: only 1 of 2 voters .* controllers 102 are not voters yet$/);
    });

    it("gives every caller the same result, and resets if the server restarts in the same pod", async () => {
      const { gate, why } = await enter({});
      assert.equal(await gate.enter(), why);
      assert.deepEqual(gate.state(), { id: 0, choosing: false, number: 0, stopping: true, passed: true, seen: [] });
      gate.observe(true);
      assert.equal(gate.state().passed, true, "it has not stopped yet");
      gate.observe(false);
      gate.observe(true);
      assert.deepEqual([gate.state().passed, gate.stopping], [false, false]);
    });

    it("keeps the only controller running until no broker fetches from it, for at most 15 s", async () => {
      const controller = { ...node, id: 100, broker: undefined, controller: address };
      const alone = {
        node: controller,
        members: () => Promise.resolve({ hosts: new Map(), active: new Set([100]), all: new Set<number>() }),
      };
      const silence = (ms: () => number) => () =>
        Promise.resolve({
          leader: 100,
          lag: new Map([[100, 0]]),
          replicas: [],
          endpoints: new Map(),
          observers: new Map([[0, ms()]]),
        });
      let asked = 0;
      const leaving = silence(() => (++asked > 4 ? 10_000 : 100));
      assert.equal((await enter({ ...alone, quorum: leaving })).seconds, 4);
      const busy = () => (++asked % 3 === 0 ? silence(() => 100)() : Promise.resolve(undefined));
      assert.equal((await enter({ ...alone, quorum: busy })).seconds, 15, "busy is not gone");
      assert.equal((await enter({ ...alone, quorum: () => Promise.resolve(undefined) })).seconds, 2);
      assert.equal((await enter({ ...alone, quorum: silence(() => 100) })).seconds, 15);
    });
  });
});
