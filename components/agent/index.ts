/** The agent component, which provides the program and the ServiceAccount that the platform's Jobs run with. */

import { stackLabels } from "../allNodeSets.ts";
import type { ComponentDefinition } from "../definition.ts";
import { ACCESS_COMPONENT_IDS } from "../dependencies.ts";
import type { Settings } from "../settings.ts";
import type { InClusterProgramBundles } from "../shared/componentContext.ts";
import { containerResources } from "../shared/pod.ts";
import { agentObjects, type KafkaAgentArgs } from "./objects.ts";

export const agent = {
  id: "agent",
  type: "KafkaAgent",
  dependsOn: ["namespace", ...ACCESS_COMPONENT_IDS],
  objects: ({ stack, programs, adminLogin }) => agentObjects(agentArguments(stack, programs, adminLogin)),
} satisfies ComponentDefinition;

/**
 * Returns the arguments for building the agent's objects, except for the namespace.
 * @param login the Secret with the credentials that the agent uses by default
 */
export const agentArguments = (
  stack: Settings,
  programs: InClusterProgramBundles,
  login: string | undefined,
): Omit<KafkaAgentArgs, "namespace"> => ({
  labels: stackLabels(stack, "kafka-agent"),
  imagePullSecrets: stack.namespace.imagePullSecrets,
  ...programs.agent,
  image: stack.agent.image,
  resources: containerResources(stack.agent.resources, stack.namespace.limitRange?.max),
  nodes: stack.scheduling,
  login,
  logFormat: stack.logging.format,
});
