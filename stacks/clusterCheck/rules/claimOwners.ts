/**
 * Refuses claims that another installation has left under the names that new pods would mount. A StatefulSet uses an
 * existing claim whoever created it. The nodes' start scripts check the volumes' contents too, because labels can be
 * missing or unreadable.
 */
import type { Labels } from "../../../components/shared/labels.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { ClaimTemplate } from "../needs.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

/** The values of `app.kubernetes.io/component` in the StatefulSets of Bitnami's charts for Kafka and ZooKeeper. */
const BITNAMI_COMPONENTS: readonly string[] = ["controller-eligible", "broker", "kafka", "zookeeper"];

export function claimOwnerProblems({ settings, before, needs, facts }: ClusterRuleInput): ClusterProblem[] {
  const labelsByClaim = new Map(facts.storage?.claims?.map(({ name, labels }) => [name, labels]));
  const foreignClaims = needs.claimTemplates.flatMap(({ template, names, path }) =>
    names.flatMap((name) => {
      const owner = describeOtherOwner(labelsByClaim.get(name) ?? {}, template);
      return owner === undefined ? [] : [{ name, owner, path }];
    }),
  );
  return [...Map.groupBy(foreignClaims, ({ owner }) => owner)].map(([owner, claims]): ClusterProblem => {
    const names = claims.map(({ name }) => name);
    const storagePath = claims[0]?.path ?? "";
    const deletion = `if that installation is gone and you no longer need its data, run \`kubectl -n ${settings.namespace.name} delete pvc ${names.join(" ")}\``;
    const alternatives =
      before === undefined
        ? ["choose another namespace.name, and copy the records as docs/migrate.md describes"]
        : storagePath.startsWith("kafka.")
          ? ["add the new brokers to kafka.pools, under a name that no claim uses"]
          : [];
    return {
      rule: "volumes-of-others",
      severity: "error",
      isFinal: true,
      path: before === undefined ? "namespace.name" : storagePath,
      found: `${summarizeList(names)} of ${owner}, which new pods would mount`,
      expected: "no claims with these names, or claims of this stack",
      remedy: [...alternatives, deletion].join("; "),
    };
  });
}

/**
 * Returns the installation that a claim's labels refer to, unless the claim may be the stack's own. A claim gets the
 * labels of its StatefulSet's selector, so Bitnami's claims have no `app.kubernetes.io/managed-by`. The release alone
 * proves nothing, because Helm, Argo CD or Kustomize may have added that label to rendered manifests or restored claims.
 */
function describeOtherOwner(labels: Labels, template: ClaimTemplate["template"]): string | undefined {
  const strimziCluster = labels["strimzi.io/cluster"];
  if (strimziCluster !== undefined) return `Strimzi's cluster ${strimziCluster}`;
  if (labels["app"] === template.metadata?.labels?.["app"]) return undefined;
  const release = labels["app.kubernetes.io/instance"];
  const isOfChart = BITNAMI_COMPONENTS.includes(labels["app.kubernetes.io/component"] ?? "");
  return release !== undefined && isOfChart ? `Helm release ${release}` : undefined;
}
