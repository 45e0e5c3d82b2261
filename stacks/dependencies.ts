/**
 * Checks the ids by which components and objects depend on each other. A misspelt id would otherwise drop the dependency
 * silently, and the resources would be created in a random order.
 */

import type { PlatformContext } from "../components/context.ts";
import type { ComponentDefinition } from "../components/definition.ts";
import { ROLLOUT_RECORD_ID } from "../components/dependencies.ts";
import { COMPONENT_TABLE } from "../components/index.ts";
import type { ComponentSpec, PlatformObject } from "../components/shared/objects.ts";

/** Returns the id of the component or object at the start of a path such as `schema-registry/pods`. */
const firstId = (path: string): string => path.split("/")[0] ?? "";

/**
 * Returns the entries of a component's `dependsOn`, even those that refer to components that are disabled in this
 * stack.
 * @throws Error if a dependency is not listed before the component in components/index.ts
 */
export function resolveDependencies(component: ComponentDefinition, context: PlatformContext): readonly string[] {
  const { id, dependsOn = [] } = component;
  const dependencies = typeof dependsOn === "function" ? dependsOn(context) : dependsOn;
  const earlier = [
    ROLLOUT_RECORD_ID,
    ...COMPONENT_TABLE.slice(0, COMPONENT_TABLE.indexOf(component)).map((row) => row.id),
  ];
  const unknown = dependencies.find((path) => !earlier.includes(firstId(path)));
  if (unknown !== undefined)
    throw new Error(
      `The component "${id}" has "${unknown}" in dependsOn, but no earlier row of components/index.ts has that id. Use one of: ${earlier.join(", ")}.`,
    );
  return dependencies;
}

/**
 * Checks the ids in each object's `after` list.
 * @param path the id of the component that contains the objects
 * @throws Error if an id does not belong to an earlier object of the same component
 */
export function assertKnownObjectIds(path: string, objects: readonly PlatformObject[]): void {
  const earlier = new Set<string>();
  for (const object of objects) {
    const { after = [] }: { readonly id: string; readonly after?: readonly string[] } = object;
    const unknown = after.find((id) => !earlier.has(id));
    if (unknown !== undefined)
      throw new Error(
        `The object "${path}/${object.id}" has "${unknown}" in after, but no earlier object of its component has that id. Use one of: ${[...earlier].join(", ")}.`,
      );
    if (object.kind === "Group") assertKnownObjectIds(`${path}/${object.id}`, object.objects);
    earlier.add(object.id);
  }
}

/** @throws Error if a dependency such as `schema-registry/pods` refers to an object that its component does not contain */
export function assertKnownDependencyPaths(specs: readonly ComponentSpec[]): void {
  for (const { id, after = [] } of specs) {
    const unknown = after.find(
      (path) => specs.some((spec) => spec.id === firstId(path)) && !contains(specs, path.split("/")),
    );
    if (unknown !== undefined)
      throw new Error(
        `The component "${id}" has "${unknown}" in dependsOn, but "${firstId(unknown)}" has no such object. Use the id of one of its objects, or "${firstId(unknown)}" alone.`,
      );
  }
}

function contains(objects: readonly PlatformObject[], [id, ...rest]: readonly string[]): boolean {
  const object = objects.find((candidate) => candidate.id === id);
  return rest.length === 0 ? object !== undefined : object?.kind === "Group" && contains(object.objects, rest);
}
