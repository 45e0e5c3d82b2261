/** KafkaAgent for programs that use it alone. */
export * from "./objects.ts";

import { component } from "../shared/component.ts";
import { agentObjects, agentRuntime, type KafkaAgentArgs } from "./objects.ts";

export class KafkaAgent extends component("KafkaAgent", (args: KafkaAgentArgs, name: string) => ({
  place: args,
  objects: agentObjects(args, name),
  outputs: () => ({
    /** What a pod needs to run the agent; plain, so that it can be part of a Job's name. */
    runtime: agentRuntime(args),
  }),
  state: ({ runtime }) => ({ configMap: runtime.configMap }),
})) {}
