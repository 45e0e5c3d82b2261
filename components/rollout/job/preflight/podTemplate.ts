/**
 * Tells whether two pod templates are the same. The program knows the template that it is about to apply, and the API server has
 * the template of each running pod, with defaults filled in and quantities rewritten. The fingerprint is the same for both forms.
 */
import { parseCpuCores, parseQuantityBytes } from "../../../../kafka/values/units.ts";
import { shortDigest } from "../../../shared/digest.ts";

type Quantities = Readonly<Record<string, string>>;

export interface TemplateContainer {
  readonly name: string;
  readonly image: string;
  readonly imagePullPolicy?: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly env?: readonly { readonly name: string; readonly value?: unknown; readonly valueFrom?: unknown }[];
  readonly envFrom?: unknown;
  readonly resources?: { readonly requests?: Quantities; readonly limits?: Quantities };
  readonly volumeMounts?: unknown;
  readonly securityContext?: unknown;
  readonly ports?: unknown;
  readonly restartPolicy?: string;
  readonly lifecycle?: unknown;
  readonly startupProbe?: unknown;
  readonly livenessProbe?: unknown;
  readonly readinessProbe?: unknown;
}

export interface NodePodTemplate {
  readonly metadata?: {
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, unknown>>;
  };
  readonly spec: {
    readonly containers: readonly TemplateContainer[];
    readonly initContainers?: readonly TemplateContainer[];
    readonly volumes?: unknown;
    readonly nodeSelector?: Readonly<Record<string, string>>;
    readonly tolerations?: readonly object[];
    readonly affinity?: unknown;
    readonly topologySpreadConstraints?: unknown;
    readonly securityContext?: unknown;
    readonly hostAliases?: unknown;
    readonly dnsPolicy?: string;
    readonly dnsConfig?: unknown;
    readonly runtimeClassName?: string;
    readonly schedulerName?: string;
    readonly shareProcessNamespace?: boolean;
    readonly imagePullSecrets?: readonly { readonly name: string }[];
    readonly serviceAccountName?: string;
    readonly priorityClassName?: string;
    readonly terminationGracePeriodSeconds?: number;
  };
}

export interface TemplateMetadataKeys {
  readonly labels: readonly string[];
  readonly annotations: readonly string[];
}

/** Fields of volumes and variables that the API server fills in. */
const DEFAULTED_FIELDS: ReadonlySet<string> = new Set([
  "apiVersion",
  "defaultMode",
  "divisor",
  "expirationSeconds",
  "pullPolicy",
  "volumeMode",
]);
const QUANTITY_FIELDS: ReadonlySet<string> = new Set(["cpu", "memory", "ephemeral-storage", "storage", "sizeLimit"]);
/** Values of pods, probes, hooks and ports that mean the same as an absent field. */
const DEFAULT_VALUES: ReadonlyMap<string, unknown> = new Map(
  Object.entries({
    dnsPolicy: "ClusterFirst",
    failureThreshold: 3,
    hostPort: 0,
    initialDelaySeconds: 0,
    path: "/",
    periodSeconds: 10,
    protocol: "TCP",
    schedulerName: "default-scheduler",
    scheme: "HTTP",
    successThreshold: 1,
    timeoutSeconds: 1,
  }),
);

export const templateContainers = ({ spec }: NodePodTemplate): TemplateContainer[] => [
  ...spec.containers,
  ...(spec.initContainers ?? []),
];

export const templateMetadataKeys = ({ metadata }: NodePodTemplate): TemplateMetadataKeys => ({
  labels: Object.keys(metadata?.labels ?? {}).sort(),
  annotations: Object.keys(metadata?.annotations ?? {}).sort(),
});

const entriesWhere = (values: object | undefined, isWanted: (key: string) => boolean): Record<string, unknown> =>
  Object.fromEntries(Object.entries(values ?? {}).filter(([key]) => isWanted(key)));

/** The labels and annotations that the fingerprint leaves out. */
export const unfingerprintedPodMetadata = (
  { metadata }: NodePodTemplate,
  keys: TemplateMetadataKeys,
): Record<string, unknown> => ({
  ...entriesWhere(metadata?.labels, (key) => !keys.labels.includes(key)),
  ...entriesWhere(metadata?.annotations, (key) => !keys.annotations.includes(key)),
});

/**
 * A digest of the fields that a stack file can change.
 * @param keys the keys of the planned template. Other keys are left out, because those that a controller has added survive a deployment.
 */
export function podTemplateFingerprint(
  template: NodePodTemplate,
  keys: TemplateMetadataKeys = templateMetadataKeys(template),
): string {
  const { metadata, spec } = template;
  return shortDigest(
    normalize({
      labels: entriesWhere(metadata?.labels, (key) => keys.labels.includes(key)),
      annotations: entriesWhere(metadata?.annotations, (key) => keys.annotations.includes(key)),
      containers: templateContainers(template).map(comparableFields),
      volumes: spec.volumes,
      nodeSelector: spec.nodeSelector,
      tolerations: spec.tolerations,
      affinity: spec.affinity,
      spread: spec.topologySpreadConstraints,
      securityContext: spec.securityContext,
      hostAliases: spec.hostAliases,
      dnsPolicy: spec.dnsPolicy,
      dnsConfig: spec.dnsConfig,
      runtimeClassName: spec.runtimeClassName,
      schedulerName: spec.schedulerName,
      shareProcessNamespace: spec.shareProcessNamespace,
      imagePullSecrets: spec.imagePullSecrets,
      account: spec.serviceAccountName,
      priorityClass: spec.priorityClassName,
      grace: spec.terminationGracePeriodSeconds,
    }),
  );
}

function comparableFields(container: TemplateContainer): object {
  const { name, image, command, args, env = [], envFrom, resources, volumeMounts, securityContext } = container;
  // The cluster id is a placeholder until the deployment runs, and it never changes.
  const variables = env.filter((variable) => variable.name !== "CLUSTER_ID");
  return {
    name,
    image,
    command,
    args,
    env: variables,
    envFrom,
    resources,
    volumeMounts,
    securityContext,
    ports: container.ports,
    restartPolicy: container.restartPolicy,
    lifecycle: container.lifecycle,
    probes: { startup: container.startupProbe, liveness: container.livenessProbe, readiness: container.readinessProbe },
  };
}

/** The API server stores `1024Mi` as `1Gi` and `0.5` as `500m`, so quantities are compared as millicores and kilobytes. */
function normalizeQuantity(key: string, text: string): number | string {
  // The suffix `m` also appears in sizes that are not a whole number of bytes, such as 1.1Gi.
  const amount = parseCpuCores(text) ?? parseQuantityBytes(text);
  if (amount === undefined) return text;
  return Math.round(key === "cpu" ? amount * 1000 : amount / 1000);
}

/** Drops defaulted fields and empty values, because the API server omits some of them and adds others. */
function normalize(value: unknown, key = ""): unknown {
  if (DEFAULTED_FIELDS.has(key) || value === null || value === "" || value === false) return undefined;
  if (value === DEFAULT_VALUES.get(key)) return undefined;
  if (typeof value === "string" && QUANTITY_FIELDS.has(key)) return normalizeQuantity(key, value);
  if (Array.isArray(value)) return value.length === 0 ? undefined : value.map((item) => normalize(item));
  if (typeof value !== "object") return value;
  const entries = Object.entries(value)
    .map(([name, field]) => [name, normalize(field, name)] as const)
    .filter(([, field]) => field !== undefined);
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}
