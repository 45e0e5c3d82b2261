/**
 * Keeps the binary descriptor of a Protobuf schema in a comment on its last line.
 *
 * Clients without a Protobuf parser, such as confluent-kafka for Python, request schemas with `format=serialized`.
 * Apicurio answers with raw bytes instead of base64, and damages them. The proxy has no parser either, so a deployment
 * computes the descriptor. As a comment, it stays with its version in every backup, and Apicurio ignores it in lookups.
 */

import { isBinaryProtobufSchema } from "../../backup/job/schemas/protobufText.ts";

const PREFIX = "\n// kafka-platform descriptor: ";

export const withDescriptorComment = (text: string, descriptor: string): string =>
  `${text.trimEnd()}\n${PREFIX}${descriptor}\n`;

/** Returns the descriptor of a registered schema in base64, or undefined if an application has registered only its text. */
export function findProtobufDescriptor(registered: string): string | undefined {
  const start = registered.lastIndexOf(PREFIX);
  const descriptor = start < 0 ? registered : registered.slice(start + PREFIX.length).trimEnd();
  return isBinaryProtobufSchema(descriptor) ? descriptor : undefined;
}
