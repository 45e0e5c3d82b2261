/**
 * Has each listener serve the certificate that is mounted for it, without a restart: the kubelet updates the files, and the server
 * reads them again on request. Open connections stay open.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { TlsListener } from "./node.ts";
import { connectTo } from "./protocol/kafkaConnection.ts";
import type { Readiness } from "./readiness.ts";

/** Milliseconds. */
const TIMES = {
  /** Between two checks; the kubelet takes up to two minutes to update a file. */
  period: 10_000,
  /** The same while readiness waits for it. */
  starting: 1_000,
  /** For a handshake, and for the server to apply a request that it has accepted. */
  reload: 5_000,
};
type Times = typeof TIMES;
type Reload = (listener: TlsListener) => Promise<void>;

/**
 * Has the listener reload its files, unless they are those that it has `loaded`.
 * @returns the text of the files that it has loaded now
 * @throws Error where the port does not serve the certificate of its key store afterwards
 */
export async function renew(
  listener: TlsListener,
  loaded: string | undefined,
  reload: Reload,
  timeout = TIMES.reload,
): Promise<string> {
  const { cert, ca } = listener.tls();
  if (cert + ca === loaded) return loaded;
  // Imported late: a node in plaintext saves its memory.
  const { X509Certificate } = await import("node:crypto");
  const mounted = new X509Certificate(cert);
  const { certifiedHost: host } = listener;
  if (host !== undefined && mounted.checkHost(host, { subject: "never" }) === undefined) {
    throw new Error(`it is for ${mounted.subjectAltName ?? "no host"}, expected the advertised ${host}`);
  }
  // Also at the first check: the files may have changed since the server started, and a stored path may override its properties.
  await reload(listener);
  // On KRaft the server accepts the request first and loads the files later. If that fails, only its log says so.
  const deadline = Date.now() + timeout;
  for (;;) {
    const connection = await connectTo(listener, timeout);
    const served = connection.serial();
    connection.close();
    if (served === mounted.serialNumber) return cert + ca;
    if (Date.now() > deadline) {
      throw new Error(
        `port ${listener.port} serves serial ${served ?? "none"}, expected ${mounted.serialNumber}: the log of container kafka says why`,
      );
    }
    await sleep(timeout / 20);
  }
}

/**
 * Checks from time to time, for as long as something else keeps the process alive. Each listener succeeds or fails by itself.
 * @returns not ready until each listener with a key store of its own has served it once: a rolling restart, and the partitions
 * for a new broker, wait for that. A renewal that fails later leaves the node ready, as the former certificate is still valid.
 */
export function watchRenewals(
  listeners: readonly TlsListener[],
  reload: Reload,
  log: (line: string) => void,
  times: Times = TIMES,
): Readiness {
  const loaded = new Map<TlsListener, string>();
  const said = new Map<TlsListener, string>();
  const awaited = () => listeners.filter((one) => one.certifiedHost !== undefined && !loaded.has(one));
  const check = async (listener: TlsListener) => {
    const before = loaded.get(listener);
    const now = await renew(listener, before, reload, times.reload).catch((error: unknown) => {
      const line = `certificate of ${listener.name}: ${error instanceof Error ? error.message : String(error)}`;
      if (line !== said.get(listener)) log(line);
      said.set(listener, line);
      return before;
    });
    if (now === undefined || now === before) return;
    loaded.set(listener, now);
    said.delete(listener);
    log(`${listener.name} serves the ${before === undefined ? "mounted" : "renewed"} certificate`);
  };
  const keepChecking = async () => {
    for (;;) {
      for (const listener of listeners) await check(listener);
      await sleep(awaited().length > 0 ? times.starting : times.period, undefined, { ref: false });
    }
  };
  if (listeners.length > 0) void keepChecking();
  return {
    get reasons() {
      return awaited().map((one) => said.get(one) ?? `certificate of ${one.name}: not checked yet`);
    },
  };
}
