/** Rejected changes to users, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { ChangeCases } from "./case.ts";

const user = (user: NonNullable<NonNullable<NonNullable<SettingsInput["users"]>["items"]>[string]>): SettingsInput => ({
  users: { items: { orders: { acls: [{ operations: ["Read"], resource: "topic", name: "orders" }], ...user } } },
});

const withCertificateListener = (items: NonNullable<NonNullable<SettingsInput["users"]>["items"]>): SettingsInput => ({
  security: { mode: "scram-tls" },
  listeners: { additional: { apps: { type: "internal", port: 9096, clientCa: "platform" } } },
  users: { items },
});

const withTokens = (items: NonNullable<NonNullable<SettingsInput["users"]>["items"]>): SettingsInput => ({
  security: { mode: "scram-tls", tokens: { client: { issuer: "kubernetes" } } },
  users: { items },
});

export const USERS: ChangeCases = {
  "password-replaced-at-once": [
    {
      what: "a new password without keepPrevious",
      from: user({}),
      bad: user({ credential: { generation: 2 } }),
      good: user({ credential: { generation: 2, keepPrevious: true } }),
      at: "users.items.orders.credential.generation",
      says: "keepPrevious=true",
      rows: "R-USR-11",
    },
    {
      what: "a skipped generation, which revokes the current password",
      from: user({ credential: { generation: 2, keepPrevious: true } }),
      bad: user({ credential: { generation: 4, keepPrevious: true } }),
      good: user({ credential: { generation: 2 } }),
      at: "users.items.orders.credential.generation",
      says: "for one more deployment",
    },
  ],
  "password-known-elsewhere": [
    {
      what: "the removal of a namespace from a user without a new password",
      from: { clients: { namespaces: { shop: {}, partner: {} } }, ...user({}) },
      bad: { clients: { namespaces: { shop: {}, partner: {} } }, ...user({ namespaces: ["shop"] }) },
      good: {
        clients: { namespaces: { shop: {}, partner: {} } },
        ...user({ namespaces: ["shop"], credential: { generation: 2, keepPrevious: true } }),
      },
      at: "users.items.orders.namespaces",
      says: "still know the password",
    },
  ],
  "user-secret-taken-over": [
    {
      what: "a user renamed to one whose Secret has the same name",
      from: { users: { items: { order_service: {} } } },
      bad: { users: { items: { "order-service": {} } } },
      good: { users: { items: { order_service: { state: "absent" } } } },
      at: "users.items.order-service",
      says: "users.items.order_service.state=absent now",
    },
    {
      what: "a certificate whose Secret has the name of a removed user's Secret",
      from: withCertificateListener({ orders: {}, "orders-tls": {} }),
      bad: withCertificateListener({ orders: { certificate: true }, "orders-tls": { state: "absent" } }),
      good: withCertificateListener({ orders: {}, "orders-tls": { state: "absent" } }),
      at: "users.items.orders",
      says: "users.items.orders-tls.state=absent now, and give orders its certificate",
    },
    {
      what: "a new user whose Secret has the name of a removed certificate's Secret",
      from: withCertificateListener({ orders: { certificate: true } }),
      bad: withCertificateListener({ orders: {}, "orders-tls": {} }),
      good: withCertificateListener({ orders: {} }),
      at: "users.items.orders-tls",
      says: "users.items.orders.certificate=false now, and add orders-tls",
    },
  ],
  "user-left-out": [
    {
      what: "a user that is removed from the stack file",
      from: user({}),
      bad: { users: { items: {} } },
      good: user({ state: "absent" }),
      at: "users.items.orders",
      says: "state=absent",
    },
    {
      what: "a removed user that has tokens but no password",
      from: withTokens({ orders: { password: false, serviceAccounts: ["shop/orders"] } }),
      bad: withTokens({}),
      good: withTokens({ orders: { state: "absent" } }),
      at: "users.items.orders",
      says: "its tokens lose their ACLs at once.",
    },
  ],
};
