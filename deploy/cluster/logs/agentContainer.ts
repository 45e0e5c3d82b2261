/** Finds the platform's own containers in the running pod of a Job, to which admission may have added others. */
import type { V1ContainerStatus, V1Pod } from "@kubernetes/client-node";

type RunningPod = { readonly [Key in "spec" | "status"]?: V1Pod[Key] | undefined };

/** Returns the name of the container that runs the agent, or else of the first container. */
export function findAgentContainer({ spec }: RunningPod): string | undefined {
  const containers = spec?.containers ?? [];
  return (containers.find(({ command }) => command?.[1]?.endsWith("/agent.mjs")) ?? containers[0])?.name;
}

export function findAgentStatus(pod: RunningPod): V1ContainerStatus | undefined {
  const container = findAgentContainer(pod);
  return pod.status?.containerStatuses?.find(({ name }) => container === undefined || name === container);
}

/**
 * Returns the statuses of the init containers, without the sidecars that the kubelet has stopped at the end of the pod.
 * Such a sidecar usually exits with an error code, which says nothing about the Job.
 */
export function listInitStatuses({ spec, status }: RunningPod): V1ContainerStatus[] {
  const hasEnded = ["Succeeded", "Failed"].includes(status?.phase ?? "");
  const isSidecar = ({ name }: V1ContainerStatus): boolean =>
    spec?.initContainers?.some((container) => container.name === name && container.restartPolicy === "Always") === true;
  return (status?.initContainerStatuses ?? []).filter((container) => !(hasEnded && isSidecar(container)));
}
