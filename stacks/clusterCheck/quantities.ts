/** Reads the quantities in Kubernetes objects, which the API server may write differently from a stack file. */
import { isNativeSidecar } from "../../components/additions/containers.ts";
import { sum } from "../../kafka/values/lists.ts";
import { parseQuantity } from "../../kafka/values/quantity.ts";

/** CPU in cores, and memory in bytes. */
export interface ComputeAmount {
  readonly cpu: number;
  readonly memory: number;
}

/** Returns the amount of any resource. A field that is not set counts as 0. */
export const parseAmount = (text = "0"): number => parseQuantity(text) ?? 0;

interface ContainerRequests {
  readonly restartPolicy?: string;
  readonly resources?: { readonly requests?: Readonly<Record<string, string>> };
}

interface PodRequests {
  readonly containers: readonly ContainerRequests[];
  readonly initContainers?: readonly ContainerRequests[];
}

/**
 * Returns the request of a pod as the scheduler and a ResourceQuota count it. Native sidecars run next to everything that
 * starts after them, and other init containers run one at a time.
 */
function podRequest({ containers, initContainers = [] }: PodRequests, name: string): number {
  const total = (running: readonly ContainerRequests[]): number =>
    sum(running.map(({ resources }) => parseAmount(resources?.requests?.[name])));
  const duringStartup = initContainers.map((container, index) =>
    total([...initContainers.slice(0, index).filter(isNativeSidecar), container]),
  );
  return Math.max(total([...containers, ...initContainers.filter(isNativeSidecar)]), ...duringStartup);
}

export const sumPodRequests = (pods: readonly PodRequests[]): ComputeAmount => ({
  cpu: sum(pods.map((pod) => podRequest(pod, "cpu"))),
  memory: sum(pods.map((pod) => podRequest(pod, "memory"))),
});

interface SizedClaim {
  readonly spec?: { readonly resources?: { readonly requests?: Readonly<Record<string, string>> } };
}

export const requestedBytes = ({ spec }: SizedClaim): number => parseAmount(spec?.resources?.requests?.["storage"]);
