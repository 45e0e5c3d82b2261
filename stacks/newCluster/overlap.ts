/**
 * Overlaps the steps of a first deployment that finds no volumes and no identity Secret. Each step normally begins when the Job of the
 * previous step is complete. In a new cluster, no pod uses a step's ConfigMaps, Services or namespaces yet, so they are created while
 * that Job runs. The objects that have an effect wait until the Job has done its work (see jobExit.ts).
 *
 * Only dependencies change, so the next deployment finds no difference.
 */
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { brokers, controllers } from "../../components/brokers/index.ts";
import { clients } from "../../components/clients/index.ts";
import { preflight } from "../../components/rollout/index.ts";
import { RESTART_JOB_ID } from "../../components/rollout/names.ts";
import { type ComponentSpec, filterByKind, type PlatformObject } from "../../components/shared/objects.ts";
import { topics } from "../../components/topics/index.ts";
import { zookeeper } from "../../components/zookeeper/index.ts";
import { isOutputKnown } from "../state/engineCalls.ts";
import type { WatchedJob } from "./jobExit.ts";

/** See `JobExitLookup`. */
export type JobExitWait = (job: WatchedJob, signal: AbortSignal) => Promise<boolean>;

export interface OverlappedSteps {
  readonly specs: readonly ComponentSpec[];
  /** Adds the waits that replace the dependencies which `specs` no longer has. Every component must get it. */
  readonly transformation: pulumi.ResourceTransformation;
}

/** The place where one step waits for the Job of the previous step. */
interface Handover {
  readonly from: readonly [component: string, job: string];
  readonly to: string;
  /** Returns what an object of `to` waits for, or undefined if it may be created while the Job runs. */
  readonly waitOf: (object: PlatformObject) => JobWait["until"] | undefined;
}

interface JobWait {
  /** The name of the Job's Pulumi resource, without the prefix. */
  readonly resource: string;
  readonly job: WatchedJob;
  readonly until: "exit" | "completion";
}

/** If a step takes longer than this, two seconds no longer justify the requests. */
const LONGEST_WATCH_MS = 600_000;

/** A restart Job deletes older Jobs that are not complete yet (see components/rollout/job/olderJobs.ts). */
const waitOfNodeObject: Handover["waitOf"] = ({ kind }) => {
  if (kind === "Job") return "completion";
  return kind === "StatefulSet" ? "exit" : undefined;
};

function listHandovers(componentIds: readonly string[]): Handover[] {
  const hasControllers = componentIds.includes(controllers.id);
  const firstNodes = hasControllers ? controllers.id : brokers.id;
  return [
    {
      from: [preflight.id, "agent-image"],
      to: preflight.id,
      waitOf: ({ id }) => (id === "check" ? "exit" : undefined),
    },
    { from: [preflight.id, "check"], to: firstNodes, waitOf: waitOfNodeObject },
    { from: [controllers.id, RESTART_JOB_ID], to: brokers.id, waitOf: waitOfNodeObject },
    // Topics that are created before all brokers are Ready would have no replicas on the slower brokers.
    { from: [brokers.id, RESTART_JOB_ID], to: topics.id, waitOf: ({ kind }) => (kind === "Job" ? "exit" : undefined) },
    // An application starts as soon as its Secret and ConfigMap exist, and Kafka's clients do not retry a failed login.
    {
      from: [topics.id, "reconcile"],
      to: clients.id,
      waitOf: ({ kind }) => (kind === "Secret" || kind === "ConfigMap" ? "exit" : undefined),
    },
  ];
}

