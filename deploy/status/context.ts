/** What all readers of `status` share. */

import type { Settings } from "../../components/settings.ts";
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import { describeError } from "../../kafka/client/retry.ts";
import { firstNodeId } from "../../kafka/quorum.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { createKubernetesClient, type KubernetesClient } from "../../stacks/apiServer/client.ts";
import { defaultKubeconfigPath, type KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { podOfBrokerHost, podOfBrokerId } from "../cluster/brokerPods.ts";
import { withBrokerClient } from "../cluster/direct/brokerClient.ts";
import type { UnseenPart } from "./report.ts";

/** Without the API server there is no status at all, and its first request includes the time of a credential plugin. */
const MIN_API_TIMEOUT_MS = 20_000;

export interface StatusTarget {
  readonly stack: string;
  readonly access: KubeconfigSource;
  /** The settings of the stack file, which may not be deployed yet. */
  readonly settings: Settings;
  /** The flags that select the same cluster, such as `--local`. */
  readonly flags?: string | undefined;
  /** The time that a broker or a sidecar gets to respond. */
  readonly timeoutMs: number;
}

export interface StatusContext extends StatusTarget {
  readonly namespace: string;
  readonly kubernetes: KubernetesClient;
  /** Opens a separate set of connections to the brokers. */
  readonly withBrokers: (work: (client: KafkaClusterClient) => Promise<void>) => Promise<void>;
  readonly unseen: UnseenPart[];
  /** Returns a `catch` handler that records a part as not seen, so that the other parts can still be shown. */
  readonly skip: (what: string) => (error: unknown) => undefined;
  /** Returns a kubectl command for the stack's namespace. */
  readonly kubectl: (words: string) => string;
  /** Returns a command of this program, with the stack as the first argument. */
  readonly command: (name: string, words?: string) => string;
  /**
   * Returns the name of the pod of a broker or controller.
   * @param host the host that a broker advertises, which is also right if its pool is missing from the stack file
   */
  readonly podOf: (nodeId: number, host?: string) => string;
}

export function createStatusContext(target: StatusTarget): StatusContext {
  const { stack, access, settings, flags, timeoutMs } = target;
  const namespace = settings.namespace.name;
  const unseen: UnseenPart[] = [];
  const firstController = firstNodeId("controllers");
  const timeouts = { timeoutMs: 3 * timeoutMs, connectTimeoutMs: timeoutMs, requestTimeoutMs: timeoutMs };
  const kubernetes = createKubernetesClient(access, {
    timeoutMs: Math.max(timeoutMs, MIN_API_TIMEOUT_MS),
    retryMs: 1_000,
  });
  return {
    ...target,
    namespace,
    kubernetes,
    withBrokers: (work) => withBrokerClient(target, work, { ...timeouts, kubernetes }),
    unseen,
    skip: (what) => (error) => {
      unseen.push({ what, reason: describeFailure(error) });
    },
    kubectl: (words) => ["kubectl", ...kubectlFlags(access, flags), "-n", namespace, words].join(" "),
    command: (name, words) => commandLine([name, stack, words, flags].filter(Boolean).join(" ")),
    podOf: (id, host = "") =>
      id < firstController
        ? (podOfBrokerHost(settings, host) ?? podOfBrokerId(settings, id))
        : `${settings.names.controllers}-${id - firstController}`,
  };
}

/** Returns an error as a sentence. An error of this project already is one, but the client library's errors are not. */
export function describeFailure(error: unknown): string {
  const isOwn = error instanceof Error && !("code" in error);
  const text = isOwn ? error.message : describeError(error);
  return text.endsWith(".") ? text : `${text}.`;
}

/** Omits a kubeconfig that kubectl finds by itself, and a kubeconfig that is not a single plain path. */
function kubectlFlags({ kubeconfig, context }: KubeconfigSource, flags = ""): string[] {
  // kubectl has the same flags. The access itself may refer to a temporary kubeconfig that stands for them.
  if (/^--(?:kubeconfig|context) /.test(flags)) return [flags];
  const isNeeded = kubeconfig !== defaultKubeconfigPath() && /^[\w./~@-]+$/.test(kubeconfig);
  return [...(isNeeded ? ["--kubeconfig", kubeconfig] : []), ...(context ? ["--context", context] : [])];
}
