/**
 * Gives each object that the repair applies one field manager for its whole life. If Pulumi and the repair used
 * different managers, a field that the stack file removes would stay, because the other manager would still own it.
 *
 * An existing object keeps its manager. To change a manager, the provider removes the fields that only the old manager
 * owns, which include those in `ignoreChanges`, such as the immutable claim templates of a StatefulSet.
 */
import * as pulumi from "@pulumi/pulumi";
import { isApplied, isFilledByOthers, listRepairTargets } from "../components/repair/targets.ts";
import type { Settings } from "../components/settings.ts";
import {
  FIELD_MANAGER_ANNOTATION,
  FIELD_MANAGER_PREFIX,
  findPulumiManager,
} from "../components/shared/api/fieldManager.ts";
import { shortDigest } from "../components/shared/digest.ts";
import { type ComponentSpec, mapKubernetesObjects, type PlatformObject } from "../components/shared/objects.ts";
import type { StateResources } from "./state/engineCalls.ts";
import type { LiveKubernetesObject } from "./state/manualEdits/objects.ts";
import type { PlatformLocation } from "./state/read.ts";

interface ObjectIdentity {
  readonly kind: unknown;
  readonly namespace: unknown;
  readonly name: unknown;
}

/** Returns an object's manager, or undefined to leave the choice to the provider. */
export type FieldManagerLookup = (object: ObjectIdentity) => string | undefined;

const keyOf = ({ kind, namespace, name }: ObjectIdentity): string => JSON.stringify([kind, namespace, name]);

const readField = (stored: unknown, ...path: readonly string[]): unknown =>
  path.reduce<unknown>(
    (parent, key) => pulumi.runtime.unwrapRpcSecret((parent as Readonly<Record<string, unknown>> | undefined)?.[key]),
    stored,
  );

const identityOf = (object: unknown): ObjectIdentity => ({
  kind: readField(object, "kind"),
  namespace: readField(object, "metadata", "namespace"),
  name: readField(object, "metadata", "name"),
});

/**
 * @param live the running objects. After a refresh, the state may lack an object that the repair has created again.
 * @param overwrite false if a check was skipped. Only a field conflict then protects the objects of an earlier platform,
 * so new objects get random managers.
 */
export function createFieldManagerLookup(
  resources: StateResources,
  { urnStart, name }: PlatformLocation,
  live: readonly LiveKubernetesObject[],
  overwrite: boolean,
): FieldManagerLookup {
  const stored = Object.entries(resources)
    .filter(([urn]) => urn.startsWith(`${urnStart}kafka:index:`))
    .map(([, { outputs }]) => outputs);
  const storedPath = overwrite ? ["__fieldManager"] : ["__inputs", "metadata", "annotations", FIELD_MANAGER_ANNOTATION];
  const entries = [
    ...(overwrite ? live : []).map((object) => [object, findPulumiManager(object)] as const),
    ...stored.map((object) => [object, readField(object, ...storedPath)] as const),
  ];
  const managers = new Map(
    entries.flatMap(([object, manager]) =>
      typeof manager === "string" ? [[keyOf(identityOf(object)), manager] as const] : [],
    ),
  );
  const forNewObjects = FIELD_MANAGER_PREFIX + shortDigest([pulumi.getProject(), pulumi.getStack(), name]);
  return (object) => managers.get(keyOf(object)) ?? (overwrite ? forNewObjects : undefined);
}

/** Returns the specs with the annotation that sets the manager. */
export function withFieldManagers(
  settings: Settings,
  specs: readonly ComponentSpec[],
  lookUp: FieldManagerLookup,
): ComponentSpec[] {
  // An update would copy what others have written into the state, including private keys.
  const targets = listRepairTargets(settings, specs).filter(
    ({ policy, spec }) => isApplied(policy) && !isFilledByOthers(spec),
  );
  const managers = new Map<PlatformObject, string | undefined>(
    targets.map(({ spec, address }) => [spec, lookUp(address)]),
  );
  return mapKubernetesObjects(specs, (object) => {
    const manager = managers.get(object);
    if (manager === undefined) return object;
    return { ...object, annotations: { ...object.annotations, [FIELD_MANAGER_ANNOTATION]: manager } };
  });
}
