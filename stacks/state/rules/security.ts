/**
 * Change rules for security. Nodes that have restarted and nodes that have not must still understand and trust each
 * other.
 */

import { nextCaRotationStates } from "../../../components/certificates/caRotation.ts";
import type { Settings } from "../../../components/settings.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { nextPasswordRotationSteps } from "../../../kafka/access/platformLogins.ts";
import { currentPasswordRotation, usesSasl, usesTls } from "../../../kafka/security/modes.ts";
import { formatRotationState, type RotationState } from "../../../kafka/security/rotation.ts";
import {
  formatListenerModeState,
  isSingleSecurityStep,
  type ListenerModeState,
  listenerModeState,
  nextSecurityStep,
} from "../../../kafka/security/steps.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { isMigrating } from "./migration.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  immutableSettingFindings,
} from "./rule.ts";

export const SECURITY_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "security-in-one-step",
    severity: ALWAYS_ERROR,
    summary:
      "The security mode is changed in steps: additional listeners, then the new mode in use, then the former listeners removed.",
    check: (previous, next) => {
      const [before, after] = [listenerModeState(previous), listenerModeState(next)];
      const between = usesTls(previous) && usesTls(next) ? [BETWEEN_NODES] : [];
      return [
        ...stepProblems(before, after, isMigrating(previous, next)),
        ...immutableSettingFindings(previous, next, between),
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "clients-cut-off",
    severity: ALWAYS_WARNING,
    summary: "Clients of a removed listener are disconnected until it is restored.",
    check: (previous, next) => {
      const { alongside } = listenerModeState(previous);
      if (alongside === null || listenerModeState(next).alongside !== null) return [];
      const { port } = alongside.listeners.client;
      return [
        {
          path: "security.alongside",
          found: formatNewAndAppliedValue(null, `${alongside.mode} on port ${port}`),
          expected:
            "no client that still uses it: it would be disconnected until the former settings are applied again",
          remedy: "list them by `npm run deploy -- connections <stack>`, and move them first",
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "authority-replaced",
    severity: ALWAYS_ERROR,
    summary: "Certificates keep being issued by the same CA, the only one that nodes and clients trust.",
    check: (previous, next) => {
      if (!usesTls(previous) || !usesTls(next)) return [];
      const [before, after] = [previous, next].map(({ certificates }) => describeIssuer(certificates.issuer));
      if (before === after) return [];
      return [
        {
          path: "certificates.issuer",
          found: formatNewAndAppliedValue(after, before),
          expected: `${before}: nodes with a certificate of the new CA would be rejected by all others, and by clients`,
          remedy:
            "keep it; the cluster CA is replaced by certificates.authority, with a time in which both are trusted",
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "outside-authority-changed",
    severity: ALWAYS_ERROR,
    summary: "Clients outside the cluster trust the next CA of the external listener before it serves its certificate.",
    check: (previous, next) => {
      if (![previous, next].every((settings) => settings.externalAccess.enabled && usesTls(settings))) return [];
      const [before, after] = [previous, next].map(({ externalAccess, certificates }) =>
        describeIssuer(externalAccess.certificate?.issuer ?? certificates.issuer),
      );
      // If the external listener has no separate certificate before or after the change, it uses the nodes' issuer. The
      // rule `authority-replaced` reports a change of that issuer.
      if (before === after || !(previous.externalAccess.certificate ?? next.externalAccess.certificate)) return [];
      return [
        {
          path: "externalAccess.certificate",
          found: `issuer ${formatNewAndAppliedValue(after, before)}`,
          expected: `${before}: clients outside that trust only its CA would be locked out, and Java's don't retry`,
          remedy:
            "have them trust both CAs first, MirrorMaker of other clusters included; then allow this rule until a date",
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "authority-rotated-at-once",
    severity: ALWAYS_ERROR,
    summary: "The cluster CA is replaced in steps: trusted next to the former one, then signing, then the only one.",
    check: (previous, next) => {
      if (!usesTls(previous) || !usesTls(next) || next.certificates.issuer !== null) return [];
      const [before, after] = [previous.certificates.authority, next.certificates.authority];
      const remedy =
        "one up for each step: nodes and clients have to trust the new CA before it signs, and the former one until then";
      return rotationOrderFindings("certificates.authority", remedy, {
        before,
        after,
        allowed: nextCaRotationStates(before),
      });
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "platform-passwords-at-once",
    severity: ALWAYS_ERROR,
    summary:
      "The platform's passwords are replaced in steps: valid next to the former ones, then used, then the only ones.",
    check: (previous, next) => {
      if (!usesSasl(previous) || !usesSasl(next)) return [];
      const [before, after] = [currentPasswordRotation(previous), currentPasswordRotation(next)];
      const remedy =
        "one up for each step: nodes have to accept the new passwords before any of them is used, and the former ones until then";
      return rotationOrderFindings("security.platformPasswords", remedy, {
        before,
        after,
        allowed: nextPasswordRotationSteps(before),
      });
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "cert-manager-removed",
    severity: ALWAYS_ERROR,
    summary: "cert-manager stays where this stack installed it: without it no certificate of the cluster is renewed.",
    check: (previous, next) => {
      if (!installsCertManager(previous) || installsCertManager(next)) return [];
      const path = "certificates.certManager";
      const { certManager } = next.certificates;
      return [
        {
          path,
          found: `${formatNewAndAppliedValue(certManager, "install")}${usesTls(next) ? "" : `, with security.mode ${next.security.mode}`}`,
          expected:
            "install: the release would be uninstalled, so the cluster's Certificates would stay but never be renewed",
          remedy: `${CERT_MANAGER_REMEDY}; then allow this rule for a day`,
        },
      ];
    },
  },
];

/** A stack without TLS needs no certificates, so it does not install cert-manager. */
const installsCertManager = (settings: Pick<Settings, "certificates" | "security" | "listeners">): boolean =>
  usesTls(settings) && settings.certificates.certManager === "install";
const CERT_MANAGER_REMEDY =
  "keep it; to hand the release over, take it out of this stack's state by `pulumi state delete`, which leaves it running";

interface RotationStep {
  readonly before: RotationState<string>;
  readonly after: RotationState<string>;
  readonly allowed: readonly RotationState<string>[];
}
function rotationOrderFindings(path: string, remedy: string, { before, after, allowed }: RotationStep): RuleFinding[] {
  if ([before, ...allowed].some((state) => formatRotationState(state) === formatRotationState(after))) return [];
  const found = formatNewAndAppliedValue(formatRotationState(after), formatRotationState(before));
  return [{ path, found, expected: allowed.map(formatRotationState).join(" or "), remedy }];
}

const MISMATCH_REASON = "brokers that have restarted and brokers that haven't would reject each other";
const BETWEEN_NODES = {
  path: ["security", "betweenNodes"],
  why: MISMATCH_REASON,
  remedy: "keep it; a stack in plaintext or scram may take another value before it goes on to scram-tls",
};

function stepProblems(before: ListenerModeState, after: ListenerModeState, migrating: boolean): RuleFinding[] {
  const [from, to] = [before, after].map(formatListenerModeState);
  if (from === to || (isSingleSecurityStep(before, after) && !migrating)) return [];
  const path = before.used.mode === after.used.mode ? "security.alongside" : "security.mode";
  if (migrating) {
    // If the modes stay the same, only a port has changed, so the migration is no reason to refuse the change.
    if (
      isSingleSecurityStep(before, after) &&
      path === "security.alongside" &&
      formatModes(before) === formatModes(after)
    )
      return [];
    const remedy = "keep it until coordination.mode=kraft is applied";
    return [
      {
        path,
        found: `${formatModes(after)}, applied is ${formatModes(before)}`,
        expected: `${formatModes(before)}: nodes are on their way from ZooKeeper to KRaft`,
        remedy,
      },
    ];
  }
  const targetMode =
    after.used.mode === before.used.mode ? (after.alongside?.mode ?? before.used.mode) : after.used.mode;
  return [
    {
      path,
      found: `${formatModes(after)}, applied is ${formatModes(before)}`,
      expected: `a step at a time: ${MISMATCH_REASON}`,
      remedy: `next set ${formatListenerModeState(nextSecurityStep(before, targetMode))}`,
    },
  ];
}

const formatModes = ({ used, alongside }: ListenerModeState): string =>
  alongside === null ? used.mode : `${used.mode} with ${alongside.mode} alongside`;

/**
 * Describes an issuer as text, which is also used to compare issuers. The text includes a non-default API group,
 * because issuers in two groups may have the same kind and name.
 */
function describeIssuer(issuer: AppliedSettings["certificates"]["issuer"]): string {
  if (issuer === null) return "the stack's own";
  const { kind, name, group = DEFAULT_ISSUER_GROUP } = issuer;
  return `${kind} ${name}${group === DEFAULT_ISSUER_GROUP ? "" : ` of ${group}`}`;
}
const DEFAULT_ISSUER_GROUP = "cert-manager.io";
