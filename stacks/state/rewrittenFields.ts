/**
 * Keeps a deployment from applying an unchanged object again and again. The provider compares the program's values with
 * the object that the API server returned. So if a policy rewrites an image, every deployment would update the workloads
 * and run all Jobs again, and it would undo an autoscaler that has acted while Pulumi waited. After an update of only the
 * metadata, the provider may also have stored the labels and annotations of an earlier watch event.
 */
import type { Settings } from "../../components/settings.ts";
import { plainNamespaceName } from "../../components/shared/deferred.ts";
import type { ComponentSpec, PlatformObject } from "../../components/shared/objects.ts";
import { containsValue, getField, hasExtraValue, isNested } from "../apiServer/fieldValues.ts";
import { resumedMetadata, resumedSpec } from "./interrupted.ts";
import { indexObjects, type LiveKubernetesObject } from "./manualEdits/objects.ts";

/** Returns Pulumi's property paths of the values in `declared` that the API server has returned differently. */
function listRewrittenPaths(declared: unknown, seen: unknown, path: string, name: string): string[] {
  if (containsValue(seen, declared, name)) return [];
  if (!isNested(declared) || !isNested(seen)) return [path];
  return Object.entries(declared).flatMap(([key, value]) => {
    const step = Array.isArray(declared) ? `[${key}]` : /^\w+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
    return listRewrittenPaths(value, seen[key], path + step, key);
  });
}

/** The claim templates of a StatefulSet are left out, because they keep their first values after the volumes have grown. */
const comparedFields = (metadata: unknown, spec: unknown) => ({
  metadata: { labels: getField(metadata, "labels") ?? {}, annotations: getField(metadata, "annotations") ?? {} },
  spec: { ...(spec as object), volumeClaimTemplates: undefined },
});

/**
 * Returns the specs with `ignoreChanges` for the rewritten fields. An object that has changed ignores nothing, so its
 * update applies all values and undoes manual changes, as the plan says.
 * @param stored the objects in Pulumi's state. Pass none unless the library's request has `isStateReliable`.
 * @param resumed see `forceFullUpdate` in stacks/state/interrupted.ts
 */
export function ignoreRewrittenFields(
  { namespace: home }: Settings,
  specs: readonly ComponentSpec[],
  stored: readonly LiveKubernetesObject[],
  resumed: number,
): ComponentSpec[] {
  const storedByKey = indexObjects(stored);
  const inGroup = (group: ComponentSpec): ComponentSpec => ({ ...group, objects: group.objects.map(inObject) });
  function inObject(object: PlatformObject): PlatformObject {
    if (object.kind === "Group") return inGroup(object);
    if (!("body" in object)) return object;
    const { name, namespace = home.name, labels, annotations, body, options } = object;
    const kind = object.kind === "CustomResource" ? object.body.kind : object.kind;
    const metadata = resumedMetadata(kind, { name, labels, annotations }, resumed);
    const seen = storedByKey.get([kind, plainNamespaceName(namespace), metadata.name].join());
    if (seen === undefined) return object;
    const declared = comparedFields(metadata, resumedSpec(kind, getField(body, "spec") ?? {}, resumed));
    const returned = comparedFields(seen.metadata, getField(seen, "spec"));
    const paths = (["metadata", "spec"] as const).flatMap((key) =>
      listRewrittenPaths(declared[key], returned[key], key, key),
    );
    const inputs = getField(seen, "__inputs");
    const sent = comparedFields(getField(inputs, "metadata"), getField(inputs, "spec"));
    if (paths.length === 0 || !containsValue(sent, declared) || hasExtraValue(sent, declared)) return object;
    return { ...object, options: { ...options, ignoreChanges: [...(options?.ignoreChanges ?? []), ...paths] } };
  }
  return specs.map(inGroup);
}
