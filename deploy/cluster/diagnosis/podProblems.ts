/**
 * Finds out why a pod cannot start, and which setting helps. `up` and `status` both use these functions, so that they
 * report the same cause and the same remedy in their own layouts.
 */
import type { CoreV1Api, V1Pod } from "@kubernetes/client-node";
import { isConnectorRestartsName } from "../../../components/connect/autoRestart.ts";
import { SERVER_CONTAINERS } from "../../../components/rollout/job/restart/nodePod.ts";
import {
  type ContainerStatus,
  imagePullRemedy,
  imageSettingPath,
  isContainerFailing,
  isCrashLooping,
  isImagePullFailing,
  ranOutOfMemory,
  SETTINGS_SECTION_BY_APP,
} from "../../../components/shared/runtime/containerState.ts";
import { SHARED_SERVICES } from "../../../components/shared/services.ts";
import { POOL_LABEL } from "../../../kafka/brokers/ids.ts";
import { findRemediesForError } from "../../engine/remedies.ts";
import { readWaitReason } from "../logs/containerLog.ts";

interface LabelledPod {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>> };
}

interface PodWithConditions extends LabelledPod {
  readonly status?: {
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  };
}

const appOf = ({ metadata }: LabelledPod): string => metadata?.labels?.["app"] ?? "";

/** Returns the section of the stack file that sets the size of the pod and of its volume. */
function settingsSectionOf(pod: LabelledPod): string | undefined {
  const pool = pod.metadata?.labels?.[POOL_LABEL];
  if (pool !== undefined) return `kafka.pools.${pool}`;
  return appOf(pod) === SHARED_SERVICES.ksqldb.app ? "ksqldb" : SETTINGS_SECTION_BY_APP[appOf(pod)];
}

export interface SchedulingProblem {
  /** The first sentence of the scheduler's message, without its full stop. The others are about claims and preemption. */
  readonly reason: string;
  readonly remedies: readonly string[];
}

export function diagnoseScheduling(pod: PodWithConditions): SchedulingProblem | undefined {
  const scheduled = pod.status?.conditions?.find(({ type }) => type === "PodScheduled");
  if (scheduled?.status !== "False") return undefined;
  const [reason = ""] = (scheduled.message ?? "").split(/\.(?:\s|$)/);
  return { reason, remedies: findRemediesForError(`${reason}.`, settingsSectionOf(pod)) };
}

export interface ContainerProblem {
  readonly kind: "no image" | "out of memory" | "crashing";
  readonly remedy: string;
}

export function diagnoseContainer(pod: LabelledPod, container: ContainerStatus): ContainerProblem | undefined {
  const { name = "" } = container;
  if (isImagePullFailing(container)) return { kind: "no image", remedy: imagePullRemedy(imageSettingOf(pod, name)) };
  if (ranOutOfMemory(container))
    return { kind: "out of memory", remedy: `${memoryRemedy(pod, name)}, and deploy again.` };
  // The restart count also includes old restarts, so one crash after a long run is not a loop.
  if (!isCrashLooping(container) || !isContainerFailing(container)) return undefined;
  return { kind: "crashing", remedy: settingRemedy(pod, name) };
}

/** Returns the remedy for a container that fails for a reason that only its log or its status shows. */
export function settingRemedy(pod: LabelledPod, container: string): string {
  const section = SETTINGS_SECTION_BY_APP[appOf(pod)];
  const example = container === "kafka" && section !== undefined ? `, such as ${section}.jvmOptions,` : "";
  return `If a setting${example} is the cause, correct it and deploy again.`;
}

function imageSettingOf(pod: LabelledPod, container: string): string {
  const app = appOf(pod);
  if (SETTINGS_SECTION_BY_APP[app] !== undefined) return imageSettingPath(app, container);
  return app === "kafka-agent" || isConnectorRestartsName(app) ? "agent.image" : "the setting of this image";
}

function memoryRemedy(pod: LabelledPod, container: string): string {
  const section = settingsSectionOf(pod);
  if (section !== undefined && [...SERVER_CONTAINERS, "prepare"].includes(container))
    return `Raise ${section}.resources.limits.memory or lower ${section}.heap`;
  return container === "sidecar" || isConnectorRestartsName(appOf(pod))
    ? "Raise agent.sidecarResources.limits.memory"
    : "Raise its memory limit in the stack file";
}

export interface StartingContainer {
  readonly name: string;
  /** Continues a sentence about the pod, if the start script waits for something such as disk space. */
  readonly waitReason: string | undefined;
}

/** Finds the init container or the server that runs, but has not finished starting. Kubernetes shows no problem for it. */
export async function diagnoseStartup(
  core: CoreV1Api,
  { metadata, status }: V1Pod,
  namespace: string,
): Promise<StartingContainer | undefined> {
  const servers = status?.containerStatuses?.filter(({ name }) => SERVER_CONTAINERS.includes(name)) ?? [];
  const { name } =
    [...(status?.initContainerStatuses ?? []), ...servers].find(({ state, started }) => state?.running && !started) ??
    {};
  if (name === undefined) return undefined;
  const place = { namespace, pod: metadata?.name ?? "", container: name };
  return { name, waitReason: START_SCRIPT_CONTAINERS.includes(name) ? await readWaitReason(core, place) : undefined };
}

/** Kafka's main container and ZooKeeper's init container. */
const START_SCRIPT_CONTAINERS = ["kafka", "prepare"];
