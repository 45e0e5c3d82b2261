/** Keeps one authenticated connection to each broker pod, and chooses a broker that responds. */
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { KubeConfig, V1Pod } from "@kubernetes/client-node";
import { Connection } from "@platformatic/kafka";
import { pingBroker } from "../../../kafka/client/apis.ts";
import { describeError, isTransientError, TransientError } from "../../../kafka/client/retry.ts";
import { formatDuration } from "../../../kafka/values/units.ts";
import { isPodReadyOrDone } from "../cluster.ts";
import { type AdminLogin, type BrokerEndpoint, brokerEndpoints } from "./endpoints.ts";
import { BrokerUnreachableError, isAccessError, PortForwardError } from "./errors.ts";
import { LOOPBACK, openPortForward, serveOnce } from "./portForward.ts";

export const CLIENT_ID = "kafka-platform-cli";
/** A broker gets this head start before the next broker is tried too. */
const HEAD_START_MS = 400;
/** A failure is remembered for this long, so that a series of requests waits for a hanging broker only once. */
const FAILURE_MEMORY_MS = 5_000;

export interface BrokerConnectionsOptions {
  readonly kubeconfig: KubeConfig;
  readonly namespace: string;
  readonly listPods: () => Promise<readonly V1Pod[]>;
  readonly loginFor: (pod: V1Pod) => Promise<AdminLogin | undefined>;
  readonly connectTimeoutMs: number;
  readonly requestTimeoutMs: number;
  /** Closes all connections. */
  readonly signal: AbortSignal;
}

export class BrokerConnections {
  readonly #options: BrokerConnectionsOptions;
  readonly #byPod = new Map<string, Promise<Connection>>();
  #any: Promise<Connection> | undefined;

  constructor(options: BrokerConnectionsOptions) {
    this.#options = options;
  }

  /** Returns the connection to the broker in a pod. */
  to(pod: string): Promise<Connection> {
    const known = this.#byPod.get(pod);
    if (known) return known;
    const opening = this.#open(pod);
    const forget = (): boolean => this.#byPod.delete(pod);
    this.#byPod.set(pod, opening);
    opening.then(
      (connection) => connection.once("close", forget),
      () => setTimeout(forget, FAILURE_MEMORY_MS).unref(),
    );
    return opening;
  }

  /** Returns the connection to the first broker that responds. It stays the same until it closes. */
  any(): Promise<Connection> {
    if (this.#any) return this.#any;
    const forget = (): void => {
      this.#any = undefined;
    };
    this.#any = this.#openAny();
    this.#any.then((connection) => connection.once("close", forget), forget);
    return this.#any;
  }

  async #openAny(): Promise<Connection> {
    const { listPods, namespace } = this.#options;
    // Ready brokers come first, because a broker that is cut off from the controllers has outdated metadata.
    const pods = (await listPods()).toSorted((a, b) => Number(isPodReadyOrDone(b)) - Number(isPodReadyOrDone(a)));
    if (pods.length === 0) throw new BrokerUnreachableError(`Namespace ${namespace} has no broker pods.`);
    const attempts: Promise<Connection>[] = [];
    for (const { metadata } of pods) {
      attempts.push(this.to(metadata?.name ?? ""));
      const headStart = new Promise<undefined>((resolve) => setTimeout(resolve, HEAD_START_MS, undefined).unref());
      const connection = await Promise.race([Promise.any(attempts), headStart]).catch(() => undefined);
      if (connection) return connection;
    }
    return Promise.any(attempts).catch((failure: unknown) => {
      throw summarizeFailures((failure as AggregateError).errors as Error[]);
    });
  }

  async #open(name: string): Promise<Connection> {
    const { listPods, loginFor, signal } = this.#options;
    signal.throwIfAborted();
    const pod = (await listPods()).find(({ metadata }) => metadata?.name === name);
    if (pod?.status?.phase !== "Running") throw new BrokerUnreachableError(`Pod ${name} is not running.`);
    let firstError: unknown;
    for (const endpoint of brokerEndpoints(pod, await loginFor(pod))) {
      try {
        return await this.#connect(name, endpoint);
      } catch (error) {
        firstError ??= error;
      }
    }
    throw firstError instanceof Error ? firstError : new Error(`Pod ${name} has no port for clients.`);
  }

  async #connect(pod: string, { port, security: { sasl, tls }, hostname }: BrokerEndpoint): Promise<Connection> {
    const { kubeconfig, namespace, connectTimeoutMs, requestTimeoutMs, signal } = this.#options;
    signal.throwIfAborted();
    const connection = new Connection(CLIENT_ID, {
      // The timer below expires first, and also covers the port-forward and the login.
      connectTimeout: 2 * connectTimeoutMs,
      requestTimeout: requestTimeoutMs,
      ...(sasl ? { sasl } : {}),
      ...(tls ? { tls: { ...tls, minVersion: "TLSv1.2" }, tlsServerName: hostname } : {}),
    });
    // Requests report their own errors. Without a listener, the event would crash the process.
    connection.on("error", () => undefined);
    const lifetime = new AbortController();
    const close = (): void => {
      signal.removeEventListener("abort", close);
      lifetime.abort();
    };
    signal.addEventListener("abort", close);
    connection.once("close", close);
    let tunnel: Duplex | undefined;
    const logIn = async (): Promise<Connection> => {
      tunnel = await openPortForward(kubeconfig, { namespace, pod, port }, lifetime.signal);
      // The connection has no socket until it connects.
      const ownPort = (): number | undefined => (connection.socket as Socket | undefined)?.localPort;
      const localPort = await serveOnce(tunnel, ({ remotePort }) => remotePort === ownPort());
      await connection.connect(LOOPBACK, localPort);
      // Without a login, only a response shows that a broker is at the other end.
      if (!sasl) await pingBroker.async(connection);
      return connection;
    };
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<never>((_resolve, reject) => {
      const error = new TransientError(`no response within ${formatDuration(connectTimeoutMs)}`);
      timer = setTimeout(reject, connectTimeoutMs, error).unref();
    });
    try {
      return await Promise.race([logIn(), timeout]);
    } catch (error) {
      const explained = explainFailure(pod, error, tunnel);
      close();
      throw explained;
    } finally {
      clearTimeout(timer);
    }
  }
}

/** Chooses one error for the failures of all brokers. It prefers an error that waiting will not resolve. */
function summarizeFailures(errors: readonly Error[]): Error {
  const [first] = errors;
  if (first && errors.every((error) => error instanceof PortForwardError)) return first;
  const permanent = errors.find((error) => !(error instanceof BrokerUnreachableError));
  return permanent ?? new BrokerUnreachableError(`No broker responds. ${first?.message ?? ""}`);
}

function explainFailure(pod: string, error: unknown, tunnel: Duplex | undefined): Error {
  if (isAccessError(error)) return error as Error;
  const reason = describeError(tunnel?.errored ?? error).replace(/\.$/, "");
  if (!tunnel) return new PortForwardError(`Could not forward a port to pod ${pod}: ${reason}.`);
  // The library reports a connection that closes during the login as an authentication error.
  const isRejected = !tunnel.errored && !isTransientError(error) && !reason.includes("Connection closed");
  return isRejected
    ? new Error(`Could not log in to broker ${pod}: ${reason}.`)
    : new BrokerUnreachableError(`Broker ${pod} is unreachable: ${reason}.`);
}
