import assert from "node:assert/strict";
import type { V1PodSpec, V1ServicePort } from "@kubernetes/client-node";
import { additionalClientConfigs } from "../../../components/clients/additionalListeners.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { RESERVED_LISTENER_NAMES } from "../../../kafka/additionalListeners.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { recordedStack, SEVERAL_LISTENERS_STACK } from "../../support/mocks/stacks.ts";
import { inputAt } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";
import { SEVERAL_LISTENERS } from "../../support/settings/severalListeners.ts";

async function record(change?: SettingsInput) {
  const settings = () => loadTestSettings(deepMergeSettings(SEVERAL_LISTENERS, change ?? {})).settings;
  const { resources, outputs } = await recordedStack(change ? { title: "", settings } : SEVERAL_LISTENERS_STACK);
  const byName = (kind: string) =>
    new Map(
      resources
        .filter(({ type }) => type.startsWith("kubernetes:") && type.endsWith(`:${kind}`))
        .map((resource) => [String(inputAt(resource, "metadata.name")), resource]),
    );
  const read = (kind: string, name: string, path: string): unknown => {
    const resource = byName(kind).get(name);
    assert.ok(resource, `${kind} ${name}`);
    return inputAt(resource, path);
  };
  return {
    outputs,
    read,
    names: (kind: string) => [...byName(kind).keys()].sort(),
    ports: (service: string) =>
      (read("Service", service, "spec.ports") as V1ServicePort[]).map(({ name, port }) => `${name}:${port}`),
    dnsNames: (certificate: string) => read("Certificate", certificate, "spec.dnsNames") as string[],
    userFiles: () => read("Secret", "kafka-client-orders", "stringData") as Record<string, string>,
  };
}

const podAddresses = (port: number) =>
  [0, 1].map((id) => `kafka-${id}.kafka-headless.kafka.svc.cluster.local:${port}`).join(",");

describe("the Services of additional listeners", () => {
  it("are the existing Services for an internal listener, and expose only internal listeners", async () => {
    const { ports } = await record();
    const internal = ["tcp-x-apps:9096", "tcp-x-corp:9097"];
    for (const service of ["kafka", "kafka-0", "kafka-1"])
      assert.deepEqual(ports(service), ["tcp-client:9092", ...internal], service);
    assert.deepEqual(ports("kafka-headless"), ["tcp-client:9092", "tcp-replication:9091", ...internal]);
  });

  it("are one bootstrap load balancer and one per broker, which target the listener's container port", async () => {
    const { names, read } = await record();
    const [container] = (read("StatefulSet", "kafka", "spec.template.spec") as V1PodSpec).containers;
    const expected = { office: [443, 9095], partners: [9098, 9098] };
    for (const [listener, [port, containerPort]] of Object.entries(expected)) {
      const services = names("Service").filter((name) => name.endsWith(listener));
      assert.deepEqual(
        services,
        ["kafka-0", "kafka-1", "kafka"].map((base) => `${base}-external-${listener}`),
      );
      const name = `tcp-x-${listener}`;
      for (const service of services)
        assert.deepEqual(read("Service", service, "spec.ports"), [{ name, port, targetPort: name, protocol: "TCP" }]);
      assert.equal(container?.ports?.find((candidate) => candidate.name === name)?.containerPort, containerPort);
    }
  });

  it("have the class, source ranges and traffic policy of their own listener", async () => {
    const { read } = await record({ listeners: { additional: { office: { trafficPolicy: "Local" } } } });
    const describeService = (name: string) => {
      const spec = read("Service", name, "spec") as Record<string, unknown>;
      return [spec["loadBalancerClass"], spec["loadBalancerSourceRanges"], spec["externalTrafficPolicy"]];
    };
    assert.deepEqual(
      ["kafka-0-external", "kafka-0-external-office", "kafka-0-external-partners"].map(describeService),
      [
        ["example.com/public", ["203.0.113.0/24"], "Cluster"],
        ["example.com/private", ["192.0.2.0/24"], "Local"],
        [undefined, ["198.51.100.0/24"], "Cluster"],
      ],
    );
  });

  it("have annotations in which the placeholders are replaced", async () => {
    const { read } = await record();
    const annotations = (service: string) =>
      Object.entries(read("Service", service, "metadata.annotations") as Record<string, string>)
        .filter(([key]) => key.startsWith("example.com/"))
        .map(([, value]) => value);
    assert.deepEqual(annotations("kafka-external-office"), ["kafka.office.test", "office-bootstrap"]);
    assert.deepEqual(annotations("kafka-1-external-office"), ["b1.office.test", "office-1", "b"]);
  });
});

