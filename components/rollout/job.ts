/** The roles that run before and after a change of the nodes. */
import type { VoterEndpoint } from "../../kafka/client/apis.ts";
import { orderedRole } from "../shared/runtime/role.ts";
import type { PlannedNodes } from "./preflight/nodeChecks.ts";
import type { PlannedSet } from "./preflight/nodePods.ts";
import type { PreflightOptions } from "./preflight/preflight.ts";
import type { Timing, Wanted as WantedSet } from "./renewals/nodes.ts";
import type { SettleOptions } from "./settle/settle.ts";
import type { Wanted as WantedClaim } from "./volumes/claims.ts";

export interface PreflightOrder extends Omit<PreflightOptions, "brokers" | "clusterId" | "deadline" | "nodeChecks"> {
  /** The StatefulSets and images of the deployment. Without them, the preflight does not ask the API server. */
  readonly nodes?: PlannedNodes;
}

export const preflightRole = orderedRole<PreflightOrder>({
  name: "preflight",
  description: "Before brokers change: check that a rolling restart is safe, and drain brokers that are to be removed",
  async run({ nodes, ...order }, { brokers, clusterId = null, deadline, connected, env, out }) {
    const { preflight } = await import("./preflight/preflight.ts");
    const { nodeChecks } = await import("./preflight/nodeChecks.ts");
    const { ownApi } = await import("../shared/runtime/apiServer.ts");
    const checks = nodes && order.checks ? nodeChecks(ownApi(env), nodes, out) : undefined;
    const options = { ...order, brokers, clusterId, deadline, nodeChecks: checks };
    return connected((cluster) => preflight(cluster, options, out));
  },
});

export const repairRole = orderedRole<{ readonly sets: readonly PlannedSet[] }>({
  name: "repair",
  description: "While nodes change: replace pods that are down with a previous template, with the pod's own token",
  async run({ sets }, { env, deadline, out }) {
    const { repair } = await import("./preflight/repair.ts");
    const { ownApi } = await import("../shared/runtime/apiServer.ts");
    return repair(ownApi(env), { sets, deadline }, out);
  },
});

export interface SettleOrder extends Omit<SettleOptions, "voters" | "deadline"> {
  /** The voters that a dynamic quorum is to have, each with its node id. */
  readonly voters?: readonly (readonly [number, readonly VoterEndpoint[]])[] | undefined;
}

export const settleRole = orderedRole<SettleOrder>({
  name: "settle",
  description:
    "After brokers changed: spread partitions onto new ones, elect preferred leaders, unregister removed ones",
  async run({ voters, ...order }, { deadline, connected, out }) {
    const { settle } = await import("./settle/settle.ts");
    return connected((cluster) => settle(cluster, { ...order, voters: voters && new Map(voters), deadline }, out));
  },
});

export const growRole = orderedRole<{ readonly claims: readonly WantedClaim[]; readonly isNew: boolean }>({
  name: "grow",
  description: "Expand PersistentVolumeClaims to their sizes, with the pod's own token; nothing ever shrinks",
  async run({ claims, isNew }, { env, deadline, out }) {
    const { grow } = await import("./volumes/grow.ts");
    const { ownClaims } = await import("./volumes/kubernetes.ts");
    const { ownApi } = await import("../shared/runtime/apiServer.ts");
    return grow(ownClaims(ownApi(env)), claims, deadline, out, isNew);
  },
});

export interface RenewOrder extends Timing {
  /** In the order of their restarts. */
  readonly sets: readonly WantedSet[];
}

export const renewRole = orderedRole<RenewOrder>({
  name: "renew",
  description: "Restart nodes that hold an older certificate, one at a time, with the pod's own token",
  async run({ sets, ...timing }, { env, deadline, out }) {
    const { renew } = await import("./renewals/renew.ts");
    const { ownNodes } = await import("./renewals/kubernetes.ts");
    const { ownApi } = await import("../shared/runtime/apiServer.ts");
    return renew(ownNodes(ownApi(env)), sets, { ...timing, deadline }, out);
  },
});
