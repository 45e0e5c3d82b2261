/**
 * Explains containers that cannot be pulled, run out of memory, keep crashing or keep a Job from finishing. Pulumi keeps
 * waiting for their pods without a remedy.
 */
import { type ContainerStatus, SETTINGS_SECTION_BY_APP } from "../../../components/shared/runtime/containerState.ts";
import { diagnoseContainer } from "./podProblems.ts";

export interface ContainerFailure {
  /** The text contains no counts or times, so that it stays the same and is printed only once. */
  readonly text: string;
  /** False for a crash, which may end when another pod comes up. */
  readonly isUrgent: boolean;
}

interface Container {
  readonly name: string;
  readonly image?: string;
  readonly resources?: { readonly limits?: Readonly<Record<string, string>> };
}

interface Pod {
  readonly metadata?: {
    readonly namespace?: string;
    readonly name?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly deletionTimestamp?: Date;
  };
  readonly spec?: { readonly containers: readonly Container[]; readonly initContainers?: readonly Container[] };
  readonly status?: {
    readonly containerStatuses?: readonly ContainerStatus[];
    readonly initContainerStatuses?: readonly ContainerStatus[];
  };
}

const STOP_FIRST = "If a deployment is waiting for this pod, stop it first.";

export const diagnoseContainers = (pod: Pod): ContainerFailure[] =>
  pod.metadata?.deletionTimestamp === undefined ? [...findInjectedContainers(pod), ...findFailures(pod)] : [];

/** The pods of the platform's Jobs have one container. The preview finds others only if it may create pods in a dry run. */
function findInjectedContainers({ metadata, status }: Pod): ContainerFailure[] {
  const [job, statuses] = [metadata?.labels?.["job-name"], status?.containerStatuses ?? []];
  if (job === undefined || !statuses.some(({ state }) => state?.terminated)) return [];
  return statuses
    .filter(({ state }) => state?.running)
    .map(({ name = "" }) => ({
      text: `Job ${job} cannot finish, because the cluster has added the container ${name}, which keeps running. Let the injector add a native sidecar instead, or exempt the platform's Jobs from it, and deploy again. ${STOP_FIRST}`,
      isUrgent: false,
    }));
}

function findFailures(pod: Pod): ContainerFailure[] {
  const { metadata, spec, status } = pod;
  const { name = "", namespace = "", labels = {} } = metadata ?? {};
  const isNode = SETTINGS_SECTION_BY_APP[labels["app"] ?? ""] !== undefined;
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return statuses.flatMap((containerStatus): ContainerFailure[] => {
    const problem = diagnoseContainer(pod, containerStatus);
    // Other components may crash until the brokers are up.
    if (problem === undefined || (problem.kind === "crashing" && !isNode)) return [];
    const { name: containerName = "" } = containerStatus;
    const { image = "", resources } = containers.find((other) => other.name === containerName) ?? {};
    const symptom = {
      "no image": `cannot pull "${image}".`,
      "out of memory": `was OOMKilled (memory limit: ${resources?.limits?.["memory"] ?? "none"}).`,
      crashing: `keeps crashing. \`kubectl -n ${namespace} logs ${name} -c ${containerName} --previous\` shows why.`,
    }[problem.kind];
    // A restart Job gives up on a failing node by itself.
    const stopFirst = isNode ? "" : ` ${STOP_FIRST}`;
    const text = `Container ${containerName} of pod ${namespace}/${name} ${symptom} ${problem.remedy}${stopFirst}`;
    return [{ text, isUrgent: problem.kind !== "crashing" }];
  });
}
