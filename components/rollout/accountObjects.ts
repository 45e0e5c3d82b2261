/**
 * Builds the account of the Jobs that change Kafka nodes. They share it, because rendered manifests run all of them in
 * one pod.
 */

import type { types } from "@pulumi/kubernetes";
import { listSecretName } from "../repair/names.ts";
import { nodeSetConfigMapName } from "../shared/api/nodeSetNames.ts";
import { serviceAccountObject } from "../shared/commonObjects.ts";
import { rbacRoleObjects } from "../shared/jobs/apiAccount.ts";
import { LEASE_RULES } from "../shared/jobs/operationsLease.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { NodeSetRef } from "./job/restart/target.ts";
import { ROLLOUT_ACCOUNT } from "./names.ts";

export type PolicyRule = types.input.rbac.v1.PolicyRule;

/** Returns the permissions that the restart loop needs for the pods of these StatefulSets. */
export function restartLoopRules(sets: readonly NodeSetRef[]): PolicyRule[] {
  const pods = sets.flatMap(({ name, replicas }) => Array.from({ length: replicas }, (_, index) => `${name}-${index}`));
  return [
    { apiGroups: [""], resources: ["pods"], resourceNames: pods, verbs: ["get", "delete"] },
    { apiGroups: [""], resources: ["pods/eviction"], resourceNames: pods, verbs: ["create"] },
    // Only events show why a pod is not created, or that an autoscaler is adding a Kubernetes node for it.
    { apiGroups: [""], resources: ["events"], verbs: ["list"] },
    { apiGroups: ["apps"], resources: ["statefulsets"], resourceNames: sets.map(({ name }) => name), verbs: ["get"] },
  ];
}

/**
 * Returns the permissions with which the restart Job rolls these StatefulSets back.
 * @param listParts the number of Secrets that the repair's list will have after this deployment
 */
export function rollbackRules(sets: readonly NodeSetRef[], listParts: number): PolicyRule[] {
  const names = sets.map(({ name }) => name);
  // The Job reads the list of the previous deployment, which may be longer.
  const secrets = Array.from({ length: 2 * listParts }, (_, part) => listSecretName(part));
  return [
    { apiGroups: [""], resources: ["secrets"], resourceNames: secrets, verbs: ["get"] },
    {
      apiGroups: [""],
      resources: ["configmaps"],
      resourceNames: names.map(nodeSetConfigMapName),
      verbs: ["get", "patch"],
    },
    { apiGroups: ["apps"], resources: ["statefulsets"], resourceNames: names, verbs: ["patch"] },
  ];
}

/** Returns the permissions that every Job of a deployment needs in order to take over the Lease. */
export const DEPLOYMENT_STEP_RULES: readonly PolicyRule[] = [
  ...LEASE_RULES,
  // A Job ends the Jobs of earlier deployments, waits for their pods, and reports warnings in an annotation.
  { apiGroups: ["batch"], resources: ["jobs"], verbs: ["list", "patch", "delete"] },
  { apiGroups: [""], resources: ["pods"], verbs: ["list"] },
];

export interface RolloutAccountArgs {
  readonly labels: Labels;
  readonly imagePullSecrets: readonly string[] | undefined;
  readonly sets: readonly NodeSetRef[];
  /** The permissions for the image check, for load balancers and for a rollback. */
  readonly otherRules: readonly PolicyRule[];
}

export function rolloutAccountObjects({
  labels,
  imagePullSecrets,
  sets,
  otherRules,
}: RolloutAccountArgs): PlatformObject[] {
  const rules = [...DEPLOYMENT_STEP_RULES, ...restartLoopRules(sets), ...otherRules];
  return [
    { ...serviceAccountObject(ROLLOUT_ACCOUNT, labels, { imagePullSecrets }), id: "rollout-account" },
    ...rbacRoleObjects({ name: ROLLOUT_ACCOUNT, labels, prefix: "rollout-" }, rules),
  ];
}
