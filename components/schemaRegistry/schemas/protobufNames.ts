/**
 * Hides the names that the library mishandles while it parses a schema. It confuses names such as `constructor` with the
 * properties of every object, and needs the names with a leading underscore for the oneofs of optional fields.
 */

import { createHash } from "node:crypto";
import type * as protobufjs from "protobufjs";
import { replaceWords } from "./protobufSource.ts";

export interface EscapedCode {
  readonly code: string;
  /** Restores the original names in a text. */
  readonly restore: (text: string) => string;
}

export function escapeNames(code: string): EscapedCode {
  // A text does not contain its own hash.
  const prefix = `x${createHash("sha256").update(code).digest("hex").slice(0, 16)}`;
  return {
    code: replaceWords(code, (word) => (word.startsWith("_") || word in Object.prototype ? prefix + word : word)),
    restore: (text) => text.replaceAll(prefix, ""),
  };
}

const NAME_PROPERTIES = ["name", "type", "extend", "requestType", "responseType"] as const;

/** Afterwards, the library's lookups no longer find the definition if its name was escaped. */
export function restoreNames(definition: protobufjs.ReflectionObject, restore: EscapedCode["restore"]): void {
  const names = definition as Partial<Record<(typeof NAME_PROPERTIES)[number], string>>;
  for (const property of NAME_PROPERTIES) {
    const name = names[property];
    if (name !== undefined) names[property] = restore(name);
  }
  const enumeration = definition as Partial<protobufjs.Enum>;
  if (enumeration.values)
    enumeration.values = Object.fromEntries(
      Object.entries(enumeration.values).map(([name, id]) => [restore(name), id]),
    );
}

/** Gives the oneof of each optional field the name that `protoc` chooses, which no field or other oneof uses. */
export function nameOptionalOneofs({ fieldsArray, oneofsArray }: protobufjs.Type): void {
  const optionalFields = fieldsArray.filter((field) => field.options?.["proto3_optional"] === true);
  const generated = new Set(optionalFields.map(({ partOf }) => partOf));
  const declared = oneofsArray.filter((oneof) => !generated.has(oneof));
  const taken = new Set([...fieldsArray, ...declared].map(({ name }) => name));
  for (const { name, partOf } of optionalFields) {
    if (partOf === null) continue;
    partOf.name = name.startsWith("_") ? name : `_${name}`;
    while (taken.has(partOf.name)) partOf.name = `X${partOf.name}`;
    taken.add(partOf.name);
  }
}
