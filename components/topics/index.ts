/** The topics component, whose reconcile Job applies the declared topics, users, ACLs, quotas and dynamic broker config. */

import { migrationPhaseLayout } from "../../kafka/coordination.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import { effectiveReplication } from "../brokers/config/propertyGroups.ts";
import { clusterWideBrokerConfig } from "../brokers/config/serverProperties.ts";
import { configuredMetadataTopicFactor } from "../brokers/config/tieredStorage.ts";
import type { PlatformContext } from "../context.ts";
import type { ComponentDefinition } from "../definition.ts";
import { brokersReadyComponentId } from "../dependencies.ts";
import { requiredClosedEndpoint } from "../networkPolicies/enforcement.ts";
import { ROLLOUT_ACCOUNT } from "../rollout/names.ts";
import { rebalanceOptions } from "../rollout/rebalanceOptions.ts";
import type { PlanApprovals } from "./approvals.ts";
import { type TopicJobObjects, topicsObjects } from "./objects.ts";
import { TOPIC_RULES } from "./rules.ts";

/**
 * The component that deploys the reconcile Job and the ConfigMaps that list the declared topics. Its objects are built
 * in advance by `describeTopics`, because other components mount those ConfigMaps too.
 */
export const topics = {
  id: "topics",
  type: "KafkaTopics",
  title: "Topics",
  rules: TOPIC_RULES,
  dependsOn: ({ stack, rollout, overrides }) => {
    const isNew =
      rollout.number === 1 && !overrides.replicationChange && !migrationPhaseLayout(stack.coordination).ensemble;
    // Unless the cluster is new, wait for the settle Job, so that it does not move replicas while the reconcile Job
    // runs. The reconcile Job may move replicas too. It may also add partitions to a topic, and they would inherit the
    // temporary replica count of a first partition that is being moved.
    return [brokersReadyComponentId(stack), "agent", ...(isNew ? [] : ["settle"])];
  },
  objects: (context) => context.topics.objects,
} satisfies ComponentDefinition;

function selectApprovals({ stack, rollout }: Pick<PlatformContext, "stack" | "rollout">): PlanApprovals | undefined {
  if (!rollout.isRendered) return rollout.approvals ?? { losses: [] };
  return stack.unattended ? { losses: stack.allowDataLoss.map((loss) => ({ loss })) } : undefined;
}

/**
 * Builds the reconcile Job and the ConfigMaps that list the topics.
 * @param componentTopics the topics that components need in addition to the topics in the stack file
 */
export function describeTopics(
  {
    stack,
    labels,
    brokers,
    adminAgent,
    access,
    overrides,
    rollout,
  }: Omit<PlatformContext, "topics" | "declared" | "applicationTemplates">,
  componentTopics: readonly TopicSpec[],
): TopicJobObjects {
  const { kafka } = stack;
  return topicsObjects({
    labels: labels("kafka-agent"),
    name: stack.names.topicsJob,
    brokers,
    agent: adminAgent,
    users: access.users && { ...access.users, closed: requiredClosedEndpoint(stack) },
    topics: [...stack.topics.items, ...componentTopics],
    brokerConfig: clusterWideBrokerConfig(stack),
    metadataVersion: stack.coordination.mode === "kraft" ? kafka.metadataVersion : null,
    copies: overrides.replicationChange
      ? {
          internal: effectiveReplication(kafka).factor,
          remoteLogMetadata: configuredMetadataTopicFactor(kafka.config),
          rebalance: rebalanceOptions(stack),
          checks: !overrides.preflight,
          leaseAccount: ROLLOUT_ACCOUNT,
        }
      : undefined,
    endsCompaction: overrides.compactionEnd,
    approvals: selectApprovals({ stack, rollout }),
    drift: stack.topics.drift,
  });
}
