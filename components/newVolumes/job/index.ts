/** The agent command behind `migrate <stack> volumes`. */

import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import type { VolumeReplacementInput } from "./input.ts";

export const replaceVolumesCommand = defineJsonCommand<VolumeReplacementInput>({
  name: "new-volumes",
  description: "Replace the brokers' volumes one broker at a time, each while all other replicas are in sync",
  async run(input, { env, clusterId, deadline, connected, out }) {
    const { runVolumeReplacementJob } = await import("./replace.ts");
    const { createBrokerVolumeClient } = await import("./kubernetes.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const brokers = createBrokerVolumeClient(createInClusterApiClient(env), input);
    const report = await connected((cluster) =>
      runVolumeReplacementJob({ cluster, brokers, clusterId, deadline, say: out.progress }, input),
    );
    out.document(report);
    return report.outcome === "refused" ? AGENT_EXIT_CODES.refused : AGENT_EXIT_CODES.ok;
  },
});
