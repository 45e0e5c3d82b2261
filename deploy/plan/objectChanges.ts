/** Describes the Kubernetes objects in a plan, under the names that kubectl knows. */
import { DRAIN_JOB_NAME } from "../../components/rollout/names.ts";
import type { Step } from "../engine/results.ts";
import { isComponentStep } from "../progress/eventText.ts";
import { kindOfStep } from "../progress/stepWords.ts";
import { NAMESPACE_RESOURCE_TYPE } from "./dataLoss.ts";

/**
 * The steps that change something. A replacement also comes with two further steps, and `discard` only makes the state
 * forget an object that the program has read.
 */
export const STEP_SIGNS: Readonly<Record<string, string>> = { delete: "-", create: "+", replace: "±", update: "~" };

const objectName = (step: Step): string => step.objectName ?? step.name;

/** For example `StatefulSet kafka`. */
export const formatObjectLabel = (step: Step): string => `${kindOfStep(step)} ${objectName(step)}`;

export const isKubernetesObject = ({ type }: Step): boolean => type.startsWith("kubernetes:");

function deletedNamespaces(steps: readonly Step[]): ReadonlySet<string | undefined> {
  const deleted = steps.filter(
    ({ op, type, retained }) => op === "delete" && type === NAMESPACE_RESOURCE_TYPE && !retained,
  );
  return new Set(deleted.map((step) => step.namespace ?? objectName(step)));
}

/** Returns the objects that leave the stack but stay in the cluster. No object outlives its namespace. */
export function keptObjects(steps: readonly Step[]): Step[] {
  const namespaces = deletedNamespaces(steps);
  return steps.filter(({ op, retained, namespace }) => op === "delete" && retained && !namespaces.has(namespace));
}

/** Returns one step for each resource that changes, with deletions first and then by kind and name. */
export function changedResources(steps: readonly Step[]): Step[] {
  const kept = new Set(keptObjects(steps));
  const order = Object.keys(STEP_SIGNS);
  return steps
    .filter((step) => step.op in STEP_SIGNS && !isComponentStep(step) && !kept.has(step))
    .sort(
      (a, b) =>
        order.indexOf(a.op) - order.indexOf(b.op) ||
        formatObjectLabel(a).localeCompare(formatObjectLabel(b), "en") ||
        (a.namespace ?? "").localeCompare(b.namespace ?? "", "en"),
    );
}

/** Returns the namespace that contains most of the objects. */
export function mainNamespace(steps: readonly Step[]): string | undefined {
  const counts = new Map<string, number>();
  for (const { namespace } of steps)
    if (namespace !== undefined) counts.set(namespace, (counts.get(namespace) ?? 0) + 1);
  return [...counts].sort(([nameA, a], [nameB, b]) => b - a || nameA.localeCompare(nameB, "en"))[0]?.[0];
}

const formatLocation = ({ type, namespace }: Step, omitted?: string): string =>
  namespace === undefined || namespace === omitted || type === NAMESPACE_RESOURCE_TYPE
    ? ""
    : ` in namespace ${namespace}`;

/** Lists the elements of one array, such as `spec.dnsNames[10]` and `spec.dnsNames[11]`, as one path. */
const formatPaths = (paths: readonly string[]): string =>
  [...new Set(paths.map((path) => path.replace(/\[\d+\]$/, "")))].sort().join(", ");

/**
 * Returns a resource with the fields that change.
 * @param namespace the namespace that the line does not mention
 */
export function formatObjectChange(step: Step, namespace?: string): string {
  const label = formatObjectLabel(step) + formatLocation(step, namespace);
  // A Job's name ends in the digest of its input, so the fields that force its replacement explain nothing.
  if (step.op === "replace" && kindOfStep(step) === "Job") return `${label} (runs again)`;
  if (step.replaceKeys.length > 0) return `${label} (because of ${formatPaths(step.replaceKeys)})`;
  return step.op === "update" && step.diff.length > 0 ? `${label}: ${formatPaths(step.diff)}` : label;
}

/** Returns one line for each kind and namespace, such as `Service kafka-3, kafka-4 in namespace kafka`. */
export function formatObjectsByKind(steps: readonly Step[]): string[] {
  const groups = new Map<string, Step[]>();
  for (const step of steps) {
    const key = kindOfStep(step) + formatLocation(step);
    groups.set(key, [...(groups.get(key) ?? []), step]);
  }
  return [...groups.values()].flatMap(([first, ...others]) =>
    first ? [[formatObjectLabel(first), ...others.map(objectName)].join(", ") + formatLocation(first)] : [],
  );
}

/** Identifies a ConfigMap whose name ends in the digest of its content, such as the agent's, across its versions. */
function versionedConfigMapKey(step: Step): string | undefined {
  const [, stem] = /^(ConfigMap .+)-[0-9a-f]{8}$/.exec(formatObjectLabel(step)) ?? [];
  return stem === undefined ? undefined : stem + formatLocation(step);
}

/**
 * Lists everything that a plan deletes. A deleted namespace stands for its objects. Generated passwords are left out,
 * because they exist only in the state and in Secrets. So is a ConfigMap that only makes way for its next version, and
 * the drain Job of the last scale-down.
 */
export function formatDeletedObjects(steps: readonly Step[]): string[] {
  const namespaces = deletedNamespaces(steps);
  const renewed = new Set(steps.flatMap((step) => (step.op === "create" ? (versionedConfigMapKey(step) ?? []) : [])));
  const isDrainJob = (step: Step): boolean => formatObjectLabel(step).startsWith(`Job ${DRAIN_JOB_NAME}-`);
  const deleted = changedResources(steps).filter(
    (step) =>
      step.op === "delete" &&
      !isDrainJob(step) &&
      !step.type.startsWith("random:") &&
      !renewed.has(versionedConfigMapKey(step) ?? ""),
  );
  return [
    ...deleted
      .filter(({ type }) => type === NAMESPACE_RESOURCE_TYPE)
      .map((step) => `${formatObjectLabel(step)}, with everything in it`),
    ...formatObjectsByKind(
      deleted.filter(({ type, namespace }) => type !== NAMESPACE_RESOURCE_TYPE && !namespaces.has(namespace)),
    ),
  ];
}
