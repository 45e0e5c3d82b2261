/** Builds the platform's CA for clients, and the trust stores of the listeners at which clients present certificates. */
import { PLATFORM_CLIENT_CA } from "../../kafka/access/certificatePrincipals.ts";
import type { AdditionalListenersSection } from "../../kafka/additionalListeners.ts";
import { listTrustedClientCas } from "../../kafka/security/clientCertificateAuth.ts";
import { TLS_FILES } from "../../kafka/security/tls.ts";
import { splitPemCertificates } from "../../kafka/security/trustStore.ts";
import { combineDeferredStrings, deferred } from "../shared/deferred.ts";
import { shortDigest } from "../shared/digest.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { trustedCaGenerations } from "./caRotation.ts";
import { type ClientCertificatesSection, clientCertificateSettings } from "./clientSettings.ts";
import { clusterCaObjects, type IssuerRef, signingIssuerRef, trustConfigMapName } from "./clusterCas.ts";

/** The subset of {@link Settings} that determines the clients' CAs. */
export interface ClientCasView {
  readonly names: { readonly brokers: string };
  readonly listeners: AdditionalListenersSection;
  readonly certificates: ClientCertificatesSection;
}

/** The ConfigMap with the certificates that brokers trust for one value of `clientCa`. */
export interface ClientTrustStore {
  readonly clientCa: string;
  readonly configMap: string;
}

/** Returns the name prefix of the objects of the platform's CA for clients. */
export const clientCaPrefix = ({ names }: Pick<ClientCasView, "names">): string => `${names.brokers}-clients`;

/** Returns the Issuer that signs users' certificates. It exists only while a listener has `clientCa: platform`. */
export const clientCaIssuerRef = (settings: Omit<ClientCasView, "listeners">): IssuerRef =>
  signingIssuerRef(clientCaPrefix(settings), clientCertificateSettings(settings.certificates).authority);

/**
 * Returns the trust stores that brokers mount. A ConfigMap gets another name whenever the trusted CAs change, which
 * restarts the brokers. A reload would not be enough, because it leaves the connections of a removed CA open.
 */
export const listClientTrustStores = (settings: ClientCasView): ClientTrustStore[] =>
  listTrustedClientCas(settings.listeners).map((clientCa) => ({
    clientCa,
    configMap:
      clientCa === PLATFORM_CLIENT_CA
        ? platformTrustStoreName(settings)
        : `${settings.names.brokers}-${companyTrustStore(settings, clientCa).id}`,
  }));

/** Returns the objects of the CAs that listeners refer to. There are none if no listener has `clientCa`. */
export const clientCaObjects = (settings: ClientCasView, labels: Labels): PlatformObject[] =>
  listClientTrustStores(settings).map(({ clientCa, configMap }): PlatformObject => {
    if (clientCa === PLATFORM_CLIENT_CA)
      return { kind: "Group", type: "KafkaClientsCa", id: "clients-ca", objects: platformCaObjects(settings, labels) };
    const { id, pem } = companyTrustStore(settings, clientCa);
    return { kind: "ConfigMap", id, name: configMap, labels, body: { data: { [TLS_FILES.ca]: pem } } };
  });

export const platformTrustStoreName = (settings: ClientCasView): string =>
  trustConfigMapName(clientCaPrefix(settings), clientCertificateSettings(settings.certificates).authority);

/**
 * The CA is self-signed even if the nodes have an issuer. That issuer also signs for others, and each of them could
 * choose a user's name.
 */
function platformCaObjects(settings: ClientCasView, labels: Labels): PlatformObject[] {
  const { authority } = clientCertificateSettings(settings.certificates);
  // Deletion protection would keep the CA's last listener from being removed. A rule guards that removal instead.
  const { objects, anchors } = clusterCaObjects(clientCaPrefix(settings), labels, authority, false);
  const issued = anchors.map(
    ({ suffix, ...anchor }) => ({ kind: "Issued", id: `issued${suffix}`, key: TLS_FILES.ca, ...anchor }) as const,
  );
  const pem = combineDeferredStrings(
    issued.map(({ id }) => deferred(id)),
    (...certificates) => certificates.join(""),
  );
  return [
    ...objects,
    ...issued,
    {
      kind: "ConfigMap",
      id: `trust-${trustedCaGenerations(authority).join("-")}`,
      name: platformTrustStoreName(settings),
      labels,
      body: { data: { [TLS_FILES.ca]: pem } },
    },
  ];
}

/** Keeps only the certificates, in a fixed order, so that a comment or another layout of the text restarts no broker. */
function companyTrustStore({ certificates }: ClientCasView, name: string): { id: string; pem: string } {
  const { companyCas } = clientCertificateSettings(certificates);
  const text = Object.hasOwn(companyCas, name) ? companyCas[name] : undefined;
  const pem = [...new Set(splitPemCertificates(text ?? ""))].sort().join("");
  return { id: `company-ca-${name}-${shortDigest(pem)}`, pem };
}
