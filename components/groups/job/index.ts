/** The agent command behind `group list|reset`. */

import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import type { ConsumerGroupsInput } from "./input.ts";

export const consumerGroupsCommand = defineJsonCommand<ConsumerGroupsInput>({
  name: "groups",
  description: "List consumer groups with their lag, or reset the offsets of a group",
  async run(input, { connected, retry, out }) {
    const { runConsumerGroupAction } = await import("./groups.ts");
    const { retryUntilDeadline } = await import("../../../kafka/client/retry.ts");
    const report = await connected((cluster) =>
      retryUntilDeadline("consumer groups", retry(), () => runConsumerGroupAction(cluster, input)),
    );
    out.document(report);
    return report.outcome === "refused" ? AGENT_EXIT_CODES.refused : AGENT_EXIT_CODES.ok;
  },
});
