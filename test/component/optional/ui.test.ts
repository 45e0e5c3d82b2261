import assert from "node:assert/strict";
import { parse } from "yaml";
import type { SettingsInput } from "../../../components/schema.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

function make(input: SettingsInput) {
  const { settings } = loadTestSettings(input);
  return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
}

interface Variable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: { readonly secretKeyRef: { readonly name: string; readonly key: string } };
}
/** Returns the pod's environment variables. A value from a Secret is shown as `secret:key`. */
function variables(deployment: RecordedResource): Record<string, string | undefined> {
  const [container] = inputAt(deployment, "spec.template.spec.containers") as { env: Variable[] }[];
  return Object.fromEntries(
    (container?.env ?? []).map(({ name, value, valueFrom }) => [
      name,
      value ?? `${valueFrom?.secretKeyRef.name}:${valueFrom?.secretKeyRef.key}`,
    ]),
  );
}
const CLUSTER = "KAFKA_CLUSTERS_0_";

describe("KafkaUi", () => {
  it("R-UI-01 is served on port 8080 under its name and the alias kafka-ui-service, and exports its address", async () => {
    const { one, outputs } = await make({ ui: { enabled: true, aliases: ["kafka-ui-service"] } });
    for (const [child, name] of [
      ["ui-service", "kafka-ui"] as const,
      ["ui-alias-kafka-ui-service", "kafka-ui-service"],
    ]) {
      const service = one("Service", child);
      assert.equal(inputAt(service, "metadata.name"), name);
      assert.deepEqual(inputAt(service, "spec.ports"), [{ name: "http", port: 8080, targetPort: 8080 }]);
    }
    assert.equal(outputs["ui"], "http://kafka-ui.kafka.svc.cluster.local:8080");
  });

  it("applies contextPath to its address and probes, with both Kafbat and AKHQ", async () => {
    const at8080 = "http://kafka-ui.kafka.svc.cluster.local:8080";
    const probe = (deployment: RecordedResource) =>
      inputAt(deployment, "spec.template.spec.containers.0.readinessProbe.httpGet.path");
    const ui = { enabled: true, contextPath: "/tools/kafka-ui" };
    const kafbat = await make({ ui });
    assert.equal(kafbat.outputs["ui"], `${at8080}/tools/kafka-ui`);
    assert.equal(variables(kafbat.one("Deployment", "ui-pod"))["SERVER_SERVLET_CONTEXT_PATH"], ui.contextPath);
    assert.equal(probe(kafbat.one("Deployment", "ui-pod")), "/tools/kafka-ui/actuator/health");
    const akhq = await make({ ui: { ...ui, product: "akhq" } });
    const file = parse(String(inputAt(akhq.one("ConfigMap", "ui-config"), "data[application.yml]"))) as {
      micronaut: { server: unknown };
    };
    assert.deepEqual(file.micronaut.server, { "context-path": ui.contextPath });
    assert.equal(probe(akhq.one("Deployment", "ui-pod")), "/tools/kafka-ui/health");
    assert.throws(() => loadTestSettings({ ui: { contextPath: "kafka-ui/" } }), /without a slash at its end/);
  });

  it("R-UI-03 authenticates over TLS as a dedicated read-only user", async () => {
    const { one } = await make({ ui: { enabled: true }, security: { mode: "scram-tls" } });
    const env = variables(one("Deployment", "ui-pod"));
    assert.equal(env[`${CLUSTER}PROPERTIES_SECURITY_PROTOCOL`], "SASL_SSL");
    assert.equal(env[`${CLUSTER}PROPERTIES_SASL_JAAS_CONFIG`], "kafka-platform-ui-login:sasl.jaas.config");
    assert.equal(env[`${CLUSTER}SSL_TRUSTSTORELOCATION`], "/run/secrets/kafka-platform/login/truststore.jks");
    assert.equal(env[`${CLUSTER}SSL_TRUSTSTOREPASSWORD`], "kafka-platform-ui-login:truststore.password");
    assert.equal(env[`${CLUSTER}READONLY`], "true");
    const login = one("Secret", "logins-platform-ui");
    for (const key of ["data[truststore.jks]", "stringData[truststore.password]"]) assert.ok(inputAt(login, key), key);

    const files = inputAt(one("ConfigMap", "users-files"), "data") as Record<string, string>;
    const rights = [...(files["kafka-platform-ui"] ?? "").matchAll(/allow (\w+) on (\w+)/g)].map(
      ([, ...right]) => right,
    );
    assert.deepEqual(rights.map((right) => right.join(" ")).sort(), [
      "Describe cluster",
      "Describe group",
      "DescribeConfigs cluster",
      "DescribeConfigs topic",
      "Read topic",
    ]);
  });

  it("R-UI-03 connects to Schema Registry, Connect and ksqlDB only if they are enabled", async () => {
    const on = { enabled: true };
    const found = async (input: SettingsInput) => {
      const env = variables((await make({ ui: on, ...input })).one("Deployment", "ui-pod"));
      return ["SCHEMAREGISTRY", "KAFKACONNECT_0_ADDRESS", "KSQLDBSERVER"].map((name) => env[`${CLUSTER}${name}`]);
    };
    assert.deepEqual(await found({}), [undefined, undefined, undefined]);
    assert.deepEqual(await found({ schemaRegistry: on, connect: on, ksqldb: on }), [
      "http://schema-registry.kafka.svc.cluster.local:8081",
      "http://kafka-connect.kafka.svc.cluster.local:8083",
      "http://ksqldb.kafka.svc.cluster.local:8088",
    ]);
  });

  it("R-LOC-03 is reachable only through a port-forward by default, even if security.networkPolicies is off", async () => {
    const { one, all } = await make({ ui: { enabled: true }, security: { networkPolicies: false } });
    const policy = one("NetworkPolicy", "ui-fence");
    assert.deepEqual(inputAt(policy, "spec.ingress"), []);
    assert.equal(inputAt(policy, "spec.podSelector.matchLabels.app"), "kafka-ui");
    assert.deepEqual(all("Ingress"), []);
  });

  it("admits the listed namespaces, and requires a login with the password from an existing Secret", async () => {
    const { one } = await make({ ui: { enabled: true, login: "people", namespaces: ["ingress-nginx"] } });
    const env = variables(one("Deployment", "ui-pod"));
    assert.equal(env["AUTH_TYPE"], "LOGIN_FORM");
    assert.equal(env["SPRING_SECURITY_USER_PASSWORD"], "people:password");
    assert.deepEqual(inputAt(one("NetworkPolicy", "ui-fence"), "spec.ingress"), [
      {
        from: [{ namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "ingress-nginx" } } }],
        ports: [{ protocol: "TCP", port: 8080 }],
      },
    ]);
  });

  it("R-UI-02 runs AKHQ if `product` selects it, and gives anonymous users no roles", async () => {
    const ui = { enabled: true, product: "akhq", login: "people" } as const;
    const { one } = await make({ ui, security: { mode: "scram-tls" } });
    const deployment = one("Deployment", "ui-pod");
    const [container] = inputAt(deployment, "spec.template.spec.containers") as { image: string }[];
    assert.match(container?.image ?? "", /tchiotludo\/akhq:/);
    const { akhq } = parse(String(inputAt(one("ConfigMap", "ui-config"), "data[application.yml]"))) as {
      akhq: { connections: Record<string, { properties: Record<string, string> }>; security: Record<string, unknown> };
    };
    assert.equal(akhq.connections["kafka"]?.properties["sasl.jaas.config"], "${BROKER_LOGIN}");
    assert.equal(variables(deployment)["BROKER_LOGIN"], "kafka-platform-ui-login:sasl.jaas.config");
    assert.equal(akhq.security["default-group"], "no-roles");
  });

  it("creates no resources if it is disabled", async () => {
    const { inventory } = await make({});
    assert.deepEqual(
      inventory().filter((line) => / ui\b/.test(line)),
      [],
    );
  });
});
