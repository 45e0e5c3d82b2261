import assert from "node:assert/strict";
import { KafkaVerify, type KafkaVerifyArgs } from "../../../compat/classes/verify.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import { verifyCommand } from "../../../components/verify/job/index.ts";
import { parseVerifySpec } from "../../../components/verify/spec.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { testAgentRuntime, testIdentity } from "../../support/mocks/fixtures.ts";
import { inputAt, runWithMocks } from "../../support/mocks/world.ts";

const make = (change: Partial<KafkaVerifyArgs> = {}) =>
  runWithMocks(
    () =>
      new KafkaVerify("verify", {
        namespace: "kafka",
        labels: platformLabels("kafka-agent", testIdentity),
        name: "kafka-verify",
        spec: {
          mode: "kraft",
          brokers: 1,
          controllers: [0],
          services: [{ name: "kafka", host: "kafka.kafka.svc.cluster.local", port: 9092 }],
          criticalTopics: [],
          roundTripTopic: "_verify",
        },
        topicFiles: ["kafka-topics-init"],
        subject: { replicas: 1 },
        brokers: "kafka-0:9092",
        agent: testAgentRuntime,
        ...change,
      }),
  );
const jobName = async (change?: Partial<KafkaVerifyArgs>) => inputAt((await make(change)).one("Job"), "metadata.name");

describe("KafkaVerify", () => {
  it("runs the agent's verify command with the spec and the declared topics", async () => {
    const { inventory, one } = await make();
    assert.deepEqual(inventory(), ["ConfigMap verify-spec", "Job verify-check", "KafkaVerify verify"]);
    const [container] = inputAt(one("Job"), "spec.template.spec.containers") as [{ command: string[] }];
    assert.deepEqual(readCommandInput(verifyCommand, one("Job")), {
      spec: "/etc/kafka-platform/verify/spec.json",
      topics: "/etc/kafka-platform/topics",
      roundTrip: "_verify",
    });
    assert.deepEqual(container.command.slice(4), ["--timeout", "150000ms"]);
    const spec = parseVerifySpec("spec.json", String(inputAt(one("ConfigMap"), "data[spec.json]")));
    assert.deepEqual(spec.controllers, [0]);
  });

  it("runs again only if the verified settings or the brokers change", async () => {
    const before = await jobName();
    assert.match(String(before), /^kafka-verify-[0-9a-f]{8}$/);
    assert.equal(await jobName(), before);
    assert.notEqual(await jobName({ subject: { replicas: 3 } }), before);
    assert.notEqual(await jobName({ brokers: "kafka-0:9092,kafka-1:9092" }), before);
  });
});
