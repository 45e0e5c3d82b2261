import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { KafkaBrokers } from "../../../compat/classes/brokers.ts";
import { KafkaClients } from "../../../compat/classes/clients.ts";
import { brokerObjects } from "../../../components/brokers/objects.ts";
import { externalClientConfig } from "../../../components/externalAccess/clientSettings.ts";
import type { ExternalAccessConfig } from "../../../components/externalAccess/objects.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { filterByKind, listKubernetesObjects } from "../../../components/shared/objects.ts";
import type { SecurityProtocol } from "../../../kafka/listeners.ts";
import { componentSpecsForSettings } from "../../../stacks/contents.ts";
import { brokersArgs, testCluster } from "../../support/mocks/fixtures.ts";
import { inputAt, runWithMocks } from "../../support/mocks/world.ts";
import { projectPath } from "../../support/paths.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const ROUTED = {
  enabled: true,
  type: "gateway",
  gateway: { name: "edge", namespace: "gateways", listener: "kafka" },
  hostTemplate: "b{id}.main.corp.test",
  bootstrapHost: "Kafka.main.corp.test",
  advertisedPort: 443,
} as const;
const args = (change: Partial<ExternalAccessConfig> = {}) =>
  brokersArgs({ cluster: testCluster({ externalAccess: { ...ROUTED, ...change } }) });
const routesOf = (change?: Partial<ExternalAccessConfig>, formerBrokers?: number) =>
  filterByKind(brokerObjects(args(change), formerBrokers), "CustomResource");
const servicesOf = (change?: Partial<ExternalAccessConfig>) =>
  filterByKind(brokerObjects(args(change)), "Service").filter(({ name }) => name.endsWith("-external"));
const spec = (host: string, service: string, port = 443, listener: object = { sectionName: "kafka" }) => ({
  parentRefs: [{ name: "edge", namespace: "gateways", ...listener }],
  hostnames: [host],
  rules: [{ backendRefs: [{ name: service, port }] }],
});

describe("access through a gateway", () => {
  it("has a route for each host, which leads to a ClusterIP Service", () => {
    assert.deepEqual(
      routesOf().map(({ body }) => body.spec),
      [
        spec("kafka.main.corp.test", "kafka-bootstrap-external"),
        ...[0, 1, 2].map((id) => spec(`b${id}.main.corp.test`, `kafka-${id}-external`)),
      ],
    );
    for (const { body } of servicesOf()) {
      const { type, ports, externalTrafficPolicy } = body.spec as Record<string, unknown>;
      const port = { name: "tcp-external", port: 443, targetPort: "tcp-external", protocol: "TCP" };
      assert.deepEqual([type, ports, externalTrafficPolicy], ["ClusterIP", [port], undefined]);
    }
  });

  it("changes neither routes nor pods when the type changes from loadBalancer to gateway", async () => {
    const made = async (type: "loadBalancer" | "gateway") => {
      const { one } = await runWithMocks(() => new KafkaBrokers("brokers", args({ type })));
      return [inputAt(one("StatefulSet"), "spec"), routesOf({ type })];
    };
    assert.deepEqual(await made("loadBalancer"), await made("gateway"));
    assert.deepEqual(routesOf({ type: "loadBalancer", gateway: null }), []);
  });

  it("starts brokers only after the gateway has accepted their routes", () => {
    const [nodes] = filterByKind(brokerObjects(args()), "StatefulSet");
    for (const { id, annotations } of routesOf()) {
      assert.ok(nodes?.after?.includes(id), id);
      assert.match(annotations?.["pulumi.com/waitFor"] as string, /"Accepted".*=True$/);
    }
  });

  it("keeps the route of a removed broker only if the type is gateway", () => {
    assert.equal(routesOf({}, 4).at(-1)?.name, "kafka-3-external");
    assert.equal(routesOf({ type: "loadBalancer" }, 4).at(-1)?.name, "kafka-2-external");
  });

  it("has external-dns create a record for each host but the shared one", () => {
    const change = { sharedHost: "kafka.corp.test", annotations: { "external-dns.kubernetes.io/hostname": "{host}" } };
    const routes = routesOf(change);
    const said = (key: string) => routes.map(({ annotations }) => annotations?.[`external-dns.kubernetes.io/${key}`]);
    assert.deepEqual(routes.at(-1)?.body.spec, spec("kafka.corp.test", "kafka-bootstrap-external"));
    assert.deepEqual(said("controller"), [undefined, undefined, undefined, undefined, "none"]);
    assert.deepEqual(said("hostname").slice(3), ["b2.main.corp.test", undefined]);
    for (const { annotations = {} } of servicesOf(change))
      assert.ok(!("external-dns.kubernetes.io/hostname" in annotations));
  });

  it("attaches the routes of MirrorMaker and of clients to separate gateway listeners", () => {
    const routes = routesOf({
      gateway: { name: "edge", namespace: "gateways" },
      mirrorPort: 9095,
      sharedHost: "kafka.corp.test",
    });
    assert.deepEqual(
      routes.slice(-3).map(({ body }) => body.spec),
      [
        spec("b2.main.corp.test", "kafka-2-external", 443, { port: 443 }),
        spec("b2.main.corp.test", "kafka-2-external", 9095, { port: 9095 }),
        spec("kafka.corp.test", "kafka-bootstrap-external", 443, { port: 443 }),
      ],
    );
  });

  it("is allowed by the network policy, only from the gateway's podNamespace if that is set", () => {
    const peers = (externalAccess: SettingsInput["externalAccess"]) => {
      const allowUnsafe = [{ rule: "gateway-hides-clients", reason: "the gateway limits clients itself" }];
      const input = {
        security: { mode: "scram-tls", networkPolicies: true },
        externalAccess: { ...ROUTED, ...externalAccess },
        allowUnsafe,
      };
      const policy = listKubernetesObjects(componentSpecsForSettings(loadTestSettings(input).settings)).find(
        ({ name }) => name === "kafka-external-access",
      );
      return (policy as unknown as { body: { spec: { ingress: { from?: unknown }[] } } }).body.spec.ingress.map(
        ({ from }) => from,
      );
    };
    const gateway = { name: "edge", podNamespace: "proxies" };
    const ofGateway = { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "proxies" } } };
    const ranged = { sourceRanges: ["203.0.113.0/24"], trafficPolicy: "Local" as const };
    assert.deepEqual(peers(ranged), [undefined]);
    assert.deepEqual(peers({ gateway }), [[ofGateway]]);
    assert.deepEqual(peers({ gateway, type: "loadBalancer" }), [undefined]);
    assert.deepEqual(peers({ gateway, type: "loadBalancer", ...ranged }), [
      [{ ipBlock: { cidr: "203.0.113.0/24" } }, ofGateway],
    ]);
  });
});

