/** The components whose Jobs make a change to the Kafka nodes safe, from the check before it to the rebalance after it. */

import { countBrokers, removesBrokers } from "../../kafka/brokers/ids.ts";
import { migrationPhaseLayout } from "../../kafka/coordination.ts";
import { NODE_CONFIG_FILES } from "../../kafka/paths.ts";
import { isDynamicQuorum } from "../../kafka/quorum.ts";
import { kafkaNodeSets } from "../allNodeSets.ts";
import { formatVoterEndpoints } from "../brokers/config/voterEndpoints.ts";
import { nodeConfigFiles } from "../brokers/statefulSet.ts";
import type { PlatformContext } from "../context.ts";
import type { ComponentDefinition } from "../definition.ts";
import { brokersReadyComponentId, PRE_CHANGE_COMPONENT_IDS } from "../dependencies.ts";
import { brokerLoadBalancers } from "../loadBalancerJob.ts";
import { describePodSets } from "../podTemplates.ts";
import type { Settings } from "../settings.ts";
import { rollbackRules, rolloutAccountObjects } from "./accountObjects.ts";
import type { CheckedWorkload } from "./imageProbes.ts";
import { certificateRestartCronJobName } from "./job/renewals/restarts.ts";
import { listenerChecks } from "./listenerChecks.ts";
import { listNodeGroups } from "./nodeGroups.ts";
import { drainJob, type NodeSetTemplate, preflightObjects } from "./preflightObjects.ts";
import { rebalanceOptions } from "./rebalanceOptions.ts";
import { listRemainingBrokers } from "./remainingBrokers.ts";
import { renewalRestartSets } from "./renewalSets.ts";
import { certificateRestartObjects } from "./renewalsObjects.ts";
import { loadBalancerRules, postRolloutJobObjects } from "./settleObjects.ts";
import { volumeExpansionObjects } from "./volumesObjects.ts";

/** A Job checks that the cluster can accept the change, and drains the brokers that the change removes. */
export const preflight = {
  id: "preflight",
  type: "KafkaPreflight",
  dependsOn: ["namespace", "agent", "network-policies"],
  objects: (context) => {
    const { stack, rollout } = context;
    const sets = listNodeGroups(stack).flatMap((group) => group.sets);
    const hasObjectList = stack.repair.enabled === true && !rollout.isRendered;
    const applications = context.applicationTemplates().map((template) => checkedWorkload(stack, template));
    return preflightObjects(
      { ...preflightArgs(context), sets: checkedNodeSets(stack), applications },
      (imageCheckRules) =>
        rolloutAccountObjects({
          ...jobArgs(context),
          sets,
          otherRules: [
            ...imageCheckRules,
            ...loadBalancerRules(brokerLoadBalancers(stack)),
            ...(hasObjectList ? rollbackRules(sets, rollout.objectListParts ?? 1) : []),
          ],
        }),
    );
  },
} satisfies ComponentDefinition;

/**
 * A Job drains the removed brokers again, right before their pods are deleted. They may have received the replicas of
 * new topics while the backup was made, or while the controllers restarted.
 */
export const drain = {
  id: "drain",
  type: "KafkaDrain",
  dependsOn: [...PRE_CHANGE_COMPONENT_IDS, "zookeeper", "controllers", "migration"],
  objects: (context) => (removesBrokers(context.rollout) ? [drainJob(preflightArgs(context))] : []),
} satisfies ComponentDefinition;

/** A Job expands the nodes' volumes, because a StatefulSet cannot change the size of its claims. */
export const volumeExpansion = {
  id: "volumes",
  type: "KafkaVolumes",
  dependsOn: ["namespace", "agent", "preflight"],
  objects: (context) => {
    const { stack, rollout, brokers } = context;
    const hasEnsemble = migrationPhaseLayout(stack.coordination).ensemble;
    const ensemble = hasEnsemble ? [{ ...stack.zookeeper, name: stack.names.zookeeper }] : [];
    const { resources } = context.adminAgent;
    // This Job and a restart Job can wait for each other, and a ResourceQuota may have room for only one of them.
    const requests = stack.namespace.quota ? { ...resources.requests, cpu: "0", memory: "0" } : resources.requests;
    return volumeExpansionObjects({
      ...jobArgs(context),
      agent: { ...context.adminAgent, resources: { ...resources, requests } },
      name: stack.names.volumesJob,
      brokers,
      sets: [...kafkaNodeSets(stack, rollout.firstVoters), ...ensemble],
    });
  },
} satisfies ComponentDefinition;

