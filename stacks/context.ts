/** Creates the context from which all components build their objects. */

import { platformAccess } from "../components/access.ts";
import { applyPodAdditions } from "../components/additions/objects.ts";
import { agentArguments } from "../components/agent/index.ts";
import { agentRuntime } from "../components/agent/objects.ts";
import { stackLabels } from "../components/allNodeSets.ts";
import { brokerAddresses } from "../components/brokers/roles.ts";
import type { PlatformContext, RolloutState } from "../components/context.ts";
import type { ComponentDefinition } from "../components/definition.ts";
import {
  enabledComponentPods,
  enabledComponents,
  enabledComponentTopics,
  enabledComponentUsers,
  unusedComponentUsers,
} from "../components/enabled.ts";
import { describePodSets } from "../components/podTemplates.ts";
import type { Settings } from "../components/settings.ts";
import type { InClusterProgramBundles } from "../components/shared/componentContext.ts";
import { memoize } from "../components/shared/memoize.ts";
import { listWorkloads, type PlatformObject } from "../components/shared/objects.ts";
import { containerResources, type ResourceSettings } from "../components/shared/pod.ts";
import { describeTopics } from "../components/topics/index.ts";
import { PREFLIGHT_RULE } from "./settings/rules/inCluster.ts";
import { settingsDigest } from "./state/appliedSettings.ts";
import { REPLICATION_CHANGED_RULE_ID } from "./state/rules/topicReplication.ts";
import { COMPACTION_ENDED_RULE_ID } from "./state/rules/topicRetention.ts";

export function createPlatformContext(
  stack: Settings,
  programs: InClusterProgramBundles,
  rollout: RolloutState,
): PlatformContext {
  const isOverridden = (rule: string): boolean => stack.allowUnsafe.some((override) => override.rule === rule);
  const componentUsers = { used: enabledComponentUsers(stack), unused: unusedComponentUsers(stack) };
  const access = platformAccess(stack, componentUsers, rollout);
  const adminAgent = agentRuntime(agentArguments(stack, programs, access.login));
  const context = {
    stack,
    programs,
    rollout,
    overrides: {
      preflight: isOverridden(PREFLIGHT_RULE.id),
      replicationChange: isOverridden(REPLICATION_CHANGED_RULE_ID),
      compactionEnd: isOverridden(COMPACTION_ENDED_RULE_ID),
    },
    settingsDigest: () => settingsDigest(stack),
    imagePullSecrets: stack.namespace.imagePullSecrets,
    labels: (app: string) => stackLabels(stack, app),
    resources: (resources: ResourceSettings) => containerResources(resources, stack.namespace.limitRange?.max),
    brokers: brokerAddresses(stack),
    access,
    login: access.componentLogin,
    adminLogin: access.login,
    agent: { ...adminAgent, login: undefined },
    adminAgent,
    fetcher: programs.fetcher.code,
    pods: enabledComponentPods(stack),
    templateDigest: (statefulSet: string) =>
      describePodSets(stack).find(({ name }) => name === statefulSet)?.digest ?? "",
  };
  const topics = describeTopics(context, enabledComponentTopics(stack));
  const platform: PlatformContext = {
    ...context,
    topics,
    declared: { topics: topics.files, users: access.users?.sources.files ?? [] },
    applicationTemplates: () => applicationTemplates(platform),
  };
  return platform;
}

const builtObjects = memoize((context: PlatformContext) =>
  memoize((component: ComponentDefinition): readonly PlatformObject[] => component.objects?.(context) ?? []),
);

/** Builds the objects of a component once for each context, because the preflight needs them before their turn. */
export const componentObjects = (component: ComponentDefinition, context: PlatformContext): readonly PlatformObject[] =>
  builtObjects(context)(component);

function applicationTemplates(context: PlatformContext): unknown[] {
  const objects = enabledComponents(context.stack).flatMap((component) =>
    component.pods ? componentObjects(component, context) : [],
  );
  const workloads = listWorkloads(applyPodAdditions(objects, context.stack), "Deployment", "StatefulSet");
  return workloads.filter(({ replicas }) => replicas > 0).map(({ template }) => template);
}
