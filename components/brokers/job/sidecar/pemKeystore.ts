/**
 * Builds a PEM key store for Kafka from the two keys of a TLS Secret. Kafka needs the key and the chain in one file,
 * and the key in PKCS #8. It rejects some files that OpenSSL accepts, and it loads others that no client can use, such
 * as a key of another certificate, so this module checks for both.
 */
import type { KeyObject, X509Certificate } from "node:crypto";
import { isIP } from "node:net";

/** The contents of `tls.key` and `tls.crt`. */
export interface TlsSecretData {
  readonly key: string;
  readonly cert: string;
}

const MIN_RSA_BITS = 2048;
/**
 * The curves that Java's TLS supports, each with the size of its public key in DER. A key has another size if it lists
 * the curve's parameters or compresses its point, and Java reads neither form.
 */
const PUBLIC_KEY_BYTES_BY_CURVE: Readonly<Record<string, number>> = { prime256v1: 91, secp384r1: 120, secp521r1: 158 };
const SERVER_AUTH_USAGE = "1.3.6.1.5.5.7.3.1";
const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]*(?:-----END CERTIFICATE-----)?/g;

/**
 * The first line of a key store that holds the nodes' certificate in place of a Secret's. PEM parsers skip it. It is
 * part of the file, so that a sidecar that restarts at any moment still knows what the file holds.
 */
const FALLBACK_HEADER = "# fallback\n";

export const buildFallbackKeystore = (nodeKeystore: string): string => FALLBACK_HEADER + nodeKeystore;
export const isFallbackKeystore = (keystore: string): boolean => keystore.startsWith(FALLBACK_HEADER);

export class HostMismatchError extends Error {}

/**
 * Returns the text of the key store.
 * @param host the host that the listener advertises
 * @throws Error that reports why Kafka or its clients could not use the Secret. It never quotes the key.
 */
export async function buildPemKeystore(data: TlsSecretData, host: string, now = Date.now()): Promise<string> {
  // Import these lazily, so that a plaintext node saves the memory.
  const { createPrivateKey, X509Certificate } = await import("node:crypto");
  const { createSecureContext } = await import("node:tls");
  const chain = (data.cert.match(PEM_CERTIFICATE) ?? []).map((pem, index) =>
    orThrow(() => new X509Certificate(pem), `certificate ${index + 1} in tls.crt is damaged`),
  );
  const [leaf] = chain;
  if (leaf === undefined) throw new Error("found no certificate in tls.crt, expected a chain in PEM");
  const key = orThrow(() => createPrivateKey(data.key), "expected a private key in tls.key, in PEM and not encrypted");
  if (!leaf.checkPrivateKey(key)) {
    throw new Error(`tls.key is not the key of the first certificate in tls.crt, which is ${subjectOf(leaf)}`);
  }
  assertSupportedKey(leaf.publicKey);
  assertOrderedChain(chain);
  assertSignedByChain(leaf, chain.slice(1));
  assertValidForServers(leaf, now);
  // The detour through a JSON Web Key names the curve, even if the original key lists its parameters.
  const normalized = createPrivateKey({ key: key.export({ format: "jwk" }), format: "jwk" });
  const keystore = [normalized.export({ type: "pkcs8", format: "pem" }), ...chain].map(String).join("");
  // The sidecar itself loads the key store when it checks which certificate the listener serves.
  orThrow(() => createSecureContext({ key: keystore, cert: keystore }), "the certificate cannot be used for TLS");
  // This check comes last, so that a mismatch implies that the Secret suits a pod that advertises another host.
  assertCoversHost(leaf, host);
  return keystore;
}

/** @throws HostMismatchError unless the certificate's alternative names include the host, which may be an IP address */
export function assertCoversHost(certificate: X509Certificate, host: string): void {
  const address = host.replace(/^\[(.*)\]$/, "$1");
  const match = isIP(address) === 0 ? certificate.checkHost(host, { subject: "never" }) : certificate.checkIP(address);
  if (match !== undefined) return;
  const names = certificate.subjectAltName ?? "no host";
  throw new HostMismatchError(`the certificate is for ${names}, expected the advertised host ${host}`);
}

function assertSupportedKey(key: KeyObject): void {
  const { asymmetricKeyType: type, asymmetricKeyDetails: { modulusLength = 0, namedCurve = "" } = {} } = key;
  if (type === "rsa" && modulusLength >= MIN_RSA_BITS) return;
  const bytes = PUBLIC_KEY_BYTES_BY_CURVE[namedCurve];
  if (bytes === undefined) {
    const found = type === "rsa" ? `RSA with ${modulusLength} bits` : `${type ?? "unknown"} ${namedCurve}`.trim();
    throw new Error(
      `found a key of type ${found}, expected RSA with at least ${MIN_RSA_BITS} bits, or ECDSA with P-256, P-384 or P-521`,
    );
  }
  if (key.export({ type: "spki", format: "der" }).length !== bytes) {
    throw new Error(
      "the certificate's key has explicit curve parameters or a compressed point, which Java cannot read",
    );
  }
}

/** Java's key store requires that each certificate is followed by its issuer, and that none is repeated. */
function assertOrderedChain(chain: readonly X509Certificate[]): void {
  for (const [index, certificate] of chain.entries()) {
    const previous = chain[index - 1];
    if (previous === undefined) continue;
    const place = `certificate ${index + 1} in tls.crt`;
    if (chain.findIndex(({ raw }) => raw.equals(certificate.raw)) < index) {
      throw new Error(`${place} is a duplicate, expected each certificate once`);
    }
    // Like Java, `checkIssued` also accepts names that differ only in case or spacing.
    if (previous.issuer !== certificate.subject && !previous.checkIssued(certificate)) {
      throw new Error(`${place} is ${subjectOf(certificate)}, expected the issuer of certificate ${index}`);
    }
  }
}

/**
 * A CA often keeps its name when it changes its key. Java's key store compares only names, so Kafka would serve a
 * renewed certificate with the CA's old certificate, and clients could not verify that chain.
 */
function assertSignedByChain(leaf: X509Certificate, issuers: readonly X509Certificate[]): void {
  const [issuer] = issuers;
  if (issuer === undefined || issuers.some(({ publicKey }) => leaf.verify(publicKey))) return;
  throw new Error(
    `the certificate is not signed by the key of ${subjectOf(issuer)} in tls.crt, expected the chain that was issued with it`,
  );
}

function assertValidForServers(certificate: X509Certificate, now: number): void {
  const [from, to] = [new Date(certificate.validFrom), new Date(certificate.validTo)];
  if (now > to.getTime()) throw new Error(`the certificate expired at ${to.toISOString()}`);
  if (now < from.getTime()) throw new Error(`the certificate is not valid before ${from.toISOString()}`);
  // Node.js calls the extended key usage `keyUsage`. It is undefined if the certificate allows every usage.
  const usages = certificate.keyUsage as readonly string[] | undefined;
  if (usages?.includes(SERVER_AUTH_USAGE) === false) {
    throw new Error("the certificate's extended key usage lacks serverAuth");
  }
}

/** Returns the subject on one line. Node.js omits it if it is empty. */
const subjectOf = ({ subject }: { readonly subject?: string }): string =>
  JSON.stringify((subject ?? "").replaceAll("\n", ", "));

function orThrow<T>(parse: () => T, problem: string): T {
  try {
    return parse();
  } catch (error) {
    throw new Error(`${problem} (${error instanceof Error ? error.message : String(error)})`, { cause: error });
  }
}
