/**
 * Builds the Job that restarts the outdated pods of one role and waits for its new pods. The StatefulSets have the
 * strategy `OnDelete`, so no pod restarts without this Job.
 */

import { countBrokers, removesBrokers } from "../kafka/brokers/ids.ts";
import { hasListenerSecrets } from "../kafka/security/listenerCertificates.ts";
import type { NodeContext, PlatformContext, PodWork } from "./context.ts";
import { restartOutdatedCommand } from "./rollout/job/index.ts";
import type { DeployedNodeSet, PodSetWork } from "./rollout/job/restart/outdated.ts";
import type { RestartWindowInput } from "./rollout/job/restart/window.ts";
import type { RollbackInput } from "./rollout/job/rollback/rollback.ts";
import { listNextHosts } from "./rollout/listenerHosts.ts";
import {
  NODE_ROLES,
  type NodeRole,
  RESTART_JOB_ID,
  ROLLOUT_ACCOUNT,
  restartJobName,
  TEMPLATE_DIGEST_ANNOTATION,
} from "./rollout/names.ts";
import { listNodeGroups, nodeGroupTimeout } from "./rollout/nodeGroups.ts";
import { listRemainingBrokers } from "./rollout/remainingBrokers.ts";
import type { Settings } from "./settings.ts";
import { agentJobObject } from "./shared/jobs/contentJob.ts";
import { filterByKind, objectIds, type PlatformObject } from "./shared/objects.ts";

/** The time that the pod needs to start and to report its result. */
const JOB_OVERHEAD_MS = 120_000;
/** A new stack, or rendered manifests, for which nothing is known about the running pods. */
const UNKNOWN_PODS: PodSetWork = { existing: 0, restart: "changed" };

/** Returns undefined if the Job of this role needs no window. The result does not depend on the time. */
function restartWindow(stack: Settings, role: NodeRole, podWork: PodWork | undefined): RestartWindowInput | undefined {
  if (podWork?.needsWindow !== true) return undefined;
  const roles = listNodeGroups(stack).flatMap((group) => {
    const sets = group.sets.flatMap(({ name, replicas }) => {
      const { restart, existing } = podWork.sets[name] ?? UNKNOWN_PODS;
      return restart === "none" ? [] : { name, replicas: Math.min(existing, replicas) };
    });
    const isLater = NODE_ROLES.indexOf(group.role) > NODE_ROLES.indexOf(role);
    return isLater || sets.length === 0 ? [] : { role: group.role, sets };
  });
  return roles.at(-1)?.role === role ? { maintenance: stack.maintenance, roles } : undefined;
}

function rollbackInput(
  sets: readonly DeployedNodeSet[],
  { rollout: { podWork }, templateDigest }: PlatformContext,
): RollbackInput | undefined {
  const changed = sets.filter(({ restart, existing }) => restart === "changed" && existing > 0);
  if (changed.length === 0) return undefined;
  const obstacle = podWork?.rollbackObstacle;
  if (obstacle !== undefined) return { obstacle };
  return { templates: Object.fromEntries(changed.map(({ name }) => [name, templateDigest(name)])) };
}

/** Returns the objects of a role, followed by its restart Job. A role that the stack does not have gets no Job. */
export function withRestartJob(
  context: NodeContext,
  role: NodeRole,
  objects: readonly PlatformObject[],
): PlatformObject[] {
  if ("isTemplateOnly" in context) return [...objects];
  const { stack, rollout, overrides, labels, adminAgent, brokers, templateDigest } = context;
  const group = listNodeGroups(stack).find((each) => each.role === role);
  if (group === undefined) return [...objects];
  const { podWork, isRendered } = rollout;
  const sets = group.sets.map(
    (set): DeployedNodeSet => ({
      ...set,
      ...(podWork?.sets[set.name] ?? UNKNOWN_PODS),
      template: isRendered && templateDigest(set.name),
    }),
  );
  const isFirstStart = !isRendered && sets.every(({ existing }) => existing === 0) && rollout.number === 1;
  const timeout = nodeGroupTimeout(stack, role, isFirstStart ? "create" : "update");
  const isScalingDown = role === "brokers" && removesBrokers(rollout);
  const remainingBrokers = isScalingDown ? (listRemainingBrokers(stack) ?? countBrokers(stack)) : undefined;
  const hasSecrets = role === "brokers" && hasListenerSecrets(stack);
  const listenerSecrets = hasSecrets ? { nextHosts: listNextHosts(stack, group.sets), isFirstStart } : undefined;
  const window = restartWindow(stack, role, podWork);
  const rollback = rollbackInput(sets, context);
  const input = { ...group, sets, checks: !overrides.preflight, remainingBrokers, listenerSecrets, window, rollback };
  const job = agentJobObject({
    id: RESTART_JOB_ID,
    labels: labels("kafka-agent"),
    name: restartJobName(role),
    agent: { ...adminAgent, serviceAccount: ROLLOUT_ACCOUNT },
    run: {
      ...restartOutdatedCommand.withInput(input, timeout),
      ...{ brokers, inputs: {}, apiToken: true, usesLease: true },
    },
    // Every attempt at a first deployment has the number 1, so the number alone would miss a corrected template.
    subject: [rollout.number, sets.map(({ name }) => templateDigest(name))],
    deadline: timeout + JOB_OVERHEAD_MS,
    after: objectIds([...filterByKind(objects, "StatefulSet"), ...filterByKind(objects, "PodDisruptionBudget")]),
  });
  // The input describes one deployment, so the Job of the last change must neither run again nor appear as a change.
  const isIdle =
    podWork?.isResumed === false &&
    sets.every(({ restart, existing, replicas }) => restart === "none" && existing === replicas);
  const annotated = objects.map((object) =>
    isRendered && object.kind === "StatefulSet"
      ? { ...object, annotations: { ...object.annotations, [TEMPLATE_DIGEST_ANNOTATION]: templateDigest(object.name) } }
      : object,
  );
  return [...annotated, isIdle ? { ...job, options: { ...job.options, ignoreChanges: ["metadata", "spec"] } } : job];
}
