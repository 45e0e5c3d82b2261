/** Collects a release's broker properties from all the places where the chart accepts them. */
import { isJsonObject } from "../../../components/shared/settings/path.ts";
import { parseJavaProperties } from "../../../kafka/access/parseJava.ts";
import { remedyForBrokerProperty } from "../../../stacks/settings/mistakes/brokerProperty.ts";
import { isValueImported, type SourceBrokerProperties, withoutPlaceholders } from "../brokerProperties.ts";
import { joinPropertyLines } from "../clientProperties.ts";
import type { FieldReader } from "../fields.ts";
import { type Chart, describeLegacyOnly } from "./chart.ts";
import { LEGACY_PROPERTY_KEYS } from "./chartKeys.ts";
import { hasChartDefault } from "./defaults.ts";
import type { Pool } from "./pools.ts";
import { listVariables, PROPERTY_VARIABLE_PREFIX, propertyOfVariable } from "./variables.ts";

type Property = readonly [key: string, value: string];

/** The defaults of chart 23 and older that differ from Kafka's. Without the size limit, the same volumes could fill up. */
const LEGACY_DEFAULTS: readonly Property[] = [
  ["log.retention.bytes", String(2 ** 30)],
  ["transaction.state.log.min.isr", "1"],
];
/** What users should know about the defaults of chart 23 and older, unless they set the property themselves. */
const LEGACY_DEFAULT_CHANGES: Readonly<Record<string, string>> = {
  "log.retention.bytes":
    "each partition of every topic keeps at most 1 GiB, which is the default of chart 23 and older; to remove the limit, set kafka.retentionBytes=unlimited",
  "delete.topic.enable": "topics can be deleted, which chart 23 and older prevent by default",
  "log.flush.interval.ms":
    "brokers rely on replication instead of flushing to disk every second, which chart 23 and older configure by default",
};
/** Anything else is probably the rest of a broken line, which may be part of a password. */
const PROPERTY_KEY = /^[a-z][\w-]*(?:\.[\w-]+)+$|^(?:listeners|port)$/;

/** Returns the properties of the pods that are brokers. */
export function readBitnamiProperties(chart: Chart, pools: readonly Pool[]): SourceBrokerProperties {
  const merged = new Map<string, string>();
  const conflicts: string[] = [];
  for (const pool of pools.filter(({ roles }) => roles.includes("broker")))
    for (const [key, value] of new Map(
      chart.isLegacy ? readLegacyProperties(chart, pool) : readPoolProperties(chart, pool),
    ))
      if (!merged.has(key)) merged.set(key, value);
      else if (merged.get(key) !== value) conflicts.push(key);
  if (conflicts.length > 0)
    chart.notes.push(
      `the controller pods' values of ${conflicts.join(", ")}: all brokers get the values of the broker pods`,
    );
  return Object.fromEntries(merged);
}

/** The later of two equal properties wins. */
function readPoolProperties(chart: Chart, pool: Pool): Property[] {
  reportIgnoredVariables(chart, pool);
  if (isSet(pool, "existingConfigmap")) {
    markIgnored(
      chart,
      pool,
      ["config", "extraConfig", "extraConfigYaml", "overrideConfiguration"],
      "existingConfigmap",
    );
    return [];
  }
  const both = (key: string) => [chart.values, pool.values].flatMap((section) => readProperties(chart, section, key));
  const replacement = pool.sections.find((section) => !section.field("config").isEmpty);
  if (replacement) markIgnored(chart, pool, ["extraConfig", "extraConfigYaml"], "config");
  return [
    ...(replacement
      ? readProperties(chart, replacement, "config")
      : [...both("extraConfig"), ...both("extraConfigYaml")]),
    ...both("overrideConfiguration"),
  ];
}

const isSet = ({ sections }: Pool, key: string): boolean => sections.some((section) => !section.field(key).isEmpty);

const ignoredBecauseOf = (key: string): string => `the chart ignores it if ${key} is set`;

function markIgnored(chart: Chart, { sections }: Pool, keys: readonly string[], winner: string): void {
  for (const key of keys)
    for (const section of sections) chart.unusedSections.set(section.field(key).path, ignoredBecauseOf(winner));
}

/**
 * Since version 24 the chart mounts a complete server.properties, and the image then skips its variables. Importing them
 * would change what the release does, for example by shortening its retention.
 */
