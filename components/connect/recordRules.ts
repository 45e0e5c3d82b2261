/**
 * Rules for the records that connectors write and read: topics must retain them, and both ends must use compatible
 * converters.
 */

import type { ComponentRule } from "../shared/componentContext.ts";
import { memoize } from "../shared/memoize.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { findPresentTopic } from "../shared/settings/topicLookup.ts";
import {
  autoRegistersSchemas,
  type ConverterConfig,
  converterHasSchemas,
  converterWireFormat,
  JSON_CONVERTER,
  resolveConverter,
  STRING_CONVERTER,
} from "./config/converters.ts";
import { schemaHistoryTopic } from "./config/debezium.ts";
import { matchesWholeName } from "./config/javaPatterns.ts";
import { isDebeziumSource, isSink, TOPICS_REGEX_KEY } from "./config/role.ts";
import { connectorSettingPath, defineConnectorRule } from "./connectorRule.ts";
import type { DeclaredConnector } from "./settings.ts";
import type { ConnectSettingsView } from "./settingsView.ts";

/** Debezium itself warns if the retention is shorter than this. */
const FIVE_YEARS_MS = 5 * 365 * 86_400_000;
/** Table columns have types, and only a schema provides them. */
const SINK_NEEDING_SCHEMAS = /\.JdbcSinkConnector$/;
/** Matches the transforms after which a record's key is no longer the row's key. */
const KEY_CHANGING_TRANSFORM = /\$Key$|EventRouter$/;

const effectiveConverter = (
  side: "key" | "value",
  connector: DeclaredConnector,
  stack: ConnectSettingsView,
): ConverterConfig => resolveConverter(side, connector, { ...stack.connect, registry: stack.schemaRegistry.enabled });

const topicKeyPath = (topic: string, key: string): string =>
  /^[\w-]+$/.test(topic) ? `topics.items.${topic}.${key}` : `topics.items["${topic}"].${key}`;

const groupWritersByTopic = memoize(({ connectors }: ConnectSettingsView["connect"]) =>
  Map.groupBy(
    Object.entries(connectors).flatMap((writer) => {
      const [, { writes, state }] = writer;
      return state === "absent" ? [] : [...new Set(writes)].map((topic) => ({ topic, writer }));
    }),
    ({ topic }) => topic,
  ),
);

/** Returns the source connectors that write to a topic, with their names. */
const findTopicWriters = ({ connect }: ConnectSettingsView, topic: string) =>
  (groupWritersByTopic(connect).get(topic) ?? []).map(({ writer }) => writer);

/** Returns whether a sink takes table columns from the record key. */
const usesRecordKeyColumns = ({ config = {} }: DeclaredConnector): boolean =>
  [config["pk.mode"], config["primary.key.mode"]].includes("record_key");

type NamedConnector = readonly [name: string, connector: DeclaredConnector];

/** Returns the remedy that lets a sink read what a source writes. */
function converterMismatchRemedy(
  side: "key" | "value",
  [sink, reader]: NamedConnector,
  [source, writer]: NamedConnector,
  stack: ConnectSettingsView,
): string {
  const key = `${side}.converter`;
  const written = effectiveConverter(side, writer, stack);
  const sinkConverter = reader.config?.[key];
  if (sinkConverter === written.class && sinkConverter === JSON_CONVERTER)
    return `set ${connectorSettingPath(sink, `config["${key}.schemas.enable"]`)}=${String(converterHasSchemas(written))}`;
  if (writer.config?.[key] === undefined) return `remove ${connectorSettingPath(sink, `config["${key}"]`)}`;
  return written.class === JSON_CONVERTER && converterHasSchemas(written)
    ? `set ${connectorSettingPath(sink, `config["${key}"]`)}=${JSON_CONVERTER}`
    : `give ${key} and its settings the same values as in ${connectorSettingPath(source, "config")}`;
}

