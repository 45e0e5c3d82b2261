/**
 * Rules for certificates. They check that lifetimes leave time for renewal, and that the issuer and CA rotation are
 * valid.
 */
import { ALWAYS_ERROR, type SettingsRule } from "../rule.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import type { IssuerRef } from "./clusterCas.ts";

const [MINUTE, HOUR] = [60_000, 3_600_000];
const CERT_MANAGER_GROUP = "cert-manager.io";
const CERT_MANAGER_KINDS: readonly string[] = ["Issuer", "ClusterIssuer"];
const minutes = (ms: number): string => `${Math.floor(ms / MINUTE)}m`;

function unknownKind(path: string, issuer: IssuerRef | null): RuleFinding[] {
  if (
    issuer === null ||
    (issuer.group ?? CERT_MANAGER_GROUP) !== CERT_MANAGER_GROUP ||
    CERT_MANAGER_KINDS.includes(issuer.kind)
  )
    return [];
  const remedy = `correct it, or set ${path}.group to the API group that has the kind`;
  return [
    { path: `${path}.kind`, found: JSON.stringify(issuer.kind), expected: CERT_MANAGER_KINDS.join(" or "), remedy },
  ];
}

export const CERTIFICATE_RULES: readonly SettingsRule[] = [
  {
    id: "certificate-times",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Certificates are valid for at least an hour, and are renewed before they expire, but not immediately.",
    check: ({ certificates: { duration: valid, renewBefore } }) => {
      if (valid < HOUR) {
        const [path, remedy] = ["certificates.duration", "set certificates.duration=90d"];
        return [{ path, found: minutes(valid), expected: "1h or more, as cert-manager wants it", remedy }];
      }
      if (renewBefore >= 5 * MINUTE && renewBefore < valid) return [];
      return [
        {
          path: "certificates.renewBefore",
          found: minutes(renewBefore),
          expected: `5m to less than certificates.duration (${minutes(valid)})`,
          remedy: `set certificates.renewBefore=${minutes(valid / 3)}`,
        },
      ];
    },
  },
  {
    id: "issuer-kind-unknown",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "An issuer is of a kind that cert-manager has, or of an API group that is named.",
    check: ({ certificates, externalAccess }) => [
      ...unknownKind("certificates.issuer", certificates.issuer),
      ...unknownKind("externalAccess.certificate.issuer", externalAccess.certificate?.issuer ?? null),
    ],
  },
  {
    id: "authority-needless",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Only the cluster CA can be replaced in steps, and the first generation has no predecessor.",
    check: ({ certificates: { issuer, authority } }) => {
      const { generation, rotation } = authority;
      const path = "certificates.authority";
      if (issuer !== null) {
        if (generation === 1 && rotation === "done") return [];
        const expected = "generation 1, done: the issuer has an authority of its own";
        return [{ path, found: `generation ${generation}, ${rotation}`, expected, remedy: `leave ${path} out` }];
      }
      if (generation > 1 || rotation === "done") return [];
      return [
        {
          path,
          found: `generation 1, ${rotation}`,
          expected: "rotation done, or generation 2",
          remedy: `set ${path}.generation=2 to bring in another authority`,
        },
      ];
    },
  },
];
