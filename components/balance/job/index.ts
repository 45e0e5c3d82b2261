/** The agent commands that balance the brokers and keep their disks from filling up. */
import { setTimeout as sleep } from "node:timers/promises";
import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import type { BalanceInput, DiskGuardInput } from "./input.ts";

export const balanceCommand = defineJsonCommand<BalanceInput>({
  name: "balance",
  description: "Even out disk usage and traffic of brokers, copying as few bytes as possible",
  async run(input, { env, deadline, connected, stopped, out }) {
    const signal = stopped();
    const { rebalanceCluster } = await import("./balance.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const { NO_LEASE, openLease, readLeaseHolder } = await import("../../shared/runtime/lease.ts");
    const lease = readLeaseHolder(env) ? openLease(createInClusterApiClient(env), env) : NO_LEASE;
    const giveWay = () => Promise.resolve(signal.aborted ? "the pod was stopped" : undefined);
    try {
      return await connected((cluster) => rebalanceCluster(cluster, input, { deadline, giveWay, lease }, out));
    } finally {
      await lease.release();
    }
  },
});

export const diskGuardCommand = defineJsonCommand<DiskGuardInput>({
  name: "guard",
  description:
    "Expand broker volumes as they fill up, and throttle producers before a volume is full; runs until stopped",
  async run(input, { env, connected, stopped, out }) {
    const signal = stopped();
    const { DiskGuard } = await import("./guard/guard.ts");
    const { withShortRequestTimeout } = await import("./guard/connect.ts");
    const { startReadinessServer } = await import("../../shared/runtime/readinessServer.ts");
    const { createVolumeClaimClient } = await import("../../rollout/job/volumes/kubernetes.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const log = (line: string): void => {
      out.line(`${new Date().toISOString()} ${line}`);
    };
    const guard = new DiskGuard(
      input,
      (input.pools ?? input.expand ?? input.declared)
        ? createVolumeClaimClient(createInClusterApiClient(env))
        : undefined,
      log,
    );
    const server =
      input.port === undefined ? undefined : await startReadinessServer(input.port, () => guard.isWatching());
    await guard.run(withShortRequestTimeout(connected), signal);
    server?.close();
    return AGENT_EXIT_CODES.ok;
  },
});

export const removeDiskGuardCommand = defineJsonCommand<{ readonly after: number }>({
  name: "unguard",
  description: "Remove the quotas of a disabled disk guard, after waiting the given milliseconds for its pod to exit",
  async run({ after }, { connected, retry, out }) {
    const { removeGuardQuotas } = await import("../../../kafka/admin/quotaRequests.ts");
    const { retryUntilDeadline } = await import("../../../kafka/client/retry.ts");
    await sleep(after);
    const removed = await connected((cluster) =>
      retryUntilDeadline("quotas", retry(), () => removeGuardQuotas(cluster)),
    );
    out.line(`quotas of the disk guard removed: ${removed}`);
    return AGENT_EXIT_CODES.ok;
  },
});
