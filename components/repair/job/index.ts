/** The agent command that restores the platform's deleted and edited objects. */
import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";

export const restoreObjectsCommand = defineJsonCommand<Record<string, never>>({
  name: "restore-objects",
  description: "Restore the objects of the last finished deployment",
  async run(_input, { env, retry, out }) {
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const { restoreObjects } = await import("./restore.ts");
    return restoreObjects(createInClusterApiClient(env), retry(), out);
  },
});
