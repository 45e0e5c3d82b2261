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
      ["a first certificate for clients outside", null, "public"],
      ["another issuer of it", "public", "company"],
      ["to take it away", "public", null],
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
      what: "to close in silence what somebody may still use",
      from: { security: { mode: "scram-tls", alongside: alongside("plaintext", 9092) }, listeners: portsFrom(9192) },
      bad: { security: { mode: "scram-tls" }, listeners: portsFrom(9192) },
      good: { security: { mode: "scram-tls", alongside: alongside("plaintext", 9092) }, listeners: portsFrom(9192) },
      at: "security.alongside",
      says: "npx kafka-platform connections",
    },
  ],
  "security-in-one-step": [
    {
      what: "encryption in one go",
      from: {},
      bad: { security: { mode: "scram-tls" } },
      good: { security: { alongside: alongside("scram-tls", 9192) } },
      at: "security.mode",
      says: "next step, set security.mode=plaintext, listeners={ client: { port: 9092 }, replication: { port: 9091 }, controller: { port: 9093 } }, security.alongside={ mode: scram-tls, listeners: { client: { port: 9192 }",
    },
    {
      what: "the end of listeners that are in use",
      from: { security: { alongside: alongside("scram-tls", 9192) } },
      bad: { security: { mode: "scram-tls" }, listeners: portsFrom(9192) },
      good: { security: { mode: "scram-tls", alongside: alongside("plaintext", 9092) }, listeners: portsFrom(9192) },
      at: "security.mode",
      says: "next step, set security.mode=scram-tls, listeners={ client: { port: 9192 }",
    },
    {
      what: "listeners that change places without their ports",
      from: { security: { alongside: alongside("scram", 9192) } },
      bad: { security: { mode: "scram", alongside: alongside("plaintext", 9192) } },
      good: { security: { mode: "plaintext" } },
      at: "security.mode",
      says: "security.alongside={ mode: plaintext, listeners: { client: { port: 9092 }",
    },
    {
      what: "other listeners in place of those alongside",
      from: { security: { alongside: alongside("scram", 9192) } },
      bad: { security: { alongside: alongside("scram-tls", 9192) } },
      good: { security: { alongside: alongside("scram", 9192), networkPolicies: true } },
      at: "security.alongside",
      says: "next step, set security.mode=plaintext",
    },
    {
      what: "a step in the middle of the way from ZooKeeper to KRaft",
      from: phase("dual-write"),
      bad: { ...phase("dual-write"), security: { alongside: alongside("scram", 9192) } },
      good: phase("dual-write"),
      at: "security.alongside",
      says: "during the migration from ZooKeeper to KRaft",
    },
    {
      what: "passwords among nodes in place of certificates",
      from: { security: { mode: "scram-tls" } },
      bad: { security: { mode: "scram-tls", betweenNodes: "scram" } },
      good: { security: { mode: "scram-tls", networkPolicies: true } },
      at: "security.betweenNodes",
      says: "would reject each other",
    },
  ],
  "authority-replaced": [
    {
      what: "an issuer in place of the stack's own authority",
      from: { security: { mode: "scram-tls" } },
      bad: { security: { mode: "scram-tls" }, certificates: { issuer: { name: "company", kind: "ClusterIssuer" } } },
      good: { security: { mode: "scram-tls" }, certificates: { duration: "60d" } },
      at: "certificates.issuer",
      says: "both are trusted",
    },
    {
      what: "an issuer of another group that has the same kind and name",
      from: issuedBy({}),
      bad: issuedBy({ group: "certmanager.freeipa.org" }),
      good: issuedBy({ group: "cert-manager.io" }),
      at: "certificates.issuer",
      says: "of certmanager.freeipa.org",
    },
  ],
  "authority-rotated-at-once": [
    {
      what: "a new authority that nobody trusts yet",
      from: authority(1, "done"),
      bad: authority(2, "done"),
      good: authority(2, "trust"),
      at: "certificates.authority",
      says: "generation 2, trust",
    },
    {
      what: "the end of the old authority while it still signs",
      from: authority(2, "trust"),
      bad: authority(2, "done"),
      good: authority(2, "sign"),
      at: "certificates.authority",
      says: "generation 2, sign or generation 1, done",
    },
    {
      what: "going back to an authority that signs no more, at once",
      from: authority(2, "sign"),
      bad: authority(1, "done"),
      good: authority(2, "trust"),
      at: "certificates.authority",
      says: "generation 2, done or generation 2, trust",
    },
  ],
  "cert-manager-removed": [
    {
      what: "a stack that leaves to others what it installed for all",
      from: issuing("install"),
      bad: issuing("present"),
      good: issuing("install"),
      at: "certificates.certManager",
      says: "Certificates would stay but never be renewed",
    },
    {
      what: "a stack that has no more use for it itself",
      from: issuing("install"),
      bad: issuing("install", "scram"),
      good: issuing("install"),
      at: "certificates.certManager",
      says: "with security.mode scram",
    },
  ],
  "platform-passwords-at-once": [
    {
      what: "new passwords of the platform that no node knows yet",
      from: passwords(1, "done"),
      bad: passwords(2, "use"),
      good: passwords(2, "trust"),
      at: "security.platformPasswords",
      says: "generation 2, trust",
      rows: "R-USR-11",
    },
    {
      what: "the end of the former passwords while nodes still use them",
      from: passwords(2, "trust"),
      bad: passwords(2, "done"),
      good: passwords(2, "use"),
      at: "security.platformPasswords",
      says: "generation 2, use or generation 1, done",
      rows: "R-USR-11",
    },
    {
      what: "going back to passwords that are used no more, at once",
      from: passwords(2, "use"),
      bad: passwords(1, "done"),
      good: passwords(2, "trust"),
      at: "security.platformPasswords",
      says: "generation 2, done or generation 2, trust",
      rows: "R-USR-11",
    },
  ],
};
