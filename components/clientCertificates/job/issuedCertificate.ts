/** Checks that a Secret which cert-manager fills contains the certificate that the deployment has asked for. */
import { createPrivateKey, X509Certificate } from "node:crypto";
import type { V1Secret } from "@kubernetes/client-node";
import { splitPemCertificates } from "../../../kafka/security/trustStore.ts";
import type { ApiJson } from "../../shared/runtime/apiObjects.ts";

/** cert-manager writes this annotation in the same request as the certificate. */
const ISSUER_ANNOTATION = "cert-manager.io/issuer-name";

export type SecretJson = ApiJson<V1Secret, "metadata">;

export interface IssuedCertificate {
  /** The private key, in PEM format. */
  readonly key: string;
  /** The certificate and its chain, in PEM format. */
  readonly chain: string;
  /** The expiry, in whole seconds as Kubernetes writes times. */
  readonly notAfter: string;
}

/**
 * Returns the key and certificate of a Secret. A Certificate may still be Ready just after its issuer has changed, so
 * only the Secret shows whether the new issuer has signed.
 * @throws Error if the Secret has another certificate, or none. The message never quotes the key.
 */
export function readIssuedCertificate(
  secret: SecretJson | undefined,
  expected: { readonly commonName: string; readonly issuer?: string },
): IssuedCertificate {
  const decode = (name: string) => Buffer.from(secret?.data?.[name] ?? "", "base64").toString();
  const [key, chain] = [decode("tls.key"), decode("tls.crt")];
  if (key === "" || chain === "") throw new Error("cert-manager has not issued it yet");
  const issuer = secret?.metadata.annotations?.[ISSUER_ANNOTATION] ?? "an unknown issuer";
  if (expected.issuer !== undefined && issuer !== expected.issuer)
    throw new Error(`it is still signed by ${issuer}, expected ${expected.issuer}`);
  const certificate = parseIfKeyMatches(chain, key);
  if (certificate === undefined) throw new Error("its Secret does not contain a certificate and the matching key");
  if (certificate.subject !== `CN=${expected.commonName}`)
    throw new Error(`its subject is ${JSON.stringify(certificate.subject)}, expected "CN=${expected.commonName}"`);
  const notAfter = new Date(certificate.validTo).toISOString().replace(".000Z", "Z");
  if (Date.parse(notAfter) < Date.now()) throw new Error(`it expired at ${notAfter}`);
  return { key, chain, notAfter };
}

/**
 * Checks the signature, which cert-manager never does. A CA that is created again has the same name but another key.
 * @param cas the certificates of the CAs, in PEM format
 */
export function isSignedByAny({ chain }: IssuedCertificate, cas: string): boolean {
  const certificate = new X509Certificate(chain);
  return splitPemCertificates(cas).some((ca) => certificate.verify(new X509Certificate(ca).publicKey));
}

function parseIfKeyMatches(chain: string, key: string): X509Certificate | undefined {
  try {
    const certificate = new X509Certificate(chain);
    return certificate.checkPrivateKey(createPrivateKey(key)) ? certificate : undefined;
  } catch {
    return undefined;
  }
}
