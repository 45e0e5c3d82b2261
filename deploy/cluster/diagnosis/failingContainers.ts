/**
 * Explains containers that cannot be pulled, run out of memory, keep crashing or keep a Job from finishing. Pulumi keeps
 * waiting for their pods without a remedy.
 */
import { isConnectorRestartsName } from "../../../components/connect/autoRestart.ts";
import {
  type ContainerStatus,
  imagePullRemedy,
  imageSettingPath,
  isCrashLooping,
  isImagePullFailing,
  ranOutOfMemory,
  SETTINGS_SECTION_BY_APP,
} from "../../../components/shared/runtime/containerState.ts";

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

const RAISE_SIDECAR_MEMORY = "Raise agent.sidecarResources.limits.memory";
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

function findFailures({ metadata, spec, status }: Pod): ContainerFailure[] {
  const { name = "", namespace = "", labels = {} } = metadata ?? {};
  const app = labels["app"] ?? "";
  const section = SETTINGS_SECTION_BY_APP[app];
  // A restart Job gives up on a failing node by itself.
  const stopFirst = section === undefined ? ` ${STOP_FIRST}` : "";
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return statuses.flatMap((containerStatus): ContainerFailure[] => {
    const { name: containerName = "" } = containerStatus;
    const container = containers.find((other) => other.name === containerName);
    const subject = `Container ${containerName} of pod ${namespace}/${name}`;
    if (isImagePullFailing(containerStatus)) {
      const other = app === "kafka-agent" || isConnectorRestartsName(app) ? "agent.image" : "the setting of this image";
      const remedy = imagePullRemedy(section === undefined ? other : imageSettingPath(app, containerName));
      return [{ text: `${subject} cannot pull "${container?.image ?? ""}". ${remedy}${stopFirst}`, isUrgent: true }];
    }
    if (ranOutOfMemory(containerStatus)) {
      const limit = container?.resources?.limits?.["memory"] ?? "none";
      const raise = isConnectorRestartsName(app) ? RAISE_SIDECAR_MEMORY : memoryRemedy(section, containerName);
      const remedy = `${raise}, and deploy again.`;
      return [{ text: `${subject} was OOMKilled (memory limit: ${limit}). ${remedy}${stopFirst}`, isUrgent: true }];
    }
    // Other components may crash until the brokers are up.
    if (section === undefined || !isCrashLooping(containerStatus)) return [];
    const logs = `\`kubectl -n ${namespace} logs ${name} -c ${containerName} --previous\` shows why.`;
    const flags = containerName === "kafka" ? `, such as ${section}.jvmOptions,` : "";
    const remedy = `If a setting${flags} is the cause, correct it and deploy again.`;
    return [{ text: `${subject} keeps crashing. ${logs} ${remedy}${stopFirst}`, isUrgent: false }];
  });
}

export function memoryRemedy(section: string | undefined, container: string): string {
  if (section !== undefined && ["kafka", "zookeeper", "prepare"].includes(container)) {
    return `Raise ${section}.resources.limits.memory or lower ${section}.heap`;
  }
  return container === "sidecar" ? RAISE_SIDECAR_MEMORY : "Raise its memory limit in the stack file";
}
