/** Decides how long to wait for a pod that is not Ready. All times are in milliseconds. */
import type { NodePod, PodFault } from "./nodePod.ts";

/** A registry, an admission webhook or a peer may fail for a moment. */
const FAULT_MS = 60_000;
/** Long enough for an autoscaler to add a Kubernetes node, or for a node to recover on an expanded volume. */
const RECOVERY_MS = 600_000;
/** The pods of a new cluster may crash until the pods that they depend on are up. */
const ADDED_POD_CRASH_MS = 180_000;
/** A pod that has had a fault for this long, or that has its predecessor's fault, is not waited for any longer. An autoscaler reacts sooner. */
const KNOWN_FAULT_MS = 20_000;
/** A pod that nothing depends on is waited for this long, because it may only be restarting. */
const UNRELATED_POD_MS = 120_000;

export interface PodHistory {
  /** How long the pod has not been Ready. */
  readonly unreadyFor: number;
  /** The fault that the pod, or the pod that it replaces, already had when the run began. */
  readonly initialFault?: PodFault | undefined;
  /** Whether the pod is all that is left of its role, so that continuing without it makes no sense. */
  readonly isLastHope?: boolean;
}

function faultPatience({ fault, required }: NodePod, { initialFault, isLastHope }: PodHistory): number {
  if (fault === "node-lost") return 0;
  if (required === "added")
    return fault === "failing" ? ADDED_POD_CRASH_MS : fault === "rejected" ? FAULT_MS : RECOVERY_MS;
  if (isLastHope === true && required === undefined) return RECOVERY_MS;
  if (fault === initialFault) return KNOWN_FAULT_MS;
  return fault === "unschedulable" ? RECOVERY_MS : FAULT_MS;
}

/**
 * Returns whether to stop waiting for a pod. For a server that is catching up, progress.ts decides.
 * @param startTimeout how long a pod may take to stop, to download its images and to start its server
 */
export function isStuck(pod: NodePod, history: PodHistory, startTimeout: number): boolean {
  if (pod.fault !== undefined) return history.unreadyFor >= faultPatience(pod, history);
  return !pod.isServing && history.unreadyFor >= startTimeout;
}

/** Returns whether a pod that the run has neither touched nor needs may stay as it is. */
export const hasWaitedForUnrelatedPod = ({ unreadyFor, isLastHope = false }: PodHistory): boolean =>
  !isLastHope && unreadyFor >= UNRELATED_POD_MS;
