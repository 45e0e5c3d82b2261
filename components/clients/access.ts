/**
 * What an application may ask of Kubernetes: a ServiceAccount in its own namespace that may look up the platform's Services
 * and their addresses, and nothing else. Whoever runs under it gets its token, as that is what it is for.
 */
import type { Labels } from "../shared/labels.ts";
import type { Text } from "../shared/learned.ts";
import type { PlatformObject } from "../shared/objects.ts";

export interface ClientAccess {
  readonly labels: Labels;
  /** Name of the Role in the platform's namespace. */
  readonly role: string;
  readonly platformNamespace: string;
  readonly accounts: readonly {
    readonly name: string;
    /** Client namespace, as part of the names of Pulumi's resources. */
    readonly of: string;
    readonly namespace: Text;
  }[];
}

/** Kubernetes makes it itself. */
const OF_EVERY_NAMESPACE = "default";

/** One account a client namespace, one Role, and a binding for each name that accounts have. */
export function clientAccess({ labels, role, platformNamespace, accounts }: ClientAccess): PlatformObject[] {
  if (accounts.length === 0) return [];
  const own = accounts
    .filter(({ name }) => name !== OF_EVERY_NAMESPACE)
    .map(({ name, of, namespace }) => ({
      kind: "ServiceAccount" as const,
      id: `${of}-account`,
      name,
      namespace,
      labels,
      body: {},
    }));
  return [
    ...own,
    {
      kind: "Role",
      id: "role",
      name: role,
      namespace: platformNamespace,
      labels,
      body: { rules: [{ apiGroups: [""], resources: ["services", "endpoints"], verbs: ["get", "list"] }] },
    },
    ...[...new Set(accounts.map(({ name }) => name))].map((account) => ({
      kind: "RoleBinding" as const,
      id: `${account}-binding`,
      name: `${account}-binding`,
      namespace: platformNamespace,
      labels,
      body: {
        roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name: role },
        subjects: accounts
          .filter(({ name }) => name === account)
          .map(({ namespace }) => ({ kind: "ServiceAccount", name: account, namespace })),
      },
      after: ["role", ...own.map(({ id }) => id)],
    })),
  ];
}
