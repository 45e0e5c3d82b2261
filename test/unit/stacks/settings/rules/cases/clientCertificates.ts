/** Client certificates: their CAs, and the users that have them. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { CA_CERTIFICATE } from "../../../../../support/security/caCertificate.ts";
import { clientCertificate, createTestCa, intermediateCa } from "../../../../../support/security/certificates.ts";
import {
  COMPANY_CA_LISTENER,
  PLATFORM_CA_LISTENER,
  stackWithClientCas as stack,
  withCompanyCa,
  withSubjects,
} from "../../../../../support/settings/clientCaStacks.ts";
import type { CasesByRule } from "./case.ts";

const COMPANY = "certificates.clients.companyCas.company";
const SUBJECTS = "users.items.billing.certificateSubjects.company";
const SUBJECT = "CN=billing,O=Example";
const ISSUER = { name: "corp", kind: "ClusterIssuer" };
/** It has the name of the nodes' CA in a stack with the default names. */
const namesake = createTestCa("kafka-ca");
const otherCa = createTestCa("other");

const listeners = (additional: NonNullable<NonNullable<SettingsInput["listeners"]>["additional"]>) => ({
  listeners: { additional },
});
const withSecondCa = (second: string, company = CA_CERTIFICATE): SettingsInput =>
  stack(
    { app: withSubjects(SUBJECT), billing: { certificateSubjects: { second: [SUBJECT] } } },
    {
      ...listeners({ partners: COMPANY_CA_LISTENER, more: { ...PLATFORM_CA_LISTENER, clientCa: "second" } }),
      certificates: { clients: { companyCas: { company, second } } },
    },
  );
const longName = "a".repeat(61);
const withLongName = (generation: number) => stack({ [longName]: { certificate: true, credential: { generation } } });

