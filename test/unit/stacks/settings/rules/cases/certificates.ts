/** Certificates and who issues them. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { CasesByRule } from "./case.ts";

const certificates = (input: NonNullable<SettingsInput["certificates"]>): SettingsInput => ({ certificates: input });
const company = { name: "company", kind: "ClusterIssuer" } as const;
const outside = (input: NonNullable<SettingsInput["externalAccess"]>): SettingsInput => ({
  security: { mode: "scram-tls" },
  externalAccess: { enabled: true, hostTemplate: "b{id}.corp.test", certificate: { issuer: company }, ...input },
});

const AWS = "service.beta.kubernetes.io/aws-load-balancer-";

export const CERTIFICATES: CasesByRule = {
  "external-tls-ended": [
    {
      what: "a load balancer that ends TLS, unless it encrypts again",
      bad: outside({ annotations: { [`${AWS}ssl-cert`]: "arn:aws:acm:1" } }),
      good: outside({ annotations: { [`${AWS}ssl-cert`]: "arn:aws:acm:1", [`${AWS}backend-protocol`]: "ssl" } }),
      at: `externalAccess.annotations["${AWS}ssl-cert"]`,
      says: `or add ${AWS}backend-protocol: ssl`,
    },
  ],
  "certificate-times": [
    {
      what: "a certificate that is valid for only 30 minutes",
      bad: certificates({ duration: "30m", renewBefore: "10m" }),
      good: certificates({ duration: "1h", renewBefore: "10m" }),
      at: "certificates.duration",
      says: "at least 1h",
    },
    {
      what: "a renewBefore as long as the certificate's duration",
      bad: certificates({ duration: "30d", renewBefore: "30d" }),
      good: certificates({ duration: "30d", renewBefore: "29d" }),
      at: "certificates.renewBefore",
      says: "less than certificates.duration",
    },
    {
      what: "a renewBefore of only one minute",
      bad: certificates({ renewBefore: "1m" }),
      good: certificates({ renewBefore: "5m" }),
      at: "certificates.renewBefore",
      says: "5m",
    },
  ],
  "issuer-public": ["letsencrypt-prod", "le-staging", "acme-issuer", "zerossl", "cloudflare-dns01"].map((name) => ({
    what: `${name} as the nodes' issuer`,
    bad: { security: { mode: "scram-tls" }, ...certificates({ issuer: { ...company, name } }) },
    good: { security: { mode: "scram-tls" }, ...certificates({ issuer: { ...company, name: "acme-corp-ca" } }) },
    at: "certificates.issuer",
    says: "externalAccess.certificate",
  })),
  "issuer-kind-unknown": [
    {
      what: "an issuer kind that is not built into cert-manager",
      bad: certificates({ issuer: { ...company, kind: "AWSPCAClusterIssuer" } }),
      good: certificates({ issuer: { ...company, kind: "AWSPCAClusterIssuer", group: "awspca.cert-manager.io" } }),
      at: "certificates.issuer.kind",
      says: "certificates.issuer.group",
      rows: "R-TLS-04",
    },
    {
      what: "an unknown issuer kind in the certificate for external clients",
      bad: outside({ certificate: { issuer: { ...company, kind: "Clusterissuer" } } }),
      good: outside({}),
      at: "externalAccess.certificate.issuer.kind",
      says: "externalAccess.certificate.issuer.group",
    },
  ],
  "outside-certificate-without-tls": [
    {
      what: "a certificate that no listener would serve",
      bad: { ...outside({}), security: { mode: "scram" } },
      good: outside({}),
      at: "externalAccess.certificate",
      says: "security.mode=scram-tls",
    },
  ],
  "outside-certificate-hosts": [
    {
      what: "an IP address among the certificate's hosts",
      bad: outside({ bootstrapHost: "203.0.113.7" }),
      good: outside({ bootstrapHost: "kafka.corp.test" }),
      at: "externalAccess.certificate",
      says: "203.0.113.7",
    },
    ...["kafka.b{id}.corp.test", "b{id}.test"].map((hostTemplate) => ({
      what: `a wildcard for ${hostTemplate}`,
      bad: outside({ hostTemplate, certificate: { issuer: company, wildcard: true } }),
      good: outside({ certificate: { issuer: company, wildcard: true } }),
      at: "externalAccess.certificate.wildcard",
      says: "wildcard=false",
    })),
  ],
  "authority-needless": [
    {
      what: "a new generation of the stack's own CA although an issuer is set",
      bad: certificates({ issuer: company, authority: { generation: 2 } }),
      good: certificates({ issuer: company }),
      at: "certificates.authority",
      says: "remove certificates.authority",
    },
    {
      what: "a rotation step for the first CA, which has no predecessor",
      bad: certificates({ authority: { rotation: "trust" } }),
      good: certificates({ authority: { generation: 2, rotation: "trust" } }),
      at: "certificates.authority",
      says: "generation=2",
    },
  ],
};
