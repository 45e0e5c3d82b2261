/**
 * Defines what all platform pods have in common. They run as non-root, with a read-only root file system and no API
 * token.
 */

import type { types } from "@pulumi/kubernetes";
import { ZONE_LABEL } from "../../kafka/brokers/pools.ts";

type PodSpec = types.input.core.v1.PodSpec;
type Container = types.input.core.v1.Container;
type Volume = types.input.core.v1.Volume;

/** Requests and limits as they are written in the stack file. */
export interface ResourceSettings {
  readonly requests: { readonly cpu: string; readonly memory: string };
  readonly limits: { readonly cpu?: string | undefined; readonly memory?: string | undefined };
}

/**
 * A container's requests and limits. Without a CPU limit, the container may use any spare CPU on its Kubernetes node.
 */
export interface ContainerResources {
  readonly requests: { readonly cpu: string; readonly memory: string; readonly "ephemeral-storage": string };
  readonly limits: { readonly cpu?: string; readonly memory: string };
}

/**
 * The storage that a container requests outside its volumes. It covers temporary files and the log, of which the
 * kubelet keeps five 10 MiB files by default. When a node's disk fills up, pods that exceed their request are evicted
 * first. There is no limit, because a limit could evict a broker from a healthy node.
 */
const EPHEMERAL_STORAGE = "128Mi";

/**
 * Returns a container's `resources` field for the configured requests and limits. The memory limit defaults to the
 * memory request. There is no CPU limit by default, because throttling disturbs the timing of replication.
 * @param ceiling the maximum of the namespace's LimitRange, if any. It becomes the default CPU limit, because the
 * LimitRange would otherwise apply its own default.
 */
export function containerResources(
  settings: ResourceSettings,
  ceiling?: { readonly cpu?: string | undefined },
): ContainerResources {
  const cpu = settings.limits.cpu ?? ceiling?.cpu;
  return {
    requests: { ...settings.requests, "ephemeral-storage": EPHEMERAL_STORAGE },
    limits: { ...(cpu === undefined ? {} : { cpu }), memory: settings.limits.memory ?? settings.requests.memory },
  };
}

/** The settings that decide where the pods of one workload may run. */
export interface SchedulingSettings {
  /** Whether pods of the same workload must run on different Kubernetes nodes. */
  readonly antiAffinity: "required" | "preferred" | "none";
  /** Whether pods of the same workload must be spread evenly across zones. */
  readonly zoneSpread: "required" | "preferred" | "none";
  readonly nodeSelector: Readonly<Record<string, string>>;
  readonly tolerations: readonly Toleration[];
  readonly priorityClass: string | null;
}

/** The settings that select which Kubernetes nodes pods may run on. */
export type NodeSelection = Pick<SchedulingSettings, "nodeSelector" | "tolerations">;

export interface Toleration {
  readonly key?: string | undefined;
  readonly operator?: "Exists" | "Equal" | undefined;
  readonly value?: string | undefined;
  readonly effect?: "NoSchedule" | "PreferNoSchedule" | "NoExecute" | undefined;
  readonly tolerationSeconds?: number | undefined;
}

/**
 * The update strategy of StatefulSets, with an explicit `partition: 0`. Without that field, a pod that is lost during a
 * rolling restart comes back with the old template but the new ConfigMap. Such a pod never starts, because the new
 * ConfigMap refers to files that the old template does not mount.
 */
export const ROLLING_UPDATE_STRATEGY = { type: "RollingUpdate", rollingUpdate: { partition: 0 } } as const;

/** The user and group id in the official Kafka images (`appuser`) and in the Node.js images (`node`). */
const UID = 1000;

/**
 * The pod settings that the `restricted` Pod Security Standard requires, plus a setting that stops Kafka images from
 * misreading their environment.
 */
export const HARDENED_POD_SPEC = {
  automountServiceAccountToken: false,
  // A Service named `kafka` would add KAFKA_PORT=tcp://… to the environment, which the images read as configuration.
  enableServiceLinks: false,
  securityContext: {
    runAsNonRoot: true,
    runAsUser: UID,
    runAsGroup: UID,
    fsGroup: UID,
    // `Always` would change the owner of every file on a large volume at each start.
    fsGroupChangePolicy: "OnRootMismatch",
    seccompProfile: { type: "RuntimeDefault" },
  },
} satisfies Partial<PodSpec>;

/** The container settings that the `restricted` Pod Security Standard requires, plus a read-only root file system. */
export const HARDENED_CONTAINER_SPEC = {
  securityContext: {
    allowPrivilegeEscalation: false,
    readOnlyRootFilesystem: true,
    capabilities: { drop: ["ALL"] },
  },
  // The last log lines of a failed container become its termination message, which Pulumi prints.
  terminationMessagePolicy: "FallbackToLogsOnError",
} satisfies Partial<Container>;

