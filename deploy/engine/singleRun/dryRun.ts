/**
 * Asks the API server what the provider would ask it during a preview. Otherwise a refused object, or a missing Secret or
 * namespace, would stop a single run after it has applied a part of the change.
 */
import { type KubernetesObject, type KubernetesObjectApi, PatchStrategy } from "@kubernetes/client-node";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import type { ReadObject, ResourceOutline } from "../../../stacks/forecast/outline.ts";
import type { ExportedState } from "../../status/pulumiState.ts";
import { hasOtherInputs, outlineState } from "./resources.ts";

export type ObjectApi = Pick<KubernetesObjectApi, "create" | "patch" | "read">;

const FIELD_MANAGER = "kafka-platform-dry-run";
const PARALLEL_REQUESTS = 16;

const metadataOf = ({ inputs }: ResourceOutline): KubernetesObject["metadata"] =>
  (inputs as KubernetesObject | undefined)?.metadata;

function listChangedObjects(
  stored: readonly ResourceOutline[],
  wanted: readonly ResourceOutline[],
): KubernetesObject[] {
  const storedByPath = new Map(stored.map((resource) => [resource.path, resource]));
  const isChanged = (resource: ResourceOutline): boolean => {
    const old = storedByPath.get(resource.path);
    if (old === undefined) return true;
    return resource.hasPlaceholders
      ? metadataOf(old)?.name !== metadataOf(resource)?.name
      : hasOtherInputs(resource, old);
  };
  const changed = wanted.filter(isChanged).flatMap(({ inputs }) => (inputs as KubernetesObject | undefined) ?? []);
  const newNamespaces = new Set(
    changed.flatMap(({ kind, metadata }) => (kind === "Namespace" ? [metadata?.name] : [])),
  );
  const roles = new Set(changed.flatMap(({ kind, metadata }) => (kind?.endsWith("Role") ? [metadata?.name] : [])));
  // The API server refuses an object whose namespace does not exist yet, and may refuse a binding whose role does not.
  return changed.filter(
    (object) =>
      !newNamespaces.has(object.metadata?.namespace ?? "") &&
      !roles.has((getAtPath(object, ["roleRef", "name"]) as string | undefined) ?? ""),
  );
}

/** A namespace that already exists fails too, because only a preview tries the objects in it. */
async function acceptsObject(api: ObjectApi, object: KubernetesObject): Promise<boolean> {
  await (object.kind === "Namespace"
    ? api.create(object, undefined, "All")
    : api.patch(object, undefined, "All", FIELD_MANAGER, true, PatchStrategy.ServerSideApply));
  return true;
}

async function hasObject(api: ObjectApi, { kind, metadata, key }: ReadObject): Promise<boolean> {
  const found = await api.read({ apiVersion: "v1", kind, metadata });
  return key === undefined || Boolean(getAtPath(found, ["data", key]));
}

/** Returns false after any failed request. The preview that follows decides whether the failure matters. */
export async function passesDryRun(
  api: ObjectApi,
  state: ExportedState,
  wanted: readonly ResourceOutline[],
): Promise<boolean> {
  const stored = outlineState(state);
  const storedPaths = new Set(stored.map(({ path }) => path));
  const requests = [
    ...listChangedObjects(stored, wanted).map((object) => () => acceptsObject(api, object)),
    // A first deployment reads only the Secrets that it causes to be issued.
    ...wanted.flatMap(({ path, reads }) => (reads && storedPaths.has(path) ? [() => hasObject(api, reads)] : [])),
  ];
  for (let start = 0; start < requests.length; start += PARALLEL_REQUESTS) {
    const answers = requests.slice(start, start + PARALLEL_REQUESTS).map((send) => send().catch(() => false));
    if ((await Promise.all(answers)).includes(false)) return false;
  }
  return true;
}
