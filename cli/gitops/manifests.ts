/** Produces the namespaces and the RBAC objects that an administrator applies together with the Stack. */
import type { V1PolicyRule } from "@kubernetes/client-node";
import { stringify } from "yaml";
import type { Settings } from "../../components/settings.ts";
import { RBAC_GROUP } from "../../components/shared/api/resources.ts";
import { DEPLOYER_ACCOUNT, deployNamespaceOf } from "../../deploy/gitops/names.ts";
import { gitOpsAnnotations } from "../render/gitOps.ts";
import { CLUSTER_SCOPE, deployerRulesByNamespace } from "./rules.ts";

export interface NamespaceInput {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
}

const RBAC_VERSION = `${RBAC_GROUP}/v1`;

const toYaml = (comment: string, objects: readonly object[]): string =>
  `# ${comment}\n${objects.map((object) => stringify(object, { aliasDuplicateObjects: false, version: "1.1" })).join("---\n")}`;

export const renderNamespaces = (namespaces: readonly NamespaceInput[]): string =>
  toYaml(
    "Argo CD and Flux never delete these namespaces, because that would delete Kafka's volumes or the state's passphrase.",
    namespaces.map(({ name, labels }) => ({
      apiVersion: "v1",
      kind: "Namespace",
      metadata: {
        name,
        ...(Object.keys(labels).length > 0 ? { labels } : {}),
        annotations: gitOpsAnnotations("Namespace", true),
      },
    })),
  );

export function renderRbac(stack: string, settings: Settings): string {
  const account = { name: DEPLOYER_ACCOUNT, namespace: deployNamespaceOf(settings.namespace.name) };
  const binding = (metadata: { name: string; namespace?: string }, kind: string, role: string): object => ({
    apiVersion: RBAC_VERSION,
    kind: `${kind}Binding`,
    metadata,
    roleRef: { apiGroup: RBAC_GROUP, kind, name: role },
    subjects: [{ kind: "ServiceAccount", ...account }],
  });
  // Several platforms can share a cluster and a client namespace.
  const name = `${settings.namespace.name}-deployer`;
  const grant = ([namespace, rules]: readonly [string, readonly V1PolicyRule[]]): object[] => {
    const kind = namespace === CLUSTER_SCOPE ? "ClusterRole" : "Role";
    const metadata = namespace === CLUSTER_SCOPE ? { name } : { name, namespace };
    return [{ apiVersion: RBAC_VERSION, kind, metadata, rules }, binding(metadata, kind, name)];
  };
  return toYaml(
    `After you add a namespace to the stack, delete this file and run: npx kafka-platform init ${stack} --gitops`,
    [
      { apiVersion: "v1", kind: "ServiceAccount", metadata: account },
      // The operator's agent in the pod asks the API server who is calling it.
      binding({ name: `${name}-auth-delegator` }, "ClusterRole", "system:auth-delegator"),
      ...[...deployerRulesByNamespace(settings)].flatMap(grant),
    ],
  );
}
