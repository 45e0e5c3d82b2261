/** KafkaAgent as a standalone Pulumi component. */
export * from "../../components/agent/objects.ts";

import { agentObjects, agentRuntime, type KafkaAgentArgs } from "../../components/agent/objects.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaAgent extends defineComponentClass("KafkaAgent", (args: KafkaAgentArgs, name: string) => ({
  location: args,
  objects: agentObjects(args, name),
  outputs: () => ({
    /**
     * The settings that a pod needs to run the agent. They are plain values, so that they can contribute to a Job's
     * name.
     */
    runtime: agentRuntime(args),
  }),
  state: ({ runtime }) => ({ configMap: runtime.configMap }),
})) {}