/** A CronJob restarts the nodes that cannot reload a renewed certificate while they run. */
export const certificateRestarts = {
  id: "renewals",
  type: "KafkaRenewals",
  dependsOn: ["brokers", "agent"],
  objects: (context) => {
    const { stack, rollout, brokers } = context;
    const sets = renewalRestartSets(stack, rollout.firstVoters);
    if (sets.length === 0) return [];
    const names = sets.map(({ name }) => name);
    return certificateRestartObjects({
      ...jobArgs(context),
      name: certificateRestartCronJobName(stack.names.brokers),
      sets,
      groups: listNodeGroups(stack).filter((group) => group.sets.some(({ name }) => names.includes(name))),
      brokers,
      renewBefore: stack.certificates.renewBefore,
      maintenance: stack.maintenance.windows.length > 0 ? stack.maintenance : undefined,
    });
  },
} satisfies ComponentDefinition;

/** A Job waits until all replicas are in sync, spreads the partitions over new brokers and elects the preferred leaders. */
export const settle = {
  id: "settle",
  type: "KafkaSettle",
  dependsOn: ({ stack }) => [brokersReadyComponentId(stack), "agent"],
  objects: (context) => {
    const { stack, rollout, brokers } = context;
    const args = {
      ...replicaMoveJobArgs(context),
      name: stack.names.settleJob,
      replicas: countBrokers(stack),
      declaredBrokers: listRemainingBrokers(stack),
      brokers,
      joinedFrom: rollout.joinedFrom,
      joining: rollout.joiningBrokers,
      ...((rollout.joinedFrom ?? rollout.joiningBrokers) !== undefined && brokerLoadBalancers(stack)),
      prepareQuorum: stack.coordination.quorum === "prepared",
      voters: isDynamicQuorum(stack) ? formatVoterEndpoints(stack) : undefined,
    };
    return postRolloutJobObjects(args, true);
  },
} satisfies ComponentDefinition;

const jobArgs = ({ labels, adminAgent, imagePullSecrets }: PlatformContext) => ({
  labels: labels("kafka-agent"),
  agent: adminAgent,
  imagePullSecrets,
});

/**
 * These Jobs run again only if their own input changes. A new pod template alone does not concern them, because the
 * restart Job checks the cluster and returns the leadership itself.
 */
const replicaMoveJobArgs = (context: PlatformContext) => ({
  ...jobArgs(context),
  roll: "",
  rebalance: rebalanceOptions(context.stack),
});

const preflightArgs = (context: PlatformContext) => ({
  ...replicaMoveJobArgs(context),
  name: context.stack.names.preflightJob,
  cluster: context.stack,
  checks: !context.overrides.preflight,
  listeners: listenerChecks(context.stack),
  formerBrokers: context.rollout.formerBrokers,
  leavingIds: context.rollout.leavingBrokers?.map(({ id }) => id),
});

/** Returns the final templates of the nodes' StatefulSets, in the order in which a deployment updates them. */
function checkedNodeSets(settings: Settings): NodeSetTemplate[] {
  const initScripts = new Map(
    kafkaNodeSets(settings).map((set) => [set.name, nodeConfigFiles(set)[NODE_CONFIG_FILES.init]]),
  );
  return describePodSets(settings).map(({ name, replicas, template }) => ({
    ...checkedWorkload(settings, template),
    isDefaultPool: name === settings.names.brokers && replicas > 0,
    initScript: initScripts.get(name),
  }));
}

/** Settings that an earlier release applied may have no `additions`. */
function checkedWorkload({ additions = {} }: Partial<Settings>, podTemplate: unknown): CheckedWorkload {
  const template = podTemplate as CheckedWorkload["template"];
  const { containers = [], initContainers = [] } = additions[template.metadata?.labels?.["app"] ?? ""] ?? {};
  return { template, addedContainers: [...containers, ...initContainers].map(({ name }) => name) };
}