describe("external.properties of a user", () => {
  const keysOf = async (change: Partial<ExternalAccessConfig>, securityProtocol: SecurityProtocol = "SASL_SSL") => {
    const { one } = await runWithMocks(
      () =>
        new KafkaClients("clients", {
          labels: {},
          name: "kafka-client",
          connection: { brokers: "kafka-0:9092", bootstrap: "kafka:9092", securityProtocol },
          logins: [
            {
              user: "app",
              secret: "kafka-client-app",
              namespaces: ["kafka"],
              password: { login: "app", password: "pw" },
            },
          ],
          ca: "the cluster CA",
          external: externalClientConfig(args(change).cluster.externalAccess, 2),
          namespaces: { kafka: {} },
          platformNamespace: "kafka",
          topics: [],
          producer: {},
          consumer: {},
          deletionProtection: false,
        }),
    );
    return inputAt(one("Secret", "clients-kafka-user-app"), "stringData") as Record<string, string | undefined>;
  };
  const lines = async (change: Partial<ExternalAccessConfig>) =>
    (await keysOf(change))["external.properties"]?.trim().split("\n") ?? [];

  it("has the bootstrap host, the login and the cluster CA, and closes idle connections", async () => {
    assert.deepEqual(await lines({ bootstrapHost: "kafka.main.corp.test" }), [
      "bootstrap.servers=kafka.main.corp.test:443",
      "connections.max.idle.ms=180000",
      "security.protocol=SASL_SSL",
      "sasl.mechanism=SCRAM-SHA-512",
      'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="app" password="pw";',
      "ssl.truststore.type=PEM",
      "ssl.truststore.certificates=the cluster CA",
    ]);
  });

  it("has no trust store if the listener has a separate certificate", async () => {
    const found = await lines({ certificate: { issuer: { name: "letsencrypt", kind: "ClusterIssuer" } } });
    assert.deepEqual(
      found.filter((line) => /^(ssl|security)\./.test(line)),
      ["security.protocol=SASL_SSL"],
    );
  });

  it("bootstraps only from the shared host, and rebootstraps when its cluster does not respond", async () => {
    const found = await lines({ sharedHost: "kafka.corp.test" });
    assert.equal(found[0], "bootstrap.servers=kafka.corp.test:443");
    assert.ok(found.includes("metadata.recovery.rebootstrap.trigger.ms=15000"));
    const page = readFileSync(projectPath("docs/external-access.md"), "utf8");
    for (const line of found.filter((one) => /\.(ms|strategy)=/.test(one)))
      assert.ok(page.includes(`\`${line}\``), line);
  });

  it("lists all brokers if the bootstrap address is unknown", async () => {
    const servers = async (change: Partial<ExternalAccessConfig>) =>
      (await keysOf(change))["external.bootstrap.servers"];
    assert.equal(await servers({ bootstrapHost: null }), "b0.main.corp.test:443,b1.main.corp.test:443");
    const nodePorts = { bootstrap: null, first: 30_000 };
    assert.equal(await servers({ type: "nodePort", nodePorts }), "b0.main.corp.test:30000,b1.main.corp.test:30001");
  });

  it("is omitted if external access is disabled or has no authentication", async () => {
    for (const keys of [await keysOf({ enabled: false }), await keysOf({}, "PLAINTEXT")])
      assert.deepEqual(
        Object.keys(keys).filter((key) => key.startsWith("external")),
        [],
      );
  });
});
