/** Describes the pod of a broker, a controller or a ZooKeeper member as the restart loop sees it. */
import type { V1Pod } from "@kubernetes/client-node";
import { findCauseInLog } from "../../../shared/logs/crashCause.ts";
import { toTextLog } from "../../../shared/logs/textLog.ts";
import type { KubernetesObjectJson } from "../../../shared/runtime/apiObjects.ts";
import {
  type ContainerStatus,
  countExitsUpToCrash,
  hasExitedRecently,
  hasPulledImage,
  isContainerFailing,
  ranOutOfMemory,
} from "../../../shared/runtime/containerState.ts";

/** A reason why a pod is unlikely to become Ready by itself. */
export type PodFault = "failing" | "unschedulable" | "rejected" | "node-lost";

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
  /** A number that grows while the pod is scheduled, gets its images, starts its server and becomes Ready. */
  readonly completedSteps?: number;
  /** Set while the pod does work whose progress cannot be measured, such as a controlled shutdown or log recovery. */
  readonly isBusy?: boolean;
  /** Set if the server has crashed. `number` grows with each crash, and `cause` continues a sentence about the pod. */
  readonly lastCrash?: { readonly number: number; readonly cause: string; readonly isRecent: boolean };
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
  /** Set if the restart leaves the pod out, so that its health does not show whether a restarted pod comes back. */
  readonly isSkipped?: boolean;
  /**
   * Set if the run fails unless the pod becomes Ready, because the deployment has added it or changed its template.
   * Any other pod that is down matters only if it keeps a pod from restarting.
   */
  readonly required?: "added" | "changed" | undefined;
}

export type PodJson = KubernetesObjectJson<V1Pod, "uid">;

const parseTime = (text: string | undefined): number | undefined => (text ? Date.parse(text) : undefined);

/** The kubelet reports a pod as gone shortly after its grace period, unless its Kubernetes node is dead. */
const REMOVAL_MARGIN_MS = 60_000;

const findCondition = ({ status }: PodJson, type: string) => status?.conditions?.find((item) => item.type === type);

/** If a Kubernetes node stops reporting, the node controller clears `Ready`, but leaves the rest of the status as it was. */
function isOnSilentNode(pod: PodJson): boolean {
  const { status, reason } = findCondition(pod, "Ready") ?? {};
  const areContainersReady = findCondition(pod, "ContainersReady")?.status === "True";
  return status === "False" && areContainersReady && reason !== "ReadinessGatesNotReady";
}

const describeSilentNode = ({ spec }: PodJson): string =>
  `is on the Kubernetes node ${spec.nodeName ?? ""}, which does not respond`;

function readStoppingStatus(pod: PodJson, graceEnd: number): PodStatus {
  const unreadySince = graceEnd - (pod.metadata.deletionGracePeriodSeconds ?? 0) * 1000;
  const stopping = { uid: undefined, isReady: false, isServing: false, unreadySince };
  if (Date.now() > graceEnd + REMOVAL_MARGIN_MS) {
    const condition = `has not stopped within its grace period, so its Kubernetes node ${pod.spec.nodeName ?? ""} may be dead`;
    return { ...stopping, fault: "node-lost", condition };
  }
  return isOnSilentNode(pod)
    ? { ...stopping, condition: describeSilentNode(pod) }
    : { ...stopping, isBusy: true, condition: "is stopping" };
}

export function readPodStatus(pod: PodJson | undefined): PodStatus {
  if (pod === undefined) return { uid: undefined, isReady: false, isServing: false, condition: "does not exist" };
  const { uid, creationTimestamp, deletionTimestamp } = pod.metadata;
  if (deletionTimestamp !== undefined) return readStoppingStatus(pod, Date.parse(deletionTimestamp));
  const [ready, scheduled] = [findCondition(pod, "Ready"), findCondition(pod, "PodScheduled")];
  const containers = listContainers(pod);
  const server = containers.find(({ name = "" }) => SERVER_CONTAINERS.includes(name));
  const [isReady, isServing] = [ready?.status === "True", server?.started === true];
  const hasVolumes = findCondition(pod, "PodReadyToStartContainers")?.status === "True";
  const steps = [scheduled?.status === "True", hasVolumes, ...containers.map(hasPulledImage), isServing, isReady];
  const number = server ? countExitsUpToCrash(server) : 0;
  const status = {
    ...{ uid, isReady, isServing, completedSteps: steps.filter(Boolean).length },
    ...(server &&
      number > 0 && { lastCrash: { number, cause: describeExit(server), isRecent: hasExitedRecently(server) } }),
  };
  if (isReady) return { ...status, condition: "is Ready" };
  const unready = { ...status, unreadySince: parseTime(ready?.lastTransitionTime ?? creationTimestamp) };
  if (isOnSilentNode(pod)) return { ...unready, condition: describeSilentNode(pod) };
  if (scheduled?.status === "False")
    return { ...unready, fault: "unschedulable", condition: `cannot be scheduled: ${scheduled.message ?? ""}` };
  // A container that is running again after two crashes may be recovering its logs.
  const failing = containers.find((each) => isContainerFailing(each) && each.state?.running === undefined);
  if (failing) return { ...unready, fault: "failing", condition: describeFailure(failing) };
  if (isServing) return { ...unready, condition: "is running, but is not Ready" };
  // A server opens its port only after it has recovered its logs, and an init container may be downloading a plugin.
  const isBusy = [server, ...(pod.status?.initContainerStatuses ?? [])].some(
    (each) => each?.state?.running && !each.ready,
  );
  return { ...unready, isBusy, condition: "is starting" };
}

export const listContainers = ({ status }: PodJson): ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

export const SERVER_CONTAINERS: readonly string[] = ["kafka", "zookeeper"];

function describeFailure(container: ContainerStatus): string {
  const { name = "", state } = container;
  if (ranOutOfMemory(container)) return `fails, because ${describeExit(container)}`;
  const { reason = "CrashLoopBackOff", message = reason } = state?.waiting ?? {};
  if (reason !== "CrashLoopBackOff") return `cannot start its container ${name}: ${message}`;
  return `keeps crashing: ${describeExit(container)}`;
}

function describeExit({ name = "", state, lastState }: ContainerStatus): string {
  const { exitCode = 0, reason, message: log = "" } = state?.terminated ?? lastState?.terminated ?? {};
  if (reason === "OOMKilled") return `its container ${name} was OOMKilled`;
  const cause = findCauseInLog(toTextLog(log));
  return `its container ${name} exited with code ${exitCode}${cause === undefined ? "" : ` (${cause})`}`;
}
