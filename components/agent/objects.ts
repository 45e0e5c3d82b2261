/**
 * Builds the objects that every agent Job needs: an immutable ConfigMap with the program, and a ServiceAccount without
 * permissions. The ConfigMap is named after the program's digest, so a pod never sees a mix of two versions.
 */

import { serviceAccountObject } from "../shared/commonObjects.ts";
import type { AgentRuntime } from "../shared/jobs/agentPod.ts";
import { AGENT_SERVICE_ACCOUNT } from "../shared/labels.ts";
import type { LogFormat } from "../shared/logs/format.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { ContainerResources, NodeSelection } from "../shared/pod.ts";
import type { PodNamespaceArgs } from "../shared/podAccount.ts";

export interface KafkaAgentArgs extends PodNamespaceArgs {
  readonly labels: Readonly<Record<string, string>>;
  /** The bundled program as a single JavaScript module. It must fit into the 1 MiB limit of a ConfigMap. */
  readonly code: string;
  /** Hex digest of `code`. */
  readonly digest: string;
  /** A Node image, e.g. `docker.io/library/node:24.21.0-bookworm-slim`. */
  readonly image: string;
  readonly resources: ContainerResources;
  /** The Kubernetes nodes that the agent's stateless pods may run on. */
  readonly nodes: NodeSelection;
  /** The Secret with the agent's `client.properties`. If unset, authentication is disabled. */
  readonly login?: string | undefined;
  /** Defaults to `text`. */
  readonly logFormat?: LogFormat | undefined;
}

export const agentRuntime = ({
  digest,
  image,
  resources,
  nodes,
  login,
  logFormat,
}: Omit<KafkaAgentArgs, "namespace">): AgentRuntime => ({
  configMap: `kafka-agent-${digest.slice(0, 8)}`,
  serviceAccount: AGENT_SERVICE_ACCOUNT,
  image,
  resources,
  nodes,
  login,
  ...(logFormat === "json" && { logFormat }),
});

/** @param component the component's name, which is the prefix of the ConfigMap's old resource name */
export const agentObjects = (args: Omit<KafkaAgentArgs, "namespace">, component = "agent"): PlatformObject[] => [
  {
    // Each version is a separate resource. The previous version is deleted only when a deployment completes, because
    // the old CronJobs run it until then.
    kind: "ConfigMap",
    id: `bundle-${args.digest.slice(0, 8)}`,
    name: agentRuntime(args).configMap,
    labels: args.labels,
    body: { immutable: true, data: { "agent.mjs": args.code } },
    // The alias is the resource's old, unversioned name. Ignore `data`, because another Node.js version may compress
    // the same program differently.
    options: { aliases: [{ name: `${component}-bundle` }], ignoreChanges: ["data"] },
  },
  serviceAccountObject(AGENT_SERVICE_ACCOUNT, args.labels, args),
];
