/** Builds the file from which the Job reads the declared schemas. */

import type { SchemaRegistryKind } from "../../shared/services.ts";
import { withDescriptorComment } from "../job/descriptorComment.ts";
import { type DeclaredSchemas, parseSchemaMapping, toSchemaDeclaration } from "./declaration.ts";
import { parseDeclaredSchemas } from "./parsedSchemas.ts";
import { encodeProtobufDescriptor } from "./protobufDescriptor.ts";

export function formatSchemasFile(schemas: DeclaredSchemas, distribution: SchemaRegistryKind): string {
  const entries = Object.entries(schemas).map(([subject, text]): [string, string | object] => {
    if (parseSchemaMapping(text) === undefined) return [subject, text];
    const declared = toSchemaDeclaration(text);
    const needsDescriptor = declared.format === "protobuf" && distribution === "apicurio";
    const parsed = needsDescriptor ? parseDeclaredSchemas(schemas).protobuf.get(subject) : undefined;
    const schema = parsed ? withDescriptorComment(declared.schema, encodeProtobufDescriptor(parsed)) : declared.schema;
    // The path is left out, so that moving a file does not run the Job.
    return [subject, { ...declared, schema, file: null }];
  });
  return `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`;
}
