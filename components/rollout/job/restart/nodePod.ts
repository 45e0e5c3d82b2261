/** Describes the pod of a broker, a controller or a ZooKeeper member as the restart loop sees it. */
import type { V1Pod } from "@kubernetes/client-node";
import { findCauseInLog } from "../../../shared/logs/crashCause.ts";
import { toTextLog } from "../../../shared/logs/textLog.ts";
import type { KubernetesObjectJson } from "../../../shared/runtime/apiObjects.ts";
import { type ContainerStatus, isContainerFailing, ranOutOfMemory } from "../../../shared/runtime/containerState.ts";

/** A reason why a pod is unlikely to become Ready by itself. */
export type PodFault = "failing" | "unschedulable" | "rejected";

export interface PodStatus {
  /** Undefined if the pod does not exist or is terminating. */
  readonly uid: string | undefined;
  readonly isReady: boolean;
  /** Whether the server has opened its port. It may serve clients even if the pod is not Ready. */
  readonly isServing: boolean;
  readonly fault?: PodFault | undefined;
  /** Completes a sentence about a pod that is not Ready, such as `is not Ready` or `cannot be scheduled: …`. */
  readonly condition: string;
  /** Since when the pod has not been Ready, in milliseconds since the epoch, if the API server shows that. */
  readonly unreadySince?: number | undefined;
}

export interface NodePod extends PodStatus {
  readonly name: string;
  /** Why the pod must be replaced, or undefined if it may keep running. */
  readonly restartReason?: string | undefined;
  /** Set if the cluster does not rely on the pod, so that replacing it needs no check. */
  readonly isDown?: boolean;
  /** Set if the pod may be stopped although it is not Ready, because waiting for it would not help. */
  readonly mayStopUnready?: boolean;
  /** Set if the pod restarts even if a listener then loses its certificate, because waiting would break all listeners. */
  readonly isUrgent?: boolean;
  /**
   * Set if the run fails unless the pod becomes Ready, because the deployment has added it or changed its template.
   * Any other pod that is down matters only if it keeps a pod from restarting.
   */
  readonly required?: "added" | "changed" | undefined;
}

export type PodJson = KubernetesObjectJson<V1Pod, "uid">;

const parseTime = (text: string | undefined): number | undefined => (text ? Date.parse(text) : undefined);

export function readPodStatus(pod: PodJson | undefined): PodStatus {
  if (pod === undefined) return { uid: undefined, isReady: false, isServing: false, condition: "does not exist" };
  const { uid, creationTimestamp, deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.metadata;
  if (deletionTimestamp !== undefined) {
    const unreadySince = Date.parse(deletionTimestamp) - deletionGracePeriodSeconds * 1000;
    return { uid: undefined, isReady: false, isServing: false, condition: "is stopping", unreadySince };
  }
  const { conditions = [], containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  const [ready, scheduled] = ["Ready", "PodScheduled"].map((type) => conditions.find((item) => item.type === type));
  const isServing = containerStatuses.some(({ name, started }) => SERVER_CONTAINERS.includes(name ?? "") && started);
  if (ready?.status === "True") return { uid, isReady: true, isServing, condition: "is Ready" };
  const unready = {
    uid,
    isReady: false,
    isServing,
    unreadySince: parseTime(ready?.lastTransitionTime ?? creationTimestamp),
  };
  if (scheduled?.status === "False")
    return { ...unready, fault: "unschedulable", condition: `cannot be scheduled: ${scheduled.message ?? ""}` };
  // A container that is running again after two crashes may be recovering its logs.
  const failing = [...initContainerStatuses, ...containerStatuses].find(
    (container) => isContainerFailing(container) && container.state?.running === undefined,
  );
  if (failing) return { ...unready, fault: "failing", condition: describeFailure(failing) };
  return { ...unready, condition: isServing ? "is running, but is not Ready" : "is starting" };
}

export const SERVER_CONTAINERS: readonly string[] = ["kafka", "zookeeper"];

function describeFailure(container: ContainerStatus): string {
  const { name = "", state, lastState } = container;
  if (ranOutOfMemory(container)) return `fails, because its container ${name} was OOMKilled`;
  const { reason = "CrashLoopBackOff", message = reason } = state?.waiting ?? {};
  if (reason !== "CrashLoopBackOff") return `cannot start its container ${name}: ${message}`;
  const { exitCode = 0, message: log = "" } = state?.terminated ?? lastState?.terminated ?? {};
  const cause = findCauseInLog(toTextLog(log));
  return `keeps crashing: its container ${name} exited with code ${exitCode}${cause === undefined ? "" : ` (${cause})`}`;
}
