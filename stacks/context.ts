/**
 * Builds the context from which all of a stack's objects are derived: the settings, the inputs of the deployment, and
 * values that several components share.
 */
import { agentRuntime, type KafkaAgentArgs } from "../components/agent/objects.ts";
import { clusterWideBrokerConfig, effectiveReplication } from "../components/brokers/config/serverProperties.ts";
import { configuredMetadataTopicFactor } from "../components/brokers/config/tieredStorage.ts";
import { brokerAddresses } from "../components/brokers/nodeSets.ts";
import { enabledComponentTopics } from "../components/optionalComponents.ts";
import type { Settings } from "../components/settings.ts";
import type { AgentRuntime } from "../components/shared/jobs/agentPod.ts";
import type { RebalanceSettings } from "../components/shared/jobs/rebalance.ts";
import type { Labels } from "../components/shared/labels.ts";
import type { ComponentContext } from "../components/shared/part.ts";
import { containerResources, type ResourceSettings } from "../components/shared/pod.ts";
import { type TopicsObjectsResult, topicsObjects } from "../components/topics/objects.ts";
import { reservedDiskPercent } from "../kafka/diskHeadroom.ts";
import { type PlatformAccess, platformAccess } from "./access.ts";
import { stackLabels } from "./nodes.ts";
import type { InClusterProgramBundles } from "./outputs.ts";
import { PREFLIGHT_RULE } from "./settings/rules/inCluster.ts";
import type { RolloutRecord } from "./state/read.ts";
import { COMPACTION_ENDED_RULE_ID, REPLICATION_CHANGED_RULE_ID } from "./state/rules/topics.ts";

export interface PlatformContext {
  readonly settings: Settings;
  readonly programs: InClusterProgramBundles;
  /** The record of the rollout that this deployment performs. */
  readonly steps: RolloutRecord;
  readonly labels: (app: string) => Labels;
  /** The `host:port` of every broker, separated by commas. */
  readonly brokers: string;
  readonly access: PlatformAccess;
  readonly agentArgs: Omit<KafkaAgentArgs, "namespace">;
  readonly agent: AgentRuntime;
  readonly topics: TopicsObjectsResult;
  /**
   * Whether the preflight Job stops the deployment when it finds a problem. If false, the Job still checks the cluster
   * but does not fail.
   */
  readonly checks: boolean;
  /** Whether this deployment may reassign replicas to change a replication factor. */
  readonly movesReplicas: boolean;
  /** The context that is passed to the optional components. */
  readonly parts: ComponentContext<Settings>;
}

/**
 * Returns the limits for moving replicas. A move must not fill a volume so far that the disk guard throttles producers.
 */
export const rebalanceOptions = ({ kafka }: Settings): RebalanceSettings => ({
  ...kafka.rebalance,
  keepFree: reservedDiskPercent(kafka.diskGuard?.free ?? null) / 100,
});

export function createPlatformContext(
  settings: Settings,
  programs: InClusterProgramBundles,
  steps: RolloutRecord,
): PlatformContext {
  const { namespace, names, kafka, scheduling } = settings;
  const { imagePullSecrets } = namespace;
  const isAllowed = (rule: string) => settings.allowUnsafe.some((override) => override.rule === rule);
  const labels = (app: string) => stackLabels(settings, app);
  const resources = (resourceSettings: ResourceSettings) =>
    containerResources(resourceSettings, namespace.limitRange?.max);
  const brokers = brokerAddresses(settings);
  const accessConfig = platformAccess(settings, steps.formerBrokers);
  const agentArgs = {
    labels: labels("kafka-agent"),
    imagePullSecrets,
    ...programs.agent,
    image: settings.agent.image,
    resources: resources(settings.agent.resources),
    nodes: scheduling,
    login: accessConfig.login,
  };
  const agent = agentRuntime(agentArgs);
  const checks = !isAllowed(PREFLIGHT_RULE.id);
  const movesReplicas = isAllowed(REPLICATION_CHANGED_RULE_ID);
  const topics = topicsObjects({
    labels: agentArgs.labels,
    name: names.topicsJob,
    brokers,
    agent,
    users: accessConfig.users,
    topics: [...settings.topics.items, ...enabledComponentTopics(settings)],
    brokerConfig: clusterWideBrokerConfig(settings),
    metadataVersion: settings.coordination.mode === "kraft" ? kafka.metadataVersion : null,
    copies: movesReplicas
      ? {
          internal: effectiveReplication(kafka).factor,
          remoteLogMetadata: configuredMetadataTopicFactor(kafka.config),
          rebalance: rebalanceOptions(settings),
          checks,
        }
      : undefined,
    endsCompaction: isAllowed(COMPACTION_ENDED_RULE_ID),
    drift: settings.topics.drift,
  });
  const parts = {
    stack: settings,
    imagePullSecrets,
    labels,
    resources,
    brokers,
    login: accessConfig.partLogin,
    declared: { topics: topics.files, users: accessConfig.users?.sources.files ?? [] },
    agent: { ...agent, login: undefined },
    adminLogin: accessConfig.login,
    fetcher: programs.fetcher.code,
  };
  return {
    settings,
    programs,
    steps,
    labels,
    brokers,
    access: accessConfig,
    agentArgs,
    agent,
    topics,
    checks,
    movesReplicas,
    parts,
  };
}
