/** Finds the alternatives in a JSON Schema that lead back to themselves. */

import { sortByDependencies } from "../../backup/job/schemas/dependencyOrder.ts";
import { isJsonObject, type JsonObject } from "../../shared/settings/path.ts";

/** A subschema with its JSON pointer. */
interface Located {
  readonly schema: JsonObject;
  readonly pointer: string;
}

/** Returns the pointer in a `$ref` to a part of the same document. Apicurio can compare a `$ref` to the whole document. */
const targetOf = (schema: unknown): string[] => {
  const address = isJsonObject(schema) ? schema["$ref"] : undefined;
  return typeof address === "string" && address.startsWith("#/") ? [address.slice(1)] : [];
};

/**
 * Returns the pointer of a `oneOf`, `anyOf` or `allOf` in which at least two branches are a `$ref` that leads back to it.
 * @param all every subschema of a document, each after the subschema that contains it
 */
export function findRecursiveBranches(all: readonly Located[]): string | undefined {
  // Each subschema maps to those that contain it or refer to it.
  const users = new Map<string, string[]>(all.map(({ pointer }) => [pointer, []]));
  for (const { schema, pointer } of all) {
    for (const target of targetOf(schema)) users.get(target)?.push(pointer);
    let parent = pointer;
    do parent = parent.slice(0, Math.max(0, parent.lastIndexOf("/")));
    while (!users.has(parent));
    const isDefinition = /^\/(?:definitions|\$defs)\//.test(pointer.slice(parent.length));
    if (pointer !== "" && !isDefinition) users.get(pointer)?.push(parent);
  }
  const afterCycle = new Set(sortByDependencies([...users.keys()], (pointer) => users.get(pointer) ?? []).blocked);
  for (const { schema, pointer } of all)
    for (const keyword of ["oneOf", "anyOf", "allOf"]) {
      const branches: unknown = schema[keyword];
      const targets = Array.isArray(branches) && afterCycle.has(pointer) ? branches.flatMap(targetOf) : [];
      if (targets.length < 2) continue;
      const leadingHere = new Set([pointer]);
      for (const reached of leadingHere) for (const user of users.get(reached) ?? []) leadingHere.add(user);
      const isUsed = leadingHere.has("");
      if (isUsed && targets.filter((target) => leadingHere.has(target)).length >= 2) return `${pointer}/${keyword}`;
    }
  return undefined;
}
