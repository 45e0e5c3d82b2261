/**
 * Finds the planned steps that would lose data, so that they can be confirmed first. The engine itself deletes and
 * replaces without asking.
 */
import { formatSettingPath } from "../../components/shared/settings/path.ts";
import type { Step } from "../engine/results.ts";

export const NAMESPACE_RESOURCE_TYPE = "kubernetes:core/v1:Namespace";
const STATEFUL_SET = "kubernetes:apps/v1:StatefulSet";
const CLUSTER_ID = "random:index/randomId:RandomId";
/** The Pulumi resource name of the platform's namespace. Client namespaces have different names. */
const PLATFORM_NAMESPACE_RESOURCE = "namespace-namespace";

/** The resource types that hold data, with an explanation of what is lost. */
const DATA_LOSS_REASONS: Readonly<Record<string, string>> = {
  [STATEFUL_SET]: "all its pods stop at once, and only a StatefulSet of the same name can reuse their volumes",
  "kubernetes:core/v1:PersistentVolumeClaim": "the data on the volume is deleted",
  "kubernetes:core/v1:PersistentVolume": "the data on the volume is deleted",
  [NAMESPACE_RESOURCE_TYPE]: "everything in the namespace is deleted",
  [CLUSTER_ID]: "the volumes are formatted with this cluster id, and a cluster with another id cannot read them",
  "aws:s3/bucket:Bucket": "the backups in the bucket are deleted",
};

/** ksqlDB rebuilds its state from topics. */
const REBUILDABLE_RESOURCES: ReadonlySet<string> = new Set(["ksqldb-servers"]);

const DESTRUCTIVE_OPS: ReadonlySet<string> = new Set(["delete", "replace", "delete-replaced"]);

/** Returns the entry of `kafka.pools` whose StatefulSet a step changes. A named platform puts its name in front. */
export const poolOfStep = ({ type, name }: Step): string | undefined =>
  type === STATEFUL_SET ? /(?:^|-)brokers-nodes-(.+)$/.exec(name)?.[1] : undefined;

/** The brokers of such a pool were drained before their pods were removed. */
const isEmptyPool = (step: Step): boolean => poolOfStep(step) !== undefined && step.pods?.before === 0;

/** Returns the steps that delete or replace a resource that holds data. Each replacement is listed once. */
export function losesData(steps: readonly Step[]): Step[] {
  const dangerous = steps
    .filter(
      ({ op, type, name }) => DESTRUCTIVE_OPS.has(op) && type in DATA_LOSS_REASONS && !REBUILDABLE_RESOURCES.has(name),
    )
    .filter((step) => !isEmptyPool(step));
  const replaced = new Set(dangerous.filter(({ op }) => op === "replace").map(({ urn }) => urn));
  return dangerous.filter(({ op, urn }) => op === "replace" || !replaced.has(urn));
}

/** Explains why deleting a resource of this type loses data. Returns undefined if the type holds no data. */
export function whyItMatters(type: string): string | undefined {
  return DATA_LOSS_REASONS[type];
}

interface Destruction {
  readonly lost: readonly string[];
  readonly howToKeep: readonly string[];
  readonly kept: readonly string[];
}

/**
 * Describes what a `destroy` does to data. Claims outlive their StatefulSet but not their namespace, and a namespace
 * that the stack created is deleted with the stack.
 */
export function describeDestruction(steps: readonly Step[]): Destruction {
  const namespaces = steps.filter(
    ({ op, type, retained }) => op === "delete" && type === NAMESPACE_RESOURCE_TYPE && !retained,
  );
  const deletedNamespaces = new Set(namespaces.map(({ namespace }) => namespace));
  const lost = namespaces.map(({ name, namespace = name }) =>
    name === PLATFORM_NAMESPACE_RESOURCE
      ? `Namespace ${namespace} is deleted with all its volumes, and therefore with all records of this stack`
      : `Namespace ${namespace} is deleted with everything that applications keep there`,
  );
  const settings = namespaces.map(({ name, namespace = name }) =>
    formatSettingPath(
      name === PLATFORM_NAMESPACE_RESOURCE ? ["namespace", "create"] : ["clients", "namespaces", namespace, "create"],
    ),
  );
  const keptNamespaces = steps
    .filter(({ op, type, namespace }) => op === "delete" && type === STATEFUL_SET && !deletedNamespaces.has(namespace))
    .map(({ namespace = "" }) => namespace);
  return {
    lost,
    howToKeep:
      settings.length > 0
        ? [`Deploy with ${settings.map((path) => `${path}=false`).join(" and ")} before you destroy the stack`]
        : [],
    kept: [...new Set(keptNamespaces)].map(
      (namespace) =>
        `The volumes in namespace ${namespace} stay, with all records. The next deployment of this stack reuses them and the passwords`,
    ),
  };
}

/** Returns lines that describe what a `destroy` does to data, and how to keep the data. */
export function destroyedData(steps: readonly Step[]): string[] {
  const { lost, howToKeep, kept } = describeDestruction(steps);
  return [...lost, ...howToKeep.map((line) => `To keep this data: ${line}`), ...kept];
}
