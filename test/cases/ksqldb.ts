/** ksqlDB. */
import type { CasesByRule, ComponentCases } from "../support/settings/ruleCases.ts";

const ksqldb = (topics: object) => ({
  topics: { items: { orders: {}, alerts: {} } },
  security: { mode: "scram" as const },
  ksqldb: { enabled: true, ...topics },
});
const copiesFrom = {
  enabled: true,
  clusters: { eu: { brokers: "kafka.eu:9092", direction: "from", secret: "eu" } },
} as const;

const RULES: CasesByRule = {
  "ksqldb-topic-unknown": [
    {
      what: "a misspelt topic in ksqldb.reads",
      bad: ksqldb({ reads: ["order"] }),
      good: ksqldb({ reads: ["orders"] }),
      at: "ksqldb.reads",
      says: "did you mean orders?",
    },
    {
      what: "a misspelt topic next to a topic that is replicated from another cluster",
      bad: { ...ksqldb({ reads: ["eu.orders", "alertz"] }), mirrorMaker: copiesFrom },
      good: { ...ksqldb({ reads: ["eu.orders"] }), mirrorMaker: copiesFrom },
      at: "ksqldb.reads",
      says: "did you mean alerts?",
    },
  ],
  "ksqldb-topic-undeclared": [
    {
      what: "an undeclared topic in ksqldb.writes",
      bad: ksqldb({ writes: ["totals"] }),
      good: ksqldb({ writes: ["alerts", "ksql_totals"] }),
      at: "ksqldb.writes",
      says: "declare the topic",
    },
  ],
};

export const cases: ComponentCases = { rules: RULES };
