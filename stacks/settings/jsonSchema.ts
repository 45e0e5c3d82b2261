/**
 * Generates the JSON Schema of stack files, so that editors can complete and validate them. `node
 * stacks/settings/jsonSchema.ts` writes stacks/stack.schema.json and the keys of Pulumi.yaml, and `npm run format`
 * formats them. The schema uses draft 7, which the YAML plugins of editors support best.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { argv } from "node:process";
import { fileURLToPath } from "node:url";
import { stringify } from "yaml";
import * as z from "zod";
import { SETTINGS_SECTIONS, SettingsSchema } from "../../components/schema.ts";
import { isJsonObject, type JsonObject } from "../../components/shared/settings/path.ts";
import type { SettingsSection } from "../../components/shared/settings/section.ts";

const PROJECT = "kafka-platform";

/** Returns the JSON Schema of Pulumi.<stack>.yaml. */
export function stackFileJsonSchema(): JsonObject {
  const { properties } = z.toJSONSchema(SettingsSchema, { io: "input", target: "draft-7" });
  const keys = Object.entries(properties ?? {}).map(
    ([key, schema]) => [`${PROJECT}:${key}`, makeOptional(schema)] as const,
  );
  return {
    $schema: "http://json-schema.org/draft-07/schema#",
    title: "Stack file of kafka-platform",
    description: "Settings in which a stack differs from its preset. All keys are optional.",
    type: "object",
    properties: {
      config: {
        type: "object",
        properties: Object.fromEntries(keys),
        // Reject unknown keys that start with `kafka-platform:`. Allow all other keys, because they may belong to the
        // Pulumi engine or to a provider.
        propertyNames: { anyOf: [{ enum: keys.map(([key]) => key) }, { not: { pattern: `^${PROJECT}:` } }] },
      },
    },
  };
}

/**
 * Makes every key optional at every depth, because lower layers supply the keys that a stack file omits. Keys inside
 * lists stay required, because a list is replaced as a whole. Map entries and keys that were already optional may also
 * be null, which unsets the preset's value.
 */
function makeOptional(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(makeOptional);
  if (!isJsonObject(schema) || schema["type"] === "array") return schema;
  const { required, ...rest } = schema;
  const requiredKeys = Array.isArray(required) ? required : [];
  return Object.fromEntries(
    Object.entries(rest).map(([key, value]) => {
      if (key === "additionalProperties" && isJsonObject(value)) return [key, orNull(value)];
      if (key !== "properties" || !isJsonObject(value)) return [key, makeOptional(value)];
      const properties = Object.entries(value).map(([name, property]) => {
        return [name, requiredKeys.includes(name) ? makeOptional(property) : orNull(property)];
      });
      return [key, Object.fromEntries(properties)];
    }),
  );
}

function orNull(schema: unknown): JsonObject {
  const description = isJsonObject(schema) ? schema["description"] : undefined;
  return { ...(description === undefined ? {} : { description }), anyOf: [makeOptional(schema), { type: "null" }] };
}

/**
 * Declares a section in Pulumi.yaml. Pulumi rejects a value whose type differs from the declared type. The default must
 * be empty, or it would hide the preset's value.
 */
function projectConfigEntry({ key, description, schema, defaults }: SettingsSection): JsonObject {
  const choices =
    schema instanceof z.ZodEnum ? schema.options : schema instanceof z.ZodObject ? Object.keys(schema.shape) : [];
  const text = choices.length > 0 ? `${description}: ${choices.join(", ")}` : description;
  if (schema instanceof z.ZodArray) {
    const items = { type: schema.element instanceof z.ZodString ? "string" : "object" };
    return { type: "array", items, description: text, default: [] };
  }
  if (isJsonObject(defaults)) return { type: "object", description: text, default: {} };
  // Declare every scalar as a string whose default is "", meaning "not set". That includes booleans, which have no
  // empty value. `preset` and `environment` get their real defaults, because there is no preset value to hide.
  return { type: "string", description: text, default: key === "preset" || key === "environment" ? defaults : "" };
}

/**
 * Returns the text of Pulumi.yaml, with every top-level setting declared under `config`, which must be the file's last
 * key.
 */
export function generatePulumiYaml(): string {
  const [head = ""] = readFileSync(PROJECT_FILE, "utf8").split(/^config:$/m);
  const config = Object.fromEntries(SETTINGS_SECTIONS.map((section) => [section.key, projectConfigEntry(section)]));
  return head + stringify({ config }, { lineWidth: 0, aliasDuplicateObjects: false });
}

const PROJECT_FILE = fileURLToPath(new URL("../../Pulumi.yaml", import.meta.url));
/** The path of the generated schema. */
export const STACK_JSON_SCHEMA_PATH = fileURLToPath(new URL("../stack.schema.json", import.meta.url));

if (argv[1] === fileURLToPath(import.meta.url)) {
  writeFileSync(STACK_JSON_SCHEMA_PATH, `${JSON.stringify(stackFileJsonSchema(), undefined, 2)}\n`);
  writeFileSync(PROJECT_FILE, generatePulumiYaml());
}
