/**
 * Builds the ServiceAccount and RBAC objects for a Job that calls the API server. Its permissions are limited to one
 * namespace.
 */
import type { types } from "@pulumi/kubernetes";
import { serviceAccountObject } from "../commonObjects.ts";
import { deferred, NAMESPACE_DEFERRED_KEY } from "../deferred.ts";
import type { Labels } from "../labels.ts";
import type { PlatformObject } from "../objects.ts";
import type { AgentRuntime } from "./agentPod.ts";

/**
 * Returns the runtime for a command that only calls the API server. It uses the given ServiceAccount and has no Kafka
 * credentials.
 */
export const apiOnlyAgentRuntime = (runtime: AgentRuntime, serviceAccount: string): AgentRuntime => ({
  ...runtime,
  serviceAccount,
  login: undefined,
});

export interface RbacRoleArgs {
  /** The name of both the Role and the RoleBinding. */
  readonly name: string;
  readonly labels: Labels;
  /** The ServiceAccount that gets the permissions. Defaults to `name`. */
  readonly account?: string;
  /**
   * The ServiceAccount's namespace. Defaults to the platform's namespace, in which case the RoleBinding is created
   * after that namespace.
   */
  readonly accountIn?: string;
  /** The namespace in which the permissions apply. Defaults to the platform's namespace. */
  readonly namespace?: string;
  /** The prefix of the object ids. Defaults to none. */
  readonly prefix?: string;
}

/** Creates a Role and binds it to one of the platform's ServiceAccounts. */
export function rbacRoleObjects(
  { name, labels, account = name, accountIn, namespace, prefix = "" }: RbacRoleArgs,
  rules: readonly types.input.rbac.v1.PolicyRule[],
): PlatformObject[] {
  const metadata = { name, labels, ...(namespace === undefined ? {} : { namespace }) };
  return [
    { kind: "Role", id: `${prefix}role`, ...metadata, body: { rules: [...rules] } },
    {
      kind: "RoleBinding",
      id: `${prefix}binding`,
      ...metadata,
      body: {
        roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name },
        subjects: [{ kind: "ServiceAccount", name: account, namespace: accountIn ?? deferred(NAMESPACE_DEFERRED_KEY) }],
      },
      after: [`${prefix}role`],
    },
  ];
}

interface ApiAccountArgs {
  readonly labels: Labels;
  /** The name of the ServiceAccount, its Role and their RoleBinding. */
  readonly name: string;
  readonly imagePullSecrets?: readonly string[] | undefined;
}

/** Creates the ServiceAccount, Role and RoleBinding that must exist before a pod can run under the account. */
export const serviceAccountWithRoleObjects = (
  { name, labels, imagePullSecrets }: ApiAccountArgs,
  rules: readonly types.input.rbac.v1.PolicyRule[],
): PlatformObject[] => [
  serviceAccountObject(name, labels, { imagePullSecrets }),
  ...rbacRoleObjects({ name, labels }, rules),
];
