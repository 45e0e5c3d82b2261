/**
 * Makes each listener serve its mounted certificate without a restart. The kubelet updates the files, and the sidecar
 * asks the server to reload them. Existing connections stay open.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { TlsListener } from "./node.ts";
import { assertCoversHost, isFallbackKeystore } from "./pemKeystore.ts";
import { isResponseTimeout, openKafkaConnection } from "./protocol/kafkaConnection.ts";
import type { NodeReadiness } from "./readiness.ts";

const TIMES_MS = {
  /** The interval between checks. The kubelet takes up to two minutes to update a file. */
  period: 10_000,
  /** The interval between checks until the server accepts a reload, and while readiness is waiting for a certificate. */
  starting: 500,
  /** The timeout for a handshake, and for the server to apply a reload that it has accepted. */
  reload: 5_000,
};
/** The interval doubles after each consecutive timeout, up to this many times. */
const MAX_DOUBLINGS = 5;
type Times = typeof TIMES_MS;
type Reload = (listener: TlsListener) => Promise<void>;

export interface ListenerLoadState {
  /** The contents of the key store that the listener was last seen to serve, followed by those of the trust store. */
  readonly loaded?: string | undefined;
  /** Why the listener does not serve the current files. A server that is merely slow has no failure. */
  readonly failure?: string | undefined;
}

export interface CertificateRenewals extends NodeReadiness {
  loadState(listenerName: string): ListenerLoadState;
}

/**
 * Makes the listener reload its files, unless their contents equal `loaded`.
 * @returns the contents of the files that the listener has now loaded
 * @throws Error if the port does not serve the key store's certificate afterwards
 */
export async function ensureCertificateLoaded(
  listener: TlsListener,
  loaded: string | undefined,
  reload: Reload,
  timeout = TIMES_MS.reload,
): Promise<string> {
  const { cert, ca } = listener.tls();
  if (cert + ca === loaded) return loaded;
  // Import this lazily, so that a plaintext node saves the memory.
  const { X509Certificate } = await import("node:crypto");
  const mounted = new X509Certificate(cert);
  // The fallback need not cover the host, and the node must become ready with it.
  if (listener.certifiedHost !== undefined && !isFallbackKeystore(cert))
    assertCoversHost(mounted, listener.certifiedHost);
  // Reload on the first check too, because the files may have changed since startup, and a dynamic config may override
  // the path.
  await reload(listener);
  // On KRaft, the server accepts the request first and loads the files later. A failure appears only in its log.
  const deadline = Date.now() + timeout;
  for (;;) {
    const connection = await openKafkaConnection(listener, timeout);
    const served = connection.serial();
    connection.close();
    if (served === mounted.serialNumber) return cert + ca;
    if (Date.now() > deadline) {
      throw new Error(
        `port ${listener.port} serves serial ${served ?? "none"}, expected ${mounted.serialNumber}; see the log of container kafka`,
      );
    }
    await sleep(timeout / 20);
  }
}

/**
 * Checks each listener periodically and independently. The timer does not keep the process alive.
 * @returns a readiness that fails until every listener with a dedicated key store has served it once. Rolling restarts
 * and partition moves to a new broker wait for this. A later failed renewal leaves the node ready, because the old
 * certificate is still valid.
 */
export function watchCertificateRenewals(
  listeners: readonly TlsListener[],
  reload: Reload,
  log: (line: string) => void,
  times: Times = TIMES_MS,
): CertificateRenewals {
  const loaded = new Map<TlsListener, string>();
  const lastErrors = new Map<TlsListener, string>();
  // A listener at its connection limit answers no handshake. Waiting for it would let clients stop a rolling restart.
  const full = new Set<TlsListener>();
  const awaited = () =>
    listeners.filter(
      (listener) => listener.certifiedHost !== undefined && !loaded.has(listener) && !full.has(listener),
    );
  // A reload keeps a new JVM from applying changes of leadership for a second or more. The first one should therefore be
  // over before a restarted broker gets its partitions back.
  const neverReloaded = new Set(listeners);
  // A reload is expensive, so a server that is too slow for the handshake after it is not asked to reload again.
  const accepted = new Map<TlsListener, string>();
  const failures = new Map<TlsListener, string>();
  const timedOutInRound = new Set<TlsListener>();
  const reloadAndNote: Reload = async (listener) => {
    const { cert, ca } = listener.tls();
    if (accepted.get(listener) === cert + ca) return;
    await reload(listener);
    accepted.set(listener, cert + ca);
    neverReloaded.delete(listener);
  };
  const check = async (listener: TlsListener) => {
    const before = loaded.get(listener);
    try {
      const current = await ensureCertificateLoaded(listener, before, reloadAndNote, times.reload);
      lastErrors.delete(listener);
      failures.delete(listener);
      if (current === before) return;
      loaded.set(listener, current);
      log(`${listener.name} serves the ${before === undefined ? "mounted" : "renewed"} certificate`);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      if (isResponseTimeout(error)) {
        if (listener.isLimited && accepted.has(listener)) full.add(listener);
        else timedOutInRound.add(listener);
      } else {
        accepted.delete(listener);
        failures.set(listener, message);
      }
      const line = `certificate of ${listener.name}: ${message}`;
      if (line !== lastErrors.get(listener)) log(line);
      lastErrors.set(listener, line);
    }
  };
  const keepChecking = async () => {
    let doublings = 0;
    for (;;) {
      timedOutInRound.clear();
      for (const listener of listeners) await check(listener);
      doublings = timedOutInRound.size > 0 ? Math.min(doublings + 1, MAX_DOUBLINGS) : 0;
      const isStarting = neverReloaded.size > 0 || awaited().length > 0;
      await sleep((isStarting ? times.starting : times.period) * 2 ** doublings, undefined, { ref: false });
    }
  };
  if (listeners.length > 0) void keepChecking();
  return {
    loadState(listenerName) {
      const listener = listeners.find(({ name }) => name === listenerName);
      return listener ? { loaded: loaded.get(listener), failure: failures.get(listener) } : {};
    },
    get reasons() {
      return awaited().map(
        (listener) => lastErrors.get(listener) ?? `certificate of ${listener.name}: not checked yet`,
      );
    },
  };
}
