/**
 * Tells whether two pod templates are the same. The program knows the template that it is about to apply, and the API server has
 * the template of each running pod, with defaults filled in and quantities rewritten. The fingerprint is the same for both forms.
 */
import { cpuCores, quantityBytes } from "../../../kafka/values/units.ts";
import { shortDigest } from "../../shared/digest.ts";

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
  readonly startupProbe?: { readonly failureThreshold?: number };
}

export interface NodeTemplate {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>>; readonly annotations?: unknown };
  readonly spec: {
    readonly containers: readonly TemplateContainer[];
    readonly initContainers?: readonly TemplateContainer[];
    readonly volumes?: unknown;
    readonly nodeSelector?: Readonly<Record<string, string>>;
    readonly tolerations?: readonly object[];
    readonly affinity?: unknown;
    readonly topologySpreadConstraints?: unknown;
    readonly priorityClassName?: string;
    readonly terminationGracePeriodSeconds?: number;
  };
}

/** Fields of volumes and variables that the API server fills in. */
const DEFAULTED: ReadonlySet<string> = new Set([
  "apiVersion",
  "defaultMode",
  "divisor",
  "expirationSeconds",
  "pullPolicy",
  "volumeMode",
]);
const QUANTITIES: ReadonlySet<string> = new Set(["cpu", "memory", "ephemeral-storage", "storage", "sizeLimit"]);
const DEFAULT_FAILURE_THRESHOLD = 3;

export const containersOf = ({ spec }: NodeTemplate): TemplateContainer[] => [
  ...spec.containers,
  ...(spec.initContainers ?? []),
];

/** A digest of the fields that a stack file can change. */
export function templateFingerprint(template: NodeTemplate): string {
  const { metadata, spec } = template;
  return shortDigest(
    normalized({
      labels: metadata?.labels,
      annotations: metadata?.annotations,
      containers: containersOf(template).map(comparable),
      volumes: spec.volumes,
      nodeSelector: spec.nodeSelector,
      tolerations: spec.tolerations,
      affinity: spec.affinity,
      spread: spec.topologySpreadConstraints,
      priorityClass: spec.priorityClassName,
      grace: spec.terminationGracePeriodSeconds,
    }),
  );
}

function comparable(container: TemplateContainer): object {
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
    startupAttempts: container.startupProbe && (container.startupProbe.failureThreshold ?? DEFAULT_FAILURE_THRESHOLD),
  };
}

/** The API server stores `1024Mi` as `1Gi` and `0.5` as `500m`, so quantities are compared as millicores and kilobytes. */
function amountOf(key: string, text: string): number | string {
  // The suffix `m` also appears in sizes that are not a whole number of bytes, such as 1.1Gi.
  const amount = cpuCores(text) ?? quantityBytes(text);
  if (amount === undefined) return text;
  return Math.round(key === "cpu" ? amount * 1000 : amount / 1000);
}

/** Drops defaulted fields and empty values, because the API server omits some of them and adds others. */
function normalized(value: unknown, key = ""): unknown {
  if (DEFAULTED.has(key) || value === null || value === "" || value === false) return undefined;
  if (typeof value === "string" && QUANTITIES.has(key)) return amountOf(key, value);
  if (Array.isArray(value)) return value.length === 0 ? undefined : value.map((item) => normalized(item));
  if (typeof value !== "object") return value;
  const entries = Object.entries(value)
    .map(([name, field]) => [name, normalized(field, name)] as const)
    .filter(([, field]) => field !== undefined);
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}
