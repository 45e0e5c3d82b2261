/** How records are written and read: what workers do unless a connector says otherwise, and what that comes to for one. */

import type { NamespaceAddress } from "../../../kafka/listeners.ts";
import type { Property } from "../../../kafka/properties.ts";
import { serviceUrl } from "../../shared/services.ts";
import type { DeclaredConnector } from "../settings.ts";
import { hasSource, type Plugin } from "./plugins.ts";

export const JSON_CONVERTER = "org.apache.kafka.connect.json.JsonConverter";
export const TEXT_CONVERTER = "org.apache.kafka.connect.storage.StringConverter";

export interface ConverterInput {
  readonly plugins: Readonly<Record<string, Plugin>>;
  /** Whether the stack has a Schema Registry. */
  readonly registry: boolean;
}

/** The converter of a plugin that connectors use for values while there is a registry. */
const ofPlugin = ({ plugins, registry }: ConverterInput): string | undefined =>
  registry
    ? Object.values(plugins).find((plugin) => plugin.converter !== undefined && hasSource(plugin))?.converter
    : undefined;

export function workerConverters(input: ConverterInput & { readonly namespace: NamespaceAddress }): Property[] {
  const keys: Property = ["key.converter", TEXT_CONVERTER];
  const converter = ofPlugin(input);
  if (converter === undefined) {
    return [keys, ["value.converter", JSON_CONVERTER], ["value.converter.schemas.enable", "false"]];
  }
  const url = serviceUrl("schemaRegistry", input.namespace);
  return [
    keys,
    ["value.converter", converter],
    // Confluent's converter reads the first, Apicurio's the second.
    ["value.converter.schema.registry.url", url],
    ["value.converter.apicurio.registry.url", `${url}/apis/registry/v3`],
  ];
}

export interface Converter {
  readonly class: string;
  /** Its own settings, without their prefix. */
  readonly settings: Readonly<Record<string, string>>;
}

/**
 * What writes or reads the keys or values of a connector. One that names a converter gets none of the workers' settings for theirs.
 * @param config the workers' own properties, as the stack file has them
 */
export function converterOf(
  side: "key" | "value",
  connector: DeclaredConnector,
  input: ConverterInput & { readonly config: Readonly<Record<string, string>> },
): Converter {
  const name = `${side}.converter`;
  const defaults = Object.fromEntries(workerConverters({ ...input, namespace: { name: "", clusterDomain: "" } }));
  const own = connector.config?.[name] === undefined ? { ...defaults, ...input.config } : (connector.config ?? {});
  const settings = Object.entries(own)
    .filter(([key]) => key.startsWith(`${name}.`))
    .map(([key, value]) => [key.slice(name.length + 1), value] as const);
  return { class: own[name] ?? TEXT_CONVERTER, settings: Object.fromEntries(settings) };
}

/** Converters that keep schemas in a registry. */
const CONFLUENT =
  /^io\.confluent\.connect\.(?:avro\.AvroConverter|json\.JsonSchemaConverter|protobuf\.ProtobufConverter)$/;
const APICURIO = /^io\.apicurio\.registry\..*Converter$/;

/** Whether it registers what it writes: Confluent's do unless told otherwise, Apicurio's only when told to. */
export const registers = ({ class: name, settings }: Converter): boolean =>
  (CONFLUENT.test(name) && settings["auto.register.schemas"] !== "false") ||
  (APICURIO.test(name) && settings["apicurio.registry.auto-register"] === "true");

/** Whether records come with the types of their fields; undefined for converters that are not known. */
export function hasSchemas({ class: name, settings }: Converter): boolean | undefined {
  if (name === JSON_CONVERTER) return settings["schemas.enable"] !== "false";
  if (CONFLUENT.test(name) || APICURIO.test(name)) return true;
  return name.startsWith("org.apache.kafka.connect.") ? false : undefined;
}

/** What is in the bytes of a record, as far as a reader has to know it; undefined for text, bytes, and converters that are not known. */
export function formatOf(converter: Converter): string | undefined {
  if (converter.class === JSON_CONVERTER) return `JSON ${hasSchemas(converter) ? "with" : "without"} schemas`;
  const [, kind] = /(Avro|Json|Protobuf)(?:Schema)?Converter$/.exec(converter.class) ?? [];
  return hasSchemas(converter) ? kind?.replace("Json", "JSON Schema") : undefined;
}
