/**
 * The namespace that a platform, or its clients, live in: labels for the mesh and for Pod Security Admission, a quota and
 * limits. A namespace that exists already is adopted: read, filled, and never labelled, changed or deleted.
 */
import { inNamespace } from "../shared/learned.ts";
import type { PlatformObject } from "../shared/objects.ts";

export interface KafkaNamespaceArgs {
  /** Name of the namespace; plain, because it decides which namespace every other object is part of. */
  readonly name: string;
  /** False adopts a namespace that must exist. */
  readonly create: boolean;
  /** Labels of the namespace and of what is put into it. */
  readonly labels: Readonly<Record<string, string>>;
  /** Pod Security Standard to enforce, audit and warn about. Default: none is set. */
  readonly podSecurity?: "restricted" | "baseline" | "privileged";
  /** Sets the label that makes Istio inject its sidecar. Default false. */
  readonly istioInjection?: boolean;
  /** Ceiling over the requests of all pods and claims. Default none. */
  readonly quota?: { readonly cpu: string; readonly memory: string; readonly storage: string } | null;
  /** Defaults and ceiling of a single container. Default none. */
  readonly limitRange?: {
    readonly default?: ContainerSize | undefined;
    readonly defaultRequest?: ContainerSize | undefined;
    readonly max?: ContainerSize | undefined;
  } | null;
  /** Refuse to delete the namespace, and leave it in place should that refusal be lifted. */
  readonly deletionProtection: boolean;
}

/** CPU and memory of one container, as Kubernetes quantities. */
type ContainerSize = Readonly<Partial<Record<"cpu" | "memory", string | undefined>>>;

export function namespaceObjects(args: KafkaNamespaceArgs): PlatformObject[] {
  const { name, create, labels, deletionProtection: kept, quota, limitRange } = args;
  const own = { name: "kafka-platform", namespace: inNamespace(name), labels };
  return [
    {
      kind: "Namespace",
      id: "namespace",
      name,
      create,
      labels: namespaceLabels(args),
      // Deleting a namespace deletes every claim in it, whatever the claims' own policy says.
      options: { protect: kept, retainOnDelete: kept },
    },
    ...(quota
      ? [
          {
            kind: "ResourceQuota" as const,
            id: "quota" as const,
            ...own,
            body: {
              spec: {
                hard: { "requests.cpu": quota.cpu, "requests.memory": quota.memory, "requests.storage": quota.storage },
              },
            },
          },
        ]
      : []),
    ...(limitRange
      ? [
          {
            kind: "LimitRange" as const,
            id: "limits" as const,
            ...own,
            body: { spec: { limits: [{ type: "Container", ...stated(limitRange) }] } },
          },
        ]
      : []),
  ];
}

/** Without what is not said. */
const stated = (range: Readonly<Record<string, ContainerSize | undefined>>): Record<string, Record<string, string>> =>
  JSON.parse(JSON.stringify(range)) as Record<string, Record<string, string>>;

function namespaceLabels(args: KafkaNamespaceArgs): Record<string, string> {
  const level = args.podSecurity;
  return {
    ...args.labels,
    ...(args.istioInjection ? { "istio-injection": "enabled" } : {}),
    ...(level
      ? {
          "pod-security.kubernetes.io/enforce": level,
          "pod-security.kubernetes.io/audit": level,
          "pod-security.kubernetes.io/warn": level,
        }
      : {}),
  };
}
