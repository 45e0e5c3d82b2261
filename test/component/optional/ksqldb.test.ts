import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { expandVolumesCommand } from "../../../components/rollout/job/index.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { planChanges } from "../../../stacks/plan/changes.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { buildChangeOutputs } from "../../../stacks/state/write.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

function make(input: SettingsInput) {
  const { settings } = loadTestSettings(input);
  return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
}
const ksqldb = { enabled: true };

describe("KafkaKsqldb", () => {
  it("R-KSQ-01 R-KSQ-02 runs one ksqlDB 0.29 server on port 8088 that connects to the brokers", async () => {
    const { one, outputs } = await make({ ksqldb });
    const servers = one("StatefulSet", "ksqldb-servers");
    assert.equal(inputAt(servers, "spec.replicas"), 1);
    const [container] = inputAt(servers, "spec.template.spec.containers") as { image: string }[];
    assert.equal(container?.image, "docker.io/confluentinc/ksqldb-server:0.29.0");
    assert.equal(outputs["ksqldb"], "http://ksqldb.kafka.svc.cluster.local:8088");
    const properties = String(inputAt(one("ConfigMap", "ksqldb-config"), "data[server.properties]"));
    assert.match(properties, /^bootstrap\.servers=kafka-0\.kafka-headless\.kafka\.svc\.cluster\.local:9092,/m);
    assert.match(properties, /^ksql\.streams\.processing\.guarantee=exactly_once_v2$/m);
  });

  it("runs the default image on amd64, unless the stack has another image or selects an architecture", async () => {
    const selectorOf = async (nodeSelector: Record<string, string>, own: { image?: string } = {}) => {
      const { one } = await make({ ksqldb: { ...ksqldb, ...own }, scheduling: { nodeSelector } });
      return inputAt(one("StatefulSet", "ksqldb-servers"), "spec.template.spec.nodeSelector");
    };
    assert.deepEqual(await selectorOf({ pool: "kafka" }), { pool: "kafka", "kubernetes.io/arch": "amd64" });
    assert.deepEqual(await selectorOf({ pool: "kafka" }, { image: "example.test/ksqldb:1" }), { pool: "kafka" });
    for (const label of ["kubernetes.io/arch", "beta.kubernetes.io/arch"])
      assert.deepEqual(await selectorOf({ [label]: "arm64" }), { [label]: "arm64" });
  });

  it("announces the restart of servers that ran without that selector, and only once", async () => {
    const { settings } = loadTestSettings({ ksqldb });
    const previous = { applied: flattenAppliedSettings(settings) };
    const planFor = async (spec: object) => {
      const plan = { ...planChanges(previous, settings, { rolledOut: { ksqldb: { spec } } }), volumes: [] };
      const { outputs } = await runWithMocks(() => buildChangeOutputs(previous, settings, plan, pulumi.output(true)));
      return outputs["restartPlan"];
    };
    assert.deepEqual(await planFor({}), [
      "ksqldb: its servers restart, one at a time, because of",
      '  their node selector: {} → {"kubernetes.io/arch":"amd64"}',
    ]);
    assert.equal(await planFor({ nodeSelector: { "kubernetes.io/arch": "amd64" } }), undefined);
  });

  it("replicates its command topic three times, and keeps the state of queries on a retained volume", async () => {
    const { one } = await make({ ksqldb });
    const topics = inputAt(one("ConfigMap", "topics-files"), "data") as Record<string, string>;
    const command = topics["_confluent-ksql-ksql__command_topic"] ?? "";
    for (const line of [/^partitions=1$/m, /^replication\.factor=3$/m, /^retention\.ms=-1$/m]) {
      assert.match(command, line);
    }
    const properties = String(inputAt(one("ConfigMap", "ksqldb-config"), "data[server.properties]"));
    for (const key of ["ksql.internal.topic.replicas", "ksql.streams.replication.factor"]) {
      assert.ok(properties.includes(`\n${key}=3\n`), key);
    }
    const servers = one("StatefulSet", "ksqldb-servers");
    assert.equal(inputAt(servers, "spec.persistentVolumeClaimRetentionPolicy.whenDeleted"), "Retain");
    assert.equal(inputAt(servers, "spec.volumeClaimTemplates.0.spec.resources.requests.storage"), "10Gi");
    const { claims } = readCommandInput(expandVolumesCommand, one("Job", "ksqldb-volumes-grow"));
    assert.deepEqual(claims[0], { name: "data-ksqldb-0", size: "10Gi", template: ["ksqldb", "data"] });
  });

  it("raises max.request.size to fit the topics' largest records", async () => {
    const alerts = { config: { "max.message.bytes": 5242880 } };
    const { one } = await make({ ksqldb, topics: { items: { alerts } } });
    const properties = String(inputAt(one("ConfigMap", "ksqldb-config"), "data[server.properties]"));
    const [, size] = /^ksql\.streams\.producer\.max\.request\.size=(\d+)$/m.exec(properties) ?? [];
    assert.ok(Number(size) > 5242880, size);
  });

  it("has a dedicated user that may write to the topics in ksqldb.writes, but not to all topics", async () => {
    const { one } = await make({ ksqldb: { ...ksqldb, writes: ["orders"] }, security: { mode: "scram-tls" } });
    const users = inputAt(one("ConfigMap", "users-files"), "data") as Record<string, string>;
    const rights = users["kafka-platform-ksqldb"] ?? "";
    assert.match(rights, /allow Write on topic "orders"/);
    assert.match(rights, /allow Write on prefixed transactionalId "_confluent-ksql-ksql_"/);
    assert.doesNotMatch(rights, /allow Write on topic "\*"/);
    assert.doesNotMatch(String(inputAt(one("ConfigMap", "ksqldb-config"), "data[server.properties]")), /password|jaas/);
  });

  it("admits only itself, the web UI and the listed namespaces, because any client can run statements", async () => {
    const { one } = await make({ ksqldb: { ...ksqldb, namespaces: ["reports"] } });
    const [{ from } = { from: [] }] = inputAt(one("NetworkPolicy", "ksqldb-fence"), "spec.ingress") as {
      from: object[];
    }[];
    const labels = from.map((peer) => Object.values(Object.values(peer)[0] as object)[0] as Record<string, string>);
    assert.deepEqual(
      labels.map((label) => label["app"] ?? label["kubernetes.io/metadata.name"]),
      ["ksqldb", "kafka-ui", "reports"],
    );
  });

  it("creates no resources if it is disabled", async () => {
    const { inventory } = await make({});
    assert.deepEqual(
      inventory().filter((line) => line.includes("ksql")),
      [],
    );
  });
});
