/** Decides whether the plan of a change is complete without the engine's steps. */
import { isDeepStrictEqual } from "node:util";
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

/** The stored inputs lack nulls and empty lists, which mean the same to Kubernetes as a missing field. */
const asStored = (inputs: unknown): unknown =>
  JSON.parse(JSON.stringify(inputs ?? {}, (_, value: unknown) => (Array.isArray(value) && value.length === 0 ? undefined : (value ?? undefined))));

/**
 * Returns the paths of the resources that are deleted, and of the fixed resources that are created or changed. These are
 * the steps from which a plan reads lost volumes, deleted objects and restarted pods.
 */
export function findNotableResources(before: readonly ResourceOutline[], after: readonly ResourceOutline[]): string[] {
  const [old, remaining] = [new Map(before.map((one) => [one.path, one])), new Set(after.map(({ path }) => path))];
  const differs = ({ path, inputs }: ResourceOutline): boolean =>
    !old.has(path) || (inputs !== undefined && !isDeepStrictEqual(asStored(inputs), asStored(old.get(path)?.inputs)));
  return [
    ...before.filter(({ path }) => !remaining.has(path)),
    ...after.filter((resource) => resource.isFixed && differs(resource)),
  ].map(({ path }) => path);
}
