/** Certificates: times that leave one to renew them in, and an authority that can be told from the one before. */
import { ERROR, type Rule } from "../rule.ts";
import type { Finding } from "../shared/settings/problem.ts";
import type { IssuerRef } from "./clusterCas.ts";

const [MINUTE, HOUR] = [60_000, 3_600_000];
const OWN_GROUP = "cert-manager.io";
const OWN_KINDS: readonly string[] = ["Issuer", "ClusterIssuer"];
const minutes = (ms: number): string => `${Math.floor(ms / MINUTE)}m`;

function unknownKind(path: string, issuer: IssuerRef | null): Finding[] {
  if (issuer === null || (issuer.group ?? OWN_GROUP) !== OWN_GROUP || OWN_KINDS.includes(issuer.kind)) return [];
  const remedy = `correct it, or set ${path}.group to the API group that has the kind`;
  return [{ path: `${path}.kind`, found: JSON.stringify(issuer.kind), expected: OWN_KINDS.join(" or "), remedy }];
}

export const CERTIFICATE_RULES: readonly Rule[] = [
  {
    id: "certificate-times",
    severity: ERROR,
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
    severity: ERROR,
    overridable: false,
    summary: "An issuer is of a kind that cert-manager has, or of an API group that is named.",
    check: ({ certificates, externalAccess }) => [
      ...unknownKind("certificates.issuer", certificates.issuer),
      ...unknownKind("externalAccess.certificate.issuer", externalAccess.certificate?.issuer ?? null),
    ],
  },
  {
    id: "authority-needless",
    severity: ERROR,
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
