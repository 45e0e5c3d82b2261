/** Rules of what connectors write and read: topics that keep it, and converters that both ends understand. */

import type { PartRule } from "../shared/part.ts";
import type { Finding } from "../shared/settings/problem.ts";
import {
  type Converter,
  converterOf,
  formatOf,
  hasSchemas,
  JSON_CONVERTER,
  registers,
  TEXT_CONVERTER,
} from "./config/converters.ts";
import { historyTopic, isDebezium } from "./config/debezium.ts";
import { at, ofConnectors } from "./connectorRule.ts";
import type { DeclaredConnector } from "./settings.ts";
import type { ConnectStack } from "./stack.ts";

/** Debezium's own limit, below which it warns. */
const FIVE_YEARS_MS = 5 * 365 * 86_400_000;
/** Tables have columns with types, which only a schema tells. */
const NEEDS_SCHEMAS = /\.JdbcSinkConnector$/;
/** Transforms after which a key is no longer the row's. */
const OTHER_KEYS = /\$Key$|EventRouter$/;

const converter = (side: "key" | "value", connector: DeclaredConnector, stack: ConnectStack): Converter =>
  converterOf(side, connector, { ...stack.connect, registry: stack.schemaRegistry.enabled });

const item = (topic: string, key: string): string =>
  /^[\w-]+$/.test(topic) ? `topics.items.${topic}.${key}` : `topics.items["${topic}"].${key}`;

/** Sources that write a topic, by name. */
const writersOf = ({ connect }: ConnectStack, topic: string) =>
  Object.entries(connect.connectors).filter(
    ([, { writes = [], state }]) => state !== "absent" && writes.includes(topic),
  );

/** Sinks that take columns of a table from the key. */
const takesKeys = ({ config = {} }: DeclaredConnector): boolean =>
  [config["pk.mode"], config["primary.key.mode"]].includes("record_key");

type Named = readonly [name: string, connector: DeclaredConnector];

/** How a sink comes to read what a source writes. */
function readingAs(side: "key" | "value", [sink, reader]: Named, [source, writer]: Named, stack: ConnectStack): string {
  const key = `${side}.converter`;
  const written = converter(side, writer, stack);
  const own = reader.config?.[key];
  if (own === written.class && own === JSON_CONVERTER)
    return `set ${at(sink, `config["${key}.schemas.enable"]`)}=${String(hasSchemas(written))}`;
  if (writer.config?.[key] === undefined) return `take ${at(sink, `config["${key}"]`)} out`;
  return written.class === JSON_CONVERTER && hasSchemas(written)
    ? `set ${at(sink, `config["${key}"]`)}=${JSON_CONVERTER}`
    : `write ${key} and its settings as in ${at(source, "config")}`;
}

function historyProblems(topic: string, { topics, kafka }: ConnectStack): Finding[] {
  const declared = topics.items.find(({ name, state }) => name === topic && state === "present");
  if (declared === undefined) return [];
  const { config } = declared;
  const ms = Number(config["retention.ms"] ?? 0);
  const problem = (key: string, found: string, value: string): Finding => ({
    path: item(topic, key),
    found,
    expected: "all of the schema history: without its beginning the connector does not start again",
    remedy: `set ${item(topic, key)}=${value}`,
  });
  const policy = config["cleanup.policy"] ?? "delete";
  if (policy !== "delete") return [problem("cleanupPolicy", policy, "delete")];
  if (ms >= 0 && ms < FIVE_YEARS_MS) return [problem("retention", `${Math.round(ms / 86_400_000)} days`, "unlimited")];
  const bytes = config["retention.bytes"] ?? kafka.retentionBytes;
  return bytes === "-1" || bytes === "unlimited" ? [] : [problem("retentionBytes", bytes, "unlimited")];
}

