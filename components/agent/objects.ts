/**
 * What every run of the in-cluster agent needs: its program, in an immutable ConfigMap named by its digest, and a
 * ServiceAccount without rights. A new agent is a new ConfigMap, so a pod never sees half of an old one.
 */

import type { AgentRuntime } from "../shared/jobs/agentPod.ts";
import { AGENT_ACCOUNT } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { accountObject } from "../shared/partObjects.ts";
import type { ContainerResources, NodeChoice } from "../shared/pod.ts";
import type { PodNamespace } from "../shared/podAccount.ts";

export interface KafkaAgentArgs extends PodNamespace {
  readonly labels: Readonly<Record<string, string>>;
  /** The bundled program: one JavaScript module, under the 1 MiB that a ConfigMap holds. */
  readonly code: string;
  /** Hex digest of `code`. */
  readonly digest: string;
  /** A Node image, e.g. `docker.io/library/node:24.21.0-bookworm-slim`. */
  readonly image: string;
  readonly resources: ContainerResources;
  /** Which nodes it may run on, as far as that concerns pods that hold nothing. */
  readonly nodes: NodeChoice;
  /** Secret with the `client.properties` by which it logs in; default: nobody logs in. */
  readonly login?: string | undefined;
}

export const agentRuntime = ({
  digest,
  image,
  resources,
  nodes,
  login,
}: Omit<KafkaAgentArgs, "namespace">): AgentRuntime => ({
  configMap: `kafka-agent-${digest.slice(0, 8)}`,
  serviceAccount: AGENT_ACCOUNT,
  image,
  resources,
  nodes,
  login,
});

/** @param component its name, with which that of the program before begins */
export const agentObjects = (args: Omit<KafkaAgentArgs, "namespace">, component = "agent"): PlatformObject[] => [
  {
    // A resource of its own for each program: the former one goes with an `up` that comes to its end, as until then the CronJobs of
    // before run it.
    kind: "ConfigMap",
    id: `bundle-${args.digest.slice(0, 8)}`,
    name: agentRuntime(args).configMap,
    labels: args.labels,
    body: { immutable: true, data: { "agent.mjs": args.code } },
    // Its name before each program had one of its own. Another Node may pack the same program to other bytes.
    options: { aliases: [{ name: `${component}-bundle` }], ignoreChanges: ["data"] },
  },
  accountObject(AGENT_ACCOUNT, args.labels, args),
];