function reportIgnoredVariables(chart: Chart, pool: Pool): void {
  for (const variable of listVariables(pool)) {
    const name = variable.peekRaw("name") ?? "";
    if (!name.startsWith(PROPERTY_VARIABLE_PREFIX)) continue;
    const remedy = remedyForBrokerProperty(propertyOfVariable(name), variable.rawText("value"));
    const advice = /\b(?:set|use) [a-z]+\..*/.exec(remedy)?.[0];
    chart.notes.push(
      `variable ${name}: ${describeLegacyOnly("it", chart.major)}${advice === undefined ? "" : `; to apply it to the stack, ${advice}`}`,
    );
  }
}

function readLegacyProperties(chart: Chart, pool: Pool): Property[] {
  const { values } = chart;
  const variables = readVariables(chart, pool);
  const replacement = ["existingConfigmap", "config"].find((key) => isSet(pool, key));
  if (replacement !== undefined) {
    markIgnored(chart, pool, [...Object.keys(LEGACY_PROPERTY_KEYS), "config"], replacement);
    if (variables.length > 0)
      chart.notes.push(`${PROPERTY_VARIABLE_PREFIX}* in extraEnvVars: ${ignoredBecauseOf(replacement)}`);
    return replacement === "config" ? readProperties(chart, values, "config") : [];
  }
  const own = Object.entries(LEGACY_PROPERTY_KEYS)
    .filter(([key]) => !hasChartDefault(values.field(key)))
    // An underscore keeps Helm from printing a large number with an exponent.
    .map(([key, property]): Property => [property, (values.text(key) ?? "").replace(/^_(?=-?\d)/, "")]);
  const chosen = new Set([...own, ...variables].map(([key]) => key));
  for (const [key, change] of Object.entries(LEGACY_DEFAULT_CHANGES)) if (!chosen.has(key)) chart.changes.push(change);
  return [...LEGACY_DEFAULTS, ...own, ...variables];
}

/** Reads a field that is either a mapping or the text of a properties file. */
function readProperties(chart: Chart, section: FieldReader, key: string): Property[] {
  const field = section.field(key);
  if (field.isEmpty) return [];
  const text = isJsonObject(field.value) ? undefined : section.rawTexts(key).join("\n");
  const all = text === undefined ? flatten(field, "") : parseText(text);
  field.markAsRead();
  // A line such as {{ if … }} or ${MORE} decides which properties there are.
  const lines = text === undefined ? all.map(([name]) => name) : joinPropertyLines(text);
  for (const line of lines) if (!PROPERTY_KEY.test(line.split(/[\s=:]/, 1)[0] ?? "")) field.reportPlaceholder(line);
  const valid = all.filter(([name]) => PROPERTY_KEY.test(name));
  if (valid.length < all.length)
    chart.notes.push(`${all.length - valid.length} of the entries in ${field.path}: they are not broker properties`);
  return Object.entries(withoutPlaceholders(valid, field, chart.notes));
}

/** Chart 32 parses the text as YAML, so a value may be quoted. */
const parseText = (text: string): Property[] =>
  [...parseJavaProperties(joinPropertyLines(text).join("\n"))].map(([key, value]) => [
    key,
    value.trim().replace(/^(["'])(.*)\1$/, "$2"),
  ]);

/** `--set overrideConfiguration.num.partitions=3` leaves nested mappings. */
function flatten(field: FieldReader, prefix: string): Property[] {
  return field.keys.flatMap((key): Property[] => {
    const value = (field.value as Record<string, unknown>)[key];
    if (isJsonObject(value)) return flatten(field.at(key), `${prefix}${key}.`);
    return [[prefix + key, field.rawTexts(key).join(",")]];
  });
}

function readVariables(chart: Chart, pool: Pool): Property[] {
  return listVariables(pool).flatMap((variable): Property[] => {
    const name = variable.peekRaw("name") ?? "";
    if (!name.startsWith(PROPERTY_VARIABLE_PREFIX)) return [];
    const [key, value] = [propertyOfVariable(name), variable.rawText("value")];
    if (value !== undefined && !value.includes("$("))
      return Object.entries(withoutPlaceholders([[key, value]], chart.values.field("extraEnvVars"), chart.notes));
    if (isValueImported(key))
      chart.problems.push(`variable ${name}: only the pod knows its value; write the value instead, and import again`);
    else chart.notes.push(`variable ${name}: only the pod knows its value, and the stack does not need it`);
    return [];
  });
}
