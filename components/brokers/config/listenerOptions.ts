/** Builds the properties for the TLS options and the connection limits of single listeners. */
import { type KafkaListener, nodeListeners } from "../../../kafka/listeners.ts";
import type { KafkaProperty, PropertyGroup } from "../../../kafka/properties.ts";
import { listListenersWithCertificate } from "../../../kafka/security/listenerCertificates.ts";
import {
  clusterTlsOffer,
  connectionLimitProperties,
  forListener,
  type ListenerOptions,
  listenerTlsOffer,
  type TlsOffer,
  tlsOfferProperties,
} from "../../../kafka/security/listenerOptions.ts";
import { buildListenerSets, type SecuritySettingsView } from "../../../kafka/security/modes.ts";

/** Returns the options that the stack file gives a listener. The listeners between Kafka nodes have none. */
export function listenerOptionsOf(
  { listeners, externalAccess }: SecuritySettingsView,
  listener: KafkaListener,
): ListenerOptions {
  if (listener.purpose === "ADDITIONAL") return listener.additional;
  if (listener.purpose === "CLIENT") return listeners.client;
  if (listener.purpose === "EXTERNAL") return externalAccess;
  // MirrorMaker's port is as exposed as the external listener, but a limit there would hold up replication.
  const { tlsVersions, cipherSuites } = externalAccess;
  return listener.purpose === "MIRROR" ? { tlsVersions, cipherSuites } : {};
}

export const servesExistingSecret = (input: SecuritySettingsView, { name }: KafkaListener): boolean =>
  listListenersWithCertificate(input).some(({ kafkaName, source }) => kafkaName === name && source === "secret");

/** Returns the versions and suites that a listener accepts, or undefined if it does not use TLS. */
export const tlsOfferOf = (input: SecuritySettingsView, listener: KafkaListener): TlsOffer | undefined =>
  listener.protocol.endsWith("SSL")
    ? listenerTlsOffer(input.security, listenerOptionsOf(input, listener), servesExistingSecret(input, listener))
    : undefined;

/** Returns the TLS properties in which a listener differs from its node. */
export function listenerTlsProperties(input: SecuritySettingsView, listener: KafkaListener): KafkaProperty[] {
  const offer = tlsOfferOf(input, listener);
  if (offer === undefined) return [];
  const inherited = new Map(tlsOfferProperties(clusterTlsOffer(input.security)));
  return tlsOfferProperties(offer)
    .filter(([key, value]) => inherited.get(key) !== value)
    .map(forListener(listener.name));
}

export const connectionLimitGroup = (input: SecuritySettingsView): PropertyGroup => ({
  why: "Connection limits of single listeners. A client over a limit waits.",
  entries: nodeListeners("broker", buildListenerSets(input)).flatMap((listener) =>
    connectionLimitProperties(listenerOptionsOf(input, listener)).map(forListener(listener.name)),
  ),
});
