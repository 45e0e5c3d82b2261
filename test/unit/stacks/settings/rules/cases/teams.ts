/** Teams, as the platform's owner declares them. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { type CasesByRule, topics } from "./case.ts";

type Team = NonNullable<NonNullable<NonNullable<SettingsInput["teams"]>["items"]>[string]>;

const teams = (items: Readonly<Record<string, Team>>, more: SettingsInput = {}): SettingsInput => ({
  ...more,
  teams: { items },
});

const accounts = (namespace: string): SettingsInput => ({
  security: { mode: "scram-tls", tokens: { client: { issuer: "kubernetes" } } },
  clients: { namespaces: { office: {} } },
  teams: { items: { shop: { requests: true } } },
  users: { items: { audit: { serviceAccounts: [`${namespace}/audit`], namespaces: ["office"] } } },
});

export const TEAMS: CasesByRule = {
  "team-name-invalid": [
    {
      what: "a team name with a dot, which could make its user names clash with another team's",
      bad: teams({ "shop.eu": { namespaces: ["shop"] } }),
      good: teams({ "shop-eu": {} }),
      at: 'teams.items["shop.eu"]',
      says: "1 to 41",
    },
    {
      what: "a team named all",
      bad: teams({ all: {} }),
      good: teams({ everybody: {} }),
      at: "teams.items.all",
      says: "other than all",
    },
  ],
  "team-prefix-overlap": [
    {
      what: "a prefix that overlaps with another team's prefix",
      bad: teams({ shop: {}, europe: { prefixes: ["shop.eu."] } }),
      good: teams({ shop: {}, europe: { prefixes: ["shop-eu."] } }),
      at: "teams.items.europe.prefixes",
      says: "shop.eu., which overlaps with shop. of team shop",
    },
    {
      what: "prefixes that Kafka's metrics can't tell apart",
      bad: teams({ shop: {}, europe: { prefixes: ["shop_"] } }),
      good: teams({ shop: {}, europe: { prefixes: ["shop-"] } }),
      at: "teams.items.europe.prefixes",
      says: "shop_",
    },
    {
      what: "two teams that claim topic names which differ only by . and _",
      bad: teams({ shop: { names: ["old_orders"] }, billing: { names: ["old.orders"] } }),
      good: teams({ shop: { names: ["old_orders"] }, billing: { names: ["shop.invoices"] } }),
      at: "teams.items.billing.names",
      says: "old.orders",
    },
    {
      what: "a prefix that covers one of the platform's topics",
      bad: teams({ shop: { prefixes: ["kafka-connect-"] } }, { connect: { enabled: true } }),
      good: teams({ shop: { prefixes: ["kafka-shop-"] } }, { connect: { enabled: true } }),
      at: "teams.items.shop.prefixes",
      says: "the platform's topic",
    },
  ],
  "service-account-of-team": [
    {
      what: "a ServiceAccount in a team's namespace",
      bad: accounts("shop"),
      good: accounts("office"),
      at: "users.items.audit.serviceAccounts",
      says: "have team shop request",
    },
  ],
  "team-namespace-twice": [
    {
      what: "a namespace that belongs to two teams",
      bad: teams({ shop: {}, stock: { namespaces: ["shop"] } }),
      good: teams({ shop: {}, stock: { namespaces: ["stock", "stock-batch"] } }),
      at: "teams.items.stock.namespaces",
      says: "team shop",
    },
    {
      what: "the platform's own namespace",
      bad: teams({ kafka: {} }),
      good: teams({ kafka: { namespaces: ["streaming"] } }),
      at: "teams.items.kafka.namespaces",
      says: "the platform's own",
    },
  ],
  "team-config-owned": [
    {
      what: "a topic config that teams must set through its dedicated setting",
      bad: teams({ shop: { configs: ["retention.ms"] } }),
      good: teams({ shop: { configs: ["segment.ms"] } }),
      at: "teams.items.shop.configs",
      says: "use retention",
    },
  ],
  "teams-without-login": [
    {
      what: "teams in a stack without authentication",
      bad: teams({ shop: {} }),
      good: {},
      at: "teams.items",
      says: "security.mode=scram",
    },
  ],
  "team-gets-login": [
    {
      what: "a user in the stack file whose Secret would be delivered to a team",
      bad: teams(
        { shop: {} },
        {
          ...topics({ events: {} }),
          clients: { namespaces: { shop: { create: true } } },
          users: { items: { audit: { roles: [{ role: "consumer", topics: ["events"] }] } } },
        },
      ),
      good: teams(
        { shop: {} },
        {
          ...topics({ events: {} }),
          clients: { namespaces: { shop: { create: true }, audit: {} } },
          users: { items: { audit: { roles: [{ role: "consumer", topics: ["events"] }], namespaces: ["audit"] } } },
        },
      ),
      at: "users.items.audit.namespaces",
      says: "shop of team shop",
    },
  ],
  "team-requests-without-login": [
    {
      what: "team requests in a stack without authentication",
      bad: { teams: { items: { shop: { requests: true } } } },
      good: { teams: { items: { shop: {} } } },
      at: "teams.items.shop.requests",
      says: "security.mode=scram",
    },
  ],
};
