/** Rejected changes to the platform's identity, addresses and namespaces, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { type ChangeCases, zookeeper } from "./case.ts";

const shop = (create: boolean): SettingsInput => ({ clients: { namespaces: { shop: { create } } } });

const loginIn = (namespaces: string[]): SettingsInput => ({
  security: { mode: "scram" },
  clients: { namespaces: { shop: {}, web: {} } },
  users: { items: { orders: { namespaces } } },
});

export const IDENTITY: ChangeCases = {
  "identity-changed": [
    {
      what: "another namespace",
      from: {},
      bad: { namespace: { name: "other" } },
      good: { namespace: { podSecurity: "baseline" } },
      at: "namespace.name",
      says: "new stack",
    },
    {
      what: "another cluster domain",
      from: {},
      bad: { namespace: { clusterDomain: "corp.example" } },
      good: { namespace: { clusterDomain: "cluster.local" } },
      at: "namespace.clusterDomain",
      says: "every node's address",
    },
    {
      what: "a renamed StatefulSet of brokers",
      from: {},
      bad: { names: { brokers: "broker" } },
      good: { names: { zookeeper: "zk" } },
      at: "names.brokers",
      says: "start with empty volumes",
    },
    {
      what: "another ZooKeeper chroot",
      from: { coordination: { mode: "zookeeper" } },
      bad: { coordination: { mode: "zookeeper" }, zookeeper: { chroot: "/kafka" } },
      good: { coordination: { mode: "zookeeper" }, zookeeper: { heap: "1g" } },
      at: "zookeeper.chroot",
      says: "metadata is stored under that path",
    },
    {
      what: "a renamed headless Service",
      from: {},
      bad: { names: { headless: "nodes" } },
      good: { names: { verifyJob: "check" } },
      at: "names.headless",
      says: "address",
    },
    {
      what: "a renamed headless Service of the controllers",
      from: {},
      bad: { names: { controllersHeadless: "voters" } },
      good: {},
      at: "names.controllersHeadless",
      says: "address",
    },
    {
      what: "a renamed ensemble",
      from: zookeeper(3),
      bad: { ...zookeeper(3), names: { zookeeper: "zk" } },
      good: { ...zookeeper(3), names: { controllers: "voters" } },
      at: "names.zookeeper",
      says: "PersistentVolumeClaims",
    },
  ],
  "namespace-taken-over": [
    {
      what: "create: true for a client namespace that existed before the stack",
      from: shop(false),
      bad: shop(true),
      good: shop(false),
      at: "clients.namespaces.shop.create",
      says: "existed before the stack",
    },
    {
      what: "namespace.create for a namespace that existed before the stack",
      from: { namespace: { create: false } },
      bad: {},
      good: { namespace: { create: false } },
      at: "namespace.create",
      says: "existed before the stack",
    },
  ],
  "address-removed": [
    {
      what: "the removal of a client namespace whose applications may mount the stack's objects",
      from: shop(false),
      bad: {},
      good: { clients: { namespaces: { shop: { create: false }, more: {} } } },
      at: "clients.namespaces",
      says: "shop as well",
    },
    {
      what: "the removal of a user's Secret from a namespace",
      from: loginIn(["shop", "web"]),
      bad: loginIn(["web"]),
      good: loginIn(["shop", "web"]),
      at: "users.items.orders.namespaces",
      says: "shop as well",
    },
    {
      what: "the removal of a ServiceAccount that applications run under",
      from: { clients: { namespaces: { shop: { serviceAccount: "web" } } } },
      bad: { clients: { namespaces: { shop: {} } } },
      good: { clients: { namespaces: { shop: { serviceAccount: "web" }, more: { serviceAccount: "more" } } } },
      at: "clients.namespaces.shop.serviceAccount",
      says: "whose account is gone",
    },
    {
      what: "a renamed bootstrap Service",
      from: {},
      bad: { names: { bootstrap: "bootstrap" } },
      good: { names: { aliases: ["bootstrap"] } },
      at: "names.bootstrap",
      says: "names.aliases",
    },
    {
      what: "the removal of an alias",
      from: { names: { aliases: ["old", "older"] } },
      bad: { names: { aliases: ["older"] } },
      good: { names: { aliases: ["older", "old"] } },
      at: "names.aliases",
      says: "old among the aliases",
    },
  ],
  "client-namespace-removed": [
    {
      what: "the removal of a client namespace that the stack created",
      from: shop(true),
      bad: {},
      good: shop(false),
      at: "clients.namespaces.shop",
      says: "clients.namespaces.shop.create=false",
    },
  ],
};
