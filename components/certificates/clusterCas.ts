/** Authorities of a stack's own, as cert-manager's objects (cert-manager.io/docs/configuration/ca). */

import type { Labels } from "../shared/labels.ts";
import type { ObjectOf, PlatformObject } from "../shared/objects.ts";
import { type CaRotation, generationSuffix, signingCa, trustedCas } from "./caRotation.ts";

export interface IssuerRef {
  readonly name: string;
  /** `Issuer` or `ClusterIssuer`; another one where a group has it. */
  readonly kind: string;
  /** Default `cert-manager.io`. */
  readonly group?: string | undefined;
}

/** Longer than any client keeps a trust store without looking at it. */
const CA_DURATION = "87600h";
const CA_RENEW_BEFORE = "8760h";
/** Shorter than the time in which an authority's old and new certificate hold both. */
const ANCHOR_DURATION = "4380h";

/** A certificate is there once cert-manager has issued it. */
export const READY = { annotations: { "pulumi.com/waitFor": "condition=Ready" } } as const;

export const certManagerObject = (kind: string, named: Named, spec: object): ObjectOf<"CustomResource"> => ({
  kind: "CustomResource",
  ...named,
  body: { apiVersion: "cert-manager.io/v1", kind, spec },
});
type Named = Omit<ObjectOf<"CustomResource">, "kind" | "body">;

/** Certificate of an authority that signs, by what has one in its Secret. */
export interface Anchor {
  /** End of the names of what belongs to its generation. */
  readonly suffix: string;
  readonly secret: string;
  /** Id of the Certificate. */
  readonly by: string;
}

export interface OwnAuthorities {
  readonly objects: readonly PlatformObject[];
  readonly issuer: IssuerRef;
  /** For each that is trusted, the newest first: the Certificate whose Secret has the authority's certificate. */
  readonly anchors: readonly Anchor[];
}

/**
 * A self-signed certificate of an authority and an issuer that signs with it, for each generation that is trusted.
 * @param prefix names of the objects begin with it
 */
export function clusterCas(
  prefix: string,
  labels: Labels,
  authority: CaRotation,
  deletionProtection: boolean,
): OwnAuthorities {
  const root = `${prefix}-root`;
  const named = (generation: number) => `${prefix}-ca${generationSuffix(generation)}`;
  const generations = trustedCas(authority).map((generation) => {
    const [ca, suffix] = [named(generation), generationSuffix(generation)];
    const signs = generation === signingCa(authority);
    // The program reads the authority's certificate from a Secret, and with it what else is there: not the authority's key, nor
    // one that opens anything, but that of a certificate which no listener and no client takes.
    const anchor = { suffix, secret: `${ca}-anchor`, by: `anchor${suffix}` };
    const objects = [
      certManagerObject(
        "Certificate",
        // The one that signs no more, or not yet, can go.
        { id: `ca${suffix}`, name: ca, labels, ...READY, options: { protect: deletionProtection && signs } },
        {
          isCA: true,
          secretName: ca,
          commonName: ca,
          duration: CA_DURATION,
          renewBefore: CA_RENEW_BEFORE,
          // The same key when it is renewed: what clients trust goes on to hold.
          privateKey: { algorithm: "ECDSA", size: 256, rotationPolicy: "Never" },
          issuerRef: { group: "cert-manager.io", kind: "Issuer", name: root },
        },
      ),
      certManagerObject("Issuer", { id: `issuer${suffix}`, name: ca, labels }, { ca: { secretName: ca } }),
      certManagerObject(
        "Certificate",
        { id: anchor.by, name: anchor.secret, labels, ...READY, after: [`issuer${suffix}`] },
        {
          secretName: anchor.secret,
          commonName: anchor.secret,
          duration: ANCHOR_DURATION,
          privateKey: { algorithm: "ECDSA", size: 256, rotationPolicy: "Always" },
          usages: ["digital signature", "code signing"],
          issuerRef: { group: "cert-manager.io", kind: "Issuer", name: ca },
        },
      ),
    ];
    return { anchor, objects };
  });
  return {
    objects: [
      certManagerObject("Issuer", { id: "root", name: root, labels }, { selfSigned: {} }),
      ...generations.flatMap(({ objects }) => objects),
    ],
    issuer: { kind: "Issuer", name: named(signingCa(authority)) },
    anchors: generations.map(({ anchor }) => anchor),
  };
}
