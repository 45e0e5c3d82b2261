/**
 * Adds up the resource requests of a stack. A ResourceQuota must allow these totals, and a cloud provider charges for
 * them.
 */
import { sizeInBytes } from "../components/rule.ts";
import type { Settings } from "../components/settings.ts";
import { IMAGE_CHECK_APP } from "../components/shared/labels.ts";
import { listWorkloads, type WorkloadSummary } from "../components/shared/objects.ts";
import { sumPodRequests } from "./clusterCheck/quantities.ts";
import { componentSpecsForSettings } from "./contents.ts";

export interface ResourceDemand {
  readonly pods: number;
  /** The requested CPU, in cores. */
  readonly cpu: number;
  /** The requested memory, in bytes. */
  readonly memory: number;
  /** The requested storage, in bytes. */
  readonly storage: number;
}

const sum = <T>(items: readonly T[], valueOf: (item: T) => number): number =>
  items.reduce((total, item) => total + valueOf(item), 0);

function sumRequests(sets: readonly WorkloadSummary[]): ResourceDemand {
  const total = (perPod: (set: WorkloadSummary) => number) => sum(sets, (set) => set.replicas * perPod(set));
  const requested = (name: "cpu" | "memory") => total(({ template }) => sumPodRequests([template.spec])[name]);
  return {
    pods: total(() => 1),
    cpu: requested("cpu"),
    memory: requested("memory"),
    storage: total(({ claims }) => sum(claims, ({ spec }) => sizeInBytes(spec.resources.requests.storage))),
  };
}

/**
 * Returns the requests of all pods and claims, in total and by `app` label. The Jobs of an app count as one pod,
 * because they can run one after another. The exception is the Job that expands volumes, because it and a restart Job
 * can wait for each other. It therefore requests nothing if the namespace has a quota.
 */
export function stackResourceDemand(settings: Settings): {
  readonly total: ResourceDemand;
  readonly byApp: ReadonlyMap<string, ResourceDemand>;
} {
  const specs = componentSpecsForSettings(settings);
  const jobs = new Map(listWorkloads(specs, "Job").map((pods) => [pods.app, pods]));
  // Leave out the workload that checks images, because its pod requests no resources and runs for only a few seconds.
  const longRunning = listWorkloads(specs, "StatefulSet", "Deployment").filter(({ app }) => app !== IMAGE_CHECK_APP);
  const all = [...longRunning, ...jobs.values()];
  const byApp = new Map(all.map(({ app }) => [app, sumRequests(all.filter((pods) => pods.app === app))]));
  return { total: sumRequests(all), byApp };
}
