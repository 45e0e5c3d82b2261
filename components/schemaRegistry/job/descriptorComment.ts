/**
 * Keeps the binary descriptor of a Protobuf schema in a comment on its last line.
 *
 * Clients without a Protobuf parser, such as confluent-kafka for Python, request schemas with `format=serialized`.
 * Apicurio answers with raw bytes instead of base64, and damages them. The proxy has no parser either, so a deployment
 * computes the descriptor. As a comment, it stays with its version in every backup, and Apicurio ignores it in lookups.
 */

import { createHash } from "node:crypto";
import { isBinaryProtobufSchema } from "../../backup/job/schemas/protobufText.ts";

const PREFIX = "\n// kafka-platform descriptor: ";

/** Ties a comment to its text, because the comment is still there if someone edits a copy of a registered schema. */
const digestOf = (text: string): string => createHash("sha256").update(text.trimEnd()).digest("hex").slice(0, 16);

export const withDescriptorComment = (text: string, descriptor: string): string =>
  `${text.trimEnd()}\n${PREFIX}${digestOf(text)} ${descriptor}\n`;

export function withoutDescriptorComment(text: string): string {
  const start = text.lastIndexOf(PREFIX);
  return (start < 0 ? text : text.slice(0, start)).trimEnd();
}

/** Returns the descriptor of a registered schema in base64, or undefined if an application has registered only its text. */
export function findProtobufDescriptor(registered: string): string | undefined {
  if (isBinaryProtobufSchema(registered)) return registered;
  const start = registered.lastIndexOf(PREFIX);
  if (start < 0) return undefined;
  const [, digest, descriptor] = /^(\w+) (\S+)\s*$/.exec(registered.slice(start + PREFIX.length)) ?? [];
  return digest === digestOf(registered.slice(0, start)) ? descriptor : undefined;
}
