/** Finds the Secrets and ConfigMaps that the stack file names for its pods, and that the user has to create. */
import type { Settings } from "../../components/settings.ts";
import { plainNamespaceName } from "../../components/shared/deferred.ts";
import { listKubernetesObjects } from "../../components/shared/objects.ts";
import { listRequiredReferences, type PodReference } from "../../components/shared/podReferences.ts";
import { formatSettingPath, getAtPath, type SettingPathSegment } from "../../components/shared/settings/path.ts";
import { componentSpecsForSettings } from "../contents.ts";
import { type Workload, workloadTitle } from "./workloads.ts";

export interface SuppliedObject extends PodReference {
  /** The setting that names the object. */
  readonly path: string;
  /** A workload whose pods cannot start without the object. */
  readonly workload: string;
}

/** Matches a key in the path of every setting that names an object of this kind. */
const NAMING_KEY: Readonly<Record<PodReference["kind"], RegExp>> = {
  Secret: /^(?:secret(?:s|Ref|KeyRef)?|login)$/,
  ConfigMap: /^configMap(?:Ref|KeyRef)?$/,
};

export const referenceKey = ({ kind, name }: PodReference): string => `${kind}/${name}`;

export function listSuppliedObjects(settings: Settings, workloads: readonly Workload[]): SuppliedObject[] {
  const known = new Set(listOwnObjectKeys(settings));
  return workloads.flatMap((workload) =>
    listRequiredReferences(workload.template.spec).flatMap((reference) => {
      if (known.has(referenceKey(reference))) return [];
      known.add(referenceKey(reference));
      const paths = findPaths(settings, reference.name).filter((path) =>
        path.some((key) => NAMING_KEY[reference.kind].test(String(key))),
      );
      // An object that no setting names is written by one of the platform's Jobs.
      const path = paths.find(([section]) => section === workload.section) ?? paths[0];
      return path ? [{ ...reference, path: formatSettingPath(path), workload: workloadTitle(workload) }] : [];
    }),
  );
}

/** A setting may also name one of the stack's own objects, such as a user's Secret. */
function listOwnObjectKeys(settings: Settings): string[] {
  const home = settings.namespace.name;
  return listKubernetesObjects(componentSpecsForSettings(settings)).flatMap((object) => {
    if (object.kind === "Namespace" || plainNamespaceName(object.namespace ?? home) !== home) return [];
    if (object.kind === "Secret" || object.kind === "ConfigMap") return [referenceKey(object)];
    const issued = object.kind === "CustomResource" ? getAtPath(object.body.spec, ["secretName"]) : undefined;
    return typeof issued === "string" ? [referenceKey({ kind: "Secret", name: issued })] : [];
  });
}

function findPaths(tree: unknown, value: string): SettingPathSegment[][] {
  if (tree === value) return [[]];
  if (typeof tree !== "object" || tree === null) return [];
  const entries: [SettingPathSegment, unknown][] = Array.isArray(tree) ? [...tree.entries()] : Object.entries(tree);
  return entries.flatMap(([key, child]) => findPaths(child, value).map((path) => [key, ...path]));
}
