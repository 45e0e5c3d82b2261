/**
 * Lets all clients of this process share their connections to an API server. The Kubernetes client would open a TLS
 * connection for each request, although the API server speaks HTTP/2 and needs only one.
 *
 * Only requests that change nothing are sent on a shared connection. A shared connection may have died since its last
 * use, and nobody could tell whether the server has received a write that failed there.
 */
import { createHash } from "node:crypto";
import { buffer } from "node:stream/consumers";
import type { Cluster, KubeConfig, RequestContext } from "@kubernetes/client-node";

type Dispatcher = NonNullable<ReturnType<RequestContext["getDispatcher"]>>;
type Request = Parameters<Dispatcher["dispatch"]>[0];
type Handler = Parameters<Dispatcher["dispatch"]>[1];
type Controller = Parameters<NonNullable<Handler["onRequestStart"]>>[0];
/** The certificates, the key and the server's name, each as text or bytes, and whether the server is verified. */
type TlsOptions = Readonly<Record<string, string | Buffer | boolean | undefined>>;

/** The way to one API server with one TLS identity. */
interface Route {
  readonly key: string;
  /** Returns a dispatcher that has no connections yet. It closes each connection after four idle seconds. */
  readonly open: () => Dispatcher;
}

interface Pool {
  readonly dispatcher: Dispatcher;
  responses: number;
}

const pools = new Map<string, Pool>();
/** A service that runs for months sees many clusters and certificates. */
const MAX_POOLS = 100;

/** A connection that stays silent for three seconds may have been dropped by a load balancer. */
const [SILENCE_TICK_MS, SILENCE_TICKS] = [250, 12];

/** Replaces a private method of the library. A test counts the connections, in case a release renames the method. */
export function shareConnections(kubeconfig: KubeConfig): void {
  const library = kubeconfig as unknown as {
    createDispatcher: (cluster: Cluster | null, tls: TlsOptions) => Pick<Dispatcher, "dispatch">;
  };
  const create = library.createDispatcher.bind(kubeconfig);
  library.createDispatcher = (cluster, tls) => {
    // The library reads the certificate files for each request, so a rotated certificate leads to another route.
    const identity = Object.entries(tls).map(([name, value]) => [
      name,
      Buffer.isBuffer(value) ? value.toString("base64") : value,
    ]);
    const route: Route = {
      key: createHash("sha256")
        .update(JSON.stringify([cluster?.server, cluster?.proxyUrl, identity]))
        .digest("hex"),
      open: () => create(cluster, tls) as Dispatcher,
    };
    // The library refuses some clusters here, and `fetch` would hide the reason.
    kubeconfig.createDispatcherOptions(cluster, tls);
    return { dispatch: (request, handler) => dispatch(route, request, handler) };
  };
}

function dispatch(route: Route, request: Request, handler: Handler): boolean {
  if (!canShareConnection(request)) return route.open().dispatch(request, handler);
  // `fetch` passes a body that can be read only once.
  const pendingBody = request.body ? buffer(request.body as AsyncIterable<Uint8Array>) : Promise.resolve(null);
  pendingBody
    .then((body) => {
      sendOnSharedConnection(route, { ...request, body }, handler);
    })
    .catch((error: unknown) => handler.onResponseError?.(undefined as never, error as Error));
  return true;
}

function canShareConnection({ method, path }: Request): boolean {
  const { pathname, searchParams } = new URL(path, "https://localhost");
  // A watch or a followed log can last for hours, and would stall the connection if nobody reads it.
  if (method === "GET") return !["watch", "follow"].some((name) => searchParams.get(name) === "true");
  return searchParams.get("dryRun") === "All" || pathname.includes("/apis/authorization.k8s.io/");
}

function getPool({ key, open }: Route): Pool {
  const pool = pools.get(key) ?? { dispatcher: open(), responses: 0 };
  pools.set(key, pool);
  const [oldest] = pools.keys();
  if (pools.size > MAX_POOLS && oldest !== undefined) pools.delete(oldest);
  return pool;
}

/** Makes later requests use new connections. The requests that are under way can still finish. */
function retirePool({ key }: Route, pool: Pool): void {
  if (pools.get(key) === pool) pools.delete(key);
}

/**
 * Sends a request, and sends it once more on a new connection if a connection that was used before fails or stays
 * silent. The first response wins, so a server that is only slow does not lose the time that it has already spent.
 */
function sendOnSharedConnection(route: Route, request: Request, handler: Handler): void {
  const firstPool = getPool(route);
  const attempts = new Set<{ controller?: Controller }>();
  let mayRepeat = firstPool.responses > 0;
  const stopWatching = mayRepeat ? onSilence(firstPool, repeat) : () => undefined;

  function repeat(): void {
    if (!mayRepeat) return;
    mayRepeat = false;
    retirePool(route, firstPool);
    send(getPool(route));
  }

  function send(pool: Pool): void {
    const attempt: { controller?: Controller } = {};
    attempts.add(attempt);
    pool.dispatcher.dispatch(request, {
      onRequestStart: (controller, context: unknown) => {
        attempt.controller = controller;
        if (attempts.has(attempt)) handler.onRequestStart?.(controller, context);
        else controller.abort(new Error("Another connection has answered."));
      },
      onResponseStart: (controller, status, headers, message) => {
        if (!attempts.has(attempt)) return;
        pool.responses += 1;
        mayRepeat = false;
        stopWatching();
        for (const other of attempts) {
          if (other === attempt) continue;
          attempts.delete(other);
          other.controller?.abort(new Error("Another connection has answered."));
        }
        // A new connection may reach another API server behind the same load balancer.
        if (status === 429 || status >= 500) retirePool(route, pool);
        handler.onResponseStart?.(controller, status, headers, message);
      },
      onResponseData: (controller, chunk) => {
        if (attempts.has(attempt)) handler.onResponseData?.(controller, chunk);
      },
      onResponseEnd: (controller, trailers) => {
        if (attempts.has(attempt)) handler.onResponseEnd?.(controller, trailers);
      },
      onResponseError: (controller, error) => {
        if (!attempts.delete(attempt)) return;
        stopWatching();
        retirePool(route, pool);
        // Only the caller aborts an attempt that still counts, for example after its timeout.
        if (attempt.controller?.aborted !== true) repeat();
        if (attempts.size === 0) handler.onResponseError?.(controller, error);
      },
    });
  }

  send(firstPool);
}

/**
 * Calls `react` if no request of the pool gets a response for a while. It counts ticks instead of reading the clock,
 * because responses cannot arrive while this process is computing.
 * @returns a function that stops watching
 */
function onSilence(pool: Pool, react: () => void): () => void {
  let [responses, ticks] = [pool.responses, 0];
  const timer = setInterval(() => {
    ticks = pool.responses === responses ? ticks + 1 : 0;
    responses = pool.responses;
    if (ticks < SILENCE_TICKS) return;
    clearInterval(timer);
    react();
  }, SILENCE_TICK_MS).unref();
  return () => {
    clearInterval(timer);
  };
}
