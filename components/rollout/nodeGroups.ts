/** Describes the nodes of a stack for the restart loop. */

import { inRestartOrder } from "../../kafka/brokers/pools.ts";
import { restartBatchSize } from "../../kafka/brokers/restartBatches.ts";
import { sum } from "../../kafka/values/lists.ts";
import { buildAllNodeSetArgs, kafkaNodeSets } from "../allNodeSets.ts";
import type { Settings } from "../settings.ts";
import { IMAGE_DOWNLOAD_MS, type NodeSetTimings, nodeSetTimeouts } from "../shared/availability.ts";
import { zookeeperSetArgs } from "../zookeeper/ensembleSet.ts";
import { ZOOKEEPER_PORTS, zookeeperMembers } from "../zookeeper/zookeeper.ts";
import type { NodeGroup } from "./job/restart/target.ts";
import { NODE_ROLES, type NodeRole } from "./names.ts";

type RoleSet = NodeSetTimings & { readonly name: string; readonly nodeIdBase?: number };

function listRoleSets(stack: Settings, role: NodeRole): RoleSet[] {
  if (role === "zookeeper") {
    const { ensemble } = buildAllNodeSetArgs(stack);
    return ensemble ? [zookeeperSetArgs(ensemble)] : [];
  }
  const sets = kafkaNodeSets(stack).filter(({ kind }) => (kind === "broker") === (role === "brokers"));
  const pools = sets.map((set) => ({ name: set.pool, set }));
  return inRestartOrder(pools, stack.kafka.restartFirst).map(({ set }) => set);
}

/** Returns the roles that the stack has, in the order in which they restart. Empty StatefulSets are included. */
export const listNodeGroups = (stack: Settings): NodeGroup[] =>
  NODE_ROLES.flatMap((role) => {
    const sets = listRoleSets(stack, role);
    const [first] = sets;
    if (first === undefined) return [];
    const batchSize = role === "brokers" ? restartBatchSize(stack) : 1;
    return {
      role,
      sets: sets.map(({ name, replicas, nodeIdBase }) => ({ name, replicas, firstId: nodeIdBase })),
      members:
        role === "zookeeper"
          ? zookeeperMembers(stack).map(({ host }) => `${host}:${ZOOKEEPER_PORTS.client}`)
          : undefined,
      startTimeout: first.terminationGrace + IMAGE_DOWNLOAD_MS + first.startupBudget,
      ...(batchSize > 1 && { batchSize }),
    };
  });

/**
 * Returns how long the pods of a role may take to become Ready, in milliseconds.
 * @param action `create` if they all start for the first time, and `update` if they restart one at a time
 */
export function nodeGroupTimeout(stack: Settings, role: NodeRole, action: "create" | "update"): number {
  const timeouts = listRoleSets(stack, role).map((set) => nodeSetTimeouts(set)[action]);
  if (action === "create") return Math.max(0, ...timeouts);
  // Brokers also wait for running reassignments, and for replicas that are catching up.
  return sum(timeouts) + (role === "brokers" ? stack.kafka.rebalance.timeout : 0);
}
