/** Describes every Kubernetes object of a stack as plain data, by collecting the objects of each enabled component. */

import { applyPodAdditions } from "../components/additions/objects.ts";
import type { PlatformContext } from "../components/context.ts";
import { DEPLOYMENT_MARKER_ID } from "../components/dependencies.ts";
import { enabledComponents } from "../components/enabled.ts";
import { assertPlannedTemplates } from "../components/podTemplates.ts";
import type { Settings } from "../components/settings.ts";
import type { InClusterProgramBundles } from "../components/shared/componentContext.ts";
import { memoizeByValue } from "../components/shared/memoize.ts";
import { type ComponentSpec, componentSpec, objectIds } from "../components/shared/objects.ts";
import { getErrorMessage } from "../kafka/values/messageText.ts";
import { componentObjects, createPlatformContext } from "./context.ts";
import { assertKnownDependencyPaths, assertKnownObjectIds, resolveDependencies } from "./dependencies.ts";
import type { RolloutRecord } from "./state/formats.ts";

/** Returns the components that have Kubernetes objects in this stack, in the order of components/index.ts. */
export function platformComponentSpecs(context: PlatformContext): ComponentSpec[] {
  const specs: ComponentSpec[] = [];
  for (const component of enabledComponents(context.stack)) {
    const { id, type, finalObjects } = component;
    const objects = finalObjects?.(context, specs) ?? componentObjects(component, context);
    if (objects.length === 0 && !component.keepIfEmpty) continue;
    if (type === undefined) throw new Error(`The component "${id}" has objects but no type. Give its row a \`type\`.`);
    assertKnownObjectIds(id, objects);
    const awaited = specs.filter((spec) => finalObjects !== undefined || spec.id === DEPLOYMENT_MARKER_ID);
    specs.push(componentSpec(type, id, objects, [...resolveDependencies(component, context), ...objectIds(awaited)]));
  }
  assertKnownDependencyPaths(specs);
  const finished = applyPodAdditions(specs, context.stack);
  assertPlannedTemplates(finished, context.stack);
  return finished;
}

const EMPTY_PROGRAMS: InClusterProgramBundles = {
  agent: { code: "", digest: "0".repeat(64) },
  sidecar: { code: "" },
  fetcher: { code: "" },
  reporter: "",
};

/**
 * The rollout record (the progress that a deployment stores in Pulumi's state) of a new stack. It is used to generate
 * objects outside a deployment, where no real record is available.
 */
export const FIRST_ROLLOUT_RECORD: RolloutRecord = { format: 2, number: 1, begun: [], isNew: true };

/** Thrown when a component fails to generate its Kubernetes objects. */
export class ObjectGenerationError extends Error {
  constructor(cause: unknown) {
    super(`The stack's Kubernetes objects could not be generated from its settings: ${getErrorMessage(cause)}`, {
      cause,
    });
  }
}

/**
 * Generates the component specs once for the same settings, because many rules need them. An error is returned instead
 * of thrown, so that it is cached too.
 */
const specsOrError = memoizeByValue((settings: Settings): ComponentSpec[] | ObjectGenerationError => {
  try {
    return platformComponentSpecs(createPlatformContext(settings, EMPTY_PROGRAMS, FIRST_ROLLOUT_RECORD));
  } catch (error) {
    return new ObjectGenerationError(error);
  }
});

/**
 * Returns the component specs for the rules, which check settings before a deployment. Values that only a deployment
 * knows are placeholders, because no rule depends on them.
 * @throws ObjectGenerationError if a component throws, for example on an unknown release of Kafka
 */
export function componentSpecsForSettings(settings: Settings): ComponentSpec[] {
  const objects = specsOrError(settings);
  if (objects instanceof ObjectGenerationError) throw objects;
  return objects;
}

/**
 * Returns the result of `read`, or an empty list if `read` fails because the Kubernetes objects cannot be generated.
 * Use it to inspect previously applied settings. An earlier release may have accepted settings from which this release
 * cannot generate objects, and that must not block the deployment that corrects those settings.
 */
export function ignoreObjectGenerationError<T>(read: () => T[]): T[] {
  try {
    return read();
  } catch (error) {
    if (error instanceof ObjectGenerationError) return [];
    throw error;
  }
}
