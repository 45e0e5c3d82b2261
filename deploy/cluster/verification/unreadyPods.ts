/** Finds the brokers, controllers and ZooKeeper members that are not ready. It asks only the API server, so it is fast. */
import type { V1ContainerStatus, V1Pod, V1StatefulSet } from "@kubernetes/client-node";
import { isImagePullFailing, ranOutOfMemory } from "../../../components/rollout/job/preflight/containerState.ts";
import type { Settings } from "../../../components/settings.ts";
import { createKubernetesClient } from "../../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../../stacks/apiServer/kubeconfig.ts";
import { ignoreStatus } from "../../../stacks/apiServer/retry.ts";
import { isPodReadyOrDone, listPodsByApp } from "../cluster.ts";

export interface UnreadyPod {
  readonly name: string;
  readonly reason: string;
  /** The command that shows more. */
  readonly see: string;
}

export interface ServerPodStates {
  readonly unready: readonly UnreadyPod[];
  /** Whether the stack has brokers and none of them is ready. */
  readonly allBrokersDown: boolean;
}

export interface DeployedServers extends Pick<Settings, "namespace" | "names"> {
  /** The number of brokers of the last deployment, if it is known. The stack file may have been edited since. */
  readonly brokers: number | undefined;
}

type Explanation = Omit<UnreadyPod, "name">;

const SIDECAR = "sidecar";
const SIDECAR_LOG_LINES = 20;
/** The sidecar logs a line with this prefix whenever its reasons change. */
const SIDECAR_REASON = /\bnot ready: (.+)$/;

export async function readServerPodStates(
  access: KubeconfigSource,
  servers: DeployedServers,
): Promise<ServerPodStates> {
  const { core, apps } = createKubernetesClient(access);
  const { names } = servers;
  const namespace = servers.namespace.name;
  const statefulSets = await apps.listNamespacedStatefulSet({ namespace }).catch(ignoreStatus(403));
  const readSidecarLog = (name: string): Promise<string> =>
    core.readNamespacedPodLog({ name, namespace, container: SIDECAR, tailLines: SIDECAR_LOG_LINES }).catch(() => "");

  const inspect = async (app: Parameters<typeof listPodsByApp>[2], setName: string, deployed = 0) => {
    const pods = await listPodsByApp(core, namespace, app);
    const set = statefulSets?.items.find(({ metadata }) => metadata?.name === setName);
    const byName = new Map(pods.map((pod) => [pod.metadata?.name ?? "", pod]));
    // A pod above this count is being removed on purpose.
    const count = Math.max(set?.spec?.replicas ?? 0, deployed);
    const expected = set ? Array.from({ length: count }, (_, ordinal) => `${setName}-${ordinal}`) : [...byName.keys()];
    const found = expected.map(async (name, ordinal): Promise<UnreadyPod[]> => {
      const pod = byName.get(name);
      if (!pod) return [{ name, ...explainMissingPod(namespace, set, ordinal) }];
      if (isPodReadyOrDone(pod) && !pod.metadata?.deletionTimestamp) return [];
      return [{ name, ...(explainPodStatus(namespace, pod) ?? (await askSidecar(namespace, pod, readSidecarLog))) }];
    });
    return { expected: expected.length, unready: (await Promise.all(found)).flat() };
  };
  const [brokers, ...others] = await Promise.all([
    inspect("kafka", names.brokers, servers.brokers),
    inspect("kafka-controller", names.controllers),
    inspect("zookeeper", names.zookeeper),
  ]);
  return {
    unready: [brokers, ...others].flatMap(({ unready }) => unready),
    allBrokersDown: brokers.expected > 0 && brokers.unready.length === brokers.expected,
  };
}

function explainMissingPod(namespace: string, set: V1StatefulSet | undefined, ordinal: number): Explanation {
  const name = set?.metadata?.name ?? "";
  const replicas = set?.spec?.replicas ?? 0;
  const reason =
    ordinal < replicas
      ? "the pod does not exist"
      : `StatefulSet ${name} was scaled to ${replicas}, which \`up --refresh\` reverts`;
  return { reason, see: `kubectl -n ${namespace} describe statefulset ${name}` };
}

/** Returns undefined if all containers have started, so that only the readiness probe can be the cause. */
function explainPodStatus(namespace: string, { metadata, spec, status }: V1Pod): Explanation | undefined {
  const name = metadata?.name ?? "";
  const describe = `kubectl -n ${namespace} describe pod ${name}`;
  const condition = (type: string) => status?.conditions?.find((candidate) => candidate.type === type);
  const scheduled = condition("PodScheduled");
  if (scheduled?.status === "False") {
    // The sentences after the first are about preemption.
    const [why = "no reason is given"] = scheduled.message?.split(/\.(?:\s|$)/) ?? [];
    return { reason: `the pod cannot be scheduled (${why})`, see: describe };
  }
  // The control plane marks the pods of a lost node as not ready, and no kubelet is left to update their containers.
  const isNodeLost =
    condition("Ready")?.status === "False" &&
    condition("ContainersReady")?.status === "True" &&
    !spec?.readinessGates?.length;
  if (isNodeLost) {
    const node = spec?.nodeName ?? "";
    return { reason: `its Kubernetes node ${node} is not ready`, see: `kubectl describe node ${node}` };
  }
  if (metadata?.deletionTimestamp) return { reason: "the pod is shutting down", see: describe };
  const initContainers = (status?.initContainerStatuses ?? []).filter(({ state }) => state?.terminated?.exitCode !== 0);
  const containers = [...initContainers, ...(status?.containerStatuses ?? [])];
  if (containers.length === 0) return { reason: "the pod has not started yet", see: describe };
  const stopped = containers.find(({ started }) => started !== true);
  return stopped && explainContainer(stopped, `kubectl -n ${namespace} logs ${name} -c ${stopped.name}`, describe);
}

function explainContainer(container: V1ContainerStatus, logs: string, describe: string): Explanation {
  const { name, state, lastState } = container;
  if (isImagePullFailing(container))
    return { reason: `container ${name} cannot pull the image ${container.image}`, see: describe };
  const exit = state?.terminated ?? lastState?.terminated;
  if (!exit) {
    return state?.running
      ? { reason: `container ${name} is starting`, see: logs }
      : { reason: `container ${name} is waiting (${state?.waiting?.reason ?? "no reason is given"})`, see: describe };
  }
  const how = ranOutOfMemory(container) ? "ran out of memory" : `exited with code ${exit.exitCode}`;
  return state?.running
    ? { reason: `container ${name} ${how} and is starting again`, see: `${logs} --previous` }
    : { reason: `container ${name} ${how}`, see: logs };
}

/** Kubernetes does not keep the response of a failed readiness probe, so the reason comes from the sidecar's log. */
async function askSidecar(
  namespace: string,
  { metadata, status }: V1Pod,
  readLog: (pod: string) => Promise<string>,
): Promise<Explanation> {
  const name = metadata?.name ?? "";
  const containers = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  const logs = (container: string): string => `kubectl -n ${namespace} logs ${name} -c ${container}`;
  const lines = containers.some((container) => container.name === SIDECAR) ? (await readLog(name)).split("\n") : [];
  const reason = lines.map((line) => SIDECAR_REASON.exec(line)?.[1]).findLast((found) => found !== undefined);
  if (reason !== undefined) return { reason, see: logs(SIDECAR) };
  const unready = containers.find(({ ready }) => !ready);
  return unready
    ? { reason: `the readiness probe of container ${unready.name} fails`, see: logs(unready.name) }
    : { reason: "a readiness gate is not met", see: `kubectl -n ${namespace} describe pod ${name}` };
}
