import assert from "node:assert/strict";
import { voterPodNames } from "../../../../components/brokers/votingPods.ts";
import { MIGRATION_PHASES } from "../../../../kafka/coordination.ts";
import { quorumBootstrapServers } from "../../../../kafka/quorum.ts";
import { DEDICATED, INPUT } from "../../../support/nodes/serverInput.ts";

const THREE = (name: string) => [0, 1, 2].map((ordinal) => `${name}-${ordinal}`);

describe("pods that vote", () => {
  it("are combined nodes or dedicated controllers on KRaft", () => {
    assert.deepEqual(voterPodNames(INPUT), THREE("kafka"));
    assert.deepEqual(voterPodNames(DEDICATED), THREE("kafka-controller"));
  });

  it("are the ZooKeeper members, and also the controllers from the dual-write phase on", () => {
    const at = (phase: (typeof MIGRATION_PHASES)[number]) =>
      voterPodNames({ ...DEDICATED, coordination: { mode: "zookeeper", phase } });
    const both = [...THREE("zookeeper"), ...THREE("kafka-controller")];
    const keeping: readonly string[] = ["dual-write", "brokers-kraft", "kraft"];
    for (const phase of MIGRATION_PHASES)
      assert.deepEqual(at(phase), keeping.includes(phase) ? both : THREE("zookeeper"), phase);
  });
});

describe("the quorum's bootstrap servers", () => {
  const listed = (version: string, replicas: number) => {
    const input = {
      ...DEDICATED,
      kafka: { ...DEDICATED.kafka, version },
      controllers: { ...DEDICATED.controllers, replicas },
    };
    return quorumBootstrapServers(input)
      .split(",")
      .map((address) => address.split(".")[0]);
  };

  it("are always the first three controllers, except that Kafka 4.1 gets all voters of a larger quorum", () => {
    for (const replicas of [1, 3, 5]) assert.deepEqual(listed("4.2.2", replicas), THREE("kafka-controller"));
    assert.deepEqual(listed("4.1.2", 1), THREE("kafka-controller"));
    assert.deepEqual(listed("4.1.2", 5), [...THREE("kafka-controller"), "kafka-controller-3", "kafka-controller-4"]);
  });
});
