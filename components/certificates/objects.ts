/**
 * Builds the Kafka nodes' certificates with cert-manager (cert-manager.io/docs/reference/api-docs), signed by the
 * cluster CA or by an existing issuer. cert-manager renews the certificates and updates their mounted files.
 */

import type * as pulumi from "@pulumi/pulumi";
import { NODE_CERTIFICATE_COMMON_NAME, TLS_FILES } from "../../kafka/security/tls.ts";
import { buildJavaTrustStore } from "../../kafka/security/trustStore.ts";
import { ipVersion } from "../../kafka/values/ipVersion.ts";
import { combineDeferredStrings, deferred, type StringInput } from "../shared/deferred.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { type CaRotation, generationSuffix, signingCaGeneration, trustedCaGenerations } from "./caRotation.ts";
import { CERTIFICATE_KEY_SPEC, goDuration } from "./certificateSpec.ts";
import {
  certManagerObject,
  clusterCaObjects,
  type IssuerRef,
  trustConfigMapName,
  WAIT_FOR_READY,
} from "./clusterCas.ts";

/** Selects the issuer of the nodes' certificates. */
export interface IssuerSettings {
  /** An existing issuer, or null to use the cluster CA. */
  readonly issuer: IssuerRef | null;
  /** The generation and rotation phase of the cluster CA. */
  readonly authority: CaRotation;
}

export interface KafkaCertificatesArgs extends IssuerSettings {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** The name prefix of the CA's objects. */
  readonly prefix: string;
  /** Whether nodes get a Java key store too. */
  readonly jks: boolean;
  /** How long a certificate is valid, in milliseconds. */
  readonly duration: number;
  /** How long before its expiry it is renewed, in milliseconds. */
  readonly renewBefore: number;
  /** The DNS names and addresses to certify, for each set of nodes. */
  readonly sets: Readonly<Record<string, readonly string[]>>;
  /** Protects the CA from being deleted. */
  readonly deletionProtection: boolean;
}

/** The names of the objects that contain a node set's certificate and its trusted CAs. */
export interface NodeCertificateRefs {
  readonly secret: string;
  /** The ConfigMap with the trusted CAs, or undefined if the Secret contains the only CA. */
  readonly trust?: string | undefined;
  /** The Secret with the external listener's certificate, or undefined if that listener uses `secret`. */
  readonly outside?: string | undefined;
}

/**
 * Returns the object names as plain strings for use in a pod template. The names change when a new CA is introduced,
 * and so does the template.
 */
export function nodeCertificateRefs(set: string, prefix: string, choice: IssuerSettings): NodeCertificateRefs {
  const certificate = `${set}-certificate`;
  if (choice.issuer !== null) return { secret: certificate };
  const { authority } = choice;
  return {
    secret: `${certificate}${generationSuffix(signingCaGeneration(authority))}`,
    trust: trustConfigMapName(prefix, authority),
  };
}

/** The trust store for Java clients that do not support PEM. */
export interface JavaTrustStoreData {
  /** The file, in base64. */
  readonly jks: StringInput;
  readonly password: StringInput;
}

/** The Secret key that contains the password of the nodes' key stores. */
const STORE_PASSWORD_KEY = "password";

/** Separates IP addresses from DNS names, because clients match an address only against a certificate's IP entries. */
function alternativeNames(names: readonly string[]) {
  const ipAddresses = names.filter((name) => ipVersion(name) !== 0);
  const dnsNames = names.filter((name) => ipVersion(name) === 0);
  return { dnsNames, ...(ipAddresses.length === 0 ? {} : { ipAddresses }) };
}

export interface CertificateResources {
  readonly objects: readonly PlatformObject[];
  /** The trusted CA certificates in PEM format. Empty if the issuer provides none, as is usual for public issuers. */
  readonly ca: StringInput;
  /** The trusted CA certificates as a Java key store. */
  readonly truststore: JavaTrustStoreData;
}

/** @param component the component's name, which is the prefix of its deferred values */
export function nodeCertificateObjectsAndRefs(
  args: Omit<KafkaCertificatesArgs, "namespace">,
  component = "certificates",
): CertificateResources {
  const { prefix, labels, authority, issuer, jks, sets, deletionProtection } = args;
  const clusterCa = issuer === null ? clusterCaObjects(prefix, labels, authority, deletionProtection) : undefined;
  const issuerRef = { group: "cert-manager.io", ...(clusterCa?.issuer ?? issuer) };
  const suffix = clusterCa ? generationSuffix(signingCaGeneration(authority)) : "";
  const stores = `${prefix}-stores`;
  const leaves = Object.entries(sets).map(([set, names]) => {
    const { secret } = nodeCertificateRefs(set, prefix, args);
    const id = `${set}${suffix}`;
    const certificate = certManagerObject(
      "Certificate",
      { id, name: secret, labels, ...WAIT_FOR_READY },
      {
        secretName: secret,
        commonName: NODE_CERTIFICATE_COMMON_NAME,
        ...alternativeNames(names),
        duration: goDuration(args.duration),
        renewBefore: goDuration(args.renewBefore),
        ...CERTIFICATE_KEY_SPEC,
        usages: ["digital signature", "server auth", "client auth"],
        ...(jks
          ? { keystores: { jks: { create: true, passwordSecretRef: { name: stores, key: STORE_PASSWORD_KEY } } } }
          : {}),
        issuerRef,
      },
    );
    return { certificate, anchor: { suffix, secret, by: id } };
  });
  const [first] = leaves;
  if (!first) throw new Error("expected a set of nodes to issue a certificate for");
  const anchors = clusterCa?.anchors ?? [first.anchor];
  const issued = anchors.map(({ suffix: of, ...anchor }) => ({ id: `issued${of}`, key: TLS_FILES.ca, ...anchor }));
  const ca = combineDeferredStrings(
    issued.map(({ id }) => deferred(`${component}-${id}`)),
    (...certificates) => certificates.join(""),
  );
  // This differs from the password of the nodes' key stores, because every user receives it.
  const truststorePassword = deferred(`${component}-truststore-password`);
  return {
    objects: [
      ...(clusterCa?.objects ?? []),
      // Java requires a key store password, although the unencrypted key is stored next to the key store anyway.
      ...(jks
        ? [
            { kind: "Password", id: "stores-password" } as const,
            {
              kind: "Secret" as const,
              id: "stores" as const,
              name: stores,
              labels,
              body: { stringData: { [STORE_PASSWORD_KEY]: deferred("stores-password") } },
            },
          ]
        : []),
      ...leaves.map(({ certificate }) => certificate),
      ...issued.map((entry) => ({ kind: "Issued", ...entry }) as const),
      // The nodes need a separate trust bundle, because a certificate's Secret contains only the CA that signed it.
      ...(clusterCa
        ? [
            {
              kind: "ConfigMap" as const,
              id: `trust-${trustedCaGenerations(authority).join("-")}`,
              labels,
              name: trustConfigMapName(prefix, authority),
              body: { data: { [TLS_FILES.ca]: ca } },
            },
          ]
        : []),
      { kind: "Password", id: "truststore-password" },
    ],
    ca,
    truststore: {
      jks: combineDeferredStrings([ca, truststorePassword], (pem = "", key = "") =>
        buildJavaTrustStore(pem, key).toString("base64"),
      ),
      password: truststorePassword,
    },
  };
}
