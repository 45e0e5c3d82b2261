/**
 * Connects the user's machine to a stack's brokers through Kubernetes port-forwards, as the platform's admin. It starts
 * no pod, and keeps the credentials in memory.
 */
import { setMaxListeners } from "node:events";
import type { V1Pod } from "@kubernetes/client-node";
import { Base, type Callback, type Connection, kGetBootstrapConnection, kGetConnection } from "@platformatic/kafka";
import { type KafkaClusterClient, wrapLibraryClient } from "../../../kafka/client/connection.ts";
import { formatDuration } from "../../../kafka/values/units.ts";
import { createKubernetesClient, type KubernetesClient } from "../../../stacks/apiServer/client.ts";
import type { DeployedStack } from "../adminPod.ts";
import { listPodsByApp } from "../cluster.ts";
import { BrokerConnections, CLIENT_ID } from "./brokerConnections.ts";
import { type AdminLogin, hasSaslListener, readAdminLogin } from "./endpoints.ts";
import { BrokerDeadlineError } from "./errors.ts";
import { explainForbidden } from "./permissions.ts";

/** The pods are listed again after this time, so that a broker that has started meanwhile is found. */
const POD_LIST_MAX_AGE_MS = 5_000;

export interface BrokerClientOptions {
  /** The time limit for everything, including the callback. Defaults to 30 seconds. */
  readonly timeoutMs?: number;
  /** The time that one broker gets to accept the connection and the login. Defaults to 5 seconds. */
  readonly connectTimeoutMs?: number;
  /** The time that a broker gets to respond to one request. Defaults to 10 seconds. */
  readonly requestTimeoutMs?: number;
  /** A client that has already logged in, so that a credential plugin does not run again. */
  readonly kubernetes?: KubernetesClient;
  /** Stops the work early. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Calls `work` with a client once one broker has accepted the login, and closes all connections afterwards. The client
 * connects to other brokers when a request needs them. A request to a broker that is down fails with a
 * `BrokerUnreachableError`, and does not affect other requests.
 *
 * @param work also receives a signal that is aborted at the deadline
 * @throws MissingPermissionError unless the account may list pods, forward ports and read the admin's Secret
 * @throws BrokerUnreachableError if no broker responds
 * @throws BrokerDeadlineError after `timeoutMs`
 */
export async function withBrokerClient<T>(
  stack: DeployedStack,
  work: (client: KafkaClusterClient, signal: AbortSignal) => Promise<T>,
  options: BrokerClientOptions = {},
): Promise<T> {
  const { timeoutMs = 30_000, signal: outerSignal } = options;
  outerSignal?.throwIfAborted();
  const lifetime = new AbortController();
  const { signal } = lifetime;
  // Each connection listens to the signal.
  setMaxListeners(0, signal);
  const connections = createConnections(stack, { ...options, timeoutMs }, signal);
  const aborted = new Promise<never>((_resolve, reject) => {
    signal.addEventListener("abort", () => {
      reject(signal.reason as Error);
    });
  });
  const stop = (): void => {
    lifetime.abort(outerSignal?.reason);
  };
  outerSignal?.addEventListener("abort", stop);
  const timer = setTimeout(() => {
    lifetime.abort(new BrokerDeadlineError(`The brokers did not respond within ${formatDuration(timeoutMs)}.`));
  }, timeoutMs);
  try {
    const run = connections.any().then(() => work(wrapLibraryClient(new ForwardedClient(connections)), signal));
    return await Promise.race([run, aborted]);
  } finally {
    clearTimeout(timer);
    outerSignal?.removeEventListener("abort", stop);
    lifetime.abort(new Error("The connections to the brokers are closed."));
  }
}

function createConnections(
  { access, settings }: DeployedStack,
  options: BrokerClientOptions & { timeoutMs: number },
  signal: AbortSignal,
): BrokerConnections {
  const namespace = settings.namespace.name;
  const { timeoutMs, connectTimeoutMs = 5_000, requestTimeoutMs = 10_000 } = options;
  const { core, kubeconfig } =
    options.kubernetes ?? createKubernetesClient(access, { timeoutMs, retryMs: Math.min(timeoutMs, 1_000) });
  let listed: { readonly at: number; readonly pods: Promise<V1Pod[]> } | undefined;
  const listPods = (): Promise<V1Pod[]> => {
    if (!listed || Date.now() - listed.at > POD_LIST_MAX_AGE_MS) {
      const pods = listPodsByApp(core, namespace, "kafka").catch(explainForbidden("list pods", namespace));
      listed = { at: Date.now(), pods };
    }
    return listed.pods;
  };
  let login: Promise<AdminLogin> | undefined;
  const loginFor = async (pod: V1Pod): Promise<AdminLogin | undefined> => {
    if (!hasSaslListener(pod, settings)) return undefined;
    login ??= readAdminLogin(core, settings);
    return login;
  };
  const timeouts = { connectTimeoutMs, requestTimeoutMs };
  return new BrokerConnections({ kubeconfig, namespace, listPods, loginFor, signal, ...timeouts });
}

/** A library client that uses the port-forwards instead of the addresses that the brokers advertise. */
class ForwardedClient extends Base {
  readonly #connections: BrokerConnections;

  constructor(connections: BrokerConnections) {
    super({ clientId: CLIENT_ID, bootstrapBrokers: [], retries: 0 });
    this.#connections = connections;
  }

  override [kGetBootstrapConnection](done: Callback<Connection>): void {
    this.#connections.any().then((connection) => {
      done(null, connection);
    }, done);
  }

  override [kGetConnection]({ host }: { readonly host: string }, done: Callback<Connection>): void {
    // A broker advertises its pod's name in the headless Service.
    const [pod = ""] = host.split(".");
    this.#connections.to(pod).then((connection) => {
      done(null, connection);
    }, done);
  }
}
