/**
 * Keeps a deployment from applying an unchanged object again and again. The provider compares the program's values with
 * the object that the API server returned. So if a policy rewrites an image, every deployment would update the workloads
 * and run all Jobs again. After an update of only the metadata, the provider may also have stored the labels and
 * annotations of an earlier watch event.
 */
import type { Settings } from "../../components/settings.ts";
import { plainNamespaceName } from "../../components/shared/deferred.ts";
import { type ComponentSpec, mapKubernetesObjects, withIgnoredChanges } from "../../components/shared/objects.ts";
import { containsValue, getField, hasExtraValue, isNested } from "../apiServer/fieldValues.ts";
import { ignoreObjectGenerationError } from "../contents.ts";
import { copySettings, listChangedSettings } from "../maintenance/changedSettings.ts";
import { REPLICAS_PATH } from "./autoscaling.ts";
import { previousSettings } from "./foreignObjects.ts";
import { AWAITED_COUNT_ANNOTATION, AWAITED_COUNT_PATH, resumedMetadata, resumedSpec } from "./interrupted.ts";
import { indexObjects, keyOfObject, type LiveKubernetesObject, listDesiredObjects } from "./manualEdits/objects.ts";
import type { PreviousUpdate } from "./read.ts";

/** Returns Pulumi's property paths of the values in `declared` that the API server has returned differently. */
function listRewrittenPaths(declared: unknown, seen: unknown, path: string, name: string): string[] {
  if (containsValue(seen, declared, name)) return [];
  if (!isNested(declared) || !isNested(seen)) return [path];
  return Object.entries(declared).flatMap(([key, value]) => {
    const step = Array.isArray(declared) ? `[${key}]` : /^\w+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
    return listRewrittenPaths(value, seen[key], path + step, key);
  });
}

/**
 * The claim templates of a StatefulSet are left out, because they keep their first values after the volumes have grown.
 * @param ignoredPaths the object's `ignoreChanges`. The stored inputs do not follow the program at these paths.
 */
function comparedFields(object: unknown, ignoredPaths: readonly string[] = []): { metadata: object; spec: object } {
  const [metadata, spec] = [getField(object, "metadata"), getField(object, "spec")];
  const annotations = {
    ...(getField(metadata, "annotations") as object),
    ...(ignoredPaths.includes(AWAITED_COUNT_PATH) && { [AWAITED_COUNT_ANNOTATION]: undefined }),
  };
  return {
    metadata: { labels: getField(metadata, "labels") ?? {}, annotations },
    spec: {
      ...(spec as object),
      volumeClaimTemplates: undefined,
      ...(ignoredPaths.includes(REPLICAS_PATH) && { replicas: undefined }),
    },
  };
}

/**
 * Returns the stored objects without those whose `spec` the new settings change. The stored inputs do not show every such
 * change, because the provider keeps the old inputs if a stack file adopts a rewritten value.
 */
export function selectUnchangedObjects(
  previous: PreviousUpdate,
  settings: Settings,
  stored: readonly LiveKubernetesObject[],
): readonly LiveKubernetesObject[] {
  const applied = previousSettings(previous, settings);
  if (applied === undefined) return stored;
  // The state does not keep the order of keys, which decides the order of containers and volumes.
  const oldSettings = copySettings(settings, applied, listChangedSettings(applied, settings));
  const specs = new Map(listDesiredObjects(settings).map((object) => [keyOfObject(object), object.manifest.spec]));
  const unchanged = new Map(indexObjects(stored));
  for (const object of ignoreObjectGenerationError(() => listDesiredObjects(oldSettings))) {
    const key = keyOfObject(object);
    const [before, after] = [object.manifest.spec, specs.get(key)].map((spec) => comparedFields({ spec }));
    if (!containsValue(before, after)) unchanged.delete(key);
  }
  return [...unchanged.values()];
}

/**
 * Returns the specs with `ignoreChanges` for the rewritten fields. An object that has changed gets none, so its
 * update applies all values and undoes manual changes, as the plan says.
 * @param specs the result of `ignoreKeptReplicas` and `ignoreResumedCount`
 * @param stored the result of {@link selectUnchangedObjects}. Pass none unless the library's request has `isStateReliable`.
 * @param resumed see `forceFullUpdate` in stacks/state/interrupted.ts
 */
export function ignoreRewrittenFields(
  { namespace: home }: Settings,
  specs: readonly ComponentSpec[],
  stored: readonly LiveKubernetesObject[],
  resumed: number,
): ComponentSpec[] {
  const storedByKey = indexObjects(stored);
  return mapKubernetesObjects(specs, (object) => {
    const { name, namespace = home.name, labels, annotations, body, options } = object;
    const kind = object.kind === "CustomResource" ? object.body.kind : object.kind;
    const metadata = resumedMetadata(kind, { name, labels, annotations }, resumed);
    const seen = storedByKey.get([kind, plainNamespaceName(namespace), metadata.name].join());
    if (seen === undefined) return object;
    const spec = resumedSpec(kind, getField(body, "spec") ?? {}, resumed);
    const declared = comparedFields({ metadata, spec }, options?.ignoreChanges);
    const returned = comparedFields(seen, options?.ignoreChanges);
    const sent = comparedFields(getField(seen, "__inputs"), options?.ignoreChanges);
    const paths = (["metadata", "spec"] as const).flatMap((key) =>
      listRewrittenPaths(declared[key], returned[key], key, key),
    );
    const hasChanged = !containsValue(sent, declared) || hasExtraValue(sent, declared);
    return paths.length === 0 || hasChanged ? object : withIgnoredChanges(object, paths);
  });
}
