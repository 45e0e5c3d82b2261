/** Checks what a cluster learns about a stack that is refused there. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { SettingsInput } from "../../../components/schema.ts";
import { Http2ApiServer } from "../../support/fakes/http2ApiServer.ts";
import { runWithMocks } from "../../support/mocks/world.ts";
import { createTestCa } from "../../support/security/certificates.ts";

describe("a cluster that runs another stack's Kafka", () => {
  it("receives neither the stack's workloads nor the names of its users", async () => {
    const { kafkaPlatform } = await import("../../../index.ts");
    const api = await new Http2ApiServer(createTestCa("cluster")).start();
    api.answer = ({ line }) => (line.includes("/secrets/") ? [404, {}] : [200, { items: [] }]);
    const stack: SettingsInput = {
      environment: "dev",
      kubernetes: { kubeconfig: api.kubeconfig() },
      security: { mode: "scram" },
      clients: { namespaces: { shop: {} } },
      users: { items: { orders: { namespaces: ["shop"] } } },
    };
    // The delay gives any concurrent check the time to send its requests.
    const findBrokers = () => sleep(1_500, [{ name: "kafka", uid: "other" }]);
    try {
      const preview = runWithMocks(() => kafkaPlatform(stack, undefined, undefined, findBrokers), { preview: true });
      await assert.rejects(preview, /platform-runs-already/);
    } finally {
      api.stop();
    }
    assert.ok(api.requests.length > 0);
    assert.deepEqual(
      api.requests.map(({ line }) => line).filter((line) => /dryRun|orders/.test(line)),
      [],
    );
  });
});
