/**
 * Checks on a real API server that the preview refuses a second platform whose stack declares objects that belong to
 * the first platform.
 */
import assert from "node:assert/strict";
import type { V1ConfigMap, V1Namespace, V1Service } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { platformPodSelector } from "../../components/shared/labels.ts";
import { StackUnderTest } from "../support/engine/stackUnderTest.ts";

describe("a client namespace that another platform has created", function () {
  this.timeout(300_000);
  const clients = "test-owners-shop";
  const settings = (create: boolean, client = "kafka-client"): SettingsInput => ({
    names: { client },
    clients: { namespaces: { [clients]: { create } } },
  });
  let stack: StackUnderTest;

  before(async () => {
    stack = await StackUnderTest.open("owners");
    const labels = platformPodSelector({ app: "kafka" });
    const namespace: unknown = { metadata: { name: clients, labels } };
    await stack.core.createNamespace({ body: namespace as V1Namespace });
    const data = { KAFKA_BOOTSTRAP_SERVERS: "kafka.first.svc.cluster.local:9092" };
    const map: unknown = { metadata: { name: "kafka-client", labels }, data };
    await stack.core.createNamespacedConfigMap({ namespace: clients, body: map as V1ConfigMap });
  });
  after(async () => {
    await stack.core.deleteNamespace({ name: clients });
    await stack.remove();
  });

  it("cannot be adopted or have its ConfigMap overwritten, but can be shared with different object names", async () => {
    await assert.rejects(stack.preview(settings(true)), (error: Error) => {
      assert.match(error.message, /-owners-shop\.create.*\n +Found: .*of the platform in namespace first/);
      assert.match(error.message, /names\.client.*\n +Found: +a ConfigMap kafka-client in \S+-owners-shop/);
      return true;
    });
    const { changes } = await stack.preview(settings(false, "kafka-second"));
    assert.ok((changes["create"] ?? 0) > 10);
  });

  it("cannot be the platform's namespace if it contains an unrelated Service with a conflicting name", async () => {
    const service: unknown = { metadata: { name: "kafka" }, spec: { ports: [{ port: 9092 }] } };
    await stack.core.createNamespacedService({ namespace: clients, body: service as V1Service });
    await assert.rejects(stack.preview({ namespace: { name: clients, create: false } }), /Found: +a Service kafka in/);
  });
});
