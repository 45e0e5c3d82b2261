/**
 * Configures TLS for Kafka nodes. Each node set has one certificate, in PEM files that a renewal replaces (KIP-651).
 * The properties only refer to these files, because a running broker does not reload keys that are inlined in its
 * properties.
 */

import { PLATFORM_USERS } from "../access/platformUsers.ts";
import { type NamespaceDnsSettings, serviceHostname } from "../listeners.ts";
import { type KafkaNodePaths, listenerKeystoreFile, listenerKeystorePath } from "../paths.ts";
import type { KafkaProperty } from "../properties.ts";
import type { ListenerWithCertificate } from "./listenerCertificates.ts";
import { clusterTlsOffer, type TlsOptions, tlsOfferProperties } from "./listenerOptions.ts";

/** The files in the Secret that cert-manager writes for a node set. */
export const TLS_FILES = {
  /** The private key and the certificate chain, leaf first, as `additionalOutputFormats: CombinedPEM` writes them. */
  keystore: "tls-combined.pem",
  /** The certificate of the CA that signed them. */
  ca: "ca.crt",
  /** The file name in the pod for the external listener's `keystore`, if that listener has its own Secret. */
  outside: listenerKeystoreFile(),
} as const;

/** The Secret key that holds the trusted certificates as a Java key store. */
export const TRUST_STORE_KEY = "truststore.jks";
/** The key in the same Secret that holds the trust store's password. */
export const TRUST_STORE_PASSWORD_KEY = "truststore.password";

/**
 * The common name in every node's certificate. It makes nodes authenticate to each other as
 * {@link PLATFORM_USERS}.broker.
 */
export const NODE_CERTIFICATE_COMMON_NAME = PLATFORM_USERS.broker;

/** Returns the properties that all TLS listeners share. The connecting side verifies host names. */
export function tlsProperties(
  { certificates }: Pick<KafkaNodePaths, "certificates">,
  options: TlsOptions = {},
): KafkaProperty[] {
  return [
    ["ssl.keystore.type", "PEM"],
    ["ssl.keystore.location", `${certificates}/${TLS_FILES.keystore}`],
    ["ssl.truststore.type", "PEM"],
    ["ssl.truststore.location", `${certificates}/${TLS_FILES.ca}`],
    ...tlsOfferProperties(clusterTlsOffer(options)),
    ["ssl.endpoint.identification.algorithm", "https"],
    // The external host names depend on the number of brokers, so a certificate with different names must be reloadable
    // at runtime (KIP-978).
    ["ssl.allow.san.changes", "true"],
  ];
}

/** Returns the properties that give a listener its own certificate. */
export function listenerKeystoreProperties(listener: ListenerWithCertificate): KafkaProperty[] {
  const prefix = `listener.name.${listener.kafkaName.toLowerCase()}`;
  return [
    [`${prefix}.ssl.keystore.type`, "PEM"],
    [`${prefix}.ssl.keystore.location`, listenerKeystorePath(listener)],
    // A public issuer chooses the subject and may change it on renewal. Kafka only reads this key at startup.
    [`${prefix}.ssl.allow.dn.changes`, "true"],
  ];
}

/**
 * Returns the properties for a listener that only nodes use. Peers must present a certificate, and its common name
 * becomes their principal.
 */
export function mutualTlsProperties(listener: string): KafkaProperty[] {
  const prefix = `listener.name.${listener}`;
  return [
    [`${prefix}.ssl.client.auth`, "required"],
    [`${prefix}.ssl.principal.mapping.rules`, `RULE:^CN=(${NODE_CERTIFICATE_COMMON_NAME})(,.*)?$/$1/,DEFAULT`],
  ];
}

export interface CertificateNamesInput {
  readonly namespace: NamespaceDnsSettings;
  readonly pods: readonly string[];
  /** The name of their headless Service. */
  readonly headless: string;
  /** The names of the other Services that route to the pods. */
  readonly services: readonly string[];
  /** The host names that external clients use to reach the pods. */
  readonly external: readonly string[];
}

/**
 * Returns the DNS names for a node set's certificate: every short and long form of the pod and Service names,
 * localhost, and the external hosts.
 */
export function certificateDnsNames({
  namespace,
  pods,
  headless,
  services,
  external,
}: CertificateNamesInput): string[] {
  const dnsNames = (service: string) => [
    service,
    `${service}.${namespace.name}`,
    `${service}.${namespace.name}.svc`,
    serviceHostname(service, namespace),
  ];
  // Clients reject a wildcard that is followed by a single label, so the shortest pod names are listed explicitly.
  const shortest = pods.map((pod) => `${pod}.${headless}`);
  const [, ...longer] = dnsNames(headless).map((dnsName) => `*.${dnsName}`);
  return [...new Set([...shortest, ...longer, ...[headless, ...services].flatMap(dnsNames), "localhost", ...external])];
}
