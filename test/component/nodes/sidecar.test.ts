import assert from "node:assert/strict";
import { KafkaSidecar } from "../../../compat/classes/brokers.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import { testIdentity } from "../../support/mocks/fixtures.ts";
import { expectPlain, inputAt, runWithMocks } from "../../support/mocks/world.ts";

const make = (code = "console.log(1)") =>
  runWithMocks(
    () =>
      new KafkaSidecar("sidecar", {
        namespace: "kafka",
        labels: platformLabels("kafka", testIdentity),
        name: "kafka-sidecar",
        code,
      }),
  );

describe("KafkaSidecar", () => {
  it("stores the program in a mutable ConfigMap with a fixed name, so that a new program rolls no pod", async () => {
    const [old, next] = [await make(), await make("console.log(2)")];
    assert.deepEqual(old.inventory(), ["ConfigMap sidecar-program", "KafkaSidecar sidecar"]);
    for (const { one } of [old, next]) {
      assert.equal(inputAt(one("ConfigMap"), "metadata.name"), "kafka-sidecar");
      assert.equal(inputAt(one("ConfigMap"), "immutable"), undefined);
      expectPlain(one("ConfigMap"));
    }
    assert.deepEqual(inputAt(next.one("ConfigMap"), "data"), { "sidecar.mjs": "console.log(2)" });
  });
});
