/** Creates ServiceAccounts and their permissions as children of a caller's resource. */
import type * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { serviceAccountObject } from "../../components/shared/commonObjects.ts";
import { serviceAccountWithRoleObjects } from "../../components/shared/jobs/apiAccount.ts";
import type { Labels } from "../../components/shared/labels.ts";
import type { PodNamespaceArgs } from "../../components/shared/podAccount.ts";
import { registerObjects } from "../../components/shared/register.ts";

export interface ServiceAccountWithRoleArgs extends PodNamespaceArgs {
  readonly labels: Labels;
  readonly name: string;
}

export interface PodServiceAccountArgs extends ServiceAccountWithRoleArgs {
  readonly annotations?: Readonly<Record<string, pulumi.Input<string>>>;
}

export function createPodServiceAccount(
  name: string,
  args: PodServiceAccountArgs,
  parent: pulumi.Resource,
): k8s.core.v1.ServiceAccount {
  const account = serviceAccountObject(args.name, args.labels, args);
  return registerObjects(parent, name, args.namespace, [account]).one("ServiceAccount", account.id);
}

/** Returns the ServiceAccount, the Role and the RoleBinding, which must exist before a pod uses the account. */
export function createServiceAccountWithRole(
  name: string,
  args: ServiceAccountWithRoleArgs,
  rules: readonly k8s.types.input.rbac.v1.PolicyRule[],
  parent: pulumi.Resource,
): pulumi.Resource[] {
  const objects = serviceAccountWithRoleObjects(args, rules);
  const { resource } = registerObjects(parent, name, args.namespace, objects);
  return objects.map(({ id }) => resource(id));
}
