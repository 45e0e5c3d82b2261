import assert from "node:assert/strict";
import type { types } from "@pulumi/kubernetes";
import type { SettingsInput } from "../../../components/schema.ts";
import { reconcileSchemasCommand, registryProxyCommand } from "../../../components/schemaRegistry/job/index.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { PRESETS_BY_NAME } from "../../../stacks/presets/index.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { dependenciesOf } from "../../support/mocks/invariants.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type MockedRun, runWithMocks } from "../../support/mocks/world.ts";

function make(input: SettingsInput) {
  const { settings } = loadSettings(input, { today: "2026-11-21" });
  return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
}

const on = { enabled: true } as const;
const containers = ({ one }: Pick<MockedRun<unknown>, "one">) =>
  inputAt(one("Deployment", "schema-registry-pods"), "spec.template.spec.containers") as {
    name: string;
    image: string;
    command?: string[];
    env: types.input.core.v1.EnvVar[];
  }[];
const environment = (made: Pick<MockedRun<unknown>, "one">): Record<string, unknown> =>
  Object.fromEntries(
    (containers(made)[0]?.env ?? []).map(({ name, value, valueFrom }) => [name as string, value ?? valueFrom] as const),
  );

describe("KafkaSchemaRegistry", () => {
  it("R-SR-01 R-SR-02 R-SR-05 R-SR-10 runs two replicas behind schema-registry:8081 and its aliases", async () => {
    const made = await make({ schemaRegistry: { ...on, aliases: ["schema-registry-service"] } });
    const deployment = made.one("Deployment", "schema-registry-pods");
    assert.equal(inputAt(deployment, "metadata.name"), "schema-registry");
    assert.equal(inputAt(deployment, "spec.replicas"), 2);
    assert.equal(inputAt(deployment, "spec.template.metadata.labels.app"), "schema-registry");
    assert.equal(inputAt(deployment, "spec.template.spec.enableServiceLinks"), false);
    assert.deepEqual(inputAt(deployment, "spec.template.spec.containers.0.resources.requests.memory"), "2Gi");
    for (const name of ["schema-registry-service", "schema-registry-alias-schema-registry-service"]) {
      assert.equal(inputAt(made.one("Service", name), "spec.ports.0.port"), 8081);
    }
    assert.equal(made.outputs["schemaRegistry"], "http://schema-registry.kafka.svc.cluster.local:8081");
  });

  it("R-SR-03 enforces BACKWARD", async () => {
    const made = await make({ schemaRegistry: on });
    assert.equal(environment(made)["APICURIO_RULES_GLOBAL_COMPATIBILITY"], "BACKWARD");
  });

  it("authenticates over TLS as a dedicated user, whose password comes from a Secret reference", async () => {
    const made = await make({ schemaRegistry: on, security: { mode: "scram-tls" } });
    const found = environment(made);
    assert.equal(found["APICURIO_KAFKA_COMMON_SECURITY_PROTOCOL"], "SASL_SSL");
    assert.equal(found["APICURIO_KAFKA_COMMON_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM"], "https");
    assert.deepEqual(found["APICURIO_KAFKA_COMMON_SASL_JAAS_CONFIG"], {
      secretKeyRef: { name: "kafka-platform-schema-registry-login", key: "sasl.jaas.config" },
    });
  });

  it("R-TOP-16 starts its pods only after the topics Job has created its topics", async () => {
    const { one, resources } = await make({ schemaRegistry: on });
    assert.ok(
      dependenciesOf(resources, one("Deployment", "schema-registry-pods").urn).includes(
        one("Job", "topics-reconcile").urn,
      ),
    );
  });

  it("R-TOP-16 declares its topics with a replication factor of 3 and unlimited retention", async () => {
    const { one } = await make({ schemaRegistry: on });
    const topics = inputAt(one("ConfigMap", "topics-files"), "data") as Record<string, string>;
    for (const name of ["kafkasql-journal", "kafkasql-snapshots", "registry-events"]) {
      assert.match(topics[name] ?? "", /replication\.factor=3\n/);
      assert.match(topics[name] ?? "", /retention\.ms=-1\n/);
    }
  });

  it("requires a key to register schemas, unless applicationsRegister is set", async () => {
    const closed = await make({ schemaRegistry: on });
    assert.ok(readCommandInput(registryProxyCommand, closed.one("Deployment", "schema-registry-pods")).key);
    assert.equal(closed.all("Secret").filter(({ name }) => name === "schema-registry-key").length, 1);
    const open = await make({ schemaRegistry: { ...on, applicationsRegister: true } });
    assert.equal(readCommandInput(registryProxyCommand, open.one("Deployment", "schema-registry-pods")).key, undefined);
    assert.equal(open.all("Secret").filter(({ name }) => name === "schema-registry-key").length, 0);
  });

  it("R-SR-09 registers the declared schemas with a Job, and checks for drift with a CronJob", async () => {
    const { one, outputs } = await make({
      topics: { items: { orders: {} } },
      schemaRegistry: { ...on, schemas: { "orders-value": { type: "record", name: "Order", fields: [] } } },
    });
    assert.ok(outputs["schemaRegistry"]);
    const data = inputAt(one("ConfigMap", "schema-registry-schemas-files"), "data") as Record<string, string>;
    assert.deepEqual(JSON.parse(data["schemas.json"] ?? ""), {
      "orders-value": '{"type":"record","name":"Order","fields":[]}',
    });
    const job = one("Job", "schema-registry-schemas-register");
    assert.match(String(inputAt(job, "metadata.name")), /^schema-registry-schemas-[0-9a-f]+$/);
    assert.equal(readCommandInput(reconcileSchemasCommand, job).check, false);
    assert.equal(
      readCommandInput(reconcileSchemasCommand, one("CronJob", "schema-registry-schemas-drift")).check,
      true,
    );
  });

  it("gives the schema Job access to the backups, and the restore CronJob access to the registry", async () => {
    const { one } = await make({
      schemaRegistry: on,
      backup: { enabled: true, endpoint: "https://s3", bucket: "kafka-backups", secret: "keys" },
    });
    const job = inputAt(one("Job", "schema-registry-schemas-register"), "spec.template.spec.containers.0") as {
      command: string[];
      env: { name: string; value: string }[];
    };
    assert.equal(readCommandInput(reconcileSchemasCommand, { inputs: job }).kind, "apicurio");
    assert.ok(job.env.some(({ name, value }) => name === "BACKUP_BUCKET" && value === "kafka-backups"));
    const restore = inputAt(one("CronJob", "backup-restore"), "spec.jobTemplate.spec.template.spec.containers.0.env");
    assert.deepEqual(
      (restore as { name: string }[]).flatMap(({ name }) => (name.startsWith("REGISTRY") ? [name] : [])),
      ["REGISTRY_URL", "REGISTRY_KIND", "REGISTRY_KEY"],
    );
  });

  it("R-SR-06 R-SR-07 gets schemas from the presets for VoiceCore's nine topics and SelfMonitor's event", () => {
    const schemas = (preset: "voicecore" | "selfmonitor") =>
      loadSettings({ preset }, { today: "2026-11-21" }).settings.schemaRegistry.schemas;
    const topics = Object.keys(PRESETS_BY_NAME.voicecore.base.always.topics?.items ?? {});
    assert.deepEqual(
      Object.keys(schemas("voicecore")),
      topics.map((topic) => `${topic}-value`),
    );
    assert.equal(topics.length, 9);
    const event = JSON.parse(schemas("selfmonitor")["user.events-value"] ?? "") as { fields: { name: string }[] };
    assert.deepEqual(
      event.fields.map(({ name }) => name),
      ["event_id", "event_type", "user_id", "timestamp", "data"],
    );
  });

  it("runs Confluent's registry behind the same Service and port if `distribution` selects it", async () => {
    const made = await make({ schemaRegistry: { ...on, distribution: "confluent" } });
    assert.match(containers(made)[0]?.image ?? "", /confluentinc\/cp-schema-registry:/);
    assert.equal(inputAt(made.one("Service", "schema-registry-service"), "spec.ports.0.port"), 8081);
    const ingress = inputAt(made.one("NetworkPolicy", "schema-registry-own"), "spec.ingress") as { from?: unknown[] }[];
    assert.deepEqual(
      ingress.map(({ from }) => from?.length),
      [undefined, 1],
      "past the proxy only replicas of the registry connect",
    );
    const found = environment(made);
    assert.equal(found["SCHEMA_REGISTRY_SCHEMA_COMPATIBILITY_LEVEL"], "BACKWARD");
    const topics = inputAt(made.one("ConfigMap", "topics-files"), "data") as Record<string, string>;
    assert.match(topics["_schemas"] ?? "", /cleanup\.policy=compact\n/);
  });

  it("creates no resources if it is disabled", async () => {
    const { inventory } = await make({});
    assert.deepEqual(
      inventory().filter((line) => line.includes("registry")),
      [],
    );
  });
});
