/**
 * The Pulumi package schema, from which `pulumi package add` generates each language's SDK. Its types are derived from
 * the stack file schema and describe only the shape of values. The rules validate the values, so every language gets
 * the same error messages.
 */
import { readFileSync } from "node:fs";
import * as z from "zod";
import { SETTINGS_SECTIONS, SettingsSchema } from "../components/schema.ts";
import { PLATFORM_RESOURCE_TYPE } from "../stacks/state/formats.ts";

type JsonSchema = z.core.JSONSchema.JSONSchema;

/** A type in the format of Pulumi's package schema. */
export interface PulumiTypeSpec {
  readonly type?: string;
  readonly $ref?: string;
  readonly items?: PulumiTypeSpec;
  readonly additionalProperties?: PulumiTypeSpec;
  readonly oneOf?: readonly PulumiTypeSpec[];
  readonly properties?: Readonly<Record<string, PulumiTypeSpec>>;
  readonly description?: string;
}

const manifest = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")) as Readonly<
  Record<"name" | "version" | "description" | "license", string>
>;
export const PLUGIN_VERSION = manifest.version;
const typeToken = (name: string): string => `${manifest.name}:index:${name}`;

const ANY_TYPE = { $ref: "pulumi.json#/Any" };
const STRING_TYPE = { type: "string" };
const stringType = (description: string): PulumiTypeSpec => ({ ...STRING_TYPE, description });
const listOf = (items: PulumiTypeSpec): PulumiTypeSpec => ({ type: "array", items });
const mapOf = (additionalProperties: PulumiTypeSpec): PulumiTypeSpec => ({ type: "object", additionalProperties });
const stringListType = (description: string): PulumiTypeSpec => ({ ...listOf(STRING_TYPE), description });

const REQUIRED_OUTPUTS: Readonly<Record<string, PulumiTypeSpec>> = {
  namespace: stringType("Namespace of the platform"),
  brokers: stringType("Bootstrap servers for clients, as a comma-separated list with each broker's host:port"),
  bootstrap: stringType("Address of the Service through which clients first connect, as host:port"),
  clusterId: stringType("Id of the Kafka cluster"),
  clientConfigMaps: { ...mapOf(STRING_TYPE), description: "ConfigMap of each client namespace, as namespace/name" },
  clientSecrets: { ...mapOf(STRING_TYPE), description: "Secret of each client namespace, as namespace/name" },
};

/** The outputs of the platform component. */
export const PLATFORM_OUTPUT_SCHEMA: Readonly<Record<string, PulumiTypeSpec>> = {
  ...REQUIRED_OUTPUTS,
  userSecrets: {
    ...mapOf(listOf(STRING_TYPE)),
    description: "Secrets of each user, as namespace/name, if clients authenticate",
  },
  ca: stringType("CA certificates that clients must trust, in PEM format, if the security mode is scram-tls"),
  externalBrokers: stringType("Bootstrap servers for external clients, if external access is enabled"),
  listenerBrokers: {
    ...mapOf(STRING_TYPE),
    description: "Bootstrap servers of each additional listener",
  },
  exporter: stringType("Address of the exporter, if monitoring is enabled"),
  schemaRegistry: stringType("Address of the Schema Registry, if it is enabled"),
  connect: stringType("Address of Kafka Connect's REST API, if Connect is enabled"),
  mirrorMaker: stringType("Address of MirrorMaker's REST API, if MirrorMaker 2 is enabled"),
  ksqldb: stringType("Address of ksqlDB, if it is enabled"),
  ui: stringType("Address of the web UI, if it is enabled"),
  backups: stringType("Bucket and prefix of the backups, if they are enabled"),
  migration: stringType("Current phase and next step of the migration to KRaft, if the stack uses ZooKeeper"),
  securityStep: stringType("Listeners in use and next step, while the security mode is being changed"),
  restartPlan: stringListType("How the last deployment changed pods"),
  topicPlan: stringListType("How the last deployment changed topics"),
  userPlan: stringListType("How the last deployment changed users"),
  pending: stringListType("The change that waits for a maintenance window, if there is one"),
  volumePlan: stringListType("What happened to volumes that existed before the platform was deployed"),
};

