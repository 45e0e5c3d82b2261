/** Reads the quantities in Kubernetes objects, which the API server may write differently from a stack file. */
import { isNativeSidecar } from "../../components/additions/containers.ts";
import { sum } from "../../kafka/values/lists.ts";
import { parseCpuCores, parseQuantityBytes } from "../../kafka/values/units.ts";

/** CPU in cores, and memory in bytes. */
export interface ComputeAmount {
  readonly cpu: number;
  readonly memory: number;
}

/** Parses a quantity of any resource. Even memory can have the suffix `m`, if it is not a whole number of bytes. */
export const parseQuantity = (text = "0"): number => parseCpuCores(text) ?? parseQuantityBytes(text) ?? Number(text);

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
    sum(running.map(({ resources }) => parseQuantity(resources?.requests?.[name]) || 0));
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

export const requestedBytes = ({ spec }: SizedClaim): number => parseQuantity(spec?.resources?.requests?.["storage"]);
