/** Checks that a new stack fits next to the other stacks of the local cluster. Its pods would otherwise wait until a timeout. */
import type { V1Node, V1Pod } from "@kubernetes/client-node";
import { platformPodSelector } from "../../components/shared/labels.ts";
import { findSchedulingProblem } from "../../deploy/cluster/cluster.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { sum } from "../../kafka/values/lists.ts";
import { formatBytes } from "../../kafka/values/units.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { type ComputeAmount, parseAmount, sumPodRequests } from "../../stacks/clusterCheck/quantities.ts";

export interface NewStack {
  readonly stack: string;
  readonly namespace: string;
  readonly requests: ComputeAmount;
}

const isLasting = ({ metadata, status }: V1Pod): boolean =>
  metadata?.deletionTimestamp === undefined &&
  !["Succeeded", "Failed"].includes(status?.phase ?? "") &&
  !metadata?.ownerReferences?.some(({ kind }) => kind === "Job");

const isPlatformPod = ({ metadata }: V1Pod): boolean =>
  Object.entries(platformPodSelector({})).every(([key, value]) => metadata?.labels?.[key] === value);

const formatAmount = ({ cpu, memory }: ComputeAmount): string =>
  `${Number(cpu.toFixed(2))} CPUs and ${formatBytes(memory)} of memory`;

function freeResources(nodes: readonly V1Node[], pods: readonly V1Pod[]): ComputeAmount {
  const scheduled = pods.filter((pod) => findSchedulingProblem(pod) === undefined);
  const requested = sumPodRequests(scheduled.flatMap(({ spec }) => spec ?? []));
  const free = (name: keyof ComputeAmount): number =>
    Math.max(0, sum(nodes.map(({ status }) => parseAmount(status?.allocatable?.[name]))) - requested[name]);
  return { cpu: free("cpu"), memory: free("memory") };
}

/**
 * @param findStack returns the stack that uses a namespace, if it is known
 * @throws Error with the commands that make room
 */
export async function assertRoomBesideOtherStacks(
  access: KubeconfigSource,
  { stack, namespace, requests }: NewStack,
  findStack: (namespace: string) => string | undefined,
): Promise<void> {
  const { core } = createKubernetesClient(access, { retryMs: 0 });
  // The deployment reports a cluster that does not respond.
  const lists = await Promise.all([core.listNode(), core.listPodForAllNamespaces()]).catch(() => undefined);
  if (lists === undefined || lists[0].items.length === 0) return;
  const pods = lists[1].items.filter(isLasting);
  const namespaces = new Set(pods.filter(isPlatformPod).flatMap(({ metadata }) => metadata?.namespace ?? []));
  if (namespaces.size === 0 || namespaces.has(namespace)) return;
  const free = freeResources(lists[0].items, pods);
  // Kubernetes counts in millicores, and the sums have rounding errors.
  if (Math.round((free.cpu - requests.cpu) * 1000) >= 0 && free.memory >= requests.memory) return;
  const commands = [...namespaces]
    .flatMap((other) => findStack(other) ?? [])
    .map((other) => `destroy ${other} --local`);
  throw new Error(
    [
      `Stack "${stack}" requests ${formatAmount(requests)}, but the local cluster has only ${formatAmount(free)} left. ` +
        "Lower kafka.resources in the stack file, or delete the other stacks and their records:",
      ...(commands.length > 0 ? commands : ["local down"]).map((command) => `  ${commandLine(command)}`),
    ].join("\n"),
  );
}
