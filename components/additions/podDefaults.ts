/**
 * Applies `podDefaults: 2` and `namespace.podUser` to a finished pod template. Components build the templates of
 * `podDefaults: 1`, which running stacks keep, because any change to a template restarts its pods.
 */
import { parseQuantity } from "../../kafka/values/quantity.ts";
import { parseCpuCores, parseQuantityBytes } from "../../kafka/values/units.ts";
import { DISK_GUARD_APP } from "../balance/settingsView.ts";
import { isConnectorRestartsName } from "../connect/autoRestart.ts";
import type { Labels } from "../shared/labels.ts";
import { AUTOPILOT_ANTI_AFFINITY_CPU, HOSTNAME_LABEL, LINUX_SELECTOR } from "../shared/pod.ts";
import { SHARED_SERVICES } from "../shared/services.ts";
import type { PodContainer, PodTemplate, PodVolume } from "./podTemplate.ts";

/** The keys are missing from settings that an earlier release applied. */
export interface PodDefaultsSettingsView {
  readonly podDefaults?: 1 | 2 | null;
  readonly namespace: { readonly podUser?: 1000 | "assigned" | null };
  readonly kafka?: { readonly image: string };
  readonly tieredStorage?: { readonly cache: string };
}

export interface PodFacts {
  readonly app: string;
  /**
   * Whether the pods' own component protects them with a NetworkPolicy. The policies of `security.networkPolicies` do not
   * count, because switching them off to end an outage must not need a rolling restart.
   */
  readonly hasOwnPolicy: boolean;
  /** The names of the init containers from `additions`. */
  readonly addedInitContainers: readonly string[];
}

export function applyPodDefaults(template: PodTemplate, stack: PodDefaultsSettingsView, facts: PodFacts): PodTemplate {
  const { metadata } = template;
  const isAssigned = stack.namespace.podUser === "assigned";
  const spec = isAssigned ? withOpenWorkingDirs(withoutUserIds(template.spec), stack, facts) : template.spec;
  if (stack.podDefaults !== 2) return { metadata, spec };
  const annotations = { ...linkerdAnnotations(metadata.annotations ?? {}), ...metadata.annotations };
  return {
    // The template's own keys win, so that `labels` and `additions` can override these.
    metadata: {
      labels: { ...(facts.hasOwnPolicy ? AMBIENT_OPT_OUT : {}), ...metadata.labels },
      ...(Object.keys(annotations).length > 0 ? { annotations } : {}),
    },
    spec: {
      ...withHostSpread(withEphemeralStorage(spec, emptyDirBytes(spec, stack)), facts.app),
      nodeSelector: { ...LINUX_SELECTOR, ...spec.nodeSelector },
    },
  };
}

type PodSpec = PodTemplate["spec"];

/** OpenShift's `restricted-v2` rejects ids outside the namespace's range, and fills in ids that are missing. */
function withoutUserIds(spec: PodSpec): PodSpec {
  const fields = Object.entries(spec.securityContext ?? {});
  const kept = fields.filter(([key]) => !["runAsUser", "runAsGroup", "fsGroup"].includes(key));
  return { ...spec, securityContext: Object.fromEntries(kept) };
}

/** The containers, other than those with the Kafka image, that may run an image from Confluent. None uses a relative path. */
const CONFLUENT_CONTAINER = /^(?:registry|ksqldb|tiered-plugin|plugin-.+)$/;

/**
 * Confluent's images start in /home/appuser, which only the user 1000 may enter. Other images keep their working
 * directory, because the web UIs need theirs.
 */
function withOpenWorkingDirs(spec: PodSpec, { kafka }: PodDefaultsSettingsView, facts: PodFacts): PodSpec {
  const inRoot = (container: PodContainer): PodContainer => ({ ...container, workingDir: container.workingDir ?? "/" });
  const byImage = (container: PodContainer): PodContainer =>
    container.image === kafka?.image ? inRoot(container) : container;
  const byNameOrImage = (container: PodContainer): PodContainer =>
    CONFLUENT_CONTAINER.test(container.name) ? inRoot(container) : byImage(container);
  const [first, ...others] = spec.containers;
  // The names of containers from `additions` say nothing about their images.
  const initContainers = spec.initContainers?.map((container) =>
    facts.addedInitContainers.includes(container.name) ? byImage(container) : byNameOrImage(container),
  );
  return {
    ...spec,
    ...(initContainers && { initContainers }),
    containers: [byNameOrImage(first), ...others.map(byImage)],
  };
}

/**
 * Istio's ambient mode tunnels all connections through port 15008, which the network policies do not allow. The label does
 * not follow `security.networkPolicies`, because switching that setting would then restart the pods.
 */
const AMBIENT_OPT_OUT = { "istio.io/dataplane-mode": "none" };

const LINKERD_BY_ISTIO_ANNOTATION: Readonly<Record<string, readonly string[]>> = {
  "traffic.sidecar.istio.io/excludeInboundPorts": ["config.linkerd.io/skip-inbound-ports"],
  "traffic.sidecar.istio.io/excludeOutboundPorts": ["config.linkerd.io/skip-outbound-ports"],
  // Linkerd has renamed this annotation. Each release ignores the names that it does not know.
  "sidecar.istio.io/nativeSidecar": [
    "config.alpha.linkerd.io/proxy-enable-native-sidecar",
    "config.beta.linkerd.io/proxy-enable-native-sidecar",
  ],
};

