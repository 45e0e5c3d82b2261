/** A ServiceAccount for a Job that asks the API server: rights in its own namespace, and those alone. */
import type { types } from "@pulumi/kubernetes";
import type { Labels } from "../labels.ts";
import { learned, NAMESPACE } from "../learned.ts";
import type { PlatformObject } from "../objects.ts";
import { accountObject } from "../partObjects.ts";
import type { AgentRuntime } from "./agentPod.ts";

/** How a role runs that asks the API server alone: under that account, and without a login at the brokers. */
export const apiRuntime = (runtime: AgentRuntime, serviceAccount: string): AgentRuntime => ({
  ...runtime,
  serviceAccount,
  login: undefined,
});

export interface RoleArgs {
  /** Name of the Role and of the binding. */
  readonly name: string;
  readonly labels: Labels;
  /** Who gets the rights. Default the account of that name. */
  readonly account?: string;
  /** Where that one is. Default the platform's namespace, which is waited for. */
  readonly accountIn?: string;
  /** Where they hold. Default the platform's namespace. */
  readonly namespace?: string;
  /** Of the ids. Default none. */
  readonly prefix?: string;
}

/** Rights of an account of the platform's. */
export function roleObjects(
  { name, labels, account = name, accountIn, namespace, prefix = "" }: RoleArgs,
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
        subjects: [{ kind: "ServiceAccount", name: account, namespace: accountIn ?? learned(NAMESPACE) }],
      },
      after: [`${prefix}role`],
    },
  ];
}

interface ApiAccountArgs {
  readonly labels: Labels;
  /** Name of the account, of its Role and of the binding between them. */
  readonly name: string;
  readonly imagePullSecrets?: readonly string[] | undefined;
}

/** What has to be there before a pod that runs under the account. */
export const apiAccountObjects = (
  { name, labels, imagePullSecrets }: ApiAccountArgs,
  rules: readonly types.input.rbac.v1.PolicyRule[],
): PlatformObject[] => [accountObject(name, labels, { imagePullSecrets }), ...roleObjects({ name, labels }, rules)];
