/** Interprets the status that the kubelet reports for a container, and finds the settings that are responsible for a failure. */
import type { V1ContainerStatus, V1Pod } from "@kubernetes/client-node";
import type { ApiJson, KubernetesObjectJson } from "./apiObjects.ts";

export type PodApiResponse = Pick<KubernetesObjectJson<V1Pod, "name" | "uid">, "metadata" | "status">;

/** The status as raw JSON or from the Kubernetes client. */
export type ContainerStatus = ApiJson<V1ContainerStatus> | V1ContainerStatus;

/** These reasons are defined in the kubelet's pkg/kubelet/images. */
const PULL_FAILURES = [
  "ErrImagePull",
  "ImagePullBackOff",
  "InvalidImageName",
  "ErrImageNeverPull",
  "ImageInspectError",
  "RegistryUnavailable",
  "SignatureValidationFailed",
];
/** The kubelet reports these reasons only after it has the image. */
const AFTER_PULL = ["CreateContainerConfigError", "CreateContainerError", "RunContainerError", "CrashLoopBackOff"];
/** A single crash can have an outside cause, such as a restart of the Kubernetes node. */
const REPEATED_CRASHES = 2;

export const isImagePullFailing = ({ state }: ContainerStatus): boolean =>
  PULL_FAILURES.includes(state?.waiting?.reason ?? "");

export const hasPulledImage = (status: ContainerStatus): boolean =>
  !isImagePullFailing(status) && (Boolean(status.imageID) || AFTER_PULL.includes(status.state?.waiting?.reason ?? ""));

const lastExit = ({ state, lastState }: ContainerStatus) => state?.terminated ?? lastState?.terminated;

export const ranOutOfMemory = (status: ContainerStatus): boolean =>
  status.started !== true && lastExit(status)?.reason === "OOMKilled";

export const isCrashLooping = (status: ContainerStatus): boolean =>
  status.started !== true && (status.restartCount ?? 0) >= REPEATED_CRASHES && (lastExit(status)?.exitCode ?? 0) !== 0;

/** The exit codes after SIGKILL and SIGTERM, which somebody else has sent. */
const SIGNAL_EXIT_CODES = [137, 143];

/** Returns how often the container has exited, if it failed by itself the last time, and otherwise 0. */
export function countExitsUpToCrash(status: ContainerStatus): number {
  const { exitCode = 0, reason } = lastExit(status) ?? {};
  // After a reset of the Kubernetes node, containerd reports the reason Unknown with exit code 255.
  const wasStopped = reason === "Unknown" || SIGNAL_EXIT_CODES.includes(exitCode);
  const isCrash = reason === "OOMKilled" || (exitCode !== 0 && !wasStopped);
  // The kubelet counts a restart only when it starts the next container.
  return isCrash ? (status.restartCount ?? 0) + (status.state?.running ? 0 : 1) : 0;
}

/** The kubelet, too, forgets earlier crashes once a container has run for ten minutes. */
const STABLE_RUN_MS = 600_000;

export function hasExitedRecently(status: ContainerStatus): boolean {
  const { finishedAt } = lastExit(status) ?? {};
  return finishedAt !== undefined && Date.now() - new Date(finishedAt).getTime() < STABLE_RUN_MS;
}

/** A server that had run for a long time, for example until a power loss, is expected to recover by itself. */
function endedStableRun(status: ContainerStatus): boolean {
  const { startedAt, finishedAt } = lastExit(status) ?? {};
  if (!startedAt || !finishedAt) return false;
  const start = new Date(startedAt).getTime();
  // A container that never started has the epoch as its start time.
  return start > 0 && new Date(finishedAt).getTime() - start >= STABLE_RUN_MS;
}

/** Returns whether the container is unlikely to start without intervention. */
export const isContainerFailing = (status: ContainerStatus): boolean =>
  isImagePullFailing(status) ||
  status.state?.waiting?.reason === "CreateContainerConfigError" ||
  ((isCrashLooping(status) || ranOutOfMemory(status)) && !endedStableRun(status));

/** Maps the `app` label of a server's pods to the section of the stack file that configures the server. */
export const SETTINGS_SECTION_BY_APP: Readonly<Partial<Record<string, string>>> = {
  kafka: "kafka",
  "kafka-controller": "controllers",
  zookeeper: "zookeeper",
};

const IMAGE_SETTINGS: Readonly<Partial<Record<string, string>>> = {
  kafka: "kafka.image",
  zookeeper: "zookeeper.image",
  prepare: "zookeeper.image",
  sidecar: "agent.image",
  zone: "agent.image",
  "fetch-tiered-plugin": "agent.image",
  "tiered-plugin": "tieredStorage.plugin.image",
  "jmx-exporter": "monitoring.nodes.jmx.image",
};

/** The setting that specifies the image of a container in the pod of a broker, a controller or a ZooKeeper member. */
export const imageSettingPath = (app: string, container: string): string =>
  IMAGE_SETTINGS[container] ?? `the image of "${container}" in additions.${app}`;

export const imagePullRemedy = (setting: string): string =>
  `Correct ${setting} and deploy again. If the registry requires a login, list its Secret in namespace.imagePullSecrets.`;
