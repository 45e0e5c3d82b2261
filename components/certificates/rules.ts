/**
 * Rules for certificates. They check that lifetimes leave time for renewal, and that the issuer and CA rotation are
 * valid.
 */
import { listAdditionalListeners } from "../../kafka/additionalListeners.ts";
import { usesTls } from "../../kafka/security/modes.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../rule.ts";
import type { Settings } from "../settings.ts";
import { listenerSettingPath } from "../shared/settings/listenerPath.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import type { CaRotation } from "./caRotation.ts";
import { clientCertificateSettings } from "./clientSettings.ts";
import type { IssuerRef } from "./clusterCas.ts";

const [MINUTE, HOUR] = [60_000, 3_600_000];
const CERT_MANAGER_GROUP = "cert-manager.io";
const CERT_MANAGER_KINDS: readonly string[] = ["Issuer", "ClusterIssuer"];
const minutes = (ms: number): string => `${Math.floor(ms / MINUTE)}m`;

const additionalIssuerPath = (name: string): string => listenerSettingPath({ name }, "certificate", "issuer");

function unknownKind(path: string, issuer: IssuerRef | null): RuleFinding[] {
  if (
    issuer === null ||
    (issuer.group ?? CERT_MANAGER_GROUP) !== CERT_MANAGER_GROUP ||
    CERT_MANAGER_KINDS.includes(issuer.kind)
  )
    return [];
  const remedy = `correct it, or set ${path}.group to the API group that defines the kind`;
  return [
    { path: `${path}.kind`, found: JSON.stringify(issuer.kind), expected: CERT_MANAGER_KINDS.join(" or "), remedy },
  ];
}

const PUBLIC_CA_NAME =
  /lets-?encrypt|zero-?ssl|buypass|(?:^|[-.])(?:le-(?:prod|production|staging)|gts|google-trust|public-?ca|(?:dns|http)-?01)(?:$|[-.])/i;
/** Acme is also a common name for a company, so it does not count in the name of a private CA. */
const ACME_NAME = /^(?!.*(?:^|[-.])(?:ca|pki|vault|internal|private|corp)(?:$|[-.])).*(?:^|[-.])acme(?:$|[-.])/i;
const CLOUDFLARE_ORIGIN_GROUP = "cert-manager.k8s.cloudflare.com";

/** Guesses from the issuer's name, because a stack file does not show what kind of CA is behind an issuer. */
const isPublicIssuer = ({ name, group }: IssuerRef): boolean =>
  PUBLIC_CA_NAME.test(name) || ACME_NAME.test(name) || group === CLOUDFLARE_ORIGIN_GROUP;

function publicIssuerFindings(settings: Settings): RuleFinding[] {
  const { issuer } = settings.certificates;
  if (issuer === null || !usesTls(settings) || !isPublicIssuer(issuer)) return [];
  const { enabled, certificate } = settings.externalAccess;
  const moved = Object.entries(issuer).map(([key, value]) => `externalAccess.certificate.issuer.${key}=${value}`);
  const forExternalClients = enabled
    ? `, and set ${moved.join(" and ")}`
    : "; for external clients, use this issuer in externalAccess.certificate";
  return [
    {
      path: "certificates.issuer",
      found: `${issuer.name}, which appears to be a public or ACME issuer`,
      expected: "a private CA, or null for the cluster CA",
      remedy: `set certificates.issuer=null${certificate === null ? forExternalClients : ""}`,
    },
  ];
}

const publicInternalIssuerFindings = ({ listeners }: Settings): RuleFinding[] =>
  listAdditionalListeners(listeners).flatMap(({ name, type, certificate: { issuer } = {} }) =>
    type === "internal" && issuer !== undefined && isPublicIssuer(issuer)
      ? [
          {
            message: "An internal listener advertises the names of pods, which a public CA does not sign.",
            path: additionalIssuerPath(name),
            found: `${issuer.name}, which appears to be a public or ACME issuer`,
            expected: "a private CA",
            remedy:
              "use the issuer of a private CA, or remove the listener's certificate to use the nodes' certificate",
          },
        ]
      : [],
  );

function lifetimeFindings(
  section: string,
  { duration, renewBefore }: { readonly duration: number; readonly renewBefore: number },
  usualDuration: string,
): RuleFinding[] {
  if (duration < HOUR) {
    const [path, expected] = [`${section}.duration`, "at least 1h, which is cert-manager's minimum"];
    return [{ path, found: minutes(duration), expected, remedy: `set ${path}=${usualDuration}` }];
  }
  if (renewBefore >= 5 * MINUTE && renewBefore < duration) return [];
  return [
    {
      path: `${section}.renewBefore`,
      found: minutes(renewBefore),
      expected: `at least 5m, and less than ${section}.duration (${minutes(duration)})`,
      remedy: `set ${section}.renewBefore=${minutes(duration / 3)}`,
    },
  ];
}

function firstGenerationFindings(path: string, { generation, rotation }: CaRotation): RuleFinding[] {
  if (generation > 1 || rotation === "done") return [];
  const remedy = `set ${path}.generation=2 to introduce a new CA`;
  return [{ path, found: `generation 1, ${rotation}`, expected: "rotation done, or generation 2", remedy }];
}

function clusterAuthorityFindings({ issuer, authority }: Settings["certificates"]): RuleFinding[] {
  const path = "certificates.authority";
  if (issuer === null) return firstGenerationFindings(path, authority);
  const { generation, rotation } = authority;
  if (generation === 1 && rotation === "done") return [];
  const expected = "generation 1, done, because the issuer has its own CA";
  return [{ path, found: `generation ${generation}, ${rotation}`, expected, remedy: `remove ${path}` }];
}

export const CERTIFICATE_RULES: readonly SettingsRule[] = [
  {
    id: "certificate-times",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A certificate must be valid for at least an hour. Its renewal must be due before it expires, but not immediately after it is issued.",
    check: ({ certificates }) => [
      ...lifetimeFindings("certificates", certificates, "90d"),
      ...lifetimeFindings("certificates.clients", clientCertificateSettings(certificates), "365d"),
    ],
  },
  {
    id: "issuer-kind-unknown",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "An issuer's kind must be one of cert-manager's kinds, unless you specify its API group.",
    check: ({ certificates, externalAccess, listeners }) => [
      ...unknownKind("certificates.issuer", certificates.issuer),
      ...unknownKind("externalAccess.certificate.issuer", externalAccess.certificate?.issuer ?? null),
      ...listAdditionalListeners(listeners).flatMap(({ name, certificate }) =>
        unknownKind(additionalIssuerPath(name), certificate?.issuer ?? null),
      ),
    ],
  },
  {
    id: "issuer-public",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The issuer of the Kafka nodes' certificates should be a private CA, because a public CA does not issue certificates for `localhost` or for names under `cluster.local`.",
    check: (settings) => [...publicIssuerFindings(settings), ...publicInternalIssuerFindings(settings)],
  },
  {
    id: "authority-needless",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "You can rotate only a CA that the stack created. The generation must be above 1, because generation 1 has no previous CA.",
    check: ({ certificates }) => [
      ...clusterAuthorityFindings(certificates),
      ...firstGenerationFindings("certificates.clients.authority", clientCertificateSettings(certificates).authority),
    ],
  },
];
