/** Records when pods, Jobs, Secrets, partition leaders and the active controller change. */
import { setTimeout as sleep } from "node:timers/promises";
import {
  BatchV1Api,
  CoreV1Api,
  type KubeConfig,
  type KubernetesObject,
  makeInformer,
  type V1Job,
  type V1Pod,
  type V1Secret,
} from "@kubernetes/client-node";
import { readControllerState } from "../../components/rollout/job/restart/safety.ts";
import {
  createKafkaClusterClient,
  type KafkaClusterClient,
  type KafkaClusterClientOptions,
} from "../../kafka/client/connection.ts";
import { isPodReady } from "../../test/support/cluster/kube.ts";
import type { TimelineEvent } from "./round.ts";

export type RecordEvent = (kind: TimelineEvent["kind"], subject: string) => void;
export type Stop = () => Promise<void>;

const POLL_INTERVAL_MS = 250;
const REQUEST_TIMEOUT_MS = 2_000;

/**
 * Uses watches, because polling the API server would take CPU time from the brokers.
 * @param labelSelector selects the pods. By default, all pods are watched.
 */
export async function watchPodsAndJobs(
  kubeconfig: KubeConfig,
  namespace: string,
  record: RecordEvent,
  labelSelector?: string,
): Promise<Stop> {
  const seen = new Set<string>();
  const recordOnce = (kind: TimelineEvent["kind"], { metadata }: KubernetesObject): void => {
    const key = `${kind} ${metadata?.uid ?? ""}`;
    if (!seen.has(key)) record(kind, metadata?.name ?? "");
    seen.add(key);
  };
  const listPods = () =>
    kubeconfig
      .makeApiClient(CoreV1Api)
      .listNamespacedPod({ namespace, ...(labelSelector !== undefined && { labelSelector }) });
  const pods = makeInformer<V1Pod>(kubeconfig, `/api/v1/namespaces/${namespace}/pods`, listPods, labelSelector);
  pods.on("change", (pod) => {
    recordOnce("created", pod);
    if (pod.status?.phase === "Running") recordOnce("running", pod);
    if (isPodReady(pod)) recordOnce("ready", pod);
    if (pod.metadata?.deletionTimestamp) recordOnce("stop", pod);
  });
  const listJobs = () => kubeconfig.makeApiClient(BatchV1Api).listNamespacedJob({ namespace });
  const jobs = makeInformer<V1Job>(kubeconfig, `/apis/batch/v1/namespaces/${namespace}/jobs`, listJobs);
  jobs.on("change", (job) => {
    recordOnce("job-start", job);
    const conditions = job.status?.conditions ?? [];
    if (conditions.some(({ type, status }) => status === "True" && ["Complete", "Failed"].includes(type)))
      recordOnce("job-end", job);
  });
  await Promise.all([pods.start(), jobs.start()]);
  return async () => {
    await Promise.all([pods.stop(), jobs.stop()]);
  };
}

export async function watchSecrets(kubeconfig: KubeConfig, namespace: string, record: RecordEvent): Promise<Stop> {
  const list = () => kubeconfig.makeApiClient(CoreV1Api).listNamespacedSecret({ namespace });
  const secrets = makeInformer<V1Secret>(kubeconfig, `/api/v1/namespaces/${namespace}/secrets`, list);
  for (const verb of ["add", "update"] as const)
    secrets.on(verb, ({ metadata }) => {
      record("secret", `${namespace}/${metadata?.name ?? ""}`);
    });
  await secrets.start();
  return () => secrets.stop();
}

/** Each question has its own connection, because a request to the controller can hang during an election. */
export function watchElections(options: KafkaClusterClientOptions, topic: string, record: RecordEvent): Stop {
  const leaders = new Map<number, number>();
  let controller: number | undefined;
  const stops = [
    poll(options, async (cluster) => {
      const { topics } = await cluster.call("any", "Metadata", null, false, false);
      const moves = (topics.find(({ name }) => name === topic)?.partitions ?? [])
        .toSorted((a, b) => a.partitionIndex - b.partitionIndex)
        .flatMap(({ partitionIndex, leaderId }) => {
          const previous = leaders.get(partitionIndex) ?? leaderId;
          leaders.set(partitionIndex, leaderId);
          return previous === leaderId ? [] : [`${partitionIndex} (broker ${previous} → ${leaderId})`];
        });
      if (moves.length > 0) record("leaders", moves.join(", "));
    }),
    poll(options, async (cluster) => {
      const { leader } = await readControllerState(cluster);
      if (leader !== controller) record("controller", String(leader));
      controller = leader;
    }),
  ];
  return async () => {
    await Promise.all(stops.map((stop) => stop()));
  };
}

/** Errors are ignored, because the broker that is being asked restarts too. */
function poll(options: KafkaClusterClientOptions, ask: (cluster: KafkaClusterClient) => Promise<void>): Stop {
  const cluster = createKafkaClusterClient({ ...options, requestTimeout: REQUEST_TIMEOUT_MS });
  const stopped = new AbortController();
  const loop = async (): Promise<void> => {
    while (!stopped.signal.aborted) {
      await ask(cluster).catch(() => undefined);
      await sleep(POLL_INTERVAL_MS);
    }
    await cluster.close();
  };
  const finished = loop();
  return () => {
    stopped.abort();
    return finished;
  };
}