describe("the certificates of additional listeners", () => {
  it("are requested only for listeners with an issuer, and mounted by the brokers", async () => {
    const { names, read } = await record();
    const requested = names("Certificate").filter((name) => name.includes("outside"));
    assert.deepEqual(requested, ["kafka-outside-corp-certificate", "kafka-outside-partners-certificate"]);
    const volumes = JSON.stringify(read("StatefulSet", "kafka", "spec.template.spec.volumes"));
    for (const name of requested)
      assert.ok(volumes.includes(`"${String(read("Certificate", name, "spec.secretName"))}"`), name);
  });

  it("cover the hosts of a load balancer listener, or the pod and Service names of an internal listener", async () => {
    const { dnsNames } = await record();
    assert.deepEqual(dnsNames("kafka-outside-partners-certificate"), ["*.partners.test"]);
    const inCluster = dnsNames("kafka-certificate").filter((name) => name !== "localhost" && !name.endsWith(".test"));
    assert.deepEqual(dnsNames("kafka-outside-corp-certificate"), inCluster);
  });

  it("list no individual broker for an internal listener with a wildcard", async () => {
    const { dnsNames } = await record({ listeners: { additional: { corp: { certificate: { wildcard: true } } } } });
    const names = dnsNames("kafka-outside-corp-certificate");
    assert.ok(names.includes("*.kafka-headless.kafka.svc.cluster.local"));
    assert.doesNotMatch(names.join(), /kafka-\d/);
  });

  it("are backed by the nodes' certificate, which brokers serve until they restart with the listener's own", async () => {
    const { dnsNames, read } = await record();
    const hosts = dnsNames("kafka-certificate").filter((name) => /\.(?:office|partners)\.test$/.test(name));
    assert.deepEqual(hosts, [
      "b0.office.test",
      "b1.office.test",
      "kafka.office.test",
      "b0.partners.test",
      "b1.partners.test",
    ]);
    assert.deepEqual(read("Certificate", "kafka-certificate", "spec.ipAddresses"), ["192.0.2.9"]);
  });
});

describe("the clients of additional listeners", () => {
  it("find each listener's bootstrap servers and properties in their user's Secret", async () => {
    const files = (await record()).userFiles();
    const describeFiles = (listener: string) => {
      const bootstrap = files[`${listener}.bootstrap.servers`];
      const lines = files[`${listener}.properties`]?.split("\n") ?? [];
      assert.equal(lines[0], `bootstrap.servers=${bootstrap}`);
      assert.ok(lines.includes("security.protocol=SASL_SSL"));
      assert.ok(lines.includes(`sasl.jaas.config=${files["sasl.jaas.config"]}`));
      return { bootstrap, closesIdle: lines.includes("connections.max.idle.ms=180000") };
    };
    assert.deepEqual(["apps", "corp", "office", "partners", "external"].map(describeFiles), [
      { bootstrap: podAddresses(9096), closesIdle: false },
      { bootstrap: podAddresses(9097), closesIdle: false },
      { bootstrap: "kafka.office.test:443", closesIdle: true },
      { bootstrap: "b0.partners.test:9098,b1.partners.test:9098", closesIdle: true },
      { bootstrap: "b0.public.test:9094,b1.public.test:9094", closesIdle: true },
    ]);
  });

  it("trust the cluster CA unless the listener has its own certificate", () => {
    const configs = additionalClientConfigs(SEVERAL_LISTENERS_STACK.settings());
    const trusting = configs.filter(({ trustsClusterCa }) => trustsClusterCa).map(({ name }) => name);
    assert.deepEqual(trusting, ["apps", "office"]);
  });

  it("cannot have a file of that Secret overwritten by a listener, because those names are reserved", async () => {
    const { userFiles } = await record({
      security: { tokens: { client: { issuer: "kubernetes" } } },
      users: { items: { orders: { serviceAccounts: ["shop/orders"] } } },
    });
    const builtIn = Object.keys(userFiles())
      .flatMap((key) => /^(\w+)\.(?:properties|bootstrap\.servers)$/.exec(key)?.[1] ?? [])
      .filter((name) => !(name in SEVERAL_LISTENERS.listeners.additional));
    assert.deepEqual(new Set(builtIn), new Set(RESERVED_LISTENER_NAMES));
  });

  it("find every broker's address in the stack's outputs", async () => {
    assert.deepEqual((await record()).outputs["listenerBrokers"], {
      apps: podAddresses(9096),
      corp: podAddresses(9097),
      office: "b0.office.test:443,b1.office.test:443",
      partners: "b0.partners.test:9098,b1.partners.test:9098",
    });
  });
});
