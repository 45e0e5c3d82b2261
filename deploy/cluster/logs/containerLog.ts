/** Reads the log of one container, or finds out why the log cannot be read. */

import type { CoreV1Api, V1ContainerStatus, V1Pod } from "@kubernetes/client-node";
import { toTextLog } from "../../../components/shared/logs/textLog.ts";
import { describeApiError } from "../../../stacks/apiServer/retry.ts";
import { listInitStatuses } from "./agentContainer.ts";

export interface ContainerLogRequest {
  readonly namespace: string;
  readonly pod: string;
  /** The API server rejects a request without a container if the pod has several. */
  readonly container: string | undefined;
  readonly previous?: boolean;
  readonly tailLines?: number;
}

export interface ContainerLog {
  /** The log as text, whatever its format, including any secrets. It is empty if the log could not be read. */
  readonly text: string;
  /** A sentence that explains why the log could not be read. */
  readonly problem?: string;
}

const unreadable = (reason: string): ContainerLog => ({
  text: "",
  problem: `The log could not be read, because ${reason.replace(/\.$/, "")}.`,
});

export async function readContainerLog(
  core: CoreV1Api,
  { pod, container, ...request }: ContainerLogRequest,
): Promise<ContainerLog> {
  try {
    const text = await core.readNamespacedPodLog({ ...request, name: pod, ...(container ? { container } : {}) });
    // The kubelet responds with this text and status 200 once it has removed the container.
    return text.startsWith("unable to retrieve container logs")
      ? unreadable("Kubernetes has removed the container")
      : { text: toTextLog(text).trimEnd() };
  } catch (error) {
    return unreadable(describeApiError(error));
  }
}

/** Returns the startup script's last line if it says what the server is waiting for, such as disk space. */
export async function readWaitReason(core: CoreV1Api, request: ContainerLogRequest): Promise<string | undefined> {
  const { text } = await readContainerLog(core, { ...request, tailLines: 1 });
  return text.startsWith("waits ") ? text : undefined;
}

/**
 * Returns the container that keeps a pod from being ready. A container that has stopped or cannot start comes before a
 * running container, which may only be waiting for it.
 */
export function findUnreadyContainer(pod: V1Pod): V1ContainerStatus | undefined {
  const { spec, status } = pod;
  const isUnready = ({ ready }: V1ContainerStatus): boolean => !ready;
  const init = listInitStatuses(pod)
    .filter(isUnready)
    .find(({ state }) => state?.terminated?.exitCode !== 0);
  // The kubelet sorts these statuses by name, but the pod's own server is the first container of the spec.
  const position = ({ name }: V1ContainerStatus): number => spec?.containers.findIndex((one) => one.name === name) ?? 0;
  const others = (status?.containerStatuses ?? []).filter(isUnready).toSorted((a, b) => position(a) - position(b));
  return init ?? others.find(({ state }) => !state?.running) ?? others[0];
}
