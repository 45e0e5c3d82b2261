/** Tests what the restart loop asks Kafka before a stop, and how it returns the leadership afterwards. */
import assert from "node:assert/strict";
import { UnsupportedApiError } from "@platformatic/kafka";
import { indexPartitionsByBroker } from "../../../../../components/rollout/job/restart/batch.ts";
import { returnLeadership } from "../../../../../components/rollout/job/restart/leadership.ts";
import {
  findBatchBlockers,
  findLaggingReplicas,
  findVoterBlockers,
  readControllerState,
} from "../../../../../components/rollout/job/restart/safety.ts";
import { NodeGroupTarget } from "../../../../../components/rollout/job/restart/target.ts";
import { LeaseLostError } from "../../../../../components/shared/runtime/lease.ts";
import { readClusterState } from "../../../../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../../../../kafka/client/connection.ts";
import { stopBroker, topicLayout } from "../../../../support/agent/replicaCommands.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";
import { changedSet, SimulatedNodes } from "../../../../support/fakes/restarts/simulatedNodes.ts";

const IDS = [0, 1, 2];

async function findBrokerBlockers(cluster: KafkaClusterClient, id: number, ids: readonly number[]): Promise<string[]> {
  const state = await readClusterState(cluster);
  const held = indexPartitionsByBroker(state.partitions).get(id) ?? [];
  const lagging = findLaggingReplicas(id, held, new Set(ids));
  return lagging.length > 0 ? lagging : findBatchBlockers(cluster, state, new Map([[id, held]]), new Set(ids));
}

describe("the check before a node stops", () => {
  it("demands that the other replicas of the broker's own partitions are in sync", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1], "single-0": [2] });
    Object.assign(fake.partitions.get("a-0") ?? {}, { isr: [0] });
    const blockers = await Promise.all(IDS.map((id) => findBrokerBlockers(fake.cluster, id, IDS)));
    assert.deepEqual(blockers, [["1 partition out of sync on broker 1: a-0"], [], []]);
  });

  it("demands that every other broker runs, even if it shares no partition", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1] });
    stopBroker(fake, 2);
    assert.deepEqual(await findBrokerBlockers(fake.cluster, 0, IDS), ["Kafka does not list broker 2 as running"]);
  });

  it("applies only min.insync.replicas to a partition with a replica on a removed broker", async () => {
    const fake = fakeBrokers(4, { "a-0": [0, 1, 3] });
    stopBroker(fake, 3);
    assert.deepEqual(await findBrokerBlockers(fake.cluster, 0, IDS), []);
    fake.minIsr = 2;
    assert.match((await findBrokerBlockers(fake.cluster, 0, IDS)).join(), /a-0 below min\.insync\.replicas/);
  });

  it("keeps a majority of caught-up voters, unless the quorum can never spare a voter", () => {
    const mayStop = (size: number, ...lagging: number[]) =>
      findVoterBlockers(0, { leader: 0, voters: [0, 1, 2, 3, 4].slice(0, size), lagging }).length === 0;
    assert.deepEqual([mayStop(1), mayStop(2), mayStop(3), mayStop(3, 0), mayStop(5, 1)], Array(5).fill(true));
    assert.deepEqual([mayStop(3, 1), mayStop(5, 1, 2)], [false, false]);
    assert.deepEqual(findVoterBlockers(7, { leader: 0, voters: IDS, lagging: [1] }), []);
  });

  it("finds the active controller with KRaft and with ZooKeeper", async () => {
    const fake = fakeBrokers(3, {});
    fake.lateVoters.add(102);
    assert.deepEqual(await readControllerState(fake.cluster), { leader: 100, voters: [100, 101, 102], lagging: [102] });
    fake.quorumLeader = -1;
    await assert.rejects(readControllerState(fake.cluster), /the quorum has no leader/);
    fake.before = (call) => {
      if (call === "DescribeQuorum") throw new UnsupportedApiError(call);
    };
    assert.deepEqual(await readControllerState(fake.cluster), { leader: 0, voters: [], lagging: [] });
  });
});

describe("the leadership of a restarted broker", () => {
  function restarted() {
    const fake = fakeBrokers(2, { ...topicLayout("a", 7, () => [0, 1]), "behind-0": [0, 1] });
    for (const partition of fake.partitions.values()) partition.leader = 1;
    Object.assign(fake.partitions.get("behind-0") ?? {}, { isr: [1] });
    return { fake, led: () => [...fake.partitions.values()].filter(({ leader }) => leader === 0).length };
  }

  it("returns in growing batches, for the partitions that the broker is in sync for", async () => {
    const { fake, led } = restarted();
    const before: number[] = [];
    fake.before = (call) => {
      if (call === "ElectLeaders") before.push(led());
    };
    await returnLeadership(fake.cluster, () => undefined);
    assert.deepEqual([...before, led()], [0, 1, 5, 7]);
  });

  it("returns first for the smallest partition", async () => {
    const { fake } = restarted();
    const partitions = [0, 1, 2, 3, 4, 5, 6].map((index) => ({
      partitionIndex: index,
      partitionSize: index === 4 ? 0n : 100n,
    }));
    const sizes = { results: [{ errorCode: 0, totalBytes: 1n, usableBytes: 1n, topics: [{ name: "a", partitions }] }] };
    const elected: unknown[] = [];
    const call = (target: never, name: string, ...args: never[]) => {
      if (name === "ElectLeaders") elected.push(args[0]);
      return name === "DescribeLogDirs"
        ? Promise.resolve(sizes)
        : fake.cluster.call(target, name as never, ...(args as never));
    };
    await returnLeadership({ ...fake.cluster, call } as KafkaClusterClient, () => undefined);
    assert.deepEqual(elected[0], [{ name: "a", partitions: [4] }]);
  });

  it("delays the next stop by a second", async () => {
    const nodes = new SimulatedNodes([changedSet("kafka", 2)]);
    const { fake } = restarted();
    const group = { role: nodes.role, sets: nodes.sets, startTimeout: 0 };
    const target = new NodeGroupTarget({ ...nodes.context(), cluster: fake.cluster }, group, () => Promise.resolve([]));
    const pods = await target.readPods();
    const candidates = pods.slice(0, 1);
    fake.partitions.delete("behind-0");
    await nodes.withClock(async () => {
      await target.afterReturn();
      assert.deepEqual(await target.choose(candidates, pods), { waiting: [] });
      nodes.advance(1);
      assert.deepEqual(await target.choose(candidates, pods), { batch: candidates });
    });
  });

  it("does not end the restart if the election fails, unless the Lease is lost", async () => {
    const lines: string[] = [];
    const failWith = (error: Error) => {
      const { fake } = restarted();
      fake.before = (call) => {
        if (call === "ElectLeaders") throw error;
      };
      return returnLeadership(fake.cluster, (line) => lines.push(line));
    };
    await failWith(new Error("denied"));
    assert.deepEqual(lines, ["The brokers do not lead all of their partitions yet: denied"]);
    await assert.rejects(failWith(new LeaseLostError("lost")), LeaseLostError);
  });
});
