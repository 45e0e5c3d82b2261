/** Tests the reconcile Job beside a broker that goes down, and its part in the Lease. */
import assert from "node:assert/strict";
import { NetworkError } from "@platformatic/kafka";
import { ROLLOUT_ACCOUNT } from "../../../../components/rollout/names.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { filterByKind } from "../../../../components/shared/objects.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { run, topic } from "../../../support/agent/reconcileRun.ts";
import { type FakeKafka, fakeKafka } from "../../../support/fakes/fakeKafka.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

/** @param isFenced whether the cluster stops listing broker 0 after its first refused connection */
function withCrashedBroker(isFenced: boolean): FakeKafka {
  const kafka = fakeKafka();
  let hasRefused = false;
  const call: KafkaClusterClient["call"] = async (target, name, ...args) => {
    if (typeof target === "object" && target.port === 9092) {
      hasRefused = true;
      throw new NetworkError("connection refused");
    }
    const answer = await kafka.cluster.call(target, name, ...args);
    if (name === "Metadata" && hasRefused && isFenced) (answer as { brokers: unknown[] }).brokers.shift();
    return answer;
  };
  return { ...kafka, cluster: { ...kafka.cluster, call } };
}

describe("the reconcile Job", () => {
  it("stops waiting for a crashed broker once the cluster no longer lists it", async () => {
    const brokerConfig = { "num.io.threads": "12", "log.retention.bytes": "1000000000" };
    const kafka = withCrashedBroker(true);
    const { code } = await run(kafka, [topic("orders")], { brokerConfig });
    assert.deepEqual([code, kafka.topics.has("orders"), kafka.brokerConfig.get("num.io.threads")], [0, true, "12"]);
  });

  it("keeps waiting for a listed broker that does not answer", async () => {
    const running = run(withCrashedBroker(false), [topic("orders")], { deadline: Date.now() + 200 });
    await assert.rejects(running, /leaders on broker 0.*connection refused/);
  });

  it("takes part in the Lease only if it may change replication factors, and the drift check never does", () => {
    const usesLease = (input: SettingsInput): boolean[] => {
      const objects = componentSpecsForSettings(uncheckedSettings(input)).filter(({ id }) => id === "topics");
      return [...filterByKind(objects, "Job"), ...filterByKind(objects, "CronJob")].map(({ body }) =>
        ["JOB_UID", ROLLOUT_ACCOUNT, "serviceAccountToken"].every((text) => JSON.stringify(body).includes(text)),
      );
    };
    const allowUnsafe = [{ rule: "replication-factor-changed", reason: "more replicas", until: "2099-01-01" }];
    assert.deepEqual(usesLease({}), [false, false]);
    assert.deepEqual(usesLease({ allowUnsafe }), [true, false]);
  });
});
