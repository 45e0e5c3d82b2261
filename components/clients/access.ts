/**
 * Gives applications a ServiceAccount in their namespace that may only read the platform's Services and endpoints. Its
 * token is mounted into the pods that use it, because that is its purpose.
 */

import type { StringInput } from "../shared/deferred.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";

export interface ClientRbacArgs {
  readonly labels: Labels;
  /** Name of the Role in the platform's namespace. */
  readonly role: string;
  readonly platformNamespace: string;
  readonly accounts: readonly {
    readonly name: string;
    /** The name of the client namespace, used in Pulumi resource names. */
    readonly of: string;
    readonly namespace: StringInput;
  }[];
}

/** Kubernetes creates this ServiceAccount in every namespace. */
const DEFAULT_ACCOUNT = "default";

/** Returns a ServiceAccount for each client namespace, one Role, and a RoleBinding for each distinct account name. */
export function clientRbacObjects({ labels, role, platformNamespace, accounts }: ClientRbacArgs): PlatformObject[] {
  if (accounts.length === 0) return [];
  const serviceAccounts = accounts
    .filter(({ name }) => name !== DEFAULT_ACCOUNT)
    .map(({ name, of, namespace }) => ({
      kind: "ServiceAccount" as const,
      id: `${of}-account`,
      name,
      namespace,
      labels,
      body: {},
    }));
  return [
    ...serviceAccounts,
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
      after: ["role", ...serviceAccounts.map(({ id }) => id)],
    })),
  ];
}
