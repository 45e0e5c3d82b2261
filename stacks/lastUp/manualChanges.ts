/**
 * Finds fields that somebody changed outside the stack file, for example with `kubectl scale`. The provider overwrites such fields
 * (see provider.ts), so the plan has to report them first.
 */
import type { KubernetesObject } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { ownPods } from "../../components/shared/labels.ts";
import { type Kind, kubernetesObjects } from "../../components/shared/objects.ts";
import { valueAt } from "../../components/shared/settings/path.ts";
import type { Problem } from "../../components/shared/settings/problem.ts";
import { messageOf } from "../../kafka/values/words.ts";
import { type FieldConflict, fieldConflicts } from "../apiServer/fieldConflicts.ts";
import { lazyClient } from "../apiServer/lazyClient.ts";
import { objectsOf } from "../contents.ts";
import { podSets } from "../podSets.ts";
import { appliedValue } from "./appliedSettings.ts";
import type { LastUp } from "./read.ts";

/** An object as the API server has it. */
export type LiveObject = KubernetesObject & { readonly kind: Kind };
export type ListLiveObjects = (settings: Settings) => Promise<readonly LiveObject[]>;

export interface ManualChanges {
  readonly warnings: readonly Problem[];
  /** Whether brokers or controllers were added by hand. They must be drained before their StatefulSet is scaled down again. */
  readonly hasExtraNodes: boolean;
}

const NONE: ManualChanges = { warnings: [], hasExtraNodes: false };
const LONGEST_VALUE = 60;

/** Lists the kinds that people edit in an emergency. Secrets are left out, so that their values cannot reach a plan. */
export const liveObjectsInCluster: ListLiveObjects = async ({ kubernetes, namespace }) => {
  const { apps, batch, core, policy } = await lazyClient(kubernetes);
  const labelSelector = Object.entries(ownPods({}))
    .map((label) => label.join("="))
    .join();
  const query = { namespace: namespace.name, labelSelector };
  const list = async (kind: Kind, request: Promise<{ items: KubernetesObject[] }>): Promise<LiveObject[]> =>
    (await request).items.map((item) => ({ ...item, kind }));
  // The first request runs alone, because each request that has no token yet starts the kubeconfig's credential plugin.
  const statefulSets = await list("StatefulSet", apps.listNamespacedStatefulSet(query));
  const others = await Promise.all([
    list("Deployment", apps.listNamespacedDeployment(query)),
    list("CronJob", batch.listNamespacedCronJob(query)),
    list("PodDisruptionBudget", policy.listNamespacedPodDisruptionBudget(query)),
    list("Service", core.listNamespacedService(query)),
    list("ConfigMap", core.listNamespacedConfigMap(query)),
  ]);
  return [...statefulSets, ...others.flat()];
};

/** Compares the running platform with the objects that the settings describe. A stack that was never deployed has nothing to compare. */
export async function findManualChanges(
  last: LastUp,
  settings: Settings,
  list: ListLiveObjects,
): Promise<ManualChanges> {
  if (last.applied === undefined) return NONE;
  let live: readonly LiveObject[];
  try {
    live = await list(settings);
  } catch (error) {
    return { ...NONE, warnings: [notChecked(messageOf(error))] };
  }
  const liveByName = new Map(live.map((object) => [`${object.kind} ${object.metadata?.name ?? ""}`, object]));
  const extra = setsWithExtraNodes(last, settings, liveByName);
  const warnings = kubernetesObjects(objectsOf(settings)).flatMap((wanted) => {
    const title = `${wanted.kind} ${wanted.name}`;
    const found = liveByName.get(title);
    if (found === undefined || wanted.kind === "Namespace" || wanted.namespace !== undefined) return [];
    const desired = { metadata: { labels: wanted.labels, annotations: wanted.annotations }, ...wanted.body };
    const ignored = wanted.options?.ignoreChanges ?? [];
    return fieldConflicts(found, desired)
      .filter(({ path }) => !ignored.some((prefix) => path.startsWith(prefix)))
      .map((conflict) => overwritten(title, conflict, extra.has(title)));
  });
  return { warnings, hasExtraNodes: extra.size > 0 };
}

/** The StatefulSets of Kafka that have more pods than both the previous and the new settings specify. */
function setsWithExtraNodes(last: LastUp, settings: Settings, live: ReadonlyMap<string, LiveObject>): Set<string> {
  const extra = new Set<string>();
  for (const { role, name, replicas } of podSets(settings)) {
    if (role === "zookeeper") continue;
    const title = `StatefulSet ${name}`;
    const applied = Number(appliedValue(last.applied, role === "brokers" ? "kafka.replicas" : "controllers.replicas"));
    const running = Number(valueAt({ ...live.get(title) }, ["spec", "replicas"]));
    if (running > Math.max(replicas, applied || 0)) extra.add(title);
  }
  return extra;
}

function overwritten(title: string, { path, manager, found, wanted }: FieldConflict, hasExtraNodes: boolean): Problem {
  const restart = path.startsWith("spec.template.") ? ", which restarts its pods" : "";
  const effect =
    hasExtraNodes && path === "spec.replicas"
      ? "this deployment drains the extra nodes and then removes them"
      : `\`up --refresh\`, or any update of this object, overwrites the field${restart}`;
  return {
    rule: "changed-by-hand",
    severity: "warning",
    path: `${title}, ${path}`,
    found: `${shown(path, found) ?? "another value"} (set by ${manager})`,
    expected: shown(path, wanted) ?? "the value from the stack file",
    remedy: `the stack file wins, so ${effect}. To keep the change, make it in the stack file`,
  };
}

/** Short values only, and none from places where somebody may have typed a password. */
function shown(path: string, value: unknown): string | undefined {
  if (typeof value === "object" || /^data\b|\.env\[/.test(path)) return undefined;
  const text = JSON.stringify(value);
  return text.length <= LONGEST_VALUE ? text : undefined;
}

const notChecked = (reason: string): Problem => ({
  rule: "manual-changes-not-checked",
  severity: "warning",
  path: "kubernetes",
  found: `no list of the running objects (${reason})`,
  expected: "an answer of the API server",
  remedy:
    "check the kubeconfig and its context. Until then, updating a field that was changed by hand fails with a conflict",
});
