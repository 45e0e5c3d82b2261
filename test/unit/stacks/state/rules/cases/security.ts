/** Rejected changes to security modes, CAs and platform passwords, each with the nearest change that passes. */

import type { CaRotationPhase } from "../../../../../../components/certificates/caRotation.ts";
import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { PlatformPasswordRotation } from "../../../../../../kafka/access/platformLogins.ts";
import type { SecurityMode } from "../../../../../../kafka/security/modes.ts";
import { type ChangeCases, phase } from "./case.ts";

const authority = (generation: number, rotation: CaRotationPhase): SettingsInput => ({
  security: { mode: "scram-tls" },
  certificates: { authority: { generation, rotation } },
});
const passwords = (generation: number, rotation: PlatformPasswordRotation["rotation"]): SettingsInput => ({
  security: { mode: "scram", platformPasswords: { generation, rotation } },
});
const portsFrom = (client: number) => ({
  client: { port: client },
  replication: { port: client - 1 },
  controller: { port: client + 1 },
});
const alongside = (mode: SecurityMode, client: number) => ({ mode, listeners: portsFrom(client) });
const issuing = (certManager: "install" | "present", mode: SecurityMode = "scram-tls"): SettingsInput => ({
  security: { mode },
  certificates: { certManager },
});
const issuedBy = (more: { readonly group?: string }): SettingsInput => ({
  security: { mode: "scram-tls" },
  certificates: { issuer: { name: "company", kind: "ClusterIssuer", ...more } },
});
const outsideBy = (name: string | null, wildcard = false): SettingsInput => ({
  security: { mode: "scram-tls" },
  externalAccess: {
    enabled: true,
    hostTemplate: "b{id}.corp.test",
    certificate: name === null ? null : { issuer: { name, kind: "ClusterIssuer" }, wildcard },
  },
});

