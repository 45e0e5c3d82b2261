/**
 * Says of pods that cannot start or answer why: no node takes them, or their node is dead. The Kubernetes provider waits for their Job or
 * StatefulSet without a word of it: it passes on warnings and errors of pods, and counts this as neither.
 */
import type { CoreV1Api, V1ContainerStatus } from "@kubernetes/client-node";
import { IMAGE_CHECK_LABEL } from "../../components/rollout/preflight/images.ts";
import { ownPods } from "../../components/shared/labels.ts";
import { reconcileRole } from "../../components/topics/job.ts";
import { apiServer } from "../../stacks/apiServer/client.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { remediesFor } from "../engine/remedies.ts";
import { failingContainers } from "./failingContainers.ts";
import { waitingNodes } from "./waitingNodes.ts";

export interface PodLook {
  /** A line with a remedy for each dead node with pods, each unscheduled pod, each failing container and each server that waits for room. */
  readonly stuck: readonly string[];
  /** The lines of `stuck` that are reported at once, because waiting rarely helps. */
  readonly urgent?: readonly string[];
  /** The platform's pods that are not ready, as `namespace/name`. */
  readonly unready: readonly string[];
  /** How far the Job is that creates topics and users, while it runs. */
  readonly progress?: string | undefined;
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly message?: string;
  readonly lastTransitionTime?: Date;
}
/** What is read of a pod. */
interface Pod {
  readonly metadata?: {
    readonly namespace?: string;
    readonly name?: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
  readonly spec?: { readonly nodeName?: string };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly Condition[];
    readonly containerStatuses?: readonly Pick<V1ContainerStatus, "name" | "state">[];
  };
}
/** What is read of a node. */
interface Node {
  readonly metadata?: { readonly name?: string };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

export async function lookAtPods(access: ClusterAccess, namespaces: readonly string[]): Promise<PodLook> {
  const { core } = apiServer(access);
  const lists = await Promise.all(namespaces.map((namespace) => core.listNamespacedPod({ namespace })));
  // The pod of the image check is never meant to start, and the preflight reports its result.
  const pods = lists.flatMap(({ items }) => items).filter(({ metadata }) => !metadata?.labels?.[IMAGE_CHECK_LABEL]);
  const unready = pods.filter((pod) => !isReady(pod));
  const names = new Set(unready.map(({ spec }) => spec?.nodeName).filter((name) => name !== undefined));
  // An account of the namespace alone may not read nodes.
  const read = [...names].map((name) => core.readNode({ name }).catch(() => undefined));
  const nodes = (await Promise.all(read)).filter((node) => node !== undefined);
  // Not everybody may read logs.
  const waiting = await waitingNodes(access, namespaces).catch(() => []);
  const failing = unready.filter(isOwn).flatMap(failingContainers);
  return {
    stuck: [
      ...deadNodes(unready, nodes),
      ...unready.flatMap(whyUnscheduled),
      ...waiting,
      ...failing.map(({ text }) => text),
    ],
    urgent: failing.filter(({ isUrgent }) => isUrgent).map(({ text }) => text),
    unready: unready.filter(isOwn).map(nameOf),
    progress: await topicsProgress(core, pods).catch(() => undefined),
  };
}

/** The last line in the log of the reconcile that runs: its plan, how far it is, or what it waits for. */
export async function topicsProgress(
  core: Pick<CoreV1Api, "readNamespacedPodLog">,
  pods: readonly Pod[],
): Promise<string | undefined> {
  const container = reconcileRole.name;
  const runs = ({ status }: Pod) =>
    status?.containerStatuses?.some((one) => one.name === container && one.state?.running);
  const { name, namespace } = pods.filter(isOwn).find(runs)?.metadata ?? {};
  if (name === undefined || namespace === undefined) return undefined;
  return (await core.readNamespacedPodLog({ name, namespace, container, tailLines: 1 })).trim() || undefined;
}

const nameOf = ({ metadata }: Pod): string => `${metadata?.namespace}/${metadata?.name}`;
const isOwn = ({ metadata }: Pod): boolean =>
  Object.entries(ownPods({})).every(([key, value]) => metadata?.labels?.[key] === value);
/** One that has ended is none to wait for. */
const isReady = ({ status }: Pod): boolean =>
  ["Succeeded", "Failed"].includes(status?.phase ?? "") ||
  (status?.conditions ?? []).some((one) => one.type === "Ready" && one.status === "True");

/** One line, or none of a pod that has a node. */
export function whyUnscheduled(pod: Pod): string[] {
  const scheduled = pod.status?.conditions?.find(({ type }) => type === "PodScheduled");
  if (scheduled?.status !== "False" || !scheduled.message) return [];
  // What follows the first sentence is of claims and of pods that would have to go.
  const [why = ""] = scheduled.message.split(/(?<=\.)\s/);
  return [[`No node for pod ${nameOf(pod)}: ${why}`, ...remediesFor(why)].join(" ")];
}

/** A line for each node that is dead and has some of these pods. */
export function deadNodes(pods: readonly Pod[], nodes: readonly Node[]): string[] {
  return nodes.flatMap(({ metadata, status }) => {
    const name = metadata?.name ?? "";
    const ready = status?.conditions?.find(({ type }) => type === "Ready");
    const theirs = pods.filter(({ spec }) => spec?.nodeName === name).map(nameOf);
    if (!ready || ready.status === "True" || theirs.length === 0) return [];
    const since = ready.lastTransitionTime?.toISOString().replace(/\.\d+/, "") ?? "its start";
    const why = (ready.message ?? "it does not say why").replace(/\.$/, "");
    return [
      `Node ${name} is not Ready since ${since}, and with it ${theirs.sort().join(", ")}: ${why}. They come back with the node. If it is lost, ` +
        `make sure that it is off and run \`kubectl taint nodes ${name} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute\`; ` +
        "docs/runbooks/troubleshooting.md, “A lost host”, has the steps after it.",
    ];
  });
}