function schemaHistoryFindings(topic: string, { topics, kafka }: ConnectSettingsView): RuleFinding[] {
  const declared = findPresentTopic(topics.items, topic);
  if (declared === undefined) return [];
  const { config } = declared;
  const ms = Number(config["retention.ms"] ?? 0);
  const problem = (key: string, found: string, value: string): RuleFinding => ({
    path: topicKeyPath(topic, key),
    found,
    expected: "a topic that keeps the whole schema history",
    remedy: `set ${topicKeyPath(topic, key)}=${value}`,
  });
  const policy = config["cleanup.policy"] ?? "delete";
  if (policy !== "delete") return [problem("cleanupPolicy", policy, "delete")];
  if (ms >= 0 && ms < FIVE_YEARS_MS) return [problem("retention", `${Math.round(ms / 86_400_000)} days`, "unlimited")];
  const bytes = config["retention.bytes"] ?? kafka.retentionBytes;
  return bytes === "-1" || bytes === "unlimited" ? [] : [problem("retentionBytes", bytes, "unlimited")];
}

export const CONNECTOR_RECORD_RULES: readonly ComponentRule<ConnectSettingsView>[] = [
  defineConnectorRule(
    "warning",
    {
      id: "connector-without-topics",
      summary:
        "A connector should list the topics that it reads or writes, so that it gets the right ACLs and the topics are created first.",
    },
    (name, connector, stack) => {
      const { class: className, topics = [], writes = [], prefixes = [], config = {} } = connector;
      const pattern = config[TOPICS_REGEX_KEY];
      const path = connectorSettingPath(name, isSink(connector) ? "topics" : "writes");
      const finding = (found: string, expected: string): RuleFinding[] => [
        { path, found, expected, remedy: `declare the topics in topics.items, and set ${path}=<topics>` },
      ];
      if (!isSink(connector))
        return topics.length + writes.length + prefixes.length > 0
          ? []
          : finding(
              "neither writes nor topics",
              isDebeziumSource(className) ? "a topic for each table" : "writes for a source, or topics for a sink",
            );
      const isRead = ({ name: topic }: { readonly name: string }): boolean =>
        pattern === undefined
          ? prefixes.some((prefix) => topic.startsWith(prefix))
          : matchesWholeName(pattern, topic) !== false;
      if (topics.length > 0 || stack.topics.items.some(isRead)) return [];
      const subscription = pattern ?? prefixes.join(", ");
      return finding(
        subscription === "" ? "no topics" : `${subscription}, which no declared topic matches`,
        "the topics that the sink reads",
      );
    },
  ),
  defineConnectorRule(
    "warning",
    {
      id: "schema-history-limited",
      summary:
        "A database's schema history topic should keep all its records, because the connector cannot restart without them.",
    },
    (name, connector, stack) => {
      const topic = schemaHistoryTopic(name, connector, stack);
      return topic === undefined ? [] : schemaHistoryFindings(topic, stack);
    },
  ),
  defineConnectorRule(
    "warning",
    {
      id: "connector-keys-as-text",
      summary:
        "A Debezium connector should not write record keys with `StringConverter`, because the keys would look like `Struct{id=1}`, which no consumer can parse.",
    },
    (name, connector, stack) => {
      const { config = {} } = connector;
      const changesKeys = Object.entries(config).some(
        ([key, value]) => /^transforms\..+\.type$/.test(key) && KEY_CHANGING_TRANSFORM.test(value),
      );
      return !isDebeziumSource(connector.class) ||
        changesKeys ||
        effectiveConverter("key", connector, stack).class !== STRING_CONVERTER
        ? []
        : [
            {
              path: connectorSettingPath(name, 'config["key.converter"]'),
              found: STRING_CONVERTER,
              expected: "a converter that preserves fields (existing records are not changed)",
              remedy: `set ${connectorSettingPath(name, 'config["key.converter"]')}=${JSON_CONVERTER}`,
            },
          ];
    },
  ),
  defineConnectorRule(
    "warning",
    {
      id: "sink-without-schemas",
      summary:
        "A sink that writes to tables needs a schema for each record. The sink and the sources that write its topics should therefore use a converter that supports schemas.",
    },
    (name, connector, stack) => {
      if (!SINK_NEEDING_SCHEMAS.test(connector.class)) return [];
      const finding = (connectorName: string, { config = {} }: DeclaredConnector, expected: string): RuleFinding => {
        const off =
          config["value.converter.schemas.enable"] === "false" && config["value.converter"] === JSON_CONVERTER;
        const path = connectorSettingPath(connectorName, `config["value.converter${off ? ".schemas.enable" : ""}"]`);
        const found = off
          ? "false"
          : `${effectiveConverter("value", { class: "", config }, stack).class} without schemas`;
        return { path, found, expected, remedy: `set ${path}=${off ? "true" : JSON_CONVERTER}` };
      };
      const omitsSchemas = (candidate: DeclaredConnector) =>
        converterHasSchemas(effectiveConverter("value", candidate, stack)) === false;
      if (omitsSchemas(connector))
        return [finding(name, connector, "a converter with schemas, in both the source and the sink")];
      return (connector.topics ?? []).flatMap((topic) =>
        findTopicWriters(stack, topic).flatMap(([source, writer]) =>
          omitsSchemas(writer) ? [finding(source, writer, `schemas, which ${name} needs`)] : [],
        ),
      );
    },
  ),
  defineConnectorRule(
    "warning",
    {
      id: "sink-reads-otherwise",
      summary:
        "A sink should use the same converter as the source that writes its topics. Otherwise it may be unable to read the records.",
    },
    (name, connector, stack) =>
      (["key", "value"] as const).flatMap((side) => {
        const read = effectiveConverter(side, connector, stack);
        const format = converterWireFormat(read);
        // A sink can store any text as it is, but it cannot use text for a table column.
        const takesText = side === "value" || read.class !== STRING_CONVERTER || !usesRecordKeyColumns(connector);
        if (format === undefined && takesText) return [];
        const writers = (connector.topics ?? []).flatMap((topic) => findTopicWriters(stack, topic));
        const other = writers.find(([, writer]) => {
          const written = converterWireFormat(effectiveConverter(side, writer, stack));
          return written !== undefined && written !== format;
        });
        if (other === undefined) return [];
        // The previous rule already reports missing schemas.
        const lacksSchemas = [connector, ...writers.map(([, writer]) => writer)].some(
          (candidate) => converterHasSchemas(effectiveConverter("value", candidate, stack)) === false,
        );
        if (side === "value" && lacksSchemas && SINK_NEEDING_SCHEMAS.test(connector.class)) return [];
        const [source, writer] = other;
        return [
          {
            path: connectorSettingPath(name, `config["${side}.converter"]`),
            found: read.class,
            expected: `${side}s as ${source} writes them: ${converterWireFormat(effectiveConverter(side, writer, stack)) ?? ""}`,
            remedy: converterMismatchRemedy(side, [name, connector], [source, writer], stack),
          },
        ];
      }),
  ),
  defineConnectorRule(
    "warning",
    {
      id: "source-cannot-register",
      summary:
        "If a source's converter registers schemas, you should declare those schemas or set `schemaRegistry.applicationsRegister`. Otherwise Schema Registry rejects them.",
    },
    (name, connector, stack) => {
      const { enabled, applicationsRegister, schemas } = stack.schemaRegistry;
      if (!enabled || applicationsRegister) return [];
      const missing = (["key", "value"] as const).flatMap((side) => {
        const found = effectiveConverter(side, connector, stack);
        const usesOtherRegistry = connector.config?.[`${side}.converter.schema.registry.url`] !== undefined;
        return autoRegistersSchemas(found) && !usesOtherRegistry
          ? (connector.writes ?? [])
              .map((topic) => `${topic}-${side}`)
              .filter((subject) => !Object.hasOwn(schemas, subject))
          : [];
      });
      return missing.length === 0
        ? []
        : [
            {
              path: connectorSettingPath(name, "writes"),
              found: `no schema for ${missing.join(", ")}, and schemaRegistry.applicationsRegister false`,
              expected: "a registry in which the converter may register schemas",
              remedy: "set schemaRegistry.applicationsRegister=true, or declare them in schemaRegistry.schemas",
            },
          ];
    },
  ),
];
