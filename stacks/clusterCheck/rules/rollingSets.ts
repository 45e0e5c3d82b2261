/** Refuses an update in which Kubernetes would restart a pod by itself (see read/rollingSets.ts). */
import { NODE_UPDATE_STRATEGY } from "../../../components/shared/statefulSets.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

const PATCH = JSON.stringify({ spec: { updateStrategy: { ...NODE_UPDATE_STRATEGY, rollingUpdate: null } } });

export function rollingSetProblems({ facts: { rewrittenSets = [] }, settings }: ClusterRuleInput): ClusterProblem[] {
  if (rewrittenSets.length === 0) return [];
  const { context } = settings.kubernetes;
  const target = `${context ? `--context ${context} ` : ""}-n ${settings.namespace.name}`;
  return [
    {
      rule: "admission-restarts-pods",
      severity: "error",
      path: "namespace.name",
      found: `an admission policy that changes the pod template of ${rewrittenSets.map((name) => `StatefulSet ${name}`).join(" and ")}, whose pods Kubernetes would then restart`,
      expected: "the update strategy OnDelete, which this deployment would set too late",
      remedy: `run \`kubectl ${target} patch statefulset ${rewrittenSets.join(" ")} --type merge -p '${PATCH}'\`, which restarts no pod`,
      isFinal: true,
    },
  ];
}
