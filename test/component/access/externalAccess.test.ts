import assert from "node:assert/strict";
import { KafkaBrokers } from "../../../compat/classes/brokers.ts";
import type { ExternalAccessConfig } from "../../../components/externalAccess/objects.ts";
import { brokersArgs, testCluster } from "../../support/mocks/fixtures.ts";
import { inputAt, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";

const make = (externalAccess: Partial<ExternalAccessConfig>) =>
  runWithMocks(() => {
    const on = { enabled: true, hostTemplate: "kafka-{id}.corp.test", bootstrapHost: "kafka.corp.test" };
    return new KafkaBrokers(
      "brokers",
      brokersArgs({ cluster: testCluster({ externalAccess: { ...on, ...externalAccess } }) }),
    );
  });
const isFirst = ({ name }: RecordedResource) => name.endsWith("-bootstrap");
/** Returns the external Services, sorted with the bootstrap Service first, because they are registered in any order. */
const outside = (services: readonly RecordedResource[]) =>
  services
    .filter(({ name }) => name.includes("-external-"))
    .sort((a, b) => Number(isFirst(b)) - Number(isFirst(a)) || a.name.localeCompare(b.name));
const column = (services: readonly RecordedResource[], path: string) =>
  services.map((service) => inputAt(service, path));
const propertiesOf = (config: RecordedResource) =>
  new Map(
    String(inputAt(config, "data[server.properties]"))
      .split("\n")
      .map((line) => line.split("=", 2) as [string, string]),
  );

describe("external access", () => {
  it("R-LSN-07 R-LSN-08 creates a bootstrap load balancer, and one per broker that selects its pod", async () => {
    const { all, one } = await make({});
    const services = outside(all("Service"));
    assert.deepEqual(column(services, "metadata.name"), [
      "kafka-bootstrap-external",
      "kafka-0-external",
      "kafka-1-external",
      "kafka-2-external",
    ]);
    assert.deepEqual(new Set(column(services, "spec.type")), new Set(["LoadBalancer"]));
    const [bootstrap, ...brokers] = services;
    assert.ok(bootstrap);
    assert.deepEqual(inputAt(bootstrap, "spec.selector"), {
      app: "kafka",
      "app.kubernetes.io/part-of": "kafka-platform",
    });
    assert.deepEqual(
      column(brokers, "spec.selector"),
      [0, 1, 2].map((ordinal) => ({ "statefulset.kubernetes.io/pod-name": `kafka-${ordinal}` })),
    );
    assert.deepEqual(column(services, "spec.publishNotReadyAddresses"), [false, true, true, true]);
    const pod = inputAt(one("StatefulSet"), "spec.template.spec.containers") as { ports?: { name: string }[] }[];
    const [port] = inputAt(bootstrap, "spec.ports") as { targetPort: string; port: number }[];
    assert.equal(port?.port, 9094);
    assert.ok(pod.some(({ ports = [] }) => ports.some(({ name }) => name === port.targetPort)));
  });

  it("adds the annotations of one broker or of the bootstrap Service to those of all Services", async () => {
    const { all } = await make({
      annotations: { tier: "shared", name: "{host}" },
      bootstrapAnnotations: { tier: "bootstrap" },
      brokerAnnotations: [{ tier: "first" }, { address: "eip of {host}" }],
    });
    const services = outside(all("Service"));
    assert.deepEqual(column(services, "metadata.annotations.tier"), ["bootstrap", "first", "shared", "shared"]);
    assert.equal(column(services, "metadata.annotations.name")[1], "kafka-0.corp.test");
    assert.deepEqual(
      services.map((service) => (inputAt(service, "metadata.annotations") as Record<string, string>)["address"]),
      [undefined, undefined, "eip of kafka-1.corp.test", undefined],
    );
  });

  it("R-LSN-08 advertises for each broker the host of its own load balancer", async () => {
    const { one, result } = await make({});
    const properties = propertiesOf(one("ConfigMap"));
    assert.match(properties.get("advertised.listeners") ?? "", /,EXTERNAL:\/\/kafka-@NODE_ID@\.corp\.test:9094$/);
    assert.match(properties.get("listeners") ?? "", /,EXTERNAL:\/\/:9094$/);
    assert.match(properties.get("listener.security.protocol.map") ?? "", /,EXTERNAL:PLAINTEXT$/);
    assert.equal(properties.get("inter.broker.listener.name"), "REPLICATION");
    assert.equal(result.externalBrokers, "kafka-0.corp.test:9094,kafka-1.corp.test:9094,kafka-2.corp.test:9094");
  });

  it("R-LSN-08 advertises each broker's node port", async () => {
    const { all, one, result } = await make({
      type: "nodePort",
      hostTemplate: "nodes.corp.test",
      nodePorts: { bootstrap: 30_100, first: 30_092 },
    });
    const services = outside(all("Service"));
    assert.deepEqual(new Set(column(services, "spec.type")), new Set(["NodePort"]));
    const ports = column(services, "spec.ports").map((list) => (list as { nodePort: number }[])[0]?.nodePort);
    assert.deepEqual(ports, [30_100, 30_092, 30_093, 30_094]);
    assert.match(
      propertiesOf(one("ConfigMap")).get("advertised.listeners") ?? "",
      /EXTERNAL:\/\/nodes\.corp\.test:@EXTERNAL_PORT@$/,
    );
    assert.match(
      String(inputAt(one("ConfigMap"), "data[init.sh]")),
      /s\|@EXTERNAL_PORT@\|\$\(\(30092 \+ ordinal\)\)\|g/,
    );
    assert.equal(result.externalBrokers, "nodes.corp.test:30092,nodes.corp.test:30093,nodes.corp.test:30094");
  });

  it("R-LSN-08 advertises each broker's IP address if there is no host name, with the load balancer's port", async () => {
    const brokers = ["203.0.113.11", "203.0.113.12", "203.0.113.13"];
    const { all, one, result } = await make({
      hostTemplate: null,
      bootstrapHost: null,
      advertisedPort: 443,
      addresses: { bootstrap: null, brokers },
    });
    const properties = propertiesOf(one("ConfigMap"));
    assert.match(properties.get("advertised.listeners") ?? "", /,EXTERNAL:\/\/@EXTERNAL_HOST@:443$/);
    assert.match(properties.get("listeners") ?? "", /,EXTERNAL:\/\/:9094$/);
    assert.match(String(inputAt(one("ConfigMap"), "data[init.sh]")), /^ {2}1\) external_host='203\.0\.113\.12' ;;$/m);
    const ports = column(outside(all("Service")), "spec.ports").map((list) => (list as { port: number }[])[0]?.port);
    assert.deepEqual(new Set(ports), new Set([443]));
    assert.equal(result.externalBrokers, brokers.map((address) => `${address}:443`).join(","));
  });

  it("R-LSN-09 takes addresses, source ranges, traffic policy and annotations from the settings", async () => {
    const { all } = await make({
      addresses: { bootstrap: "203.0.113.10", brokers: ["203.0.113.11", "203.0.113.12", "203.0.113.13"] },
      sourceRanges: ["198.51.100.0/24"],
      trafficPolicy: "Local",
      annotations: { "external-dns.kubernetes.io/hostname": "{host}", scheme: "internal" },
    });
    const services = outside(all("Service"));
    const last = [10, 11, 12, 13].map((number) => `203.0.113.${number}`);
    assert.deepEqual(column(services, "spec.loadBalancerIP"), last);
    for (const service of services) {
      assert.deepEqual(inputAt(service, "spec.loadBalancerSourceRanges"), ["198.51.100.0/24"]);
      assert.equal(inputAt(service, "spec.externalTrafficPolicy"), "Local");
      assert.equal(inputAt(service, "metadata.annotations.scheme"), "internal");
    }
    assert.deepEqual(column(services, "metadata.annotations[external-dns.kubernetes.io/hostname]"), [
      "kafka.corp.test",
      "kafka-0.corp.test",
      "kafka-1.corp.test",
      "kafka-2.corp.test",
    ]);
  });

  it("omits an annotation with {host} from a Service that has no host", async () => {
    const { all } = await make({ bootstrapHost: null, annotations: { dns: "{host}" } });
    assert.deepEqual(column(outside(all("Service")), "metadata.annotations.dns"), [
      undefined,
      "kafka-0.corp.test",
      "kafka-1.corp.test",
      "kafka-2.corp.test",
    ]);
  });

  it("has no listener and no Service if it is disabled", async () => {
    const { all, one, result } = await make({ enabled: false });
    assert.deepEqual(outside(all("Service")), []);
    assert.ok(!String(inputAt(one("ConfigMap"), "data[server.properties]")).includes("EXTERNAL"));
    assert.equal(result.externalBrokers, undefined);
  });

  it("does not add its port to the internal Services", async () => {
    const { all } = await make({});
    for (const service of all("Service").filter(({ name }) => !name.includes("-external-"))) {
      const ports = inputAt(service, "spec.ports") as { name: string }[];
      assert.ok(!ports.some(({ name }) => name === "tcp-external"), service.name);
    }
  });
});
