/** The cases for token authentication, whose rules prevent one application from being mistaken for another. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { CasesByRule } from "./case.ts";

const KUBERNETES = { client: { issuer: "kubernetes" } } as const;
const SHOP = { clients: { namespaces: { shop: {} } }, topics: { items: { orders: {} } } };
type Items = NonNullable<NonNullable<SettingsInput["users"]>["items"]>;
type User = NonNullable<Items[string]>;

const stack = (users: Readonly<Record<string, User>>, security: SettingsInput["security"] = {}): SettingsInput => ({
  ...SHOP,
  security: { mode: "scram-tls", tokens: KUBERNETES, ...security },
  users: {
    items: Object.fromEntries(
      Object.entries(users).map(([name, user]) => [
        name,
        { roles: [{ role: "producer", topics: ["orders"] }], ...user },
      ]),
    ),
  },
});
const ISSUER = { issuer: "https://id.test/shop", keys: "https://id.test/keys", audience: "kafka" };
const OUTSIDE = { enabled: true, hostTemplate: "kafka-{id}.shop.test" };
const ORDERS = { orders: { serviceAccounts: ["shop/orders"] } };

const REALM = "https://id.test/realms/shop";
const outside = (change: Partial<typeof ISSUER> & { claim?: string }, subjects = ["f2c0"]): SettingsInput => ({
  ...stack({ orders: { subjects } }, { tokens: { external: { ...ISSUER, ...change } } }),
  externalAccess: OUTSIDE,
});
const ui = (issuer: string): SettingsInput => ({
  ui: {
    enabled: true,
    oidc: { issuer, clientId: "ui", secret: "ui", url: "https://kafka.test", groups: { dev: { topics: ["*"] } } },
  },
});

export const TOKENS: CasesByRule = {
  "tokens-release": [
    {
      what: "tokens on Kafka 4.0, whose brokers read the signing keys only once",
      bad: { ...stack(ORDERS), kafka: { version: "4.0.2" } },
      good: { ...stack({ orders: {} }, { tokens: {} }), kafka: { version: "4.0.2" } },
      at: "security.tokens",
      says: "upgrade Kafka first",
    },
  ],
  "tokens-without-authentication": [
    {
      what: "tokens in a stack without authentication",
      bad: { security: { tokens: KUBERNETES } },
      good: { security: {} },
      at: "security.tokens",
      says: "migrate <stack> security",
    },
  ],
  "tokens-unencrypted": [
    {
      what: "tokens in a stack without encryption",
      bad: stack(ORDERS, { mode: "scram" }),
      good: stack(ORDERS),
      at: "security.tokens",
      says: "scram-tls",
    },
  ],
  "external-tokens-without-access": [
    {
      what: "an issuer of external tokens while external access is disabled",
      bad: stack({ orders: {} }, { tokens: { external: ISSUER } }),
      good: { ...stack({ orders: {} }, { tokens: { external: ISSUER } }), externalAccess: OUTSIDE },
      at: "security.tokens.external",
      says: "externalAccess.enabled=true",
    },
  ],
  "token-audience-elsewhere": ["kubernetes.default.svc", "sts.amazonaws.com"].map((audience) => ({
    what: `the audience ${audience}`,
    bad: stack(ORDERS, { tokens: { client: { issuer: "kubernetes", audience } } }),
    good: stack(ORDERS, { tokens: { client: { issuer: "kubernetes", audience: "kafka.shop" } } }),
    at: "security.tokens.client.audience",
    says: "remove it",
  })),
  "accounts-without-tokens": [
    {
      what: "ServiceAccounts while Kubernetes tokens are disabled",
      bad: stack(ORDERS, { tokens: {} }),
      good: stack(ORDERS),
      at: "users.items.orders.serviceAccounts",
      says: "issuer: kubernetes",
    },
    {
      what: "subjects without an external issuer",
      bad: stack({ orders: { subjects: ["f2c0"] } }),
      good: { ...stack({ orders: { subjects: ["f2c0"] } }, { tokens: { external: ISSUER } }), externalAccess: OUTSIDE },
      at: "users.items.orders.subjects",
      says: "security.tokens={ external:",
    },
  ],
  "service-account-twice": [
    {
      what: "a ServiceAccount that two users list",
      bad: stack({ ...ORDERS, billing: { serviceAccounts: ["shop/orders"] } }),
      good: stack({ ...ORDERS, billing: { serviceAccounts: ["shop/billing"] } }),
      at: "users.items.billing.serviceAccounts",
      says: "also used by orders",
    },
  ],
  "service-account-default": [
    {
      what: "a namespace's default ServiceAccount",
      bad: stack({ orders: { serviceAccounts: ["shop/default"] } }),
      good: stack(ORDERS),
      at: "users.items.orders.serviceAccounts",
      says: "serviceAccountName",
    },
  ],
  "user-without-login": [
    {
      what: "a user who could never log in",
      bad: stack({ orders: { password: false } }),
      good: stack({ orders: { password: false, serviceAccounts: ["shop/orders"] } }),
      at: "users.items.orders.password",
      says: "serviceAccounts",
    },
  ],
  "issuer-misnamed": [
    {
      what: "a Keycloak issuer with a trailing slash",
      bad: outside({ issuer: `${REALM}/` }),
      good: outside({ issuer: REALM }),
      at: "security.tokens.external.issuer",
      says: `issuer=${REALM}`,
    },
    {
      what: "an Auth0 issuer without its trailing slash",
      bad: outside({ issuer: "https://shop.eu.auth0.com" }),
      good: outside({ issuer: "https://shop.eu.auth0.com/" }),
      at: "security.tokens.external.issuer",
      says: "issuer=https://shop.eu.auth0.com/",
    },
    {
      what: "the discovery document in place of the keys",
      bad: outside({ issuer: REALM, keys: `${REALM}/.well-known/openid-configuration` }),
      good: outside({ issuer: REALM, keys: `${REALM}/protocol/openid-connect/certs` }),
      at: "security.tokens.external.keys",
      says: `keys=${REALM}/protocol/openid-connect/certs`,
    },
    {
      what: "an audience that all tokens have",
      bad: outside({ audience: "account" }),
      good: outside({ audience: "api://default" }),
      at: "security.tokens.external.audience",
      says: "audience mapper",
    },
    {
      what: "a nested claim",
      bad: outside({ claim: "realm_access.roles" }),
      good: outside({ claim: "azp" }),
      at: "security.tokens.external.claim",
      says: "claim=azp",
    },
    {
      what: "a trailing slash in the web UI's Keycloak issuer",
      bad: ui(`${REALM}/`),
      good: ui(REALM),
      at: "ui.oidc.issuer",
      says: `ui.oidc.issuer=${REALM}`,
    },
  ],
  "subject-with-prefix": ["User:shop", "oidc:shop", "User:oidc:shop"].map((subject) => ({
    what: `the subject ${subject}, where shop is meant`,
    bad: outside({}, [subject]),
    good: outside({}, ["shop"]),
    at: "users.items.orders.subjects",
    says: "write shop",
  })),
  "account-outside-clients": [
    {
      what: "a ServiceAccount in a misspelt namespace",
      bad: stack({ orders: { serviceAccounts: ["shopp/orders"] } }),
      good: stack(ORDERS),
      at: "users.items.orders.serviceAccounts",
      says: "did you mean shop/orders?",
    },
  ],
};
