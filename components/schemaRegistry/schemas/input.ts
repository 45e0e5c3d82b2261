/** The forms in which a stack file can declare a schema. */

import * as z from "zod";
import { isJsonObject } from "../../shared/settings/path.ts";
import { COMPATIBILITY_LEVELS } from "../distributions.ts";
import { parseSchemaMapping, SCHEMA_FORMATS } from "./declaration.ts";

const EXPECTED = { error: "expected a schema, or the path of its file" };
const textSchema = z.string().min(1);
const inlineSchema = z.record(z.string(), z.unknown());
const toText = (schema: string | object): string => (typeof schema === "string" ? schema : JSON.stringify(schema));

const longFormSchema = z.strictObject({
  schema: z
    .union([textSchema, inlineSchema], EXPECTED)
    .meta({ description: "The schema, or the path of its file relative to `Pulumi.yaml`" }),
  format: z
    .enum(SCHEMA_FORMATS)
    .optional()
    .meta({ description: "Format of the schema. Default: derived from the file's extension and the schema's text" }),
  references: z
    .array(
      z.strictObject({
        name: textSchema.meta({
          description: "The path of a Protobuf `import`, the address of a `$ref`, or the full name of an Avro type",
        }),
        subject: textSchema
          .optional()
          .meta({ description: "The declared subject that contains the schema. Default: the same as `name`" }),
      }),
    )
    .optional()
    .meta({ description: "The other declared schemas that this schema uses" }),
  compatibility: z
    .enum(COMPATIBILITY_LEVELS)
    .optional()
    .meta({ description: "Compatibility level of this subject. Default: `schemaRegistry.compatibility`" }),
});
type LongForm = z.output<typeof longFormSchema>;

/** A schema as the stack file declares it, before its file is read. */
type SchemaInput = Omit<LongForm, "schema"> & { readonly schema: string };

/** Decodes a result of {@link schemaInputSchema}. */
export const toSchemaInput = (parsed: string): SchemaInput => ({ schema: parsed, ...parseSchemaMapping(parsed) });

/** Tells the long form from an inline schema. Every Avro schema has a `type`, and `$schema` marks a JSON Schema. */
const isLongSchemaForm = (value: unknown): value is Record<string, unknown> =>
  isJsonObject(value) && (!("type" in value || "$schema" in value) || "schema" in value) && !("fields" in value);

/** The long form becomes JSON text, because released programs read the parsed schemas as strings. */
export const schemaInputSchema = z
  .union([textSchema, longFormSchema, inlineSchema], EXPECTED)
  .transform((input, context): string => {
    const value = typeof input === "string" ? parseSchemaMapping(input) : input;
    if (!isLongSchemaForm(value)) return toText(input);
    // The union accepts a faulty long form as an inline schema, so its mistakes are reported here.
    const { data, error } = longFormSchema.safeParse(value);
    if (data) {
      const { schema, format, references, compatibility } = data;
      return JSON.stringify({ schema: toText(schema), format, references, compatibility });
    }
    for (const issue of error.issues) {
      if (issue.code !== "unrecognized_keys") {
        context.addIssue({ ...issue });
        continue;
      }
      const keys = issue.path.length === 0 ? "schema, format, references and compatibility" : "name and subject";
      for (const key of issue.keys)
        context.addIssue({ code: "custom", path: [...issue.path, key], message: `expected only the keys ${keys}` });
    }
    return z.NEVER;
  });
