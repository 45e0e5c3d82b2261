/**
 * Keeps a deployment from applying an unchanged object again and again. The provider compares the program's values with
 * the object that the API server returned. So if a policy rewrites an image, every deployment would update the workloads
 * and run all Jobs again, and it would undo an autoscaler that has acted while Pulumi waited.
 */
import type { Settings } from "../../components/settings.ts";
import { plainNamespaceName } from "../../components/shared/deferred.ts";
import type { ComponentSpec, PlatformObject } from "../../components/shared/objects.ts";
import { containsValue, getField, hasExtraValue, isNested } from "../apiServer/fieldValues.ts";
import { indexObjects, type LiveKubernetesObject } from "./manualEdits/objects.ts";

/** Returns Pulumi's property paths of the values in `sent` that the API server has returned differently. */
function listRewrittenPaths(sent: unknown, seen: unknown, path: string, name: string): string[] {
  if (containsValue(seen, sent, name)) return [];
  if (!isNested(sent) || !isNested(seen)) return [path];
  return Object.entries(sent).flatMap(([key, value]) => {
    const step = Array.isArray(sent) ? `[${key}]` : /^\w+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
    return listRewrittenPaths(value, seen[key], path + step, key);
  });
}

/**
 * Returns the specs with `ignoreChanges` for the rewritten fields. An object whose `spec` has changed ignores nothing, so
 * its update applies all values and undoes manual changes, as the plan says.
 * @param stored the objects in Pulumi's state
 */
export function ignoreRewrittenFields(
  { namespace: home }: Settings,
  specs: readonly ComponentSpec[],
  stored: readonly LiveKubernetesObject[],
): ComponentSpec[] {
  const storedByKey = indexObjects(stored);
  const inGroup = (group: ComponentSpec): ComponentSpec => ({ ...group, objects: group.objects.map(inObject) });
  function inObject(object: PlatformObject): PlatformObject {
    if (object.kind === "Group") return inGroup(object);
    if (!("body" in object)) return object;
    const { name, namespace = home.name, body, options } = object;
    const kind = object.kind === "CustomResource" ? object.body.kind : object.kind;
    const seen = storedByKey.get([kind, plainNamespaceName(namespace), name].join());
    const sent = getField(getField(seen, "__inputs"), "spec");
    const paths = listRewrittenPaths(sent, getField(seen, "spec"), "spec", "spec");
    if (paths.length === 0) return object;
    // The claim templates of a StatefulSet keep their first values, even after the volumes have grown.
    const [before, after] = [sent, getField(body, "spec")].map((spec) => ({
      ...(spec as object),
      volumeClaimTemplates: undefined,
    }));
    if (!containsValue(before, after) || hasExtraValue(before, after)) return object;
    return { ...object, options: { ...options, ignoreChanges: [...(options?.ignoreChanges ?? []), ...paths] } };
  }
  return specs.map(inGroup);
}
