/** The rules that check the declared schemas. */

import { suggestSimilarWords } from "../../kafka/values/suggestions.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING } from "../shared/rule.ts";
import { findAvroSchemaProblem } from "./avro.ts";
import type { SchemaRegistrySettingsView } from "./settings.ts";

const schemaKeyPath = (subject: string): string =>
  `schemaRegistry.schemas${/^[A-Za-z_][\w-]*$/.test(subject) ? `.${subject}` : `[${JSON.stringify(subject)}]`}`;

export const SCHEMA_REGISTRY_RULES: readonly ComponentRule<SchemaRegistrySettingsView>[] = [
  {
    id: "schema-unreadable",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Each declared schema must be valid Avro in JSON format.",
    check: ({ schemaRegistry: { enabled, schemas } }) =>
      Object.entries(schemas).flatMap(([subject, schema]) => {
        const problem = enabled ? findAvroSchemaProblem(schema) : undefined;
        if (problem === undefined) return [];
        return [
          {
            path: schemaKeyPath(subject),
            found: schema.length > 60 ? `${schema.slice(0, 60)}…` : schema,
            expected: `an Avro schema, or the path of its file relative to Pulumi.yaml: ${problem.why}`,
            remedy:
              problem.remedy ??
              `correct the schema, or refer to its file: schemaRegistry.schemas: { ${JSON.stringify(subject)}: schemas/name.avsc }`,
          },
        ];
      }),
  },
  {
    id: "schema-without-topic",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A schema's subject should refer to a declared topic, because producers look up the subjects `<topic>-value` and `<topic>-key`.",
    check: ({ schemaRegistry: { enabled, schemas }, topics }) => {
      const names = topics.items.map(({ name }) => name);
      return Object.keys(schemas).flatMap((subject) => {
        const topic = /^(.+)-(?:key|value)$/.exec(subject)?.[1];
        if (!enabled || topic === undefined || names.includes(topic)) return [];
        const [guess] = suggestSimilarWords(topic, names);
        return [
          {
            path: schemaKeyPath(subject),
            found: `${topic}, which is not a declared topic`,
            expected: "a topic's name followed by -value or -key",
            remedy:
              guess === undefined ? `declare the topic: topics.items: { ${topic}: {} }` : `did you mean ${guess}?`,
          },
        ];
      });
    },
  },
];
