/** Decides whether the plan of a change is complete without the engine's steps. */
import { isDeepStrictEqual } from "node:util";
import { getAtPath, isJsonObject } from "../../../components/shared/settings/path.ts";
import { parseQuantity } from "../../../stacks/clusterCheck/quantities.ts";
import type { ResourceOutline } from "../../../stacks/forecast/outline.ts";
import type { ExportedResource, ExportedState } from "../../status/pulumiState.ts";

/** The resources that the program registers outside the components' lists of objects. None of them holds records. */
const UNLISTED_RESOURCE = /^(pulumi:[^$]*::|kubernetes:core\/v1:SecretPatch::|kafka:index:KafkaCertManager[$:])/;

export const outlineState = ({ resources = [] }: ExportedState): ResourceOutline[] =>
  resources
    .map(({ urn, type, inputs }) => ({ path: urn.split("::").slice(2).join("::"), type, ...(inputs && { inputs }) }))
    .filter(({ path }) => !UNLISTED_RESOURCE.test(path));

/** Whether the engine would work on the resource even if the program did not change it. */
export const needsEngineWork = (resource: ExportedResource): boolean =>
  Boolean(resource.delete || resource.pendingReplacement || resource.taint || resource.initErrors?.length);

/** The fields in which false, 0 or an empty map means the same as no value. In others, such as `replicas`, it does not. */
const ZERO_IS_DEFAULT =
  /^(annotations|labels|nodeSelector|readOnly|publishNotReadyAddresses|minReadySeconds|initialDelaySeconds)$/;
const QUANTITY_FIELD = /^(cpu|memory|ephemeral-storage|sizeLimit)$/;

function normalizeField(key: string, value: unknown): unknown {
  if (value === null || value === "" || (Array.isArray(value) && value.length === 0)) return undefined;
  if (ZERO_IS_DEFAULT.test(key) && (!value || isDeepStrictEqual(value, {}))) return undefined;
  const quantity = QUANTITY_FIELD.test(key) && typeof value === "string" ? parseQuantity(value) : Number.NaN;
  return Number.isNaN(quantity) ? value : quantity;
}

/** The provider stores inputs in Kubernetes' canonical form, without empty fields and with `1Gi` instead of `1024Mi`. */
function normalizeInputs(inputs: unknown, ignoredPaths: readonly string[]): unknown {
  const normalized: unknown = JSON.parse(JSON.stringify(inputs ?? {}, normalizeField));
  for (const keys of ignoredPaths.map((path) => path.split("."))) {
    const parent = getAtPath(normalized, keys.slice(0, -1));
    if (isJsonObject(parent)) Reflect.deleteProperty(parent, keys.at(-1) ?? "");
  }
  return normalized;
}

export const hasOtherInputs = ({ inputs, ignoredPaths = [] }: ResourceOutline, old?: ResourceOutline): boolean =>
  inputs !== undefined &&
  !isDeepStrictEqual(normalizeInputs(inputs, ignoredPaths), normalizeInputs(old?.inputs, ignoredPaths));

/**
 * Returns the paths of the resources that are deleted, and of the fixed resources that are created or changed. These are
 * the steps from which a plan reads lost volumes, deleted objects and restarted pods.
 */
export function findNotableResources(before: readonly ResourceOutline[], after: readonly ResourceOutline[]): string[] {
  const [old, remaining] = [new Map(before.map((one) => [one.path, one])), new Set(after.map(({ path }) => path))];
  const differs = (resource: ResourceOutline): boolean =>
    !old.has(resource.path) || hasOtherInputs(resource, old.get(resource.path));
  return [
    ...before.filter(({ path }) => !remaining.has(path)),
    ...after.filter((resource) => resource.isFixed && differs(resource)),
  ].map(({ path }) => path);
}
