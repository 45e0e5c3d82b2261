/**
 * The schema of the Pulumi package, from which `pulumi package add` writes the SDK of each language. Its types are derived from the
 * schema of stack files. They say only what form a value has: whether it is right, the rules say, in the same words for every language.
 */
import { readFileSync } from "node:fs";
import * as z from "zod";
import { SECTIONS, SettingsSchema } from "../components/schema.ts";
import { PLATFORM_TYPE } from "../stacks/lastUp/read.ts";

type JsonSchema = z.core.JSONSchema.JSONSchema;

/** A type as Pulumi's schema writes it. */
export interface TypeSpec {
  readonly type?: string;
  readonly $ref?: string;
  readonly items?: TypeSpec;
  readonly additionalProperties?: TypeSpec;
  readonly oneOf?: readonly TypeSpec[];
  readonly properties?: Readonly<Record<string, TypeSpec>>;
  readonly description?: string;
}

const manifest = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")) as Readonly<
  Record<"name" | "version" | "description" | "license", string>
>;
export const VERSION = manifest.version;
const tokenOf = (name: string): string => `${manifest.name}:index:${name}`;

const ANY = { $ref: "pulumi.json#/Any" };
const TEXT = { type: "string" };
const text = (description: string): TypeSpec => ({ ...TEXT, description });
const listOf = (items: TypeSpec): TypeSpec => ({ type: "array", items });
const mapOf = (additionalProperties: TypeSpec): TypeSpec => ({ type: "object", additionalProperties });
const lines = (description: string): TypeSpec => ({ ...listOf(TEXT), description });

const ALWAYS: Readonly<Record<string, TypeSpec>> = {
  namespace: text("Namespace of the platform"),
  brokers: text("Every broker, host:port separated by commas: the string to give to clients"),
  bootstrap: text("The client Service, host:port"),
  clusterId: text("Id of the Kafka cluster"),
  clientConfigMaps: { ...mapOf(TEXT), description: "Client namespace → namespace/name of its ConfigMap" },
  clientSecrets: { ...mapOf(TEXT), description: "Client namespace → namespace/name of its Secret" },
};

/** What programs can read of a platform. */
export const OUTPUTS: Readonly<Record<string, TypeSpec>> = {
  ...ALWAYS,
  userSecrets: { ...mapOf(listOf(TEXT)), description: "With authentication: user → namespace/name of its Secrets" },
  ca: text("With scram-tls: the CA certificates that clients trust, in PEM"),
  externalBrokers: text("With external access: every broker for clients outside Kubernetes"),
  exporter: text("With monitoring: address of the exporter"),
  schemaRegistry: text("With a Schema Registry: its address"),
  connect: text("With Kafka Connect: address of its REST API"),
  mirrorMaker: text("With MirrorMaker 2: address of its REST API"),
  ksqldb: text("With ksqlDB: its address"),
  ui: text("With the web UI: its address"),
  backups: text("With backups: address of their bucket and prefix"),
  migration: text("With ZooKeeper: how far the migration to KRaft is, and the next step"),
  securityStep: text("While the security mode changes: which listeners are in use, and the next step"),
  restartPlan: lines("What the last change did to pods"),
  topicPlan: lines("What the last change did to topics"),
  userPlan: lines("What the last change did to users"),
  volumePlan: lines("What became of volumes that were there before the platform"),
};

/** Settings are no inputs of their own: where an output such as `ui` is missing, SDKs put the input of that name in its place. */
export const INPUTS = {
  settings: {
    $ref: `#/types/${tokenOf("Settings")}`,
    description: "The keys of a stack file; each may be left out",
  },
  nulls: lines(
    'Paths of settings that are null, such as topics.drift.schedule or topics.items["user.events"]. YAML and Go send no null in settings',
  ),
};

export function packageSchema() {
  const { name, version, description, license } = manifest;
  return {
    name,
    version,
    description,
    license,
    types: settingsTypes(),
    resources: {
      [PLATFORM_TYPE]: {
        isComponent: true,
        description: "An Apache Kafka platform on Kubernetes",
        inputProperties: INPUTS,
        properties: OUTPUTS,
        required: Object.keys(ALWAYS),
      },
    },
    // Without these names, imports would depend on the git address that the package was added from.
    language: {
      python: { packageName: "pulumi_kafka_platform", respectSchemaVersion: true },
      go: { importBasePath: "example.com/pulumi-kafka-platform/sdk/go/kafkaplatform", respectSchemaVersion: true },
    },
  };
}

/** A named type for each mapping with fixed keys. It is named by its path, so a new setting renames none. */
function settingsTypes(): Record<string, TypeSpec> {
  const types: Record<string, TypeSpec> = {};

  function typeOf(schema: JsonSchema, name: string): TypeSpec {
    const forms = formsOf(schema).filter(({ type }) => type !== "null");
    const [only] = forms;
    if (only === undefined || forms.length > 1) return { oneOf: forms.map((form) => typeOf(form, name)) };
    if (only.type === undefined) return ANY;
    if (only.type === "array") return listOf(typeOf(asSchema(only.items), entryName(name)));
    if (only.type !== "object") return { type: String(only.type) };
    if (only.additionalProperties !== false) return mapOf(typeOf(asSchema(only.additionalProperties), entryName(name)));
    const token = tokenOf(name || "Settings");
    if (token in types) throw new Error(`Two settings have a type called ${token}`);
    const properties = Object.entries(only.properties ?? {}).map(([key, value]) => {
      const section = name === "" ? SECTIONS.find((one) => one.key === key) : undefined;
      const description = describe(asSchema(value), section?.description);
      return [
        key,
        { ...typeOf(asSchema(value), name + capitalized(key)), ...(description && { description }) },
      ] as const;
    });
    types[token] = { type: "object", properties: Object.fromEntries(properties) };
    return { $ref: `#/types/${token}` };
  }

  typeOf(z.toJSONSchema(SettingsSchema, { io: "input" }), "");
  return types;
}

/** Each alternative of a schema, with one type. */
function formsOf(schema: JsonSchema): JsonSchema[] {
  const alternatives = schema.anyOf ?? schema.oneOf;
  if (alternatives) return alternatives.flatMap(formsOf);
  return Array.isArray(schema.type) ? schema.type.map((type) => ({ ...schema, type })) : [schema];
}

/** Choices are plain text in every SDK, so their list goes into the description. */
function describe(schema: JsonSchema, otherwise: string | undefined): string {
  const forms = formsOf(schema);
  const choices = forms.flatMap((form) => form.enum ?? []).join(", ");
  const said = schema.description ?? forms[0]?.description ?? otherwise;
  return [said, choices && `One of: ${choices}`].filter(Boolean).join(". ");
}

const asSchema = (value: unknown): JsonSchema => (typeof value === "object" ? (value as JsonSchema) : {});
const capitalized = (key: string): string => key.charAt(0).toUpperCase() + key.slice(1);
/** An entry of `topics.items` is a Topic, one of `connect.connectors` a ConnectConnector. */
const entryName = (name: string): string => name.replace(/s(?:Items)?$/, "");
