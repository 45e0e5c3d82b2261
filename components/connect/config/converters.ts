/**
 * Works out how records are serialized: the workers' default converters, and the converter that a given connector ends
 * up with.
 */

import type { NamespaceDnsSettings } from "../../../kafka/listeners.ts";
import type { KafkaProperty } from "../../../kafka/properties.ts";
import { serviceUrl } from "../../shared/services.ts";
import type { DeclaredConnector } from "../settings.ts";
import { type ConnectPlugin, hasPluginSource } from "./plugins.ts";

export const JSON_CONVERTER = "org.apache.kafka.connect.json.JsonConverter";
export const STRING_CONVERTER = "org.apache.kafka.connect.storage.StringConverter";

export interface ConverterInput {
  readonly plugins: Readonly<Record<string, ConnectPlugin>>;
  /** Whether the stack has a Schema Registry. */
  readonly registry: boolean;
}

/** Returns the plugin converter that connectors use for values if the stack has a schema registry. */
const findPluginConverter = ({ plugins, registry }: ConverterInput): string | undefined =>
  registry
    ? Object.values(plugins).find((plugin) => plugin.converter !== undefined && hasPluginSource(plugin))?.converter
    : undefined;

export function workerConverterProperties(
  input: ConverterInput & { readonly namespace: NamespaceDnsSettings },
): KafkaProperty[] {
  const keys: KafkaProperty = ["key.converter", STRING_CONVERTER];
  const converter = findPluginConverter(input);
  if (converter === undefined) {
    return [keys, ["value.converter", JSON_CONVERTER], ["value.converter.schemas.enable", "false"]];
  }
  const url = serviceUrl("schemaRegistry", input.namespace);
  return [
    keys,
    ["value.converter", converter],
    // Confluent's converter reads the first property, and Apicurio's reads the second.
    ["value.converter.schema.registry.url", url],
    ["value.converter.apicurio.registry.url", `${url}/apis/registry/v3`],
  ];
}

export interface ConverterConfig {
  readonly class: string;
  /** The converter's own settings, without their prefix. */
  readonly settings: Readonly<Record<string, string>>;
}

/**
 * Returns the converter for a connector's keys or values. A connector that specifies its own converter inherits none of
 * the workers' converter settings.
 * @param input its `config` holds the worker properties from the stack file
 */
export function resolveConverter(
  side: "key" | "value",
  connector: DeclaredConnector,
  input: ConverterInput & { readonly config: Readonly<Record<string, string>> },
): ConverterConfig {
  const name = `${side}.converter`;
  const defaults = Object.fromEntries(
    workerConverterProperties({ ...input, namespace: { name: "", clusterDomain: "" } }),
  );
  const effectiveConfig =
    connector.config?.[name] === undefined ? { ...defaults, ...input.config } : (connector.config ?? {});
  const settings = Object.entries(effectiveConfig)
    .filter(([key]) => key.startsWith(`${name}.`))
    .map(([key, value]) => [key.slice(name.length + 1), value] as const);
  return { class: effectiveConfig[name] ?? STRING_CONVERTER, settings: Object.fromEntries(settings) };
}

/** Matches the converters that store schemas in a registry. */
const CONFLUENT_CONVERTER =
  /^io\.confluent\.connect\.(?:avro\.AvroConverter|json\.JsonSchemaConverter|protobuf\.ProtobufConverter)$/;
const APICURIO_CONVERTER = /^io\.apicurio\.registry\..*Converter$/;

/**
 * Returns whether a converter registers the schemas that it writes. Confluent's converters do so by default, and
 * Apicurio's only if configured to.
 */
export const autoRegistersSchemas = ({ class: name, settings }: ConverterConfig): boolean =>
  (CONFLUENT_CONVERTER.test(name) && settings["auto.register.schemas"] !== "false") ||
  (APICURIO_CONVERTER.test(name) && settings["apicurio.registry.auto-register"] === "true");

/** Returns whether records carry the types of their fields, or undefined for an unknown converter. */
export function converterHasSchemas({ class: name, settings }: ConverterConfig): boolean | undefined {
  if (name === JSON_CONVERTER) return settings["schemas.enable"] !== "false";
  if (CONFLUENT_CONVERTER.test(name) || APICURIO_CONVERTER.test(name)) return true;
  return name.startsWith("org.apache.kafka.connect.") ? false : undefined;
}

/** Returns the record format that a reader must understand, or undefined for text, raw bytes and unknown converters. */
export function converterWireFormat(converter: ConverterConfig): string | undefined {
  if (converter.class === JSON_CONVERTER) return `JSON ${converterHasSchemas(converter) ? "with" : "without"} schemas`;
  const [, kind] = /(Avro|Json|Protobuf)(?:Schema)?Converter$/.exec(converter.class) ?? [];
  return converterHasSchemas(converter) ? kind?.replace("Json", "JSON Schema") : undefined;
}
