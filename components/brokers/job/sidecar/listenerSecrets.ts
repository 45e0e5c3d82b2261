/**
 * Keeps a key store up to date for each listener whose certificate is in an existing Secret. A Secret that fails a
 * check is never written. Kafka reloads all listeners together and stops at the first failure, so one bad file could
 * block the renewal of the nodes' own certificate.
 *
 * Kafka does not start unless every listener has a key store. A listener whose Secret has not been usable since the pod
 * started therefore gets the nodes' certificate as a fallback. This admits no additional client, because logins and the
 * trust store do not depend on the key store.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type ListenerSecretFiles, type ListenerSecretProblem, SIDECAR_CONTRACT } from "../../sidecarContract.ts";
import type { TlsListener } from "./node.ts";
import { buildFallbackKeystore, buildPemKeystore, HostMismatchError, isFallbackKeystore } from "./pemKeystore.ts";
import type { CertificateRenewals } from "./renewal.ts";
import { writeAtomically } from "./writeAtomically.ts";

type Log = (line: string) => void;
type SecretFault = Pick<ListenerSecretProblem, "reason" | "missingHost">;

export interface ListenerSecretNode {
  readonly encrypted?: readonly Pick<TlsListener, "name" | "certifiedHost">[];
  readonly readKeystore?: () => string;
}

/** The interval between checks. The kubelet takes up to two minutes to update a Secret's files. */
const PERIOD_MS = 5_000;
const KEYSTORE_MODE = 0o640;

export class ListenerKeystores {
  readonly #secrets: readonly ListenerSecretFiles[];
  readonly #node: ListenerSecretNode;
  readonly #log: Log;
  /** Why each listener's Secret is unusable, by the name of the listener. */
  readonly #faults = new Map<string, SecretFault>();

  constructor(secrets: readonly ListenerSecretFiles[], node: ListenerSecretNode, log: Log) {
    this.#secrets = secrets;
    this.#node = node;
    this.#log = log;
  }

  /**
   * Checks each Secret now and then periodically. The timer does not keep the process alive.
   * @returns a promise that resolves after the first check
   */
  async watch(period = PERIOD_MS, signal?: AbortSignal): Promise<void> {
    const keepChecking = async () => {
      for (;;) {
        await sleep(period, undefined, { ref: false });
        if (signal?.aborted) return;
        await this.sync();
      }
    };
    await this.sync();
    if (this.#secrets.length > 0) void keepChecking();
  }

  /** Brings every key store up to date. It never throws. */
  async sync(): Promise<void> {
    for (const files of this.#secrets) {
      // The listener is absent if the pod has started with the properties of a later revision, which replaces it soon.
      const host = this.#node.encrypted?.find(({ name }) => name === files.listener)?.certifiedHost;
      if (host === undefined) continue;
      await this.#syncKeystore(files, host).catch((error: unknown) => {
        this.#log(`${files.keystore} was not updated: ${String(error)}`);
      });
    }
  }

  /** Lists the listeners whose Secret either the sidecar or the server has rejected. */
  async problems(renewals: Pick<CertificateRenewals, "loadState">): Promise<ListenerSecretProblem[]> {
    const problems: ListenerSecretProblem[] = [];
    for (const { listener, secret, keystore } of this.#secrets) {
      const written = readIfExists(keystore);
      if (written === undefined) continue;
      const { loaded = written, failure } = renewals.loadState(listener);
      // If the server has loaded this key store, the failure concerns the trust store.
      const isRejected = failure !== undefined && !loaded.startsWith(written);
      const fault =
        this.#faults.get(listener) ??
        (isRejected ? { reason: `Kafka has not loaded the certificate: ${failure}` } : undefined);
      if (fault) problems.push({ listener, secret, ...fault, serves: await classifyKeystore(loaded) });
    }
    return problems;
  }

  async #syncKeystore(files: ListenerSecretFiles, host: string): Promise<void> {
    const { listener, secret, keystore } = files;
    const { cert, key } = SIDECAR_CONTRACT.tlsSecretKeys;
    let text: string;
    try {
      text = await buildPemKeystore({ cert: readKey(files, cert), key: readKey(files, key) }, host);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      this.#handleFault(files, { reason, ...(error instanceof HostMismatchError && { missingHost: host }) });
      return;
    }
    const hadFault = this.#faults.delete(listener);
    if (text === readIfExists(keystore) && !hadFault) return;
    writeAtomically(keystore, text, KEYSTORE_MODE);
    this.#log(`wrote the key store of ${listener} from Secret ${secret}`);
  }

  /** Keeps a key store that came from the Secret, and otherwise writes the fallback. Each fault is logged once. */
  #handleFault({ listener, secret, keystore }: ListenerSecretFiles, fault: SecretFault): void {
    const written = readIfExists(keystore);
    const needsFallback = written === undefined || isFallbackKeystore(written);
    if (fault.reason !== this.#faults.get(listener)?.reason) {
      const outcome = needsFallback ? "presents the brokers' own certificate" : "keeps its previous certificate";
      this.#log(
        `listener ${listener} cannot use Secret ${secret}: ${fault.reason}. The listener ${outcome} until you fix the Secret`,
      );
    }
    this.#faults.set(listener, fault);
    if (!needsFallback) return;
    if (!this.#node.readKeystore) throw new Error("expected the nodes' certificate, because a listener uses TLS");
    // The fallback follows the renewals of the nodes' certificate, so that a replaced key does not stay in use.
    const fallback = buildFallbackKeystore(this.#node.readKeystore());
    if (fallback !== written) writeAtomically(keystore, fallback, KEYSTORE_MODE);
  }
}

async function classifyKeystore(keystore: string): Promise<ListenerSecretProblem["serves"]> {
  if (isFallbackKeystore(keystore)) return "fallback";
  // Import this lazily, so that a plaintext node saves the memory.
  const { X509Certificate } = await import("node:crypto");
  return Date.parse(new X509Certificate(keystore).validTo) < Date.now() ? "expired" : "previous";
}

function readKey({ folder }: ListenerSecretFiles, key: string): string {
  const text = readIfExists(join(folder, key));
  if (text === undefined) throw new Error(`it does not exist in the pod's namespace, or it has no key ${key}`);
  return text;
}

const readIfExists = (file: string): string | undefined => (existsSync(file) ? readFileSync(file, "utf8") : undefined);
