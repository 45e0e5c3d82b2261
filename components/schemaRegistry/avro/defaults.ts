/** Checks the default of a field, as `Schema.isValidDefault` does in Avro 1.12 for Java. */

import { toExactInteger } from "../../../kafka/values/exactJson.ts";
import { isJsonObject } from "../../shared/settings/path.ts";
import type { AvroType } from "./types.ts";

/** Java converts a text for a floating-point field, because JSON has no way to write `NaN`. */
const NUMBER_AS_TEXT = /^\s*[+-]?(?:NaN|Infinity|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?[fFdD]?)\s*$/;

export const isValidFieldDefault = (type: AvroType, value: unknown): boolean =>
  isValue(type, value) ||
  ((type.kind === "float" || type.kind === "double") && typeof value === "string" && NUMBER_AS_TEXT.test(value));

function isValue(type: AvroType, value: unknown): boolean {
  const integer = toExactInteger(value);
  switch (type.kind) {
    case "null":
      return value === null;
    case "boolean":
      return typeof value === "boolean";
    case "int":
    case "long":
      return integer !== undefined && BigInt.asIntN(type.kind === "int" ? 32 : 64, integer) === integer;
    case "float":
    case "double":
      return typeof value === "number" || integer !== undefined;
    case "string":
    case "bytes":
    case "fixed":
    case "enum":
      return typeof value === "string" && integer === undefined;
    case "array":
      return Array.isArray(value) && value.every((item) => isValue(type.element, item));
    case "map":
      return isJsonObject(value) && Object.values(value).every((item) => isValue(type.element, item));
    case "union":
      return type.branches.some((branch) => isValue(branch, value));
    case "record":
      return (
        isJsonObject(value) &&
        type.fields.every((field) =>
          Object.hasOwn(value, field.name) ? isValue(field.type, value[field.name]) : field.default !== undefined,
        )
      );
  }
}
