/**
 * Tests adding and removing voters, against an in-memory quorum that accepts one change at a time and can lose
 * responses.
 */
import assert from "node:assert/strict";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { addQuorumVoters, type DesiredVoters, removeQuorumVoters } from "../../../../kafka/client/voters.ts";

interface Member {
  readonly id: number;
  readonly directory: string;
  /** Milliseconds behind the leader. */
  lag: number;
}

class FakeQuorum {
  voters: Member[];
  observers: Member[];
  leader: number;
  readonly calls: string[] = [];
  /** The number of responses that are lost although the change is applied. */
  lost = 0;
  /** The error code with which every change is rejected. */
  refusal = 0;

  constructor(voters: number[], observers: number[] = []) {
    const member = (id: number): Member => ({ id, directory: `directory-${id}`, lag: 0 });
    this.voters = voters.map(member);
    this.observers = observers.map(member);
    this.leader = voters[0] ?? -1;
  }

  readonly cluster: KafkaClusterClient = {
    call: ((_target: unknown, name: string, replica: Member) =>
      Promise.resolve(this.#answer(name, replica))) as KafkaClusterClient["call"],
    close: () => Promise.resolve(),
  };

  #answer(name: string, replica: Member): unknown {
    const now = 1_000_000;
    const described = ({ id, directory, lag }: Member) => ({
      replicaId: id,
      replicaDirectoryId: directory,
      lastFetchTimestamp: BigInt(now - lag),
      lastCaughtUpTimestamp: BigInt(now - lag),
    });
    if (name === "DescribeQuorum") {
      const partition = {
        leaderId: this.leader,
        currentVoters: this.voters.map(described),
        observers: this.observers.map(described),
      };
      return { errorCode: 0, errorMessage: null, topics: [{ partitions: [partition] }] };
    }
    this.calls.push(`${name} ${replica.id} ${replica.directory}`);
    if (this.refusal !== 0) return { errorCode: this.refusal, errorMessage: null };
    const found = this.voters.find(({ id }) => id === replica.id);
    if (name === "AddRaftVoter") {
      if (found) return { errorCode: 126, errorMessage: null };
      this.voters.push({ ...replica, lag: 0 });
    } else {
      if (!found) return { errorCode: 127, errorMessage: null };
      this.voters = this.voters.filter((one) => one !== found);
      if (replica.id === this.leader) this.leader = this.voters[0]?.id ?? -1;
    }
    this.lost -= 1;
    return this.lost >= 0 ? { errorCode: 7, errorMessage: null } : { errorCode: 0, errorMessage: null };
  }
}

const wanted = (...ids: number[]): DesiredVoters =>
  new Map(ids.map((id) => [id, [{ name: "CONTROLLER", host: `kafka-controller-${id - 100}`, port: 9093 }]]));
const retry = (ms = 10_000) => ({ deadline: Date.now() + ms, say: () => undefined });
const idsOf = (fake: FakeQuorum) => fake.voters.map(({ id }) => id);

describe("voters of a dynamic quorum", () => {
  it("are added with their directory ids once all of them have caught up", async () => {
    const fake = new FakeQuorum([100], [0, 101, 102]);
    assert.deepEqual(await addQuorumVoters(fake.cluster, wanted(100, 101, 102), retry()), [101, 102]);
    assert.deepEqual(fake.calls, ["AddRaftVoter 101 directory-101", "AddRaftVoter 102 directory-102"]);
    assert.deepEqual(await addQuorumVoters(fake.cluster, wanted(100, 101, 102), retry()), []);
  });

  it("are not added while another new voter still lags, because a quorum of two needs both", async () => {
    const fake = new FakeQuorum([100], [101, 102]);
    for (const one of fake.observers) one.lag = one.id === 102 ? 60_000 : 0;
    await assert.rejects(addQuorumVoters(fake.cluster, wanted(100, 101, 102), retry(500)), /102 has not copied/);
    assert.deepEqual(fake.calls, []);
    fake.observers = [];
    await assert.rejects(addQuorumVoters(fake.cluster, wanted(100, 101), retry(500)), /101 has not started fetching/);
  });

  it("are added and removed once, even if responses are lost", async () => {
    const fake = new FakeQuorum([100], [101, 102]);
    fake.lost = 1;
    await addQuorumVoters(fake.cluster, wanted(100, 101, 102), retry());
    assert.deepEqual(idsOf(fake), [100, 101, 102]);
    fake.lost = 1;
    await removeQuorumVoters(fake.cluster, { stay: [100] }, retry());
    assert.deepEqual(idsOf(fake), [100]);
  });

  it("are not retried if adding or removing them fails with a permanent error", async () => {
    const fake = new FakeQuorum([100, 101], [102]);
    fake.refusal = 31;
    await assert.rejects(
      addQuorumVoters(fake.cluster, wanted(102), retry()),
      /^Error: adding controller 102: CLUSTER_AUTH/,
    );
    await assert.rejects(
      removeQuorumVoters(fake.cluster, { stay: [100] }, retry()),
      /removing controller 101: CLUSTER_AUTH/,
    );
    assert.equal(fake.calls.length, 2);
  });

  it("are removed with the leader last", async () => {
    const fake = new FakeQuorum([104, 100, 101, 102, 103]);
    assert.deepEqual(await removeQuorumVoters(fake.cluster, { stay: [100, 101, 102] }, retry()), [103, 104]);
    assert.deepEqual(idsOf(fake), [100, 101, 102]);
  });

  it("are not removed if too few of the remaining voters are caught up", async () => {
    const fake = new FakeQuorum([103, 100, 101, 102, 104]);
    for (const one of fake.voters) one.lag = one.id === 100 || one.id === 101 ? 60_000 : 0;
    await assert.rejects(
      removeQuorumVoters(fake.cluster, { stay: [100, 101, 102] }, retry(500)),
      /voters would be caught up/,
    );
    assert.deepEqual(fake.calls, []);
  });
});
