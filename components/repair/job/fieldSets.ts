/** Reads and writes an object by the paths of `managedFields`, in which Kubernetes records who has set each field. */
import { getAtPath, isJsonObject, type JsonObject } from "../../shared/settings/path.ts";

/**
 * The keys of the FieldsV1 format that lead to one value: `f:` selects a field, `k:` a list item by its keys, and `v:` a
 * list item by its value.
 */
export type FieldPath = readonly string[];

/** Returns the paths of the values in a set, by their text. The key `.` only marks that its parent exists. */
export function listFieldPaths(fields: JsonObject = {}): Map<string, FieldPath> {
  const walk = (node: JsonObject, path: FieldPath): FieldPath[] => {
    const children = Object.entries(node);
    if (children.length === 0) return path.length === 0 ? [] : [path];
    return children.flatMap(([key, child]) => (key === "." ? [] : walk(child as JsonObject, [...path, key])));
  };
  return new Map(walk(fields, []).map((path) => [formatFieldPath(path), path]));
}

/** Returns a text such as `spec.template.spec.containers[name=kafka].image`. */
function formatFieldPath(path: FieldPath): string {
  const format = (key: string): string => {
    if (key.startsWith("f:")) return `.${key.slice(2)}`;
    const item: unknown = JSON.parse(key.slice(2));
    return `[${
      isJsonObject(item)
        ? Object.entries(item)
            .map((pair) => pair.join("="))
            .join()
        : key.slice(2)
    }]`;
  };
  return path.map(format).join("").slice(1);
}

/** A manifest may omit the `protocol` of a port, which is one of the port's keys. */
const isItem = (item: unknown, identity: unknown): boolean =>
  isJsonObject(identity)
    ? Object.entries(identity).every(
        ([key, value]) => (getAtPath(item, [key]) ?? (key === "protocol" ? "TCP" : undefined)) === value,
      )
    : item === identity;

const toList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export const getField = (object: unknown, path: FieldPath): unknown =>
  path.reduce((parent, key) => {
    if (key.startsWith("f:")) return getAtPath(parent, [key.slice(2)]);
    const identity: unknown = JSON.parse(key.slice(2));
    return toList(parent).find((item) => isItem(item, identity));
  }, object);

/** Returns a copy with another value at `path`. A missing list item is appended, and undefined removes the value. */
export function withField(parent: unknown, [key, ...rest]: FieldPath, value: unknown): unknown {
  if (key === undefined) return value;
  const child = getField(parent, [key]);
  if (child === undefined && value === undefined) return parent;
  if (key.startsWith("f:")) return { ...(parent as object | undefined), [key.slice(2)]: withField(child, rest, value) };
  const changed = withField(child ?? JSON.parse(key.slice(2)), rest, value);
  if (child === undefined) return [...toList(parent), changed];
  return toList(parent).flatMap((item) => (item !== child ? [item] : changed === undefined ? [] : [changed]));
}
