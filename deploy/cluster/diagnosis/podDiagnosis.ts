/**
 * Explains why pods cannot start or respond, for example because they are unschedulable or their Kubernetes node is
 * dead. The Kubernetes provider waits silently for their Job or StatefulSet, because it forwards only pod warnings and
 * errors, and treats these states as neither.
 */

import type { V1ContainerStatus } from "@kubernetes/client-node";
import { IMAGE_CHECK_LABEL, platformPodSelector } from "../../../components/shared/labels.ts";
import { createKubernetesClient } from "../../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../../stacks/apiServer/kubeconfig.ts";
import { diagnoseContainers } from "./failingContainers.ts";
import { describeMissingVolumeSources } from "./missingVolumeSources.ts";
import { diagnoseScheduling } from "./podProblems.ts";
import { describeWaitingKafkaNodes } from "./waitingNodes.ts";

export interface PodDiagnosis {
  /**
   * One line with a remedy for each dead Kubernetes node with pods, unscheduled pod, missing Secret or ConfigMap of a
   * volume, failing container, and server that is waiting to start, for example for disk space.
   */
  readonly stuck: readonly string[];
  /** The lines of `stuck` that are reported at once, because waiting rarely helps. */
  readonly urgent?: readonly string[];
  /** The platform's pods that are not ready, as `namespace/name`. */
  readonly unready: readonly string[];
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly message?: string;
  readonly lastTransitionTime?: Date;
}
/** The fields of a Pod that this file reads. */
interface Pod {
  readonly metadata?: {
    readonly namespace?: string;
    readonly name?: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
  readonly spec?: { readonly nodeName?: string; readonly readinessGates?: readonly unknown[] };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly Condition[];
    readonly containerStatuses?: readonly Pick<V1ContainerStatus, "name" | "state">[];
  };
}
/** The fields of a Kubernetes Node that this file reads. */
interface KubernetesNode {
  readonly metadata?: { readonly name?: string };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

export async function diagnosePods(access: KubeconfigSource, namespaces: readonly string[]): Promise<PodDiagnosis> {
  const { core } = createKubernetesClient(access);
  const lists = await Promise.all(namespaces.map((namespace) => core.listNamespacedPod({ namespace })));
  // The pod of the image check is never meant to start, and the preflight reports its result.
  const pods = lists.flatMap(({ items }) => items).filter(({ metadata }) => !metadata?.labels?.[IMAGE_CHECK_LABEL]);
  const unready = pods.filter((pod) => !isReady(pod));
  const names = new Set(unready.map(({ spec }) => spec?.nodeName).filter((name) => name !== undefined));
  // A namespace-scoped account is not allowed to read Nodes.
  const read = [...names].map((name) => core.readNode({ name }).catch(() => inferDeadNode(name, unready)));
  const nodes = (await Promise.all(read)).filter((node) => node !== undefined);
  const waiting = await describeWaitingKafkaNodes(access, namespaces).catch(() => []);
  const unmounted = await describeMissingVolumeSources(core, unready.filter(isPlatformPod)).catch(() => []);
  const failing = unready.filter(isPlatformPod).flatMap(diagnoseContainers);
  return {
    stuck: [
      ...describeDeadNodes(unready, nodes),
      ...unready.flatMap(describeUnscheduledPod),
      ...unmounted,
      ...waiting,
      ...failing.map(({ text }) => text),
    ],
    urgent: failing.filter(({ isUrgent }) => isUrgent).map(({ text }) => text),
    unready: unready.filter(isPlatformPod).map(qualifiedName),
  };
}

const qualifiedName = ({ metadata }: Pod): string => `${metadata?.namespace}/${metadata?.name}`;
const isPlatformPod = ({ metadata }: Pod): boolean =>
  Object.entries(platformPodSelector({})).every(([key, value]) => metadata?.labels?.[key] === value);
/** A finished pod counts as ready, because nothing needs to wait for it. */
const isReady = ({ status }: Pod): boolean =>
  ["Succeeded", "Failed"].includes(status?.phase ?? "") ||
  (status?.conditions ?? []).some((condition) => condition.type === "Ready" && condition.status === "True");

/** Returns one line that explains why a pod is unscheduled, or no lines if the pod is scheduled. */
export function describeUnscheduledPod(pod: Pod): string[] {
  const { reason, remedies = [] } = diagnoseScheduling(pod) ?? {};
  return reason ? [[`No node for pod ${qualifiedName(pod)}: ${reason}.`, ...remedies].join(" ")] : [];
}

/**
 * Recognizes a dead Kubernetes node by its pods, for an account that may not read nodes. The control plane marks the
 * pods of such a node as not ready, and no kubelet is left to say the same of their containers.
 */
function inferDeadNode(name: string, unready: readonly Pod[]): KubernetesNode | undefined {
  const conditions = unready
    .filter(({ spec }) => spec?.nodeName === name && !spec.readinessGates?.length)
    .map(({ status }) => status?.conditions ?? [])
    .find((found) => found.some(({ type, status }) => type === "ContainersReady" && status === "True"));
  const ready = conditions?.find(({ type }) => type === "Ready");
  const message = "the control plane has marked its pods as not ready, but the Node object could not be read";
  return ready && { metadata: { name }, status: { conditions: [{ ...ready, message }] } };
}

/** Returns one line for each dead Kubernetes node that hosts any of the given pods. */
export function describeDeadNodes(pods: readonly Pod[], nodes: readonly KubernetesNode[]): string[] {
  return nodes.flatMap(({ metadata, status }) => {
    const name = metadata?.name ?? "";
    const ready = status?.conditions?.find(({ type }) => type === "Ready");
    const affectedPods = pods.filter(({ spec }) => spec?.nodeName === name).map(qualifiedName);
    if (!ready || ready.status === "True" || affectedPods.length === 0) return [];
    const since = ready.lastTransitionTime?.toISOString().replace(/\.\d+/, "") ?? "its start";
    const why = (ready.message ?? "no reason is given").replace(/\.$/, "");
    return [
      `Kubernetes node ${name} has not been Ready since ${since}: ${why}. This affects ${affectedPods.sort().join(", ")}. ` +
        "Its pods recover when the node does. If the node is lost, " +
        `make sure that it is powered off, and run \`kubectl taint nodes ${name} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute\`. ` +
        "Then follow “A lost host” in docs/runbooks/troubleshooting.md.",
    ];
  });
}
