/**
 * Compares a declared schema with a version in Apicurio. Its lookup cannot do that, because the lookup ignores defaults,
 * aliases and documentation.
 */

import { isDeepStrictEqual } from "node:util";
import { parseExactJson } from "../../../kafka/values/exactJson.ts";
import { withoutDescriptorComment } from "./descriptorComment.ts";

function comparableContent(schema: string, schemaType: string): unknown {
  if (schemaType === "PROTOBUF") return withoutDescriptorComment(schema);
  try {
    return parseExactJson(schema);
  } catch {
    // An application may have registered an Avro schema with comments.
    return schema;
  }
}

export const isSameSchema = (stored: string, schema: string, schemaType: string): boolean =>
  isDeepStrictEqual(comparableContent(stored, schemaType), comparableContent(schema, schemaType));
