/** Rejected changes between passwords and tokens, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { ChangeCases } from "./case.ts";

type User = NonNullable<NonNullable<NonNullable<SettingsInput["users"]>["items"]>[string]>;
const stack = (orders: User, tokens = true): SettingsInput => ({
  security: { mode: "scram-tls", ...(tokens ? { tokens: { client: { issuer: "kubernetes" } } } : {}) },
  users: { items: { orders } },
});
const ACCOUNT = { serviceAccounts: ["shop/orders"] };
const asking = (tokens: boolean): SettingsInput => ({
  ...stack({}, tokens),
  teams: { items: { shop: { requests: true, namespaces: ["shop", "shop-batch"] }, billing: {} } },
});

export const TOKENS: ChangeCases = {
  "tokens-in-use": [
    {
      what: "disabling tokens together with the removal of the ServiceAccounts that use them",
      from: stack(ACCOUNT),
      bad: stack({}, false),
      good: stack({}),
      at: "security.tokens.client",
      says: "in the next deployment",
    },
    {
      what: "disabling tokens while teams may have requested them in their own namespaces",
      from: asking(true),
      bad: asking(false),
      good: asking(true),
      at: "security.tokens.client",
      says: "shop (shop, shop-batch)",
    },
  ],
  "password-before-token": [
    {
      what: "the removal of a password in the deployment that enables tokens",
      from: stack({}, false),
      bad: stack({ ...ACCOUNT, password: false }),
      good: stack(ACCOUNT),
      at: "users.items.orders.password",
      says: "in the next deployment",
    },
  ],
};
