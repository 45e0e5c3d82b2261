/** The format of the logs. */
import type { ComponentCases } from "../support/settings/ruleCases.ts";

const logging = { format: "json" } as const;
const finding = (says: string) => ({ what: `JSON logs with ${says}`, at: "logging.format", says });

export const cases: ComponentCases = {
  rules: {
    "log-format-unsupported": [
      { ...finding("ksqlDB"), bad: { logging, ksqldb: { enabled: true } }, good: { ksqldb: { enabled: true } } },
      {
        ...finding("AKHQ"),
        bad: { logging, ui: { enabled: true, product: "akhq" } },
        good: { logging, ui: { enabled: true, product: "kafbat" } },
      },
      {
        ...finding("Confluent's Schema Registry"),
        bad: { logging, schemaRegistry: { enabled: true, distribution: "confluent" } },
        good: { logging, schemaRegistry: { enabled: true, distribution: "apicurio" } },
      },
    ],
  },
};
