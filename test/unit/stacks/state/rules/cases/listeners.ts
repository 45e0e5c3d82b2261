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
      what: "a change of the controller port",
      from: {},
      bad: { listeners: { controller: { port: 9193 } } },
      good: {},
      at: "listeners.controller.port",
      says: "voters",
    },
    {
      what: "a change of the client port in ZooKeeper mode, where the controller port may change",
      from: zookeeper(3),
      bad: { ...zookeeper(3), listeners: { client: { port: 9192 } } },
      good: { ...zookeeper(3), listeners: { controller: { port: 9193 } } },
      at: "listeners.client.port",
      says: "applications",
    },
  ],
  "policy-narrowed-amid-others": [
    {
      what: "a switch to trafficPolicy Local together with a rolling restart",
      from: outside("Cluster"),
      bad: { ...outside("Local"), kafka: { ioThreads: 9 } },
      good: outside("Local"),
      at: "externalAccess.trafficPolicy",
      says: "a separate deployment",
    },
    {
      what: "a new label that selects a client namespace, together with a rolling restart",
      from: shop({}),
      bad: { ...shop({ name: "shop" }), kafka: { ioThreads: 9 } },
      good: shop({ name: "shop" }),
      at: "clients.namespaces.shop.labels.name",
      says: "in a separate deployment",
    },
  ],
  "load-balancer-may-be-replaced": [
    {
      what: "a new name for a running load balancer, but not a new DNS name",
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
      what: "another advertised port, but not spelling out the default port",
      from: hosted({ type: "gateway", gateway: EDGE }),
      bad: hosted({ type: "gateway", gateway: EDGE, advertisedPort: 443 }),
      good: hosted({ type: "gateway", gateway: EDGE, advertisedPort: 9094 }),
      at: "externalAccess.advertisedPort",
      says: "move the external clients",
    },
    {
      what: "another port for Routes, but not spelling out port 443",
      from: hosted({ type: "route" }),
      bad: hosted({ type: "route", advertisedPort: 9094 }),
      good: hosted({ type: "route", advertisedPort: 443 }),
      at: "externalAccess.advertisedPort",
      says: "move the external clients",
    },
    {
      what: "a new label for Routes, but not a new annotation",
      from: hosted({ type: "route" }),
      bad: hosted({ type: "route", routeLabels: { router: "internal" } }),
      good: hosted({ type: "route", annotations: { router: "internal" } }),
      at: "externalAccess.routeLabels.router",
      says: "another router",
    },
    {
      what: "other node ports, but not the removal of an advertised port that they ignore",
      from: hosted({ type: "nodePort", nodePorts: { first: 30_092 }, advertisedPort: 443 }),
      bad: hosted({ type: "nodePort", nodePorts: { first: 30_192 } }),
      good: hosted({ type: "nodePort", nodePorts: { first: 30_092 } }),
      at: "externalAccess.nodePorts.first",
      says: "move the external clients",
    },
    {
      what: "a switch from load balancers to a gateway that has no routes yet",
      from: hosted({}),
      bad: hosted({ type: "gateway", gateway: EDGE }),
      good: hosted({ gateway: EDGE }),
      at: "externalAccess.type",
      says: "once DNS points to the gateway",
    },
    {
      what: "the removal of a gateway's routes, but not of the load balancers next to them",
      from: hosted({ gateway: EDGE }),
      bad: hosted({}),
      good: hosted({ type: "gateway", gateway: EDGE }),
      at: "externalAccess.gateway",
      says: "gateways/edge",
    },
    {
      what: "another Gateway, but not the return of load balancers",
      from: hosted({ type: "gateway", gateway: EDGE }),
      bad: hosted({ type: "gateway", gateway: { name: "edge" } }),
      good: hosted({ gateway: EDGE }),
      at: "externalAccess.gateway",
      says: "gateways/edge",
    },
    {
      what: "the removal of a shared host",
      from: hosted({ sharedHost: "kafka.corp.test" }),
      bad: hosted({}),
      good: hosted({ sharedHost: "kafka.corp.test", gateway: EDGE }),
      at: "externalAccess.sharedHost",
      says: "move the external clients",
    },
    {
      what: "disabling external access",
      from: { externalAccess: { enabled: true } },
      bad: {},
      good: { externalAccess: { enabled: true, sourceRanges: ["10.0.0.0/8"] } },
      at: "externalAccess.enabled",
      says: "because external clients",
    },
    {
      what: "a first host template, but not a first bootstrap host",
      from: { externalAccess: { enabled: true } },
      bad: { externalAccess: { enabled: true, hostTemplate: "{id}.kafka.example" } },
      good: { externalAccess: { enabled: true, bootstrapHost: "kafka.example" } },
      at: "externalAccess.hostTemplate",
      says: "move the external clients",
    },
    {
      what: "other node ports",
      from: { externalAccess: { enabled: true, type: "nodePort", nodePorts: { first: 30_092 } } },
      bad: { externalAccess: { enabled: true, type: "nodePort", nodePorts: { first: 30_192 } } },
      good: {
        externalAccess: { enabled: true, type: "nodePort", nodePorts: { first: 30_092 }, annotations: { a: "b" } },
      },
      at: "externalAccess.nodePorts.first",
      says: "because external clients",
    },
    {
      what: "another host template for the brokers",
      from: { externalAccess: { enabled: true, hostTemplate: "b{id}.kafka.example" } },
      bad: { externalAccess: { enabled: true, hostTemplate: "{id}.kafka.example" } },
      good: { externalAccess: { enabled: true, hostTemplate: "b{id}.kafka.example", annotations: { a: "b" } } },
      at: "externalAccess.hostTemplate",
      says: "move the external clients",
    },
  ],
};
