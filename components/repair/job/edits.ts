/**
 * Tells manual edits from the other reasons why an object differs from its manifest.
 *
 * Whoever changes or removes a field takes it away from the stack's field manager. Admission runs after the API server
 * has assigned the fields, so a value that a policy rewrites still belongs to the stack, and a value that a policy adds
 * belongs to nobody. A later update with `--target` applies under the stack's manager too.
 */
import { isDeepStrictEqual } from "node:util";
import { isAutoscaler, isManualTool } from "../../shared/api/fieldManager.ts";
import type { LiveObject, ManagedFields } from "./compare.ts";
import { type FieldPath, getField, listFieldPaths, withField } from "./fieldSets.ts";
import type { Manifest } from "./objectList.ts";

/** A field of the manifest that somebody else has changed or removed. */
export interface ChangedField {
  /** The path as text. */
  readonly field: string;
  readonly path: FieldPath;
  /** Undefined if the field was removed, because Kubernetes does not record who removes a field. */
  readonly manager: string | undefined;
  /**
   * - `edited`: a person may have changed the field.
   * - `claimed`: a controller applies its own value, and would undo a repair.
   * - `shared`: a controller is meant to maintain the field, as an autoscaler maintains the replicas.
   */
  readonly cause: "edited" | "claimed" | "shared";
}

const listFieldsOf = ({ metadata }: LiveObject, manager: string): Map<string, FieldPath> =>
  new Map(
    (metadata.managedFields ?? [])
      .filter((entry) => entry.manager === manager)
      .flatMap(({ fieldsV1 }) => [...listFieldPaths(fieldsV1)]),
  );

const includesAll = (found: unknown, wanted: unknown): boolean =>
  Array.isArray(found) &&
  Array.isArray(wanted) &&
  wanted.every((item) => found.some((other) => isDeepStrictEqual(other, item)));

function findCause(live: LiveObject, applied: LiveObject, field: string, owner?: ManagedFields): ChangedField["cause"] {
  if (owner === undefined || isManualTool(owner)) return "edited";
  // Nothing but a deployment may scale Kafka's nodes.
  if (field === "spec.replicas" && live.kind === "StatefulSet") return "edited";
  if (isAutoscaler(owner)) return "shared";
  // The list is replaced as a whole, so a controller that adds a pull Secret becomes the manager of all entries.
  if (field === "imagePullSecrets" && includesAll(live[field], applied[field])) return "shared";
  return owner.operation === "Apply" ? "claimed" : "edited";
}

/** @param applied the result of a dry run that applies the manifest to `live` under `manager` */
export function findChangedFields(live: LiveObject, applied: LiveObject, manager: string): ChangedField[] {
  const own = listFieldsOf(live, manager);
  const owners = (live.metadata.managedFields ?? []).map((entry) => ({ entry, paths: listFieldPaths(entry.fieldsV1) }));
  return [...listFieldsOf(applied, manager)]
    .filter(([field, path]) => !own.has(field) && !isDeepStrictEqual(getField(live, path), getField(applied, path)))
    .map(([field, path]) => {
      const owner = owners.find(({ paths }) => paths.has(field))?.entry;
      return { field, path, manager: owner?.manager, cause: findCause(live, applied, field, owner) };
    });
}

export interface RepairBasis {
  readonly manifest: Manifest;
  readonly live: LiveObject;
  /** See {@link findChangedFields}. */
  readonly applied: LiveObject;
  readonly manager: string;
}

/**
 * Returns the manifest that restores the edited fields and changes nothing else. The stack's own fields keep their
 * running values, because a policy that pins images could otherwise choose a new digest and so restart the pods.
 * @param kept the changed fields that stay as they are
 */
export function buildRepairManifest(
  { manifest, live, applied, manager }: RepairBasis,
  kept: readonly ChangedField[],
): Manifest {
  const own = [...listFieldsOf(live, manager).values()].filter(
    (path) => !isDeepStrictEqual(getField(live, path), getField(applied, path)),
  );
  const values = [
    ...own.map((path) => ({ path, value: getField(live, path) })),
    ...kept.map(({ path }) => ({ path, value: undefined })),
  ];
  return values.reduce<unknown>(
    (result, { path, value }) => withField(result, upToMissingItem(live, path), value),
    manifest,
  ) as Manifest;
}

/** A list item that the object lacks must be left out as a whole, because it is invalid without its keys. */
function upToMissingItem(live: LiveObject, path: FieldPath): FieldPath {
  const missing = path.findIndex(
    (key, index) => key.startsWith("k:") && getField(live, path.slice(0, index + 1)) === undefined,
  );
  return missing < 0 ? path : path.slice(0, missing + 1);
}
