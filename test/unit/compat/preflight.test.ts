/** Tests the released parameters of the preflight, of its health check and of the builders of its Jobs. */
import assert from "node:assert/strict";
import { UnsupportedApiError } from "@platformatic/kafka";
import { legacyCheckClusterHealth, legacyRunPreflight } from "../../../compat/adapters/preflightChecks.ts";
import { legacyPreflightObjects, legacySettleObjects } from "../../../compat/adapters/rolloutJobs.ts";
import { rebalanceOptions } from "../../../components/rollout/rebalanceOptions.ts";
import { AGENT_EXIT_CODES } from "../../../components/shared/runtime/exit.ts";
import { createReporter } from "../../../components/shared/runtime/reporter.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { testAgentRuntime, testCluster } from "../../support/mocks/fixtures.ts";
import { uncheckedSettings } from "../../support/settings/changes.ts";

/** Returns a client of three brokers on ZooKeeper with one partition, of which one broker is down. */
function clusterWithout(down: number): KafkaClusterClient {
  const up = [0, 1, 2].filter((id) => id !== down);
  const partitions = [{ partitionIndex: 0, leaderId: up[0], replicaNodes: [0, 1, 2], isrNodes: up }];
  const answers: Readonly<Record<string, object>> = {
    ListPartitionReassignments: { errorCode: 0, topics: [] },
    Metadata: { controllerId: up[0], brokers: up.map((nodeId) => ({ nodeId })), topics: [{ name: "a", partitions }] },
    DescribeConfigs: { results: [{ errorCode: 0, resourceName: "a", configs: [{ value: "2" }] }] },
  };
  const call = (_target: unknown, name: string) =>
    name in answers ? Promise.resolve(answers[name]) : Promise.reject(new UnsupportedApiError(name));
  return { call, close: () => Promise.resolve() } as unknown as KafkaClusterClient;
}

describe("the released healthOf", () => {
  const check = async (down: number, lastBrokerIds?: number[], repaired?: number[]) => {
    const health = await legacyCheckClusterHealth(clusterWithout(down), { replicas: 3, lastBrokerIds }, repaired);
    return [health.problems.length, health.away, health.missing];
  };

  it("excuses only the last broker by default", async () => {
    assert.deepEqual(await check(2), [0, [], 1]);
    assert.deepEqual(await check(0), [1, [0], 1]);
  });

  it("excuses the brokers that the caller restarts first or repairs", async () => {
    assert.deepEqual(await check(0, [0]), [0, [], 1]);
    assert.deepEqual(await check(2, [0]), [1, [2], 1]);
    assert.deepEqual(await check(1, undefined, [1]), [0, [], 1]);
  });
});

describe("the released preflight", () => {
  it("refuses the images that the caller's node checks report", async () => {
    let text = "";
    const stream = { write: (line: string) => (text += line) };
    const options = {
      replicas: 3,
      brokers: [],
      discovery: null,
      leaving: null,
      former: null,
      phase: null,
      reads: null,
      members: [],
      voters: [],
      clusterId: null,
      checks: true,
      wait: 0,
      grace: 0,
      throttle: null,
      deadline: 0,
      nodeChecks: { imageProblems: () => Promise.resolve(["the image is missing"]) },
    };
    const code = await legacyRunPreflight(
      clusterWithout(2),
      options,
      createReporter(false, { out: stream, err: stream }),
    );
    assert.equal(code, AGENT_EXIT_CODES.refused);
    assert.match(text, /^x the image is missing$/m);
  });
});

describe("the released preflightObjects and settleObjects", () => {
  it("ignore the index that they get as array callbacks, and use neither the shared account nor the Lease", () => {
    const container = { name: "kafka", image: "kafka:1", resources: {} };
    const args = {
      ...{ labels: {}, name: "job", roll: "", agent: testAgentRuntime, cluster: testCluster(), checks: true },
      ...{ replicas: 3, brokers: "kafka-0:9092", rebalance: rebalanceOptions(uncheckedSettings({})) },
      sets: [{ name: "kafka", replicas: 3, votes: true, template: { spec: { containers: [container] } } }],
    };
    const objects = [...[args, args].flatMap(legacyPreflightObjects), ...[args, args].flatMap(legacySettleObjects)];
    assert.match(JSON.stringify(objects), /kafka:1/);
    assert.doesNotMatch(JSON.stringify(objects), /kafka-rollout|JOB_UID/);
  });
});