/** @param prefix the prefix of each resource name */
export function overlapSteps(
  specs: readonly ComponentSpec[],
  prefix: string,
  waitForExit: JobExitWait,
): OverlappedSteps {
  const specsById = new Map(specs.map((spec) => [spec.id, spec]));
  const waits = new Map<string, JobWait>();
  // With ZooKeeper, the order of the nodes depends on the phase of the migration.
  const handovers = specsById.has(zookeeper.id) ? [] : listHandovers([...specsById.keys()]);
  for (const { from, to, waitOf } of handovers) {
    const [componentId, jobId] = from;
    const previousObjects = specsById.get(componentId)?.objects ?? [];
    const job = filterByKind(previousObjects, "Job").find(({ id }) => id === jobId);
    const spec = specsById.get(to);
    if (job === undefined || spec === undefined) continue;
    const resource = `${componentId}-${jobId}`;
    const sets = jobId === RESTART_JOB_ID ? filterByKind(previousObjects, "StatefulSet") : [];
    const watched = { name: job.name, statefulSets: sets.map(({ name }) => name) };
    const objects = spec.objects.map((object) => {
      const until = waitOf(object);
      if (until === undefined) return object;
      waits.set(`${to}-${object.id}`, { resource, job: watched, until });
      return to === componentId ? withoutDependency(object, jobId) : object;
    });
    if (to === componentId) {
      specsById.set(to, { ...spec, objects });
      continue;
    }
    // The component begins together with the Job, because it waits for the same things.
    const prerequisites = (job.after ?? []).map((id) => `${componentId}/${id}`);
    const after = (spec.after ?? []).flatMap((id) => (id === componentId ? prerequisites : id));
    specsById.set(to, { ...spec, after });
    const jobWait = waits.get(resource);
    if (jobWait !== undefined) waits.set(to, jobWait);
  }
  return { specs: [...specsById.values()], transformation: createWaitTransformation(waits, prefix, waitForExit) };
}

const withoutDependency = (object: PlatformObject, id: string): PlatformObject =>
  "after" in object ? { ...object, after: (object.after ?? []).filter((other) => other !== id) } : object;

/** @param waits the waits by the name of the resource that waits */
function createWaitTransformation(
  waits: ReadonlyMap<string, JobWait>,
  prefix: string,
  waitForExit: JobExitWait,
): pulumi.ResourceTransformation {
  const jobs = new Map<string, k8s.batch.v1.Job>();
  const exits = new Map<string, Promise<boolean>>();
  // The Jobs run one after another, so only one of them is watched at a time.
  let previous = Promise.resolve(true);
  return ({ resource, name, props, opts }) => {
    const ownName = name.slice(prefix.length);
    if (resource instanceof k8s.batch.v1.Job) jobs.set(ownName, resource);
    const wait = waits.get(ownName);
    if (wait === undefined) return undefined;
    const job = jobs.get(wait.resource);
    if (job === undefined) throw new Error(`${name}: expected ${wait.resource} to be registered first`);
    if (wait.until === "completion") return { props, opts: pulumi.mergeOptions(opts, { dependsOn: [job] }) };
    let exit = exits.get(wait.resource);
    if (exit === undefined) {
      exit = previous.then(() => hasSucceeded(job, (signal) => waitForExit(wait.job, signal)));
      exits.set(wait.resource, exit);
      previous = exit;
    }
    // If the Job has failed or was skipped, the engine decides as it does for any dependency.
    const dependsOn = exit.then((hasExited) => (hasExited ? [] : [job]));
    return { props, opts: pulumi.mergeOptions(opts, { dependsOn }) };
  };
}

/**
 * Returns whether the Job has succeeded, as soon as either the watch or the engine shows it. The result must not depend on which
 * of them is first, because `pulumi up --plan` rejects dependencies that differ from those of the preview.
 */
async function hasSucceeded(job: k8s.batch.v1.Job, wait: (signal: AbortSignal) => Promise<boolean>): Promise<boolean> {
  // A preview runs no Job, and shows the dependencies that a successful deployment stores.
  if (pulumi.runtime.isDryRun()) return true;
  const done = new AbortController();
  const limit = setTimeout(() => {
    done.abort();
  }, LONGEST_WATCH_MS).unref();
  const completion = isComplete(job).catch(() => false);
  const exit = wait(done.signal).catch(() => false);
  try {
    return await Promise.race([exit.then((hasExited) => hasExited || completion), completion]);
  } finally {
    clearTimeout(limit);
    done.abort();
  }
}

/** Waits until the engine has finished with the Job. A Job that was skipped has no status. */
async function isComplete({ status }: k8s.batch.v1.Job): Promise<boolean> {
  if (!(await isOutputKnown(status))) return false;
  const { conditions = [] } =
    (await new Promise<Partial<k8s.types.output.batch.v1.JobStatus> | undefined>(
      (resolve) => void status.apply(resolve),
    )) ?? {};
  return conditions.some((condition) => condition.type === "Complete" && condition.status === "True");
}