export const SECURITY: ChangeCases = {
  "outside-authority-changed": (
    [
      ["a first certificate for external clients", null, "public"],
      ["another issuer of the certificate for external clients", "public", "company"],
      ["the removal of the certificate for external clients", "public", null],
    ] as const
  ).map(([what, from, to]) => ({
    what,
    from: outsideBy(from),
    bad: outsideBy(to),
    good: outsideBy(from, true),
    at: "externalAccess.certificate",
    says: "trust both CAs first",
  })),
  "clients-cut-off": [
    {
      what: "closing plaintext listeners that clients may still use",
      from: { security: { mode: "scram-tls", alongside: alongside("plaintext", 9092) }, listeners: portsFrom(9192) },
      bad: { security: { mode: "scram-tls" }, listeners: portsFrom(9192) },
      good: { security: { mode: "scram-tls", alongside: alongside("plaintext", 9092) }, listeners: portsFrom(9192) },
      at: "security.alongside",
      says: "npx kafka-platform connections",
    },
  ],
  "security-in-one-step": [
    {
      what: "a direct switch from plaintext to scram-tls",
      from: {},
      bad: { security: { mode: "scram-tls" } },
      good: { security: { alongside: alongside("scram-tls", 9192) } },
      at: "security.mode",
      says: "next step, set security.mode=plaintext, listeners={ client: { port: 9092 }, replication: { port: 9091 }, controller: { port: 9093 } }, security.alongside={ mode: scram-tls, listeners: { client: { port: 9192 }",
    },
    {
      what: "closing the listeners that are in use",
      from: { security: { alongside: alongside("scram-tls", 9192) } },
      bad: { security: { mode: "scram-tls" }, listeners: portsFrom(9192) },
      good: { security: { mode: "scram-tls", alongside: alongside("plaintext", 9092) }, listeners: portsFrom(9192) },
      at: "security.mode",
      says: "next step, set security.mode=scram-tls, listeners={ client: { port: 9192 }",
    },
    {
      what: "swapping the two security modes without swapping their ports",
      from: { security: { alongside: alongside("scram", 9192) } },
      bad: { security: { mode: "scram", alongside: alongside("plaintext", 9192) } },
      good: { security: { mode: "plaintext" } },
      at: "security.mode",
      says: "security.alongside={ mode: plaintext, listeners: { client: { port: 9092 }",
    },
    {
      what: "a direct replacement of the mode in security.alongside",
      from: { security: { alongside: alongside("scram", 9192) } },
      bad: { security: { alongside: alongside("scram-tls", 9192) } },
      good: { security: { alongside: alongside("scram", 9192), networkPolicies: true } },
      at: "security.alongside",
      says: "next step, set security.mode=plaintext",
    },
    {
      what: "a step during the migration from ZooKeeper to KRaft",
      from: phase("dual-write"),
      bad: { ...phase("dual-write"), security: { alongside: alongside("scram", 9192) } },
      good: phase("dual-write"),
      at: "security.alongside",
      says: "during the migration from ZooKeeper to KRaft",
    },
    {
      what: "a switch from certificates to passwords between nodes",
      from: { security: { mode: "scram-tls" } },
      bad: { security: { mode: "scram-tls", betweenNodes: "scram" } },
      good: { security: { mode: "scram-tls", networkPolicies: true } },
      at: "security.betweenNodes",
      says: "would reject each other",
    },
  ],
  "authority-replaced": [
    {
      what: "an issuer in place of the stack's own CA",
      from: { security: { mode: "scram-tls" } },
      bad: { security: { mode: "scram-tls" }, certificates: { issuer: { name: "company", kind: "ClusterIssuer" } } },
      good: { security: { mode: "scram-tls" }, certificates: { duration: "60d" } },
      at: "certificates.issuer",
      says: "both are trusted",
    },
    {
      what: "an issuer with the same kind and name but another API group",
      from: issuedBy({}),
      bad: issuedBy({ group: "certmanager.freeipa.org" }),
      good: issuedBy({ group: "cert-manager.io" }),
      at: "certificates.issuer",
      says: "of certmanager.freeipa.org",
    },
  ],
  "authority-rotated-at-once": [
    {
      what: "a new CA that is not trusted yet",
      from: authority(1, "done"),
      bad: authority(2, "done"),
      good: authority(2, "trust"),
      at: "certificates.authority",
      says: "generation 2, trust",
    },
    {
      what: "the removal of the old CA while it still signs certificates",
      from: authority(2, "trust"),
      bad: authority(2, "done"),
      good: authority(2, "sign"),
      at: "certificates.authority",
      says: "generation 2, sign or generation 1, done",
    },
    {
      what: "a direct return to a CA that no longer signs certificates",
      from: authority(2, "sign"),
      bad: authority(1, "done"),
      good: authority(2, "trust"),
      at: "certificates.authority",
      says: "generation 2, done or generation 2, trust",
    },
  ],
  "cert-manager-removed": [
    {
      what: "a switch from install to present, which would uninstall cert-manager",
      from: issuing("install"),
      bad: issuing("present"),
      good: issuing("install"),
      at: "certificates.certManager",
      says: "Certificates would stay but never be renewed",
    },
    {
      what: "disabling TLS in a stack that installed cert-manager",
      from: issuing("install"),
      bad: issuing("install", "scram"),
      good: issuing("install"),
      at: "certificates.certManager",
      says: "with security.mode scram",
    },
  ],
  "platform-passwords-at-once": [
    {
      what: "new platform passwords that no node knows yet",
      from: passwords(1, "done"),
      bad: passwords(2, "use"),
      good: passwords(2, "trust"),
      at: "security.platformPasswords",
      says: "generation 2, trust",
      rows: "R-USR-11",
    },
    {
      what: "the removal of the old passwords while nodes still use them",
      from: passwords(2, "trust"),
      bad: passwords(2, "done"),
      good: passwords(2, "use"),
      at: "security.platformPasswords",
      says: "generation 2, use or generation 1, done",
      rows: "R-USR-11",
    },
    {
      what: "a direct return to passwords that are no longer in use",
      from: passwords(2, "use"),
      bad: passwords(1, "done"),
      good: passwords(2, "trust"),
      at: "security.platformPasswords",
      says: "generation 2, done or generation 2, trust",
      rows: "R-USR-11",
    },
  ],
};
