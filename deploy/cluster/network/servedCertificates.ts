/**
 * Reads the certificates that brokers present on a listener, with a TLS handshake through a port-forward. This needs
 * neither the Secret that contains the key, nor a network policy that admits the platform to the listener.
 */

import type { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:tls";
import type { KubeConfig, V1Pod } from "@kubernetes/client-node";
import { listExternalListeners } from "../../../components/externalAccess/externalListeners.ts";
import { externalBrokerHost } from "../../../components/externalAccess/listener.ts";
import type { Settings } from "../../../components/settings.ts";
import { additionalListenerPortName, listAdditionalListeners } from "../../../kafka/additionalListeners.ts";
import { listenerPortName, podHostname } from "../../../kafka/listeners.ts";
import { brokerIdOfPod } from "../brokerPods.ts";
import { isPodReadyOrDone } from "../cluster.ts";
import { openPortForward, type PodPort } from "../direct/portForward.ts";

export interface TlsListener {
  /** The key in `listeners.additional`, or undefined for `externalAccess`. */
  readonly name: string | undefined;
  readonly portName: string;
  /** The existing Secret that the certificate comes from, if the platform does not request the certificate itself. */
  readonly secret: string | undefined;
  /** Returns the hosts under which clients reach the broker in this pod. */
  readonly hostsOf: (pod: string) => string[];
}

export type ServedCertificate = { readonly pod: string } & (
  | { readonly certificate: X509Certificate }
  | { readonly error: unknown }
);

/** Returns `externalAccess` if its certificate comes from an existing Secret, followed by the additional listeners. */
export function listTlsListeners(settings: Settings): TlsListener[] {
  const { names, namespace, listeners } = settings;
  const external = listExternalListeners(settings).map(
    (listener): TlsListener => ({
      name: listener.name,
      portName:
        listener.name === undefined
          ? listenerPortName({ purpose: "EXTERNAL", used: true })
          : additionalListenerPortName(listener.name),
      secret: listener.certificate?.secret,
      hostsOf: (pod) => {
        const id = brokerIdOfPod(settings, pod);
        const own = id === undefined ? null : externalBrokerHost(listener, id);
        return [own, listener.bootstrapHost, listener.sharedHost].filter((host) => host !== null);
      },
    }),
  );
  const internal = listAdditionalListeners(listeners)
    .filter(({ type }) => type === "internal")
    .map(
      ({ name, certificate }): TlsListener => ({
        name,
        portName: additionalListenerPortName(name),
        secret: certificate?.secret,
        hostsOf: (pod) => [podHostname(pod, names.headless, namespace)],
      }),
    );
  return [...external, ...internal].filter(({ name, secret }) => name !== undefined || secret !== undefined);
}

/** Asks each ready pod that has the listener's port. The stack file may declare a listener that is not deployed yet. */
export function readServedCertificates(
  kubeconfig: KubeConfig,
  namespace: string,
  pods: readonly V1Pod[],
  { portName }: TlsListener,
  timeoutMs: number,
): Promise<ServedCertificate[]> {
  const reads = pods.filter(isPodReadyOrDone).flatMap(({ metadata, spec }) => {
    const ports = (spec?.containers ?? []).flatMap((container) => container.ports ?? []);
    const port = ports.find(({ name }) => name === portName)?.containerPort;
    if (port === undefined || metadata?.deletionTimestamp) return [];
    const pod = metadata?.name ?? "";
    return readPeerCertificate(kubeconfig, { namespace, pod, port }, timeoutMs).then(
      (certificate): ServedCertificate => ({ pod, certificate }),
      (error: unknown): ServedCertificate => ({ pod, error }),
    );
  });
  return Promise.all(reads);
}

async function readPeerCertificate(
  kubeconfig: KubeConfig,
  target: PodPort,
  timeoutMs: number,
): Promise<X509Certificate> {
  const signal = AbortSignal.timeout(timeoutMs);
  const stream = await openPortForward(kubeconfig, target, signal);
  // Nothing is sent after the handshake, and only the listener's clients know which CA to trust.
  const socket = connect({ socket: stream, rejectUnauthorized: false }).on("error", () => undefined);
  try {
    await once(socket, "secureConnect", { signal });
    const certificate = socket.getPeerX509Certificate();
    if (!certificate) throw new Error("the broker presented no certificate");
    return certificate;
  } catch (error) {
    throw stream.errored ?? (signal.aborted ? new Error(`no TLS handshake within ${timeoutMs / 1000} s`) : error);
  } finally {
    socket.destroy();
    stream.destroy();
  }
}