export const RECORD_RULES: readonly PartRule<ConnectStack>[] = [
  ofConnectors(
    "warning",
    {
      id: "connector-without-topics",
      summary: "A connector says what it reads or writes: its ACLs follow from that, and topics are there before it.",
    },
    (name, { class: className, topics = [], writes = [] }) =>
      topics.length > 0 || writes.length > 0
        ? []
        : [
            {
              path: at(name, "writes"),
              found: "nothing, and no topics either",
              expected: isDebezium(className)
                ? "a topic for each table"
                : "what a source writes, or in topics what a sink reads",
              remedy: `declare the topics in topics.items, and set ${at(name, "writes")}=<topics>`,
            },
          ],
  ),
  ofConnectors(
    "warning",
    {
      id: "schema-history-limited",
      summary: "The topic of a database's schema history keeps all of it.",
    },
    (name, connector, stack) => {
      const topic = historyTopic(name, connector, stack);
      return topic === undefined ? [] : historyProblems(topic, stack);
    },
  ),
  ofConnectors(
    "warning",
    {
      id: "connector-keys-as-text",
      summary:
        "Debezium's record keys aren't written by StringConverter: they would become Struct{id=1}, which no consumer can parse.",
    },
    (name, connector, stack) => {
      const { config = {} } = connector;
      const changes = Object.entries(config).some(
        ([key, value]) => /^transforms\..+\.type$/.test(key) && OTHER_KEYS.test(value),
      );
      return !isDebezium(connector.class) || changes || converter("key", connector, stack).class !== TEXT_CONVERTER
        ? []
        : [
            {
              path: at(name, 'config["key.converter"]'),
              found: TEXT_CONVERTER,
              expected: "a converter that keeps fields; records that are there stay as they are",
              remedy: `set ${at(name, 'config["key.converter"]')}=${JSON_CONVERTER}`,
            },
          ];
    },
  ),
  ofConnectors(
    "warning",
    {
      id: "sink-without-schemas",
      summary:
        "A sink that writes tables needs records with schemas: its converter and the sources of its topics provide them.",
    },
    (name, connector, stack) => {
      if (!NEEDS_SCHEMAS.test(connector.class)) return [];
      const finding = (one: string, { config = {} }: DeclaredConnector, expected: string): Finding => {
        const off =
          config["value.converter.schemas.enable"] === "false" && config["value.converter"] === JSON_CONVERTER;
        const path = at(one, `config["value.converter${off ? ".schemas.enable" : ""}"]`);
        const found = off ? "false" : `${converter("value", { class: "", config }, stack).class} without schemas`;
        return { path, found, expected, remedy: `set ${path}=${off ? "true" : JSON_CONVERTER}` };
      };
      const lacks = (one: DeclaredConnector) => hasSchemas(converter("value", one, stack)) === false;
      if (lacks(connector)) return [finding(name, connector, "a converter with schemas, at both ends of its topics")];
      return (connector.topics ?? []).flatMap((topic) =>
        writersOf(stack, topic).flatMap(([source, writer]) =>
          lacks(writer) ? [finding(source, writer, `schemas, which ${name} needs`)] : [],
        ),
      );
    },
  ),
  ofConnectors(
    "warning",
    {
      id: "sink-reads-otherwise",
      summary: "A sink uses the same converter as the source that writes its topics.",
    },
    (name, connector, stack) =>
      (["key", "value"] as const).flatMap((side) => {
        const read = converter(side, connector, stack);
        const format = formatOf(read);
        // A sink may take text of any kind as it is, but not for a column of a table.
        const takesText = side === "value" || read.class !== TEXT_CONVERTER || !takesKeys(connector);
        if (format === undefined && takesText) return [];
        const writers = (connector.topics ?? []).flatMap((topic) => writersOf(stack, topic));
        const other = writers.find(([, writer]) => {
          const written = formatOf(converter(side, writer, stack));
          return written !== undefined && written !== format;
        });
        if (other === undefined) return [];
        // That is what the rule before is about.
        const lacksSchemas = [connector, ...writers.map(([, writer]) => writer)].some(
          (one) => hasSchemas(converter("value", one, stack)) === false,
        );
        if (side === "value" && lacksSchemas && NEEDS_SCHEMAS.test(connector.class)) return [];
        const [source, writer] = other;
        return [
          {
            path: at(name, `config["${side}.converter"]`),
            found: read.class,
            expected: `${side}s as ${source} writes them: ${formatOf(converter(side, writer, stack)) ?? ""}`,
            remedy: readingAs(side, [name, connector], [source, writer], stack),
          },
        ];
      }),
  ),
  ofConnectors(
    "warning",
    {
      id: "source-cannot-register",
      summary: "A source whose converter registers schemas needs a registry that takes them from applications.",
    },
    (name, connector, stack) => {
      const { enabled, applicationsRegister, schemas } = stack.schemaRegistry;
      if (!enabled || applicationsRegister) return [];
      const missing = (["key", "value"] as const).flatMap((side) => {
        const found = converter(side, connector, stack);
        const elsewhere = connector.config?.[`${side}.converter.schema.registry.url`] !== undefined;
        return registers(found) && !elsewhere
          ? (connector.writes ?? [])
              .map((topic) => `${topic}-${side}`)
              .filter((subject) => !Object.hasOwn(schemas, subject))
          : [];
      });
      return missing.length === 0
        ? []
        : [
            {
              path: at(name, "writes"),
              found: `no schema for ${missing.join(", ")}, and schemaRegistry.applicationsRegister false`,
              expected: "a registry that the converter may register schemas in",
              remedy: "set schemaRegistry.applicationsRegister=true, or declare them in schemaRegistry.schemas",
            },
          ];
    },
  ),
];