/** Tells Linkerd what the template tells Istio, unless the template already has the annotation under any of its names. */
function linkerdAnnotations(annotations: Labels): Labels {
  const entries = Object.entries(LINKERD_BY_ISTIO_ANNOTATION).flatMap(([istioKey, keys]) => {
    const value = annotations[istioKey];
    if (value === undefined || keys.some((key) => key in annotations)) return [];
    return keys.map((key) => [key, value] as const);
  });
  return Object.fromEntries(entries);
}

/**
 * The workloads that never have a second pod. The number of replicas is not used to find them, because scaling a
 * workload would then restart its first pod.
 */
const SINGLE_POD_APPS: readonly string[] = [DISK_GUARD_APP, SHARED_SERVICES.ui.app];

/**
 * Expresses a preference for separate hosts as a topology spread, which GKE Autopilot admits for pods of any size. Pods
 * that are large enough keep their anti-affinity too, because the scheduler ignores all soft spread constraints of a pod
 * on a Kubernetes node that lacks the label of any of them, as in a cluster without zones.
 */
function withHostSpread(spec: PodSpec, app: string): PodSpec {
  const { affinity: { podAntiAffinity, ...otherAffinity } = {}, topologySpreadConstraints = [], ...rest } = spec;
  const [preference] = podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  if (preference === undefined) return spec;
  const withoutSpreading = { ...rest, ...(Object.keys(otherAffinity).length > 0 ? { affinity: otherAffinity } : {}) };
  if (SINGLE_POD_APPS.includes(app) || isConnectorRestartsName(app)) return withoutSpreading;
  const hostSpread = {
    maxSkew: 1,
    topologyKey: HOSTNAME_LABEL,
    whenUnsatisfiable: "ScheduleAnyway",
    labelSelector: preference.podAffinityTerm.labelSelector,
  };
  const isLarge = spec.containers.reduce((sum, container) => sum + millicores(container), 0) >= MINIMUM_MILLICORES;
  return {
    ...(isLarge ? spec : withoutSpreading),
    topologySpreadConstraints: [...topologySpreadConstraints, hostSpread],
  };
}

const MINIMUM_MILLICORES = (parseCpuCores(AUTOPILOT_ANTI_AFFINITY_CPU) ?? 0) * 1000;
const millicores = ({ resources }: PodContainer): number =>
  Math.round((parseCpuCores(resources?.requests?.["cpu"] ?? "0") ?? 0) * 1000);

const MIB = 2 ** 20;
/** The expected content of emptyDir volumes without a size limit, by volume name. */
const EXPECTED_VOLUME_BYTES: Readonly<Record<string, number>> = { plugins: 1024 * MIB, "tiered-plugin": 1024 * MIB };
/** Covers the native libraries that a JVM unpacks, and its crash report. */
const OTHER_VOLUME_BYTES = 128 * MIB;
/** The tiered storage plugin evicts from its cache only after the cache has outgrown its size. */
const CACHE_MARGIN = 0.5;

/**
 * Returns the disk space that a pod's emptyDir volumes may need. GKE Autopilot makes the request for ephemeral storage
 * a limit, and the kubelet evicts a pod whose volumes exceed it.
 */
function emptyDirBytes({ volumes = [] }: PodSpec, { tieredStorage }: PodDefaultsSettingsView): number {
  const bytesOf = ({ name, emptyDir }: PodVolume): number => {
    // An added volume may be written as `emptyDir:`, which YAML reads as null.
    if (emptyDir === undefined || emptyDir?.medium === "Memory") return 0;
    if (emptyDir?.sizeLimit !== undefined) return parseQuantity(String(emptyDir.sizeLimit)) ?? 0;
    // The broker already requests the size of the cache itself.
    if (name === "tiered-cache") return (parseQuantityBytes(tieredStorage?.cache ?? "0") ?? 0) * CACHE_MARGIN;
    return (Object.hasOwn(EXPECTED_VOLUME_BYTES, name) ? EXPECTED_VOLUME_BYTES[name] : undefined) ?? OTHER_VOLUME_BYTES;
  };
  return volumes.reduce((sum, volume) => sum + bytesOf(volume), 0);
}

/** Raises the request of the first container. The kubelet compares a pod's volumes with the sum over its containers. */
export function withEphemeralStorage(spec: PodSpec, bytes: number): PodSpec {
  if (bytes === 0) return spec;
  const [first, ...others] = spec.containers;
  const { requests = {} } = first.resources ?? {};
  const total = (parseQuantity(requests["ephemeral-storage"] ?? "0") ?? 0) + bytes;
  const raised = { ...requests, "ephemeral-storage": `${Math.ceil(total / MIB)}Mi` };
  return { ...spec, containers: [{ ...first, resources: { ...first.resources, requests: raised } }, ...others] };
}
