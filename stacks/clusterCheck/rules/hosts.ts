/** Checks that each pod with required anti-affinity can get its own Kubernetes node. */
import { sum } from "../../../kafka/values/lists.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import type { NodeFacts } from "../facts.ts";
import type { Placement } from "../placements.ts";
import { eligibleNodes, selectedNodes } from "./eligibleNodes.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

/** StatefulSets that have more pods than there are nodes for them. */
interface Shortage {
  readonly sets: readonly Placement[];
  readonly needed: number;
  readonly found: number;
}

/**
 * Gives each pod of the sets its own node, and moves the pods that already have one if that frees a node. If a pod is
 * left over, the sets that the search has visited are those that lack a node. Counting nodes for each set alone would
 * miss sets whose selectors overlap.
 */
function findShortage(sets: readonly Placement[], nodes: readonly NodeFacts[]): Shortage | undefined {
  const eligible = new Map(sets.map((set) => [set, eligibleNodes(nodes, set)]));
  const owners = new Map<NodeFacts, Placement>();
  const assignNode = (set: Placement, visited: Set<Placement>): boolean => {
    visited.add(set);
    const candidates = eligible.get(set) ?? [];
    const node =
      candidates.find((candidate) => !owners.has(candidate)) ??
      candidates.find((candidate) => {
        const owner = owners.get(candidate);
        return owner !== undefined && !visited.has(owner) && assignNode(owner, visited);
      });
    if (node !== undefined) owners.set(node, set);
    return node !== undefined;
  };
  for (const set of sets.flatMap((each) => Array.from({ length: each.hosts }, () => each))) {
    const visited = new Set<Placement>();
    if (assignNode(set, visited)) continue;
    const contested = new Set([...visited].flatMap((each) => eligible.get(each) ?? []));
    // Include the sets whose turn has not come yet, if they depend on the same nodes.
    const short = sets.filter((each) => eligible.get(each)?.every((node) => contested.has(node)));
    return { sets: short, needed: sum(short.map(({ hosts }) => hosts)), found: contested.size };
  }
  return undefined;
}

export function hostProblems({ needs, facts: { nodes = [] } }: ClusterRuleInput): ClusterProblem[] {
  const sets = [...needs.otherPools, ...needs.placements].filter((set) => {
    // A cluster or a node pool without any node, as on GKE Autopilot, gets its nodes when the pods need them. Other
    // rules report a pool, or controllers with their own placement, that can use no node.
    const usable =
      set.pool?.name === undefined && !set.hasOwnNodes ? selectedNodes(nodes, set) : eligibleNodes(nodes, set);
    return set.hosts > 0 && usable.length > 0;
  });
  const rivals = [sets.filter(({ pool }) => pool), ...sets.filter(({ pool }) => !pool).map((set) => [set])];
  const [worst] = rivals
    .flatMap((group) => findShortage(group, nodes) ?? [])
    .filter(({ needed }) => needed > 1)
    .toSorted((a, b) => b.needed - a.needed);
  if (worst === undefined) return [];
  const tainted = worst.sets.find((set) => eligibleNodes(nodes, set).length < selectedNodes(nodes, set).length);
  const ofPool = tainted?.pool?.name === undefined ? "scheduling" : tainted.pool.path;
  const section = tainted?.hasOwnNodes ? "controllers" : ofPool;
  const tolerate = tainted ? `, add the other nodes' taints to ${section}.tolerations` : "";
  return [
    {
      rule: "hosts-too-few",
      severity: "warning",
      path: "scheduling.antiAffinity",
      found: `required, and ${pluralize(worst.found, "Kubernetes node")} that the pods may use`,
      expected: `${worst.needed} nodes, one for each pod of ${worst.sets.map(({ name }) => name).join(" and ")}`,
      remedy: `unless an autoscaler adds nodes, add them${tolerate}, or set scheduling.antiAffinity=preferred`,
    },
  ];
}
