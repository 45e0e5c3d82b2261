/**
 * The schema of stack files as JSON Schema, so that editors complete and check them: `node stacks/settings/jsonSchema.ts`
 * writes stacks/stack.schema.json and the keys of Pulumi.yaml, `npm run format` lays it out. Draft 7 is what editors' YAML support reads best.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { argv } from "node:process";
import { fileURLToPath } from "node:url";
import { stringify } from "yaml";
import * as z from "zod";
import { SECTIONS, SettingsSchema } from "../../components/schema.ts";
import { isTree, type Tree } from "../../components/shared/settings/path.ts";
import type { Section } from "../../components/shared/settings/section.ts";

const PROJECT = "kafka-platform";

/** JSON Schema of Pulumi.<stack>.yaml. */
export function stackFileSchema(): Tree {
  const { properties } = z.toJSONSchema(SettingsSchema, { io: "input", target: "draft-7" });
  const keys = Object.entries(properties ?? {}).map(
    ([key, schema]) => [`${PROJECT}:${key}`, optional(schema)] as const,
  );
  return {
    $schema: "http://json-schema.org/draft-07/schema#",
    title: "Stack file of kafka-platform",
    description: "Differences of a stack from its preset; everything may be left out.",
    type: "object",
    properties: {
      config: {
        type: "object",
        properties: Object.fromEntries(keys),
        // Keys of other namespaces are the engine's and the providers'; ours are only those above.
        propertyNames: { anyOf: [{ enum: keys.map(([key]) => key) }, { not: { pattern: `^${PROJECT}:` } }] },
      },
    },
  };
}

/**
 * Everything may be left out, at every depth, but inside lists: these replace as a whole. What the schema itself lets be
 * missing, and entries of free maps, may also be null, which takes back what the preset says.
 */
function optional(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(optional);
  if (!isTree(schema) || schema["type"] === "array") return schema;
  const { required, ...rest } = schema;
  const always = Array.isArray(required) ? required : [];
  return Object.fromEntries(
    Object.entries(rest).map(([key, value]) => {
      if (key === "additionalProperties" && isTree(value)) return [key, orNull(value)];
      if (key !== "properties" || !isTree(value)) return [key, optional(value)];
      const properties = Object.entries(value).map(([name, property]) => {
        return [name, always.includes(name) ? optional(property) : orNull(property)];
      });
      return [key, Object.fromEntries(properties)];
    }),
  );
}

function orNull(schema: unknown): Tree {
  const description = isTree(schema) ? schema["description"] : undefined;
  return { ...(description === undefined ? {} : { description }), anyOf: [optional(schema), { type: "null" }] };
}

/** Pulumi refuses a value of another type than Pulumi.yaml declares. A default must say nothing, or it would hide that of the preset. */
function declared({ key, description, schema, defaults }: Section): Tree {
  const choices =
    schema instanceof z.ZodEnum ? schema.options : schema instanceof z.ZodObject ? Object.keys(schema.shape) : [];
  const text = choices.length > 0 ? `${description}: ${choices.join(", ")}` : description;
  if (Array.isArray(defaults)) return { type: "array", items: { type: "object" }, description: text, default: [] };
  if (isTree(defaults)) return { type: "object", description: text, default: {} };
  // Booleans too, which have no way to say nothing. These two choose the preset, so none sets them.
  return { type: "string", description: text, default: key === "preset" || key === "environment" ? defaults : "" };
}

/** Pulumi.yaml with every key of a stack file below `config`, which is its last key. */
export function projectFile(): string {
  const [head = ""] = readFileSync(PROJECT_FILE, "utf8").split(/^config:$/m);
  const config = Object.fromEntries(SECTIONS.map((one) => [one.key, declared(one)]));
  return head + stringify({ config }, { lineWidth: 0, aliasDuplicateObjects: false });
}

const PROJECT_FILE = fileURLToPath(new URL("../../Pulumi.yaml", import.meta.url));
/** Path of the generated file. */
export const SCHEMA_FILE = fileURLToPath(new URL("../stack.schema.json", import.meta.url));

if (argv[1] === fileURLToPath(import.meta.url)) {
  writeFileSync(SCHEMA_FILE, `${JSON.stringify(stackFileSchema(), undefined, 2)}\n`);
  writeFileSync(PROJECT_FILE, projectFile());
}
