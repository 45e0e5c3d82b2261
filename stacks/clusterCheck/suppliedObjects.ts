/** Finds the Secrets and ConfigMaps that the stack file specifies for its pods, and that the user has to create. */
import type { Settings } from "../../components/settings.ts";
import { plainNamespaceName } from "../../components/shared/deferred.ts";
import { listKubernetesObjects } from "../../components/shared/objects.ts";
import { formatSettingPath, getAtPath, type SettingPathSegment } from "../../components/shared/settings/path.ts";
import { componentSpecsForSettings } from "../contents.ts";
import { listRequiredReferences, type PodReference } from "./podReferences.ts";
import { type Workload, workloadTitle } from "./workloads.ts";

export interface SuppliedObject extends PodReference {
  /** The setting that specifies the object. */
  readonly path: string;
  /** A workload whose pods cannot start without the object. */
  readonly workload: string;
}

/** The sections of the settings that specify objects for pods. */
const SECTIONS = ["tieredStorage", "connect", "mirrorMaker", "ui", "additions"] as const;
const SECRET_PATH = /\.(?:secret|secretName|login|secrets\.[^.]+|secret(?:Ref|KeyRef)?\.name)$/;
const CONFIG_MAP_PATH = /\.configMap(?:Ref|KeyRef)?\.name$/;

type Path = readonly SettingPathSegment[];

export const referenceKey = ({ kind, name }: PodReference): string => `${kind}/${name}`;

export function listSuppliedObjects(settings: Settings, workloads: readonly Workload[]): SuppliedObject[] {
  const known = new Set(listOwnObjectKeys(settings));
  const specified = Map.groupBy(
    SECTIONS.flatMap((section) => listSpecifiedObjects(settings[section], [section])),
    referenceKey,
  );
  return workloads.flatMap((workload) =>
    listRequiredReferences(workload.template.spec).flatMap((reference) => {
      const key = referenceKey(reference);
      const paths = known.has(key) ? [] : (specified.get(key) ?? []).map(({ path }) => path);
      known.add(key);
      const app = workload.template.metadata?.labels?.["app"];
      const isOwnSetting = ([section, name]: Path): boolean =>
        section === "additions" ? name === app : section === workload.section;
      const path = paths.find(isOwnSetting) ?? paths[0];
      return path ? [{ ...reference, path: formatSettingPath(path), workload: workloadTitle(workload) }] : [];
    }),
  );
}

/** A setting may also specify one of the stack's own objects, such as a user's Secret. */
function listOwnObjectKeys(settings: Settings): string[] {
  const home = settings.namespace.name;
  return listKubernetesObjects(componentSpecsForSettings(settings)).flatMap((object) => {
    if (object.kind === "Namespace" || plainNamespaceName(object.namespace ?? home) !== home) return [];
    if (object.kind === "Secret" || object.kind === "ConfigMap") return [referenceKey(object)];
    const issued = object.kind === "CustomResource" ? getAtPath(object.body.spec, ["secretName"]) : undefined;
    return typeof issued === "string" ? [referenceKey({ kind: "Secret", name: issued })] : [];
  });
}

function listSpecifiedObjects(value: unknown, path: Path): (PodReference & { readonly path: Path })[] {
  if (typeof value === "string") {
    if (SECRET_PATH.test(path.join("."))) return [{ kind: "Secret", name: value, path }];
    return CONFIG_MAP_PATH.test(path.join(".")) ? [{ kind: "ConfigMap", name: value, path }] : [];
  }
  if (typeof value !== "object" || value === null) return [];
  const entries: [SettingPathSegment, unknown][] = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return entries.flatMap(([key, child]) => listSpecifiedObjects(child, [...path, key]));
}
