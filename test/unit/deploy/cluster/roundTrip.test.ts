import { strict as assert } from "node:assert";
import type { V1PodSpec } from "@kubernetes/client-node";
import { addRoundTripToPod } from "../../../../deploy/cluster/roundTrip.ts";

describe("deploy: the records of a round trip", () => {
  for (const [what, found, expected] of [
    ["with the admin's credentials in place of the verify Job's", ["kafka-verify"], ["kafka-admin"]],
    ["without credentials if the stack has no authentication", [], []],
  ] as const) {
    it(`can be written to any topic, ${what}`, () => {
      const volumes = [{ name: "tmp" }, ...found.map((secretName) => ({ name: "login", secret: { secretName } }))];
      const written: unknown = { containers: [{ name: "verify", command: ["agent.mjs", "verify"] }], volumes };
      const pod = written as V1PodSpec;
      addRoundTripToPod(pod, "kafka", "user.events", 10);
      const secrets = (pod.volumes ?? []).flatMap(({ secret }) => secret?.secretName ?? []);
      assert.deepEqual(secrets, expected);
      const [container] = pod.containers;
      assert.equal(container?.command?.join(" "), "agent.mjs verify --round-trip user.events --records 10");
    });
  }
});