export const CLIENT_CERTIFICATES: CasesByRule = {
  "company-ca-invalid": [
    ["a path", "/etc/ssl/corp-ca.pem", "text without a PEM certificate"],
    ["a base64-encoded certificate", Buffer.from(CA_CERTIFICATE).toString("base64"), "not its path or base64"],
    ["a certificate that lacks a line", CA_CERTIFICATE.replace(/\nHcJu.*/, ""), "damaged"],
    ["a second certificate that is cut off", CA_CERTIFICATE + otherCa.cert.slice(0, 200), "damaged"],
    ["a certificate request", CA_CERTIFICATE.replaceAll("CERTIFICATE", "CERTIFICATE REQUEST"), "is not a certificate"],
    [
      "a client's certificate chain",
      clientCertificate(otherCa, "billing", -1, 1).cert + otherCa.cert,
      '"CN=billing", which is not',
    ],
  ].map(([what = "", pem = "", says = ""]) => ({
    what,
    bad: withCompanyCa(pem),
    good: withCompanyCa(`# Old and new\n${CA_CERTIFICATE}${otherCa.cert.replaceAll("\n", " ")}`),
    at: COMPANY,
    says,
  })),
  "client-ca-unknown": [
    {
      what: "a misspelt CA",
      bad: stack(
        {},
        listeners({ partners: COMPANY_CA_LISTENER, certs: { ...PLATFORM_CA_LISTENER, clientCa: "compny" } }),
      ),
      good: stack(),
      at: "listeners.additional.certs.clientCa",
      says: "set listeners.additional.certs.clientCa=company",
    },
  ],
  "company-ca-unused": [
    {
      what: "a CA without a listener",
      bad: stack({}, listeners({ certs: PLATFORM_CA_LISTENER })),
      good: stack(),
      at: COMPANY,
      says: "clientCa: company",
    },
  ],
  "certificate-principal-bypassed": Object.entries({
    "principal.builder.class": "com.example.Builder",
    "security.providers": "com.example.Provider",
    // biome-ignore lint/suspicious/noTemplateCurlyInString: Kafka resolves this reference.
    "delegation.token.secret.key": "${file:/mnt/tokens:key}",
  }).map(([key, value]) => {
    const kafka = { image: "registry.corp.test/kafka:4.3.1", version: "4.3.1", config: { [key]: value } };
    const withoutClientCa = { ...listeners({}), certificates: { clients: { companyCas: {} } } };
    return {
      what: `${key}, but only if a listener has clientCa`,
      bad: stack({}, { kafka }),
      good: stack({}, { kafka, ...withoutClientCa }),
      at: `kafka.config["${key}"]`,
      says: "remove it",
    };
  }),
  "company-ca-with-issuer": [
    {
      what: "a company CA while nodes authenticate with certificates from an issuer",
      bad: stack({}, { certificates: { issuer: ISSUER } }),
      good: stack({}, { certificates: { issuer: ISSUER }, security: { betweenNodes: "scram" } }),
      at: COMPANY,
      says: "ClusterIssuer corp",
    },
  ],
  "company-ca-of-platform": [
    {
      what: "a company CA with the same name as the nodes' CA",
      bad: withCompanyCa(namesake.cert),
      good: withCompanyCa(otherCa.cert),
      at: COMPANY,
      says: "CN=kafka-ca",
    },
  ],
  "client-ca-namespace-shared": [
    {
      what: "the platform's client CA in a shared namespace",
      bad: stack({}, { namespace: { create: false } }),
      good: stack({}, { namespace: { create: false }, ...listeners({ partners: COMPANY_CA_LISTENER }) }),
      at: "listeners.additional.certs.clientCa",
      says: "CertificateRequests",
    },
  ],
  "certificate-without-listener": [
    {
      what: "a certificate that no listener accepts",
      bad: stack({ billing: { certificate: true } }, listeners({ partners: COMPANY_CA_LISTENER })),
      good: stack({ billing: { certificate: true, state: "absent" } }, listeners({ partners: COMPANY_CA_LISTENER })),
      at: "users.items.billing.certificate",
      says: "clientCa: platform",
    },
    {
      what: "subjects of a misspelt CA",
      bad: stack({ billing: { certificateSubjects: { compny: [SUBJECT] } } }),
      good: stack({ billing: withSubjects(SUBJECT) }),
      at: "users.items.billing.certificateSubjects.compny",
      says: "did you mean company?",
    },
  ],
  "certificate-subject-twice": [
    {
      what: "a subject that a locked user already has",
      bad: stack({ app: { ...withSubjects(SUBJECT), state: "locked" }, billing: withSubjects(SUBJECT) }),
      good: stack({ app: { ...withSubjects(SUBJECT), state: "absent" }, billing: withSubjects(SUBJECT) }),
      at: SUBJECTS,
      says: "which app also has",
    },
    {
      what: "the same subject under one CA that is listed under two names",
      bad: withSecondCa(otherCa.cert + CA_CERTIFICATE),
      good: withSecondCa(otherCa.cert),
      at: "users.items.billing.certificateSubjects.second",
      says: "under company",
    },
    {
      what: "the same subject under an intermediate CA and under its root",
      bad: withSecondCa(intermediateCa(otherCa, "issuing").cert, otherCa.cert),
      good: withSecondCa(intermediateCa(otherCa, "issuing").cert, intermediateCa(otherCa, "sibling").cert),
      at: "users.items.billing.certificateSubjects.second",
      says: "under company",
    },
  ],
  "certificate-subject-malformed": [
    ["CN=billing, O=Example", `write '${SUBJECT}', or`],
    ["cn = billing,o = Example", `write '${SUBJECT}', or`],
    [`User:dn:company:${SUBJECT}`, `write '${SUBJECT}', or`],
    ["subject=O = Example, CN = billing", "hexadecimal copy the subject"],
    ["/O=Example/CN=billing", "hexadecimal copy the subject"],
    ["emailAddress=pay@example.com,CN=billing", "hexadecimal copy the subject"],
    ["CN=billing,O=Example, Inc.", "hexadecimal copy the subject"],
    ['CN="billing"', "hexadecimal copy the subject"],
    [String.raw`CN=billing,L=Z\C3\BCrich`, "write 'CN=billing,L=Zürich', or"],
    [String.raw`CN=billing,L=Z\FCrich`, "hexadecimal copy the subject"],
    ["CN=billing #2,OU=env=prod", String.raw`write 'CN=billing \#2,OU=env\=prod', or`],
  ].map(([subject = "", says = ""]) => ({
    what: `the subject ${subject}`,
    bad: stack({ billing: withSubjects(subject) }),
    good: stack({
      billing: withSubjects(
        String.raw`CN=this is me,OU=Zürich+L=a\+b,O=Example\, Inc.`,
        "1.2.840.113549.1.9.1=#160361406d,CN=b",
        String.raw`CN=ends with a space\ `,
        String.raw`CN=billing \#2,OU=env\=prod,O=a\\C3,L=#1e020041`,
      ),
    }),
    at: SUBJECTS,
    says,
  })),
  "certificate-name-too-long": [
    {
      what: "a long user name combined with a high generation",
      bad: withLongName(100),
      good: withLongName(99),
      at: `users.items.${longName}.certificate`,
      says: "at most 60 characters",
    },
    {
      what: "a names.brokers that makes the CA's name too long",
      bad: stack({}, { names: { brokers: "b".repeat(47) } }),
      good: stack({}, { names: { brokers: "b".repeat(46) } }),
      at: "names.brokers",
      says: "to 46 characters",
    },
  ],
};
