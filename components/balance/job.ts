/** The roles that keep brokers even and their disks from filling. */
import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { EXIT } from "../shared/runtime/exit.ts";
import { orderedRole } from "../shared/runtime/role.ts";
import type { Job, NodeSet } from "./job/otherJobs.ts";
import type { BalanceOrder, GuardOrder } from "./order.ts";

export const balanceRole = orderedRole<BalanceOrder>({
  name: "balance",
  description: "Even out disk usage and traffic of brokers, copying as few bytes as possible",
  async run(order, { env, deadline, connected, stopped, out }) {
    const signal = stopped();
    const { balance } = await import("./job/balance.ts");
    const { reasonToGiveWay, rollingRestart } = await import("./job/otherJobs.ts");
    const { accepted, acceptedOrNone, ownApi } = await import("../shared/runtime/apiServer.ts");
    const giveWay = async () => {
      if (signal.aborted) return "the pod was stopped";
      if (order.jobs === null) return undefined;
      const { send } = ownApi(env);
      const jobs = accepted(await send<{ items: Job[] }>("GET", { api: "apis/batch/v1", plural: "jobs" }), "Jobs");
      const sets = order.nodeSets.map(async (name) =>
        acceptedOrNone(await send<NodeSet>("GET", { api: "apis/apps/v1", plural: "statefulsets", name }), name),
      );
      const restart = rollingRestart(await Promise.all(sets));
      return reasonToGiveWay(jobs.items, order.jobs, order.replicas, hostname()) ?? restart;
    };
    return connected((cluster) => balance(cluster, order, { deadline, giveWay }, out));
  },
});

export const guardRole = orderedRole<GuardOrder>({
  name: "guard",
  description: "Expand brokers' volumes that fill, and throttle producers before one is full; runs until stopped",
  async run(order, { env, connected, stopped, out }) {
    const signal = stopped();
    const { DiskGuard } = await import("./guard/guard.ts");
    const { impatiently } = await import("./guard/connect.ts");
    const { serveReadiness } = await import("./guard/readiness.ts");
    const { ownClaims } = await import("../rollout/volumes/kubernetes.ts");
    const { ownApi } = await import("../shared/runtime/apiServer.ts");
    const say = (line: string): void => {
      out.line(`${new Date().toISOString()} ${line}`);
    };
    const guard = new DiskGuard(order, order.expand || order.declared ? ownClaims(ownApi(env)) : undefined, say);
    const server = order.port === undefined ? undefined : await serveReadiness(order.port, () => guard.isWatching());
    await guard.run(impatiently(connected), signal);
    server?.close();
    return EXIT.ok;
  },
});

export const unguardRole = orderedRole<{ readonly after: number }>({
  name: "unguard",
  description: "Remove the quotas of a disk guard that is switched off, after so many milliseconds for its pod to end",
  async run({ after }, { connected, retry, out }) {
    const { removeGuardQuotas } = await import("./guard/quotaRequests.ts");
    const { retryUntil } = await import("../../kafka/client/retry.ts");
    await sleep(after);
    const removed = await connected((cluster) => retryUntil("quotas", retry(), () => removeGuardQuotas(cluster)));
    out.line(`quotas of the disk guard removed: ${removed}`);
    return EXIT.ok;
  },
});
