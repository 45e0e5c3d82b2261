/** Which planned steps would lose data. The engine deletes and replaces what it is told to; this asks first. */
import { formatPath } from "../../components/shared/settings/path.ts";
import type { Step } from "../engine/results.ts";

export const NAMESPACE = "kubernetes:core/v1:Namespace";
const STATEFUL_SET = "kubernetes:apps/v1:StatefulSet";
const CLUSTER_ID = "random:index/randomId:RandomId";
/** The resource of the platform's own namespace; those of clients have other names. */
const OWN_NAMESPACE = "namespace-namespace";

/** Resources whose loss takes data with it, and why. */
const HOLDS_DATA: Readonly<Record<string, string>> = {
  [STATEFUL_SET]: "all its pods go at once; their claims stay, a new set finds them only by the same name",
  "kubernetes:core/v1:PersistentVolumeClaim": "the volume's data goes with it",
  "kubernetes:core/v1:PersistentVolume": "the volume's data goes with it",
  [NAMESPACE]: "everything in it goes with it",
  [CLUSTER_ID]: "volumes are formatted with the cluster id; another one cannot read them",
  "aws:s3/bucket:Bucket": "the backups go with it",
};

/** ksqlDB reads its state anew from topics. */
const REBUILT: ReadonlySet<string> = new Set(["ksqldb-servers"]);

const LOSES: ReadonlySet<string> = new Set(["delete", "replace", "delete-replaced"]);

/** The steps that delete or replace what holds data; a replacement appears once. */
export function losesData(steps: readonly Step[]): Step[] {
  const dangerous = steps.filter(({ op, type, name }) => LOSES.has(op) && type in HOLDS_DATA && !REBUILT.has(name));
  const replaced = new Set(dangerous.filter(({ op }) => op === "replace").map(({ urn }) => urn));
  return dangerous.filter(({ op, urn }) => op === "replace" || !replaced.has(urn));
}

/** Why losing a resource of this type loses data; undefined where it does not. */
export function whyItMatters(type: string): string | undefined {
  return HOLDS_DATA[type];
}

/**
 * What becomes of data in a `destroy`, a line each, and how to keep them. Claims outlive their StatefulSet, but not their namespace:
 * one that the stack has made goes with it.
 */
export function destroyedData(steps: readonly Step[]): string[] {
  const namespaces = steps.filter(({ op, type, retained }) => op === "delete" && type === NAMESPACE && !retained);
  const going = new Set(namespaces.map(({ namespace }) => namespace));
  const lost = namespaces.map(({ name, namespace = name }) =>
    name === OWN_NAMESPACE
      ? `Namespace ${namespace} goes with everything in it: all volumes, and so all records of this stack`
      : `Namespace ${namespace} goes with everything in it, and so with all that applications keep there`,
  );
  const settings = namespaces.map(({ name, namespace = name }) =>
    formatPath(name === OWN_NAMESPACE ? ["namespace", "create"] : ["clients", "namespaces", namespace, "create"]),
  );
  const staying = steps
    .filter(({ op, type, namespace }) => op === "delete" && type === STATEFUL_SET && !going.has(namespace))
    .map(({ namespace = "" }) => namespace);
  return [
    ...lost,
    ...(settings.length > 0
      ? [`To keep it, hand it over first, by an up with ${settings.map((path) => `${path}=false`).join(" and ")}`]
      : []),
    ...[...new Set(staying)].map(
      (namespace) =>
        `Volumes stay in namespace ${namespace}, with all records, and what was drawn for them: the next up of this stack uses both again`,
    ),
  ];
}
