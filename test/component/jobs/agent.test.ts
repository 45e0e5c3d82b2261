import assert from "node:assert/strict";
import { KafkaAgent } from "../../../compat/classes/agent.ts";
import { shortDigest } from "../../../components/shared/digest.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import { testIdentity, testResources, testScheduling } from "../../support/mocks/fixtures.ts";
import { expectPlain, inputAt, runWithMocks } from "../../support/mocks/world.ts";

const make = (digest = "0123456789abcdef") =>
  runWithMocks(
    () =>
      new KafkaAgent("agent", {
        namespace: "kafka",
        labels: platformLabels("kafka-agent", testIdentity),
        code: "console.log(1)",
        digest,
        image: "docker.io/library/node:24.21.0-bookworm-slim",
        resources: testResources,
        nodes: testScheduling,
      }),
  );

describe("KafkaAgent", () => {
  it("stores the program in an immutable ConfigMap that is named after its digest", async () => {
    const { one, inventory, result } = await make();
    assert.deepEqual(inventory(), [
      "ConfigMap agent-bundle-01234567",
      "KafkaAgent agent",
      "ServiceAccount agent-account",
    ]);
    const bundle = one("ConfigMap");
    assert.equal(inputAt(bundle, "metadata.name"), "kafka-agent-01234567");
    assert.equal(inputAt(bundle, "immutable"), true);
    assert.deepEqual(inputAt(bundle, "data"), { "agent.mjs": "console.log(1)" });
    assert.equal(result.runtime.configMap, "kafka-agent-01234567");
    expectPlain(bundle);
  });

  it("registers a new ConfigMap for a changed program, so that CronJobs can run the old one until the deployment ends", async () => {
    const [former, next] = [(await make()).one("ConfigMap"), (await make("ffffffffffff")).one("ConfigMap")];
    assert.equal(inputAt(next, "metadata.name"), "kafka-agent-ffffffff");
    assert.notEqual(next.urn, former.urn);
  });

  it("uses a ServiceAccount that does not automount an API token", async () => {
    assert.equal(inputAt((await make()).one("ServiceAccount"), "automountServiceAccountToken"), false);
  });
});

describe("shortDigest", () => {
  it("depends on content, not on the order of keys", () => {
    assert.equal(shortDigest({ a: 1, b: { c: 2, d: 3 } }), shortDigest({ b: { d: 3, c: 2 }, a: 1 }));
    assert.notEqual(shortDigest({ a: 1 }), shortDigest({ a: 2 }));
    assert.notEqual(shortDigest([1, 2]), shortDigest([2, 1]));
    assert.match(shortDigest({}), /^[0-9a-f]{8}$/);
  });
});