/** Returns a temporary volume that is deleted with its pod. */
export function emptyDirVolume(name: string, sizeLimit?: string): Volume {
  return { name, emptyDir: sizeLimit === undefined ? {} : { sizeLimit } };
}

/** The CPU that GKE Autopilot requires a pod with any anti-affinity to request. */
export const AUTOPILOT_ANTI_AFFINITY_CPU = "500m";

export const HOSTNAME_LABEL = "kubernetes.io/hostname";
export { ZONE_LABEL };

/** The labels that give the operating system and CPU architecture of a Kubernetes node. */
const OS_AND_ARCH_LABELS = ["kubernetes.io/os", "kubernetes.io/arch"].flatMap((label) => [label, `beta.${label}`]);
/** The default node selector. Without it, pods could be scheduled on Windows nodes, where they never start. */
export const LINUX_SELECTOR = { "kubernetes.io/os": "linux" };

/**
 * Returns the placement for stateless pods, such as those of Jobs. They may run on any Kubernetes node that the
 * platform tolerates and that can run its images. The rest of `nodeSelector` is ignored, because nodes that are sized
 * for a broker may have no room for other pods.
 */
export function statelessPodPlacement({ nodeSelector, tolerations }: NodeSelection): Partial<PodSpec> {
  const osAndArch = Object.entries(nodeSelector).filter(([label]) => OS_AND_ARCH_LABELS.includes(label));
  return {
    nodeSelector: { ...LINUX_SELECTOR, ...Object.fromEntries(osAndArch) },
    ...(tolerations.length > 0 ? { tolerations: tolerations.map(omitUndefined) } : {}),
  };
}

/**
 * Returns the scheduling settings for pods without data, given those of the brokers. Spreading over nodes and zones is
 * preferred rather than required, so that such a pod never has to wait for a separate Kubernetes node.
 */
export const withPreferredSpreading = (scheduling: SchedulingSettings): SchedulingSettings => ({
  ...scheduling,
  antiAffinity: "preferred",
  zoneSpread: "preferred",
  priorityClass: null,
});

/**
 * Returns the anti-affinity, zone spread and node selection for the pods that match `selector`.
 * @param antiAffinitySelector selects the pods that should not share a Kubernetes node
 */
export function podPlacement(
  scheduling: SchedulingSettings,
  selector: Readonly<Record<string, string>>,
  antiAffinitySelector = selector,
): Partial<PodSpec> {
  const { antiAffinity, zoneSpread, nodeSelector, tolerations, priorityClass } = scheduling;
  const sameHost = { labelSelector: { matchLabels: antiAffinitySelector }, topologyKey: HOSTNAME_LABEL };
  return {
    ...(antiAffinity === "required"
      ? { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [sameHost] } } }
      : {}),
    ...(antiAffinity === "preferred"
      ? {
          affinity: {
            podAntiAffinity: {
              preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: sameHost }],
            },
          },
        }
      : {}),
    ...(zoneSpread === "none"
      ? {}
      : {
          topologySpreadConstraints: [
            {
              maxSkew: 1,
              topologyKey: ZONE_LABEL,
              whenUnsatisfiable: zoneSpread === "required" ? "DoNotSchedule" : "ScheduleAnyway",
              labelSelector: { matchLabels: selector },
              // Ignore nodes with taints that the pods do not tolerate. A zone with only such nodes would otherwise
              // always count as empty, and the pods could never be spread evenly.
              nodeTaintsPolicy: "Honor",
            },
          ],
        }),
    ...(Object.keys(nodeSelector).length > 0 ? { nodeSelector } : {}),
    ...(tolerations.length > 0 ? { tolerations: tolerations.map(omitUndefined) } : {}),
    ...(priorityClass === null ? {} : { priorityClassName: priorityClass }),
  };
}

/** Removes keys whose value is undefined, because the Kubernetes types only allow fields to be absent. */
function omitUndefined<T extends object>(value: T): { [K in keyof T]: Exclude<T[K], undefined> } {
  const entries = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(entries) as { [K in keyof T]: Exclude<T[K], undefined> };
}

/**
 * Returns a command that puts an IPv6 address in `variable` into brackets, and then runs `program` with the container's
 * arguments. Kafka Connect and Confluent's Schema Registry paste the address into a URL as it is, and an IPv4 address
 * must not have brackets there.
 */
export const withBracketedAddress = (variable: string, program: string): string[] => [
  "sh",
  "-c",
  `case "$${variable}" in *:*) ${variable}="[$${variable}]" ;; esac; exec "$0" "$@"`,
  program,
];
