/**
 * Builds a namespace for the platform or its clients, with labels for the service mesh and Pod Security Admission, a
 * quota and limits. An existing namespace is only read and deployed into, and is never labelled, changed or deleted.
 */
import { deferredNamespaceName } from "../shared/deferred.ts";
import type { PlatformObject } from "../shared/objects.ts";

export interface KafkaNamespaceArgs {
  /** The name as a plain string, because it decides the namespace of every other object. */
  readonly name: string;
  /** If false, the namespace must already exist. */
  readonly create: boolean;
  /** The labels of the namespace and of the objects created in it. */
  readonly labels: Readonly<Record<string, string>>;
  /** Pod Security Standard to enforce, audit and warn about. Default: none is set. */
  readonly podSecurity?: "restricted" | "baseline" | "privileged";
  /** Sets the label that makes Istio inject its sidecar. Default false. */
  readonly istioInjection?: boolean;
  /** An optional limit on the total requests of all pods and claims. */
  readonly quota?: { readonly cpu: string; readonly memory: string; readonly storage: string } | null;
  /** Optional defaults and maximums for a single container. */
  readonly limitRange?: {
    readonly default?: ContainerSize | undefined;
    readonly defaultRequest?: ContainerSize | undefined;
    readonly max?: ContainerSize | undefined;
  } | null;
  /** Protects the namespace from deletion, and retains it even if the protection is lifted. */
  readonly deletionProtection: boolean;
}

/** CPU and memory of one container, as Kubernetes quantities. */
type ContainerSize = Readonly<Partial<Record<"cpu" | "memory", string | undefined>>>;

export function namespaceObjects(args: KafkaNamespaceArgs): PlatformObject[] {
  const { name, create, labels, deletionProtection: isProtected, quota, limitRange } = args;
  const metadata = { name: "kafka-platform", namespace: deferredNamespaceName(name), labels };
  return [
    {
      kind: "Namespace",
      id: "namespace",
      name,
      create,
      labels: namespaceLabels(args),
      // Deleting a namespace deletes every claim in it, whatever the claims' own policy says.
      options: { protect: isProtected, retainOnDelete: isProtected },
    },
    ...(quota
      ? [
          {
            kind: "ResourceQuota" as const,
            id: "quota" as const,
            ...metadata,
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
            ...metadata,
            body: { spec: { limits: [{ type: "Container", ...withoutUndefined(limitRange) }] } },
          },
        ]
      : []),
  ];
}

const withoutUndefined = (
  range: Readonly<Record<string, ContainerSize | undefined>>,
): Record<string, Record<string, string>> =>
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
