/** What a stack requests of its cluster: the sums that a quota has to admit, and that a cloud charges for. */
import { bytes } from "../components/rule.ts";
import type { Settings } from "../components/settings.ts";
import { IMAGE_CHECK } from "../components/shared/labels.ts";
import { type Pods, podsOf } from "../components/shared/objects.ts";
import { cpuCores } from "../kafka/values/units.ts";
import { objectsOf } from "./contents.ts";

export interface Demand {
  readonly pods: number;
  /** Cores. */
  readonly cpu: number;
  /** Bytes. */
  readonly memory: number;
  readonly storage: number;
}

const sum = <T>(items: readonly T[], of: (item: T) => number): number => items.reduce((so, one) => so + of(one), 0);

function demandOf(sets: readonly Pods[]): Demand {
  const total = (ofPod: (set: Pods) => number) => sum(sets, (set) => set.replicas * ofPod(set));
  const requested = (name: "cpu" | "memory", amount: (text: string) => number) =>
    total(({ template }) => sum(template.spec.containers, ({ resources }) => amount(resources.requests[name])));
  return {
    pods: total(() => 1),
    cpu: requested("cpu", (text) => cpuCores(text) ?? 0),
    memory: requested("memory", bytes),
    storage: total(({ claims }) => sum(claims, ({ spec }) => bytes(spec.resources.requests.storage))),
  };
}

/** Requests of all pods and claims, in all and by their `app` label. Of the Jobs of each app, one pod runs at a time. */
export function demand(settings: Settings): { readonly total: Demand; readonly byApp: ReadonlyMap<string, Demand> } {
  const groups = objectsOf(settings);
  const jobs = new Map(podsOf(groups, "Job").map((pods) => [pods.app, pods]));
  // The image check requests nothing, and has a pod only for a few seconds.
  const lasting = podsOf(groups, "StatefulSet", "Deployment").filter(({ app }) => app !== IMAGE_CHECK);
  const all = [...lasting, ...jobs.values()];
  const byApp = new Map(all.map(({ app }) => [app, demandOf(all.filter((one) => one.app === app))]));
  return { total: demandOf(all), byApp };
}