/**
 * The settings are nested under one input, because SDKs replace a missing output, such as `ui`, with the input of the
 * same name.
 */
export const PLATFORM_INPUT_SCHEMA = {
  settings: {
    $ref: `#/types/${typeToken("Settings")}`,
    description: "The keys of a stack file, all of which are optional",
  },
  nulls: stringListType(
    'Paths of settings to set to null, such as topics.drift.schedule or topics.items["user.events"]. YAML and Go programs cannot pass null in settings',
  ),
};

export function buildPulumiPackageSchema() {
  const { name, version, description, license } = manifest;
  return {
    name,
    version,
    description,
    license,
    types: settingsTypes(),
    resources: {
      [PLATFORM_RESOURCE_TYPE]: {
        isComponent: true,
        description: "An Apache Kafka platform on Kubernetes",
        inputProperties: PLATFORM_INPUT_SCHEMA,
        properties: PLATFORM_OUTPUT_SCHEMA,
        required: Object.keys(REQUIRED_OUTPUTS),
      },
    },
    // Without these names, imports would depend on the git address that the package was added from.
    language: {
      python: { packageName: "pulumi_kafka_platform", respectSchemaVersion: true },
      go: { importBasePath: "example.com/pulumi-kafka-platform/sdk/go/kafkaplatform", respectSchemaVersion: true },
    },
  };
}

/**
 * Returns a named type for each mapping with fixed keys. Types are named after their paths, so adding a setting never
 * renames a type.
 */
function settingsTypes(): Record<string, PulumiTypeSpec> {
  const types: Record<string, PulumiTypeSpec> = {};

  function toTypeSpec(schema: JsonSchema, name: string): PulumiTypeSpec {
    const forms = flattenAlternatives(schema).filter(({ type }) => type !== "null");
    const [only] = forms;
    if (only === undefined || forms.length > 1) return { oneOf: forms.map((form) => toTypeSpec(form, name)) };
    if (only.type === undefined) return ANY_TYPE;
    if (only.type === "array") return listOf(toTypeSpec(asSchema(only.items), entryName(name)));
    if (only.type !== "object") return { type: String(only.type) };
    if (only.additionalProperties !== false)
      return mapOf(toTypeSpec(asSchema(only.additionalProperties), entryName(name)));
    const token = typeToken(name || "Settings");
    if (token in types) throw new Error(`Two settings have a type called ${token}`);
    const properties = Object.entries(only.properties ?? {}).map(([key, value]) => {
      const section = name === "" ? SETTINGS_SECTIONS.find((candidate) => candidate.key === key) : undefined;
      const description = buildDescription(asSchema(value), section?.description);
      return [
        key,
        { ...toTypeSpec(asSchema(value), name + capitalized(key)), ...(description && { description }) },
      ] as const;
    });
    types[token] = { type: "object", properties: Object.fromEntries(properties) };
    return { $ref: `#/types/${token}` };
  }

  toTypeSpec(z.toJSONSchema(SettingsSchema, { io: "input" }), "");
  return types;
}

/** Splits a schema into alternatives that each have a single type. */
function flattenAlternatives(schema: JsonSchema): JsonSchema[] {
  const alternatives = schema.anyOf ?? schema.oneOf;
  if (alternatives) return alternatives.flatMap(flattenAlternatives);
  return Array.isArray(schema.type) ? schema.type.map((type) => ({ ...schema, type })) : [schema];
}

/** Enum values are listed in the description, because every SDK represents them as plain strings. */
function buildDescription(schema: JsonSchema, fallback: string | undefined): string {
  const forms = flattenAlternatives(schema);
  const choices = forms.flatMap((form) => form.enum ?? []).join(", ");
  const description = schema.description ?? forms[0]?.description ?? fallback;
  return [description, choices && `One of: ${choices}`].filter(Boolean).join(". ");
}

const asSchema = (value: unknown): JsonSchema => (typeof value === "object" ? (value as JsonSchema) : {});
const capitalized = (key: string): string => key.charAt(0).toUpperCase() + key.slice(1);
/**
 * Derives an entry's type name. For example, `topics.items` gives Topic, and `connect.connectors` gives
 * ConnectConnector.
 */
const entryName = (name: string): string => name.replace(/s(?:Items)?$/, "");
