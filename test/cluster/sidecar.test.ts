/**
 * Tests the sidecar's requests and its stop gate against two real brokers on loopback, one of which stops and starts.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type LocalBrokers, startLocalBrokers } from "../../bench/brokers.ts";
import { ensureKafkaHome } from "../../bench/tools.ts";
import {
  createSidecarClusterReader,
  type SidecarClusterReader,
} from "../../components/brokers/job/sidecar/clusterView.ts";
import { createSafeShutdownGate, type SafeShutdownGate } from "../../components/brokers/job/sidecar/gate.ts";
import { parseLocalKafkaNode } from "../../components/brokers/job/sidecar/node.ts";
import {
  brokerMetadataRequest,
  listAddingReplicasRequest,
  minIsrRequest,
  type SidecarRequest,
} from "../../components/brokers/job/sidecar/protocol/requests.ts";
import {
  encodeCompactArray,
  encodeCompactString,
  encodeInt32,
  NO_TAGGED_FIELDS,
} from "../../components/brokers/job/sidecar/protocol/wire.ts";
import { findUnreadyReasons } from "../../components/brokers/job/sidecar/readiness.ts";
import type { SidecarPeerState } from "../../components/brokers/job/sidecar/rules.ts";
import { sendSidecarRequest } from "../../components/brokers/job/sidecar/sendRequest.ts";
import { markLeavingBrokers, uncordonBrokers } from "../../components/rollout/job/reassign/cordon.ts";
import { readClusterState } from "../../kafka/admin/clusterState.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { pollUntil } from "../support/cluster/kube.ts";

/** Builds a request that reassigns partition 0 of a topic to these replicas. */
function reassign(topic: string, replicas: readonly number[]): SidecarRequest<void> {
  const partition = Buffer.concat([encodeInt32(0), encodeCompactArray(replicas.map(encodeInt32)), NO_TAGGED_FIELDS]);
  const topics = encodeCompactArray([
    Buffer.concat([encodeCompactString(topic), encodeCompactArray([partition]), NO_TAGGED_FIELDS]),
  ]);
  const body = Buffer.concat([encodeInt32(5_000), topics, NO_TAGGED_FIELDS]);
  return { name: "AlterPartitionReassignments", key: 45, version: 0, body, parse: () => undefined };
}

