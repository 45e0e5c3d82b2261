/** Security: whoever has rolled and whoever has not must go on to understand and to trust each other. */

import { nextStates } from "../../../components/certificates/caRotation.ts";
import type { Settings } from "../../../components/settings.ts";
import type { Finding } from "../../../components/shared/settings/problem.ts";
import { nextPasswords } from "../../../kafka/access/platformLogins.ts";
import { encrypts, logsIn, passwordsOf } from "../../../kafka/security/modes.ts";
import { type Rollover, rotationText } from "../../../kafka/security/rotation.ts";
import { isStep, nextStep, type Open, openOf, openText } from "../../../kafka/security/steps.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { isMigrating } from "./migration.ts";
import { CHANGE, type ChangeRule, changed, ERROR, insteadOf, WARNING } from "./rule.ts";

export const SECURITY_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "security-in-one-step",
    severity: ERROR,
    summary:
      "The security mode is changed in steps: additional listeners, then the new mode in use, then the former listeners removed.",
    check: (previous, next) => {
      const [before, after] = [openOf(previous), openOf(next)];
      const between = encrypts(previous) && encrypts(next) ? [BETWEEN_NODES] : [];
      return [...stepProblems(before, after, isMigrating(previous, next)), ...changed(previous, next, between)];
    },
  },
  {
    ...CHANGE,
    id: "clients-cut-off",
    severity: WARNING,
    summary: "Clients of a removed listener are disconnected until it is restored.",
    check: (previous, next) => {
      const { alongside } = openOf(previous);
      if (alongside === null || openOf(next).alongside !== null) return [];
      const { port } = alongside.listeners.client;
      return [
        {
          path: "security.alongside",
          found: insteadOf(null, `${alongside.mode} on port ${port}`),
          expected:
            "no client that still uses it: it would be disconnected until the former settings are applied again",
          remedy: "list them by `npm run deploy -- connections <stack>`, and move them first",
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "authority-replaced",
    severity: ERROR,
    summary: "Certificates keep being issued by the same CA, the only one that nodes and clients trust.",
    check: (previous, next) => {
      if (!encrypts(previous) || !encrypts(next)) return [];
      const [before, after] = [previous, next].map(({ certificates }) => nameOf(certificates.issuer));
      if (before === after) return [];
      return [
        {
          path: "certificates.issuer",
          found: insteadOf(after, before),
          expected: `${before}: nodes with a certificate of the new CA would be rejected by all others, and by clients`,
          remedy:
            "keep it; the cluster CA is replaced by certificates.authority, with a time in which both are trusted",
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "outside-authority-changed",
    severity: ERROR,
    summary: "Clients outside the cluster trust the next CA of the external listener before it serves its certificate.",
    check: (previous, next) => {
      if (![previous, next].every((settings) => settings.externalAccess.enabled && encrypts(settings))) return [];
      const [before, after] = [previous, next].map(({ externalAccess, certificates }) =>
        nameOf(externalAccess.certificate?.issuer ?? certificates.issuer),
      );
      // Another issuer of the nodes is a matter of authority-replaced.
      if (before === after || !(previous.externalAccess.certificate ?? next.externalAccess.certificate)) return [];
      return [
        {
          path: "externalAccess.certificate",
          found: `issuer ${insteadOf(after, before)}`,
          expected: `${before}: clients outside that trust only its CA would be locked out, and Java's don't retry`,
          remedy:
            "have them trust both CAs first, MirrorMaker of other clusters included; then allow this rule until a date",
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "authority-rotated-at-once",
    severity: ERROR,
    summary: "The cluster CA is replaced in steps: trusted next to the former one, then signing, then the only one.",
    check: (previous, next) => {
      if (!encrypts(previous) || !encrypts(next) || next.certificates.issuer !== null) return [];
      const [before, after] = [previous.certificates.authority, next.certificates.authority];
      const remedy =
        "one up for each step: nodes and clients have to trust the new CA before it signs, and the former one until then";
      return outOfTurn("certificates.authority", remedy, { before, after, legal: nextStates(before) });
    },
  },
  {
    ...CHANGE,
    id: "platform-passwords-at-once",
    severity: ERROR,
    summary:
      "The platform's passwords are replaced in steps: valid next to the former ones, then used, then the only ones.",
    check: (previous, next) => {
      if (!logsIn(previous) || !logsIn(next)) return [];
      const [before, after] = [passwordsOf(previous), passwordsOf(next)];
      const remedy =
        "one up for each step: nodes have to accept the new passwords before any of them is used, and the former ones until then";
      return outOfTurn("security.platformPasswords", remedy, { before, after, legal: nextPasswords(before) });
    },
  },
  {
    ...CHANGE,
    id: "cert-manager-removed",
    severity: ERROR,
    summary: "cert-manager stays where this stack installed it: without it no certificate of the cluster is renewed.",
    check: (previous, next) => {
      if (!installsCertManager(previous) || installsCertManager(next)) return [];
      const path = "certificates.certManager";
      const { certManager } = next.certificates;
      return [
        {
          path,
          found: `${insteadOf(certManager, "install")}${encrypts(next) ? "" : `, with security.mode ${next.security.mode}`}`,
          expected:
            "install: the release would go, and with its definitions every Certificate and Issuer of the cluster",
          remedy: `${CERT_MANAGER}; then allow this rule for a day`,
        },
      ];
    },
  },
];

/** A stack that encrypts nothing has nothing issued. */
const installsCertManager = (settings: Pick<Settings, "certificates" | "security" | "listeners">): boolean =>
  encrypts(settings) && settings.certificates.certManager === "install";
const CERT_MANAGER =
  "keep it; to hand the release over, take it out of this stack's state by `pulumi state delete`, which leaves it running";

interface Turn {
  readonly before: Rollover<string>;
  readonly after: Rollover<string>;
  readonly legal: readonly Rollover<string>[];
}
function outOfTurn(path: string, remedy: string, { before, after, legal }: Turn): Finding[] {
  if ([before, ...legal].some((state) => rotationText(state) === rotationText(after))) return [];
  const found = insteadOf(rotationText(after), rotationText(before));
  return [{ path, found, expected: legal.map(rotationText).join(" or "), remedy }];
}

const REFUSED = "brokers that have restarted and brokers that haven't would reject each other";
const BETWEEN_NODES = {
  path: ["security", "betweenNodes"],
  why: REFUSED,
  remedy: "keep it; a stack in plaintext or scram may take another value before it goes on to scram-tls",
};

function stepProblems(before: Open, after: Open, migrating: boolean): Finding[] {
  const [from, to] = [before, after].map(openText);
  if (from === to || (isStep(before, after) && !migrating)) return [];
  const path = before.used.mode === after.used.mode ? "security.alongside" : "security.mode";
  if (migrating) {
    // A port alone is another rule's matter.
    if (isStep(before, after) && path === "security.alongside" && modes(before) === modes(after)) return [];
    const remedy = "keep it until coordination.mode=kraft is applied";
    return [
      {
        path,
        found: `${modes(after)}, applied is ${modes(before)}`,
        expected: `${modes(before)}: nodes are on their way from ZooKeeper to KRaft`,
        remedy,
      },
    ];
  }
  const towards = after.used.mode === before.used.mode ? (after.alongside?.mode ?? before.used.mode) : after.used.mode;
  return [
    {
      path,
      found: `${modes(after)}, applied is ${modes(before)}`,
      expected: `a step at a time: ${REFUSED}`,
      remedy: `next set ${openText(nextStep(before, towards))}`,
    },
  ];
}

const modes = ({ used, alongside }: Open): string =>
  alongside === null ? used.mode : `${used.mode} with ${alongside.mode} alongside`;

/** Issuers of two groups may share kind and name. */
function nameOf(issuer: AppliedSettings["certificates"]["issuer"]): string {
  if (issuer === null) return "the stack's own";
  const { kind, name, group = CERT_MANAGERS_OWN } = issuer;
  return `${kind} ${name}${group === CERT_MANAGERS_OWN ? "" : ` of ${group}`}`;
}
const CERT_MANAGERS_OWN = "cert-manager.io";
