/** The options that each listener for clients can have: its TLS versions, its cipher suites and its connection limits. */
import type { KafkaProperty } from "../properties.ts";

/** The TLS versions that brokers can accept, newest first. TLS 1.2 is for clients that support nothing newer. */
export const TLS_PROTOCOL_VERSIONS = ["TLSv1.3", "TLSv1.2"] as const;
export type TlsVersion = (typeof TLS_PROTOCOL_VERSIONS)[number];

/**
 * The default suites. All have forward secrecy and authenticated encryption, work with the nodes' elliptic-curve keys,
 * and are supported by every Java version.
 */
export const TLS_CIPHER_SUITES = [
  "TLS_AES_256_GCM_SHA384",
  "TLS_AES_128_GCM_SHA256",
  "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
  "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
];

const ECDSA_PREFIX = "TLS_ECDHE_ECDSA_WITH_";
const RSA_PREFIX = "TLS_ECDHE_RSA_WITH_";
const TLS_12_CIPHERS = [
  "AES_256_GCM_SHA384",
  "AES_128_GCM_SHA256",
  "CHACHA20_POLY1305_SHA256",
  "AES_256_CBC_SHA384",
  "AES_128_CBC_SHA256",
];

/**
 * The suites that a stack can choose. They have forward secrecy, and both Java (17 and later) and Node.js offer them by
 * default, so the platform's own clients can use any of them.
 */
export const SUPPORTED_CIPHER_SUITES: readonly string[] = [
  "TLS_AES_256_GCM_SHA384",
  "TLS_AES_128_GCM_SHA256",
  "TLS_CHACHA20_POLY1305_SHA256",
  ...[ECDSA_PREFIX, RSA_PREFIX].flatMap((prefix) => TLS_12_CIPHERS.map((cipher) => `${prefix}${cipher}`)),
];

export interface TlsOptions {
  readonly tlsVersions?: readonly TlsVersion[] | undefined;
  readonly cipherSuites?: readonly string[] | undefined;
}

/** The limits apply to each broker separately. */
export interface ConnectionLimits {
  readonly maxConnections?: number | undefined;
  /** New connections per second. */
  readonly maxConnectionCreationRate?: number | undefined;
}

export interface ListenerOptions extends TlsOptions, ConnectionLimits {}

export const TLS_OPTION_KEYS = ["tlsVersions", "cipherSuites"] as const;

/** What one side of a handshake offers. */
export interface TlsOffer {
  readonly tlsVersions: readonly TlsVersion[];
  readonly cipherSuites: readonly string[];
}

export type CertificateKeyType = "ECDSA" | "RSA";

export const cipherSuiteVersion = (suite: string): TlsVersion => (suite.includes("_WITH_") ? "TLSv1.2" : "TLSv1.3");

/** The TLS 1.3 suites work with any key. */
export const suitsKeyType = (suite: string, key: CertificateKeyType): boolean =>
  !suite.startsWith(key === "RSA" ? ECDSA_PREFIX : RSA_PREFIX);

/** Returns the suites with which a server that has this type of key can complete a handshake of this version. */
export const usableCipherSuites = (suites: readonly string[], version: TlsVersion, key: CertificateKeyType): string[] =>
  suites.filter((suite) => cipherSuiteVersion(suite) === version && suitsKeyType(suite, key));

/** Adds the equivalent of each ECDSA suite for a certificate with an RSA key. */
export const withRsaEquivalents = (suites: readonly string[]): string[] => [
  ...new Set([...suites, ...suites.map((suite) => suite.replace(ECDSA_PREFIX, RSA_PREFIX))]),
];

/** Returns the offer of the Kafka nodes, which also applies to each listener that has no options of its own. */
export const clusterTlsOffer = ({ tlsVersions, cipherSuites }: TlsOptions): TlsOffer => ({
  tlsVersions: tlsVersions ?? TLS_PROTOCOL_VERSIONS,
  cipherSuites: cipherSuites ?? TLS_CIPHER_SUITES,
});

/**
 * Returns the offer of one listener.
 * @param hasSecret whether its certificate comes from an existing Secret. Such a Secret may contain either type of key,
 * and a renewal may change the type. Kafka does not reload the cipher suites, so they must cover both.
 */
export function listenerTlsOffer(cluster: TlsOptions, own: TlsOptions, hasSecret: boolean): TlsOffer {
  const { tlsVersions, cipherSuites } = clusterTlsOffer(cluster);
  return {
    tlsVersions: own.tlsVersions ?? tlsVersions,
    cipherSuites: own.cipherSuites ?? (hasSecret ? withRsaEquivalents(cipherSuites) : cipherSuites),
  };
}

/**
 * Returns whether two Kafka nodes can connect to each other. They agree on the newest common version first, and do not
 * fall back to an older version if they then find no common suite.
 */
export function canNodesHandshake(a: TlsOffer, b: TlsOffer): boolean {
  const version = TLS_PROTOCOL_VERSIONS.find((one) => a.tlsVersions.includes(one) && b.tlsVersions.includes(one));
  if (version === undefined) return false;
  return usableCipherSuites(a.cipherSuites, version, "ECDSA").some((suite) => b.cipherSuites.includes(suite));
}

export const describeTlsOffer = ({ tlsVersions, cipherSuites }: TlsOffer): string =>
  `${tlsVersions.join(" and ")} with ${cipherSuites.join(", ")}`;

/** Returns the remedy for two offers that do not work together. Nodes with either offer can connect to their union. */
export function suggestTlsStep(before: TlsOffer, after: TlsOffer): string {
  const assignments = TLS_OPTION_KEYS.map(
    (key) => `security.${key}="[${[...new Set([...before[key], ...after[key]])].join(", ")}]"`,
  );
  return `set ${assignments.join(" and ")} in one deployment, and the new values in the next`;
}

export const TLS_PROPERTY_KEYS = { tlsVersions: "ssl.enabled.protocols", cipherSuites: "ssl.cipher.suites" } as const;

/**
 * Returns the properties for an offer. `ssl.protocol` keeps its default of TLSv1.3, because that context also supports
 * TLS 1.2.
 */
export const tlsOfferProperties = ({ tlsVersions, cipherSuites }: TlsOffer): KafkaProperty[] => [
  // The order of the versions has no effect, so changing it must not restart a node.
  [TLS_PROPERTY_KEYS.tlsVersions, TLS_PROTOCOL_VERSIONS.filter((one) => tlsVersions.includes(one)).join(",")],
  [TLS_PROPERTY_KEYS.cipherSuites, cipherSuites.join(",")],
];

export const CONNECTION_LIMIT_PROPERTY_KEYS = {
  maxConnections: "max.connections",
  maxConnectionCreationRate: "max.connection.creation.rate",
} as const;

export const connectionLimitProperties = (limits: ConnectionLimits): KafkaProperty[] =>
  Object.entries(CONNECTION_LIMIT_PROPERTY_KEYS).flatMap(([setting, key]): KafkaProperty[] => {
    const limit = limits[setting as keyof ConnectionLimits];
    return limit === undefined ? [] : [[key, String(limit)]];
  });

/** Limits a property to one listener. */
export const forListener =
  (listener: string) =>
  ([key, value]: KafkaProperty): KafkaProperty => [`listener.name.${listener.toLowerCase()}.${key}`, value];