describe("the sidecar with real brokers", function () {
  this.timeout(120_000);
  let folder: string;
  let brokers: LocalBrokers;
  let outlooks: readonly SidecarClusterReader[];
  let gates: readonly SafeShutdownGate[];
  const said: string[] = [];

  const clusterView = (id: number): SidecarClusterReader => {
    const file = join(folder, "brokers", String(id), "server.properties");
    const own = createSidecarClusterReader(parseLocalKafkaNode(file, readFileSync(file, "utf8")));
    // The two sidecars cannot listen on the same port of one host, so they query each other within this process.
    const peers = async (hosts: ReadonlyMap<number, string>) => {
      const states = [...hosts.keys()].map(async (peer): Promise<[number, SidecarPeerState] | undefined> => {
        const [gate, there] = [gates[peer], outlooks[peer]];
        return gate && there ? [peer, { ...gate.state(), serving: await there.serving() }] : undefined;
      });
      return new Map((await Promise.all(states)).filter((state) => state !== undefined));
    };
    return { ...own, peers };
  };
  const arm = (budget = 60_000) => {
    said.length = 0;
    gates = outlooks.map((one) => createSafeShutdownGate(one, { budget, log: (line) => said.push(line) }));
  };
  const at = (id: number): SidecarClusterReader => outlooks[id] as SidecarClusterReader;
  const enter = (id: number) => (gates[id] as SafeShutdownGate).enter();
  const own = (id: number) => at(id).node.broker ?? { host: "", port: 0 };
  const kill = async () => {
    const child = brokers.processes[1];
    if (!child) return;
    const gone = once(child, "exit");
    child.kill("SIGKILL");
    await gone;
    await pollUntil("the other broker is out of the ISR", 30, async () => {
      const { held } = await at(0).metadata();
      return held.every(({ isr }) => !isr.includes(1));
    });
  };

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "sidecar-"));
    const libs = join(await ensureKafkaHome(join(folder, "kafka"), console.log), "libs");
    brokers = await startLocalBrokers({
      folder: join(folder, "brokers"),
      libs,
      count: 2,
      heap: "256m",
      properties: { "broker.session.timeout.ms": "3000", "broker.heartbeat.interval.ms": "500" },
    });
    outlooks = [0, 1].map(clusterView);
    arm();
    const cluster = createKafkaClusterClient({ brokers: brokers.addresses, security: { protocol: "PLAINTEXT" } });
    const topic = (name: string, replicas: number[]) => ({
      name,
      numPartitions: -1,
      replicationFactor: -1,
      assignments: [{ partitionIndex: 0, brokerIds: replicas }],
      configs: [{ name: "min.insync.replicas", value: "1" }],
    });
    await pollUntil("both brokers are there", 30, async () => (await at(0).metadata()).brokers.size === 2);
    await cluster.call("any", "CreateTopics", [topic("two", [0, 1]), topic("one", [0])], 10_000, false);
    await cluster.close();
  });
  after(async () => {
    await brokers.stop();
    rmSync(folder, { recursive: true });
  });

  it("R-BRK-22 reports the brokers and the controller as ready, based on each node's own metadata", async () => {
    await pollUntil(
      "both are ready",
      30,
      async () =>
        (await Promise.all(outlooks.map((clusterView) => findUnreadyReasons(clusterView)))).flat().length === 0,
    );
    const { brokers: known, held } = await sendSidecarRequest(own(1), brokerMetadataRequest(1));
    assert.deepEqual([...known.keys()].sort(), [0, 1]);
    assert.deepEqual(held, [{ topic: "two", partition: 0, leader: 0, replicas: [0, 1], isr: [0, 1] }]);
    assert.deepEqual([...(await sendSidecarRequest(own(0), minIsrRequest(["two", "gone"])))], [["two", 1]]);
    const quorum = await at(1).quorum();
    assert.deepEqual([quorum?.leader, [...(quorum?.lag ?? [])]], [0, [[0, 0]]]);
    assert.ok((quorum?.observers.get(1) ?? 99_999) < 3_000, "the other broker fetches");
    assert.deepEqual([...(await at(1).countedOn(known))].sort(), [
      [0, true],
      [1, true],
    ]);
  });

  it("R-BRK-28 lets a broker stop while the other broker is in sync, and delays neither if both are stopping", async () => {
    arm();
    assert.equal(await enter(1), "this node may stop");
    arm();
    assert.deepEqual(await Promise.all([enter(0), enter(1)]), ["all nodes are stopping", "all nodes are stopping"]);
  });

  it("delays the stop of a broker with a single replica while a scale-down has marked that broker", async () => {
    const cluster = createKafkaClusterClient({ brokers: brokers.addresses, security: { protocol: "PLAINTEXT" } });
    const leaving = (await readClusterState(cluster)).brokers.filter(({ id }) => id === 0);
    const stopWhenMarkIs = async (isMarked: boolean) => {
      await pollUntil("the broker has the config", 10, async () => (await at(0).isLeaving?.()) === isMarked);
      arm(1_000);
      return enter(0);
    };
    try {
      await markLeavingBrokers(cluster, leaving);
      assert.match(await stopWhenMarkIs(true), /^timed out .* has the only replica of one-0/);
      await uncordonBrokers(cluster, leaving);
      assert.doesNotMatch(await stopWhenMarkIs(false), /only replica/);
    } finally {
      await cluster.close();
    }
  });

  it("stays ready when the other broker dies, but delays its own broker's shutdown until the timeout", async () => {
    await kill();
    assert.deepEqual(await findUnreadyReasons(at(0)), []);
    await assert.rejects(findUnreadyReasons(at(1)), /ECONNREFUSED/);
    const others = new Map([0, 1].map((id) => [id, own(id)]));
    assert.deepEqual([...(await at(1).countedOn(others))], [[0, false]], "it is fenced");
    const { all, active, hosts } = await at(0).members();
    assert.deepEqual([[...all], [...active], [...hosts]], [[1], [0], [[1, "127.0.0.1"]]], "it may be on its way back");
    arm(3_000);
    assert.match(await enter(0), /^timed out after 3 s: stopping would take two-0 below min\.insync\.replicas$/);
  });

  it("lists the replicas that a reassignment is still adding to a broker", async () => {
    await sendSidecarRequest(own(0), reassign("one", [0, 1]));
    await pollUntil("the reassignment waits for the dead broker", 20, async () =>
      (await sendSidecarRequest(own(0), listAddingReplicasRequest(1))).has("one-0"),
    );
    assert.deepEqual([...(await sendSidecarRequest(own(0), listAddingReplicasRequest(0)))], []);
  });

  it("R-BRK-28 lets a broker stop as soon as the other one is back in sync", async () => {
    arm();
    const stop = enter(0);
    await pollUntil("the stop waits", 10, () => Promise.resolve(said.length > 0));
    await brokers.start(1);
    assert.equal(await stop, "this node may stop");
    const { held } = await at(0).metadata();
    assert.ok(held.find(({ topic }) => topic === "two")?.isr.includes(1));
    await pollUntil("the returned broker is ready", 30, async () => (await findUnreadyReasons(at(1))).length === 0);
  });
});
