/** The rule that lists the pods that keep writing text although the stack asks for JSON. */
import { ALWAYS_WARNING, type SettingsRule } from "../rule.ts";
import type { Settings } from "../settings.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";

function findTextLogs({ logging, schemaRegistry, ksqldb, ui }: Settings): RuleFinding[] {
  if (logging.format !== "json") return [];
  const components = [
    schemaRegistry.enabled && schemaRegistry.distribution === "confluent" && "Confluent's Schema Registry",
    ksqldb.enabled && "ksqlDB",
    ui.enabled && ui.product === "akhq" && "AKHQ",
  ];
  return components
    .filter((name) => name !== false)
    .map((name) => ({
      message: `${name} keeps writing text, because its image has no setting for JSON logs.`,
      path: "logging.format",
      found: logging.format,
      expected: "only components that can write JSON",
      remedy: "let your log collector accept text from these pods, and then add log-format-unsupported to allowUnsafe",
    }));
}

export const LOG_FORMAT_RULES: readonly SettingsRule[] = [
  {
    id: "log-format-unsupported",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "With `logging.format: json`, every component should be able to write JSON. Confluent's Schema Registry, ksqlDB and AKHQ keep writing text.",
    check: findTextLogs,
  },
];
