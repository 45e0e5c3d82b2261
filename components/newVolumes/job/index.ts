/** The agent command behind `migrate <stack> volumes`. */

import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import type { VolumeReplacementInput } from "./input.ts";

export const replaceVolumesCommand = defineJsonCommand<VolumeReplacementInput>({
  name: "new-volumes",
  description: "Replace the brokers' volumes one broker at a time, each while all other replicas are in sync",
  async run(input, { env, clusterId, deadline, connected, stopped, out }) {
    const { runVolumeReplacementJob } = await import("./replace.ts");
    const { createBrokerVolumeClient } = await import("./kubernetes.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const { openLease, runWithLease } = await import("../../shared/runtime/lease.ts");
    const { ListenerSecretGuard } = await import("../../rollout/job/restart/listenerSecrets.ts");
    const { findPods } = await import("../../rollout/job/restart/target.ts");
    const api = createInClusterApiClient(env);
    const [brokers, lease] = [createBrokerVolumeClient(api, input), openLease(api, env)];
    const guard = new ListenerSecretGuard({ api, say: out.progress });
    const findRefusals = async (): Promise<ReadonlyMap<string, string>> =>
      guard.findRefusals(await findPods(api, [{ name: input.set, replicas: input.replicas }]));
    const report = await runWithLease(lease, stopped(), () =>
      connected((cluster) =>
        runVolumeReplacementJob(
          { cluster, brokers, clusterId, deadline, lease, findRefusals, say: out.progress },
          input,
        ),
      ),
    );
    out.document(report);
    return report.outcome === "refused" ? AGENT_EXIT_CODES.refused : AGENT_EXIT_CODES.ok;
  },
});
