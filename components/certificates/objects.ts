/**
 * Certificates of the nodes, by cert-manager (cert-manager.io/docs/reference/api-docs): an authority of the stack's own, or an
 * issuer that is there. cert-manager renews them; who reads their files sees the new ones.
 */

import type * as pulumi from "@pulumi/pulumi";
import { NODE_COMMON_NAME, TLS_FILES } from "../../kafka/security/tls.ts";
import { javaTrustStore } from "../../kafka/security/trustStore.ts";
import { ipVersion } from "../../kafka/values/ipVersion.ts";
import type { Labels } from "../shared/labels.ts";
import { learned, type Text, textOf } from "../shared/learned.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { type CaRotation, generationSuffix, signingCa, trustedCas } from "./caRotation.ts";
import { certManagerObject, clusterCas, type IssuerRef, READY } from "./clusterCas.ts";

/** Who issues. */
export interface IssuerChoice {
  /** Null for an authority of the stack's own. */
  readonly issuer: IssuerRef | null;
  /** Which one of the stack's own. */
  readonly authority: CaRotation;
}

export interface KafkaCertificatesArgs extends IssuerChoice {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** Names of the authority's objects begin with it. */
  readonly prefix: string;
  /** Whether nodes get a Java key store too. */
  readonly jks: boolean;
  /** How long a certificate is valid, in milliseconds. */
  readonly duration: number;
  /** How long before its expiry it is renewed, in milliseconds. */
  readonly renewBefore: number;
  /** Set of nodes → the names that its certificate is for. */
  readonly sets: Readonly<Record<string, readonly string[]>>;
  /** Refuse to delete the authority. */
  readonly deletionProtection: boolean;
}

/** Where the nodes of a set find their certificate and those that they trust. */
export interface NodeCertificate {
  readonly secret: string;
  /** ConfigMap with the authorities; undefined where the Secret has the only one. */
  readonly trust?: string | undefined;
  /** Secret with the certificate of the external listener; undefined where it serves that of `secret`. */
  readonly outside?: string | undefined;
}

/** Names of a set's objects; plain, so that they can be part of a pod template, which changes when another authority comes in. */
export function nodeCertificate(set: string, prefix: string, choice: IssuerChoice): NodeCertificate {
  const certificate = `${set}-certificate`;
  if (choice.issuer !== null) return { secret: certificate };
  const { authority } = choice;
  return {
    secret: `${certificate}${generationSuffix(signingCa(authority))}`,
    trust: `${prefix}-trust-${trustedCas(authority).join("-")}`,
  };
}

const [MINUTE, HOUR] = [60_000, 3_600_000];
const goDuration = (ms: number): string => (ms % HOUR === 0 ? `${ms / HOUR}h` : `${Math.round(ms / MINUTE)}m`);

/** A new key each time, in one file with its certificate. Kafka reads PKCS #8, and our cipher suites of TLS 1.2 need ECDSA. */
export const KEY_PAIR = {
  privateKey: { algorithm: "ECDSA", size: 256, encoding: "PKCS8", rotationPolicy: "Always" },
  additionalOutputFormats: [{ type: "CombinedPEM" }],
} as const;

/** What a Java client trusts, where it takes no PEM. */
export interface TrustStore {
  /** The file, in base64. */
  readonly jks: Text;
  readonly password: Text;
}

/** Key of the Secret that holds the password of the nodes' stores. */
const STORE_PASSWORD = "password";

/** Clients look for an address among the addresses of a certificate alone. */
function alternativeNames(names: readonly string[]) {
  const ipAddresses = names.filter((name) => ipVersion(name) !== 0);
  const dnsNames = names.filter((name) => ipVersion(name) === 0);
  return { dnsNames, ...(ipAddresses.length === 0 ? {} : { ipAddresses }) };
}

export interface Certificates {
  readonly objects: readonly PlatformObject[];
  /** Certificates of the authorities that are trusted, in PEM. Empty where an issuer tells none, as public ones do. */
  readonly ca: Text;
  /** The same as a Java key store. */
  readonly truststore: TrustStore;
}

/** @param component its name, with which those of its values begin */
export function certificatesObjects(
  args: Omit<KafkaCertificatesArgs, "namespace">,
  component = "certificates",
): Certificates {
  const { prefix, labels, authority, issuer, jks, sets, deletionProtection } = args;
  const own = issuer === null ? clusterCas(prefix, labels, authority, deletionProtection) : undefined;
  const issuerRef = { group: "cert-manager.io", ...(own?.issuer ?? issuer) };
  const suffix = own ? generationSuffix(signingCa(authority)) : "";
  const stores = `${prefix}-stores`;
  const leaves = Object.entries(sets).map(([set, names]) => {
    const { secret } = nodeCertificate(set, prefix, args);
    const id = `${set}${suffix}`;
    const certificate = certManagerObject(
      "Certificate",
      { id, name: secret, labels, ...READY },
      {
        secretName: secret,
        commonName: NODE_COMMON_NAME,
        ...alternativeNames(names),
        duration: goDuration(args.duration),
        renewBefore: goDuration(args.renewBefore),
        ...KEY_PAIR,
        usages: ["digital signature", "server auth", "client auth"],
        ...(jks
          ? { keystores: { jks: { create: true, passwordSecretRef: { name: stores, key: STORE_PASSWORD } } } }
          : {}),
        issuerRef,
      },
    );
    return { certificate, anchor: { suffix, secret, by: id } };
  });
  const [first] = leaves;
  if (!first) throw new Error("expected a set of nodes to issue a certificate for");
  const anchors = own?.anchors ?? [first.anchor];
  const issued = anchors.map(({ suffix: of, ...anchor }) => ({ id: `issued${of}`, key: TLS_FILES.ca, ...anchor }));
  const ca = textOf(
    issued.map(({ id }) => learned(`${component}-${id}`)),
    (...certificates) => certificates.join(""),
  );
  // Not that of the nodes' stores, which hold keys: every user gets this one.
  const opens = learned(`${component}-truststore-password`);
  return {
    objects: [
      ...(own?.objects ?? []),
      // Secret with the password of the nodes' stores, which keeps a key that is beside it anyway: Java wants one.
      ...(jks
        ? [
            { kind: "Password", id: "stores-password" } as const,
            {
              kind: "Secret" as const,
              id: "stores" as const,
              name: stores,
              labels,
              body: { stringData: { [STORE_PASSWORD]: learned("stores-password") } },
            },
          ]
        : []),
      ...leaves.map(({ certificate }) => certificate),
      ...issued.map((one) => ({ kind: "Issued", ...one }) as const),
      // What nodes trust: the Secret of a node's certificate has the authority that signed it, and no other.
      ...(own
        ? [
            {
              kind: "ConfigMap" as const,
              id: `trust-${trustedCas(authority).join("-")}`,
              labels,
              name: nodeCertificate("", prefix, args).trust ?? "",
              body: { data: { [TLS_FILES.ca]: ca } },
            },
          ]
        : []),
      { kind: "Password", id: "truststore-password" },
    ],
    ca,
    truststore: {
      jks: textOf([ca, opens], (pem = "", key = "") => javaTrustStore(pem, key).toString("base64")),
      password: opens,
    },
  };
}
