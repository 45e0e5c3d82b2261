/** Checks that some Kubernetes node can run each new or changed pool, and controllers with their own placement. */
import { formatBytes } from "../../../kafka/values/units.ts";
import type { NodeFacts } from "../facts.ts";
import type { Placement } from "../placements.ts";
import { eligibleNodes, hasRoom, selectedNodes, zonesOfNodes } from "./eligibleNodes.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

type Obstacle = Pick<ClusterProblem, "path" | "found" | "remedy">;

function findObstacle(
  placement: Placement,
  { path, zone }: { readonly path: string; readonly zone?: string | undefined },
  nodes: readonly NodeFacts[],
): Obstacle | undefined {
  const zones = zonesOfNodes(nodes);
  if (zone !== undefined && !zones.includes(zone))
    return {
      path: `${path}.zone`,
      found: `${zone}, but the Kubernetes nodes ${zones.length === 0 ? "have no zone label" : `are in ${zones.join(", ")}`}`,
      remedy: `add a node in that zone, or correct ${path}.zone`,
    };
  if (selectedNodes(nodes, placement).length === 0) {
    const labels = Object.entries(placement.nodeSelector).map((label) => label.join("="));
    return {
      path: `${path}.nodeSelector`,
      found: `no Kubernetes node with ${labels.join(" and ")}`,
      remedy: `add such a node, or correct ${path}.nodeSelector`,
    };
  }
  const eligible = eligibleNodes(nodes, placement);
  if (eligible.length === 0)
    return {
      path: `${path}.tolerations`,
      found: "only nodes with taints that the pods do not tolerate",
      remedy: `add a node without them, or add the taints to ${path}.tolerations`,
    };
  // The rule `zones-without-room` reports a pool that must spread over zones.
  if (placement.zones > 1 || eligible.some((node) => hasRoom(node, placement))) return undefined;
  const { cpu, memory } = placement.requests;
  return {
    path: `${path}.resources`,
    found: `no schedulable node with room for ${Number(cpu.toFixed(2))} cores and ${formatBytes(memory)}`,
    remedy: `add a node or make room, or lower ${path}.resources.requests`,
  };
}

export function poolNodeProblems({ needs, facts: { nodes = [] } }: ClusterRuleInput): ClusterProblem[] {
  // Without any node, as on GKE Autopilot, there is nothing to compare the pools with.
  if (nodes.length === 0) return [];
  return needs.placements.flatMap((placement): ClusterProblem[] => {
    const { name, pool, hasOwnNodes } = placement;
    const section = hasOwnNodes ? { path: "controllers" } : pool?.name === undefined ? undefined : pool;
    const obstacle = section && findObstacle(placement, section, nodes);
    if (obstacle === undefined) return [];
    return [
      {
        ...obstacle,
        rule: hasOwnNodes ? "controllers-without-nodes" : "pool-without-nodes",
        severity: "warning",
        expected: `a node for the pods of ${name}, or else they stay Pending`,
        remedy: `unless an autoscaler adds nodes, ${obstacle.remedy}`,
      },
    ];
  });
}
