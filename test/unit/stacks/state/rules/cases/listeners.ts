/** Rejected changes to listeners and external access, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { type ChangeCases, zookeeper } from "./case.ts";

const outside = (trafficPolicy: "Cluster" | "Local"): SettingsInput => ({
  security: { networkPolicies: true },
  externalAccess: { enabled: true, sourceRanges: ["203.0.113.0/24"], trafficPolicy },
});

const shop = (labels: Record<string, string>): SettingsInput => ({
  security: { networkPolicies: true },
  clients: { namespaces: { shop: { create: true, labels } } },
});

const LOAD_BALANCER_NAME = "load-balancer.hetzner.cloud/name";
const EDGE = { name: "edge", namespace: "gateways" };
const hosted = (part: SettingsInput["externalAccess"]): SettingsInput => ({
  security: { mode: "scram-tls" },
  externalAccess: {
    enabled: true,
    hostTemplate: "b{id}.main.corp.test",
    bootstrapHost: "kafka.main.corp.test",
    ...part,
  },
});

export const LISTENERS: ChangeCases = {
  "listener-port-changed": [
    {
      what: "another port of the controllers",
      from: {},
      bad: { listeners: { controller: { port: 9193 } } },
      good: {},
      at: "listeners.controller.port",
      says: "voters",
    },
    {
      what: "another port of the clients where there are no voters, whose port may change",
      from: zookeeper(3),
      bad: { ...zookeeper(3), listeners: { client: { port: 9192 } } },
      good: { ...zookeeper(3), listeners: { controller: { port: 9193 } } },
      at: "listeners.client.port",
      says: "applications",
    },
  ],
  "policy-narrowed-amid-others": [
    {
      what: "source ranges by the clients' addresses together with a roll",
      from: outside("Cluster"),
      bad: { ...outside("Local"), kafka: { ioThreads: 9 } },
      good: outside("Local"),
      at: "externalAccess.trafficPolicy",
      says: "a separate deployment",
    },
    {
      what: "the label that a client namespace is let in by together with a roll",
      from: shop({}),
      bad: { ...shop({ name: "shop" }), kafka: { ioThreads: 9 } },
      good: shop({ name: "shop" }),
      at: "clients.namespaces.shop.labels.name",
      says: "in a separate deployment",
    },
  ],
  "load-balancer-may-be-replaced": [
    {
      what: "another name for a running load balancer, while its DNS name may change",
      from: hosted({ annotations: { [LOAD_BALANCER_NAME]: "shop" } }),
      bad: hosted({ annotations: { [LOAD_BALANCER_NAME]: "shop-{id}" } }),
      good: hosted({ annotations: { [LOAD_BALANCER_NAME]: "shop", "external-dns.kubernetes.io/hostname": "{host}" } }),
      at: `externalAccess.annotations["${LOAD_BALANCER_NAME}"]`,
      says: "shop-bootstrap (previously shop)",
    },
    {
      what: "another address for a running load balancer",
      from: hosted({ addresses: { bootstrap: "192.0.2.8" } }),
      bad: hosted({ addresses: { bootstrap: "192.0.2.9" } }),
      good: hosted({ addresses: { bootstrap: "192.0.2.8" } }),
      at: "externalAccess.addresses.bootstrap",
      says: "the bootstrap Service",
    },
  ],
  "external-access-removed": [
    {
      what: "another advertised port, while the default may be spelt out",
      from: hosted({ type: "gateway", gateway: EDGE }),
      bad: hosted({ type: "gateway", gateway: EDGE, advertisedPort: 443 }),
      good: hosted({ type: "gateway", gateway: EDGE, advertisedPort: 9094 }),
      at: "externalAccess.advertisedPort",
      says: "move the external clients",
    },
    {
      what: "other node ports, while the advertised port that they ignore may be removed",
      from: hosted({ type: "nodePort", nodePorts: { first: 30_092 }, advertisedPort: 443 }),
      bad: hosted({ type: "nodePort", nodePorts: { first: 30_192 } }),
      good: hosted({ type: "nodePort", nodePorts: { first: 30_092 } }),
      at: "externalAccess.nodePorts.first",
      says: "move the external clients",
    },
    {
      what: "a gateway in place of load balancers, before it has routes",
      from: hosted({}),
      bad: hosted({ type: "gateway", gateway: EDGE }),
      good: hosted({ gateway: EDGE }),
      at: "externalAccess.type",
      says: "once DNS points to the gateway",
    },
    {
      what: "routes that go, while the load balancers beside them may",
      from: hosted({ gateway: EDGE }),
      bad: hosted({}),
      good: hosted({ type: "gateway", gateway: EDGE }),
      at: "externalAccess.gateway",
      says: "gateways/edge",
    },
    {
      what: "another Gateway, while load balancers may come back",
      from: hosted({ type: "gateway", gateway: EDGE }),
      bad: hosted({ type: "gateway", gateway: { name: "edge" } }),
      good: hosted({ gateway: EDGE }),
      at: "externalAccess.gateway",
      says: "gateways/edge",
    },
    {
      what: "a shared host that goes",
      from: hosted({ sharedHost: "kafka.corp.test" }),
      bad: hosted({}),
      good: hosted({ sharedHost: "kafka.corp.test", gateway: EDGE }),
      at: "externalAccess.sharedHost",
      says: "move the external clients",
    },
    {
      what: "external access that is switched off",
      from: { externalAccess: { enabled: true } },
      bad: {},
      good: { externalAccess: { enabled: true, sourceRanges: ["10.0.0.0/8"] } },
      at: "externalAccess.enabled",
      says: "because external clients",
    },
    {
      what: "another host to begin with, while a first one may be added",
      from: { externalAccess: { enabled: true } },
      bad: { externalAccess: { enabled: true, hostTemplate: "{id}.kafka.example" } },
      good: { externalAccess: { enabled: true, bootstrapHost: "kafka.example" } },
      at: "externalAccess.hostTemplate",
      says: "move the external clients",
    },
    {
      what: "other ports of the nodes",
      from: { externalAccess: { enabled: true, type: "nodePort", nodePorts: { first: 30_092 } } },
      bad: { externalAccess: { enabled: true, type: "nodePort", nodePorts: { first: 30_192 } } },
      good: {
        externalAccess: { enabled: true, type: "nodePort", nodePorts: { first: 30_092 }, annotations: { a: "b" } },
      },
      at: "externalAccess.nodePorts.first",
      says: "because external clients",
    },
    {
      what: "another template of the brokers' hosts",
      from: { externalAccess: { enabled: true, hostTemplate: "b{id}.kafka.example" } },
      bad: { externalAccess: { enabled: true, hostTemplate: "{id}.kafka.example" } },
      good: { externalAccess: { enabled: true, hostTemplate: "b{id}.kafka.example", annotations: { a: "b" } } },
      at: "externalAccess.hostTemplate",
      says: "move the external clients",
    },
  ],
};
