/**
 * Finds fields that somebody changed outside the stack file, for example with `kubectl scale`. The provider overwrites
 * such fields (see stacks/provider.ts), so the plan has to report them first.
 */
import type { KubernetesObject } from "@kubernetes/client-node";
import { describePodSets } from "../../components/podSets.ts";
import type { Settings } from "../../components/settings.ts";
import { platformPodSelector } from "../../components/shared/labels.ts";
import { type KubernetesKind, listKubernetesObjects } from "../../components/shared/objects.ts";
import { formatSettingPath, getAtPath } from "../../components/shared/settings/path.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import { listBrokerSets } from "../../kafka/brokers/pools.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { type FieldConflict, findFieldConflicts } from "../apiServer/fieldConflicts.ts";
import { loadKubernetesClient } from "../apiServer/lazyClient.ts";
import { componentSpecsForSettings } from "../contents.ts";
import { MANUAL_CHANGE_RULES } from "../settings/rules/inCluster.ts";
import { readAppliedValue } from "./appliedSettings.ts";
import type { PreviousUpdate } from "./read.ts";

/** An object as the API server returns it. */
export type LiveKubernetesObject = KubernetesObject & { readonly kind: KubernetesKind };
export type LiveObjectLookup = (settings: Settings) => Promise<readonly LiveKubernetesObject[]>;

export interface ManualChanges {
  readonly warnings: readonly SettingsProblem[];
  /** Whether brokers or controllers were added by hand. They must be drained before their StatefulSet is scaled down again. */
  readonly hasExtraNodes: boolean;
}

const NO_MANUAL_CHANGES: ManualChanges = { warnings: [], hasExtraNodes: false };
const [CHANGED_BY_HAND, NOT_CHECKED] = MANUAL_CHANGE_RULES;
const MAX_VALUE_LENGTH = 60;

/**
 * Lists the platform's running objects of the kinds that people edit in an emergency. Secrets are left out, so that
 * their values cannot appear in a plan.
 */
export const listLiveObjectsInCluster: LiveObjectLookup = async ({ kubernetes, namespace }) => {
  const { apps, batch, core, policy } = await loadKubernetesClient(kubernetes);
  const labelSelector = Object.entries(platformPodSelector({}))
    .map((label) => label.join("="))
    .join();
  const query = { namespace: namespace.name, labelSelector };
  const list = async (
    kind: KubernetesKind,
    request: Promise<{ items: KubernetesObject[] }>,
  ): Promise<LiveKubernetesObject[]> => (await request).items.map((item) => ({ ...item, kind }));
  // Send the first request alone, so that the others can reuse its token. Otherwise each parallel request would start
  // the kubeconfig's credential plugin.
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

/**
 * Finds the fields that were changed by hand, by comparing the running objects with those that the settings describe. A
 * stack that was never deployed has no such fields.
 */
export async function findManualChanges(
  previous: PreviousUpdate,
  settings: Settings,
  list: LiveObjectLookup,
): Promise<ManualChanges> {
  if (previous.applied === undefined) return NO_MANUAL_CHANGES;
  let live: readonly LiveKubernetesObject[];
  try {
    live = await list(settings);
  } catch (error) {
    return { ...NO_MANUAL_CHANGES, warnings: [lookupFailedWarning(getErrorMessage(error))] };
  }
  const liveByName = new Map(live.map((object) => [`${object.kind} ${object.metadata?.name ?? ""}`, object]));
  const extra = setsWithExtraNodes(previous, settings, liveByName);
  const warnings = listKubernetesObjects(componentSpecsForSettings(settings)).flatMap((wanted) => {
    const title = `${wanted.kind} ${wanted.name}`;
    const found = liveByName.get(title);
    if (found === undefined || wanted.kind === "Namespace" || wanted.namespace !== undefined) return [];
    const desired = { metadata: { labels: wanted.labels, annotations: wanted.annotations }, ...wanted.body };
    const ignored = wanted.options?.ignoreChanges ?? [];
    return findFieldConflicts(found, desired)
      .filter(({ path }) => !ignored.some((prefix) => path.startsWith(prefix)))
      .map((conflict) => overwriteWarning(title, conflict, extra.has(title)));
  });
  return { warnings, hasExtraNodes: extra.size > 0 };
}

/** Returns the Kafka StatefulSets that have more pods than both the previous and the new settings specify. */
function setsWithExtraNodes(
  previous: PreviousUpdate,
  settings: Settings,
  live: ReadonlyMap<string, LiveKubernetesObject>,
): Set<string> {
  const extra = new Set<string>();
  const pools = listBrokerSets(settings);
  for (const { role, name, replicas } of describePodSets(settings)) {
    if (role === "zookeeper") continue;
    const title = `StatefulSet ${name}`;
    const pool = pools.find(({ statefulSet }) => statefulSet === name)?.name;
    const section = role !== "brokers" ? ["controllers"] : pool === undefined ? ["kafka"] : ["kafka", "pools", pool];
    const applied = Number(readAppliedValue(previous.applied, formatSettingPath([...section, "replicas"])));
    const running = Number(getAtPath({ ...live.get(title) }, ["spec", "replicas"]));
    if (running > Math.max(replicas, applied || 0)) extra.add(title);
  }
  return extra;
}

function overwriteWarning(
  title: string,
  { path, manager, found, wanted }: FieldConflict,
  hasExtraNodes: boolean,
): SettingsProblem {
  const restart = path.startsWith("spec.template.") ? ", which restarts its pods" : "";
  const effect =
    hasExtraNodes && path === "spec.replicas"
      ? "this deployment drains the extra nodes and then removes them"
      : `\`up --refresh\`, or any update of this object, overwrites the field${restart}`;
  const [foundText, wantedText] = [displayValue(path, found) ?? "another value", displayValue(path, wanted)];
  const difference = wantedText === undefined ? "" : `, but the stack file specifies ${wantedText}`;
  return {
    rule: CHANGED_BY_HAND.id,
    severity: "warning",
    message: `${manager} set ${path} of ${title} to ${foundText}${difference}.`,
    path: `${title}, ${path}`,
    found: `${foundText} (set by ${manager})`,
    expected: wantedText ?? "the value from the stack file",
    remedy: `to keep the change, make it in the stack file; otherwise ${effect}`,
  };
}

/**
 * Formats a value for a warning. Returns undefined if the value is long or comes from a field that may contain a
 * password.
 */
function displayValue(path: string, value: unknown): string | undefined {
  if (typeof value === "object" || /^data\b|\.env\[/.test(path)) return undefined;
  const text = JSON.stringify(value);
  return text.length <= MAX_VALUE_LENGTH ? text : undefined;
}

const lookupFailedWarning = (reason: string): SettingsProblem => ({
  rule: NOT_CHECKED.id,
  severity: "warning",
  message: `The running objects could not be listed (${reason}), so changes that were made by hand are not shown.`,
  path: "kubernetes",
  found: `no list of the running objects (${reason})`,
  expected: "an answer from the API server",
  remedy:
    "check the kubeconfig and its context; until then, updating a field that was changed by hand fails with a conflict",
});
