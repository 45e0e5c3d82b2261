/** The web UI, and ksqlDB. */
import type { Cases } from "./case.ts";

const ksqldb = (topics: object) => ({
  topics: { items: { orders: {}, alerts: {} } },
  security: { mode: "scram" as const },
  ksqldb: { enabled: true, ...topics },
});
const copiesFrom = {
  enabled: true,
  clusters: { eu: { brokers: "kafka.eu:9092", direction: "from", secret: "eu" } },
} as const;

const OIDC = {
  issuer: "https://id.test",
  clientId: "ui",
  secret: "ui",
  url: "https://ui.test",
  groups: { platform: { topics: ["*"] } },
};

export const UI: Cases = {
  "ksqldb-topic-unknown": [
    {
      what: "a topic for statements that is misspelt",
      bad: ksqldb({ reads: ["order"] }),
      good: ksqldb({ reads: ["orders"] }),
      at: "ksqldb.reads",
      says: "did you mean orders?",
    },
    {
      what: "a misspelt topic among copies from another cluster",
      bad: { ...ksqldb({ reads: ["eu.orders", "alertz"] }), mirrorMaker: copiesFrom },
      good: { ...ksqldb({ reads: ["eu.orders"] }), mirrorMaker: copiesFrom },
      at: "ksqldb.reads",
      says: "did you mean alerts?",
    },
  ],
  "ksqldb-topic-undeclared": [
    {
      what: "to pass in silence results for a topic that nobody declares",
      bad: ksqldb({ writes: ["totals"] }),
      good: ksqldb({ writes: ["alerts", "ksql_totals"] }),
      at: "ksqldb.writes",
      says: "declare the topic",
    },
  ],
  "ui-open-without-login": [
    {
      what: "a web UI that anybody reads records in",
      rows: "R-UI-01",
      bad: { ui: { enabled: true, namespaces: ["ingress-nginx"] } },
      good: { ui: { enabled: true, namespaces: ["ingress-nginx"], login: "kafka-ui-people" } },
      at: "ui.login",
      says: "ui.namespaces=[]",
    },
  ],
  "ui-oidc-elsewhere": [
    {
      what: "OpenID Connect with AKHQ",
      bad: { ui: { enabled: true, product: "akhq", oidc: OIDC } },
      good: { ui: { enabled: true, oidc: OIDC } },
      at: "ui.oidc",
      says: "ui.product=kafbat",
    },
    {
      what: "two ways to log in",
      bad: { ui: { enabled: true, login: "people", oidc: OIDC } },
      good: { ui: { enabled: true, namespaces: ["ingress-nginx"], oidc: OIDC } },
      at: "ui.oidc",
      says: "ui.login=null",
    },
  ],
};
