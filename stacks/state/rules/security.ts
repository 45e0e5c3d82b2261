/**
 * Change rules for security. Nodes that have restarted and nodes that have not must still understand and trust each
 * other.
 */

import { type CaRotation, nextCaRotationStates } from "../../../components/certificates/caRotation.ts";
import { clientCertificateSettings } from "../../../components/certificates/clientSettings.ts";
import { sectionsWithRestLogin } from "../../../components/connect/config/restLogin.ts";
import {
  listOptionalListeners,
  matchListeners,
  type OptionalListener,
} from "../../../components/externalAccess/rules/helpers.ts";
import type { Settings } from "../../../components/settings.ts";
import { listenerSettingPath } from "../../../components/shared/settings/listenerPath.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { nextPasswordRotationSteps } from "../../../kafka/access/platformLogins.ts";
import { trustsPlatformCa } from "../../../kafka/security/clientCertificateAuth.ts";
import { currentPasswordRotation, usesSasl, usesTls } from "../../../kafka/security/modes.ts";
import { formatRotationState, type RotationState } from "../../../kafka/security/rotation.ts";
import {
  formatListenerModeState,
  isSingleSecurityStep,
  type ListenerModeState,
  listenerModeState,
  nextSecurityStep,
} from "../../../kafka/security/steps.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { isMigrating } from "./migration.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  immutableSettingFindings,
  THEN_OVERRIDE,
} from "./rule.ts";

export const SECURITY_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "security-in-one-step",
    severity: ALWAYS_ERROR,
    summary:
      "The security mode must change in three steps: add the new listeners, switch the Kafka nodes to them, and remove the old listeners.",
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
    summary:
      "You should move all clients to another listener before you remove the old listener, because its remaining clients are disconnected.",
    check: (previous, next) => {
      const { alongside } = listenerModeState(previous);
      if (alongside === null || listenerModeState(next).alongside !== null) return [];
      const { port } = alongside.listeners.client;
      return [
        {
          message: `The ${alongside.mode} listener on port ${port} closes, which disconnects the clients that still use it.`,
          path: "security.alongside",
          found: formatNewAndAppliedValue(null, `${alongside.mode} on port ${port}`),
          expected: "no client that still uses the listener",
          remedy: `list the clients with \`${commandLine("connections <stack>")}\`, and move them first`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "authority-replaced",
    severity: ALWAYS_ERROR,
    summary:
      "You must not change the issuer of the Kafka nodes' certificates, because the other Kafka nodes and the clients do not trust any other CA.",
    check: (previous, next) => {
      if (!usesTls(previous) || !usesTls(next)) return [];
      const [before, after] = [previous, next].map(({ certificates }) => describeIssuer(certificates.issuer));
      if (before === after) return [];
      return [
        {
          message:
            "The certificates would come from another CA, so clients and the other nodes would reject each restarted node.",
          path: "certificates.issuer",
          found: formatNewAndAppliedValue(after, before),
          expected: `${before}`,
          remedy: `keep the issuer; to replace the stack's own CA, run \`${commandLine("rotate <stack> ca")}\`, during which both are trusted`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "outside-authority-changed",
    severity: ALWAYS_ERROR,
    summary:
      "Clients must trust the new CA before the external listener or an additional listener serves a certificate from it.",
    check: listenerAuthorityFindings,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "authority-rotated-at-once",
    severity: ALWAYS_ERROR,
    summary:
      "Replacing the cluster CA or the clients' CA must take three deployments: one to trust the new CA, one to issue certificates from it, and one to remove the old CA.",
    check: (previous, next) => [
      ...clusterCaRotationFindings(previous, next),
      ...clientCaRotationFindings(previous, next),
    ],
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "platform-passwords-at-once",
    severity: ALWAYS_ERROR,
    summary:
      "Replacing the platform's passwords must take three deployments: one to add the new passwords, one to use them, and one to remove the old passwords.",
    check: (previous, next) => {
      const keepsRestLogin = sectionsWithRestLogin(previous).some((group) =>
        sectionsWithRestLogin(next).includes(group),
      );
      if (!keepsRestLogin && !(usesSasl(previous) && usesSasl(next))) return [];
      const [before, after] = [currentPasswordRotation(previous), currentPasswordRotation(next)];
      const remedy = `undo the change, and run \`${commandLine("rotate <stack> passwords")}\` once for each step`;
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
    summary:
      "A stack that installed cert-manager must keep it, because no certificate in the Kubernetes cluster is renewed without it.",
    check: (previous, next) => {
      if (!installsCertManager(previous) || installsCertManager(next)) return [];
      const path = "certificates.certManager";
      const { certManager } = next.certificates;
      return [
        {
          message: "The change uninstalls cert-manager, so the cluster's Certificates would stay but never be renewed.",
          path,
          found: `${formatNewAndAppliedValue(certManager, "install")}${usesTls(next) ? "" : `, with security.mode ${next.security.mode}`}`,
          expected: "install",
          remedy: `${CERT_MANAGER_REMEDY}, ${THEN_OVERRIDE}`,
        },
      ];
    },
  },
];

/** A stack without TLS needs no certificates, so it does not install cert-manager. */
const installsCertManager = (settings: Pick<Settings, "certificates" | "security" | "listeners">): boolean =>
  usesTls(settings) && settings.certificates.certManager === "install";
const CERT_MANAGER_REMEDY =
  "undo the change; to leave cert-manager running without this stack, remove its release from the state with `pulumi state delete`";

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

function caRotationFindings(path: string, target: string, before: CaRotation, after: CaRotation): RuleFinding[] {
  const remedy = `undo the change, and run \`${commandLine(`rotate <stack> ${target}`)}\` once for each step`;
  return rotationOrderFindings(path, remedy, { before, after, allowed: nextCaRotationStates(before) });
}

function clusterCaRotationFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  if (!usesTls(previous) || !usesTls(next) || next.certificates.issuer !== null) return [];
  return caRotationFindings(
    "certificates.authority",
    "ca",
    previous.certificates.authority,
    next.certificates.authority,
  );
}

function clientCaRotationFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  if (!trustsPlatformCa(previous.listeners) || !trustsPlatformCa(next.listeners)) return [];
  const authority = ({ certificates }: AppliedSettings) => clientCertificateSettings(certificates).authority;
  return caRotationFindings("certificates.clients.authority", "client-ca", authority(previous), authority(next));
}

const MISMATCH_REASON = "restarted brokers and the other brokers would reject each other";
const BETWEEN_NODES = {
  path: ["security", "betweenNodes"],
  why: MISMATCH_REASON,
  remedy: "undo the change; you can choose another value only in plaintext or scram mode, before you move to scram-tls",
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
    const remedy = "undo the change until coordination.mode=kraft is deployed";
    return [
      {
        message: "The security mode cannot change during the migration from ZooKeeper to KRaft.",
        path,
        found: formatNewAndAppliedValue(formatModes(after), formatModes(before)),
        expected: formatModes(before),
        remedy,
      },
    ];
  }
  const targetMode =
    after.used.mode === before.used.mode ? (after.alongside?.mode ?? before.used.mode) : after.used.mode;
  return [
    {
      message: `The listeners cannot change from ${formatModes(before)} to ${formatModes(after)} in one deployment, because ${MISMATCH_REASON}.`,
      path,
      found: formatNewAndAppliedValue(formatModes(after), formatModes(before)),
      expected: "one step at a time",
      remedy: `as the next step, set ${formatListenerModeState(nextSecurityStep(before, targetMode))}`,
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
  if (issuer === null) return "the stack's own CA";
  const { kind, name, group = DEFAULT_ISSUER_GROUP } = issuer;
  return `${kind} ${name}${group === DEFAULT_ISSUER_GROUP ? "" : ` of ${group}`}`;
}
const DEFAULT_ISSUER_GROUP = "cert-manager.io";

/** The settings do not show which CA is behind a Secret, so each Secret counts as another CA. */
const describeCertificateSource = ({ certificate }: OptionalListener, { certificates }: AppliedSettings): string =>
  certificate?.secret === undefined
    ? describeIssuer(certificate?.issuer ?? certificates.issuer)
    : `Secret ${certificate.secret}`;

function listenerAuthorityFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  if (![previous, next].every(usesTls)) return [];
  return matchListeners(listOptionalListeners(previous), listOptionalListeners(next)).flatMap(({ before, after }) => {
    // If the listener has no separate certificate before or after the change, it uses the nodes' issuer. The rule
    // `authority-replaced` reports a change of that issuer.
    if (after === undefined || !(before.certificate ?? after.certificate)) return [];
    const [was, is] = [describeCertificateSource(before, previous), describeCertificateSource(after, next)];
    if (was === is) return [];
    const hasSecret = [before, after].some(({ certificate }) => certificate?.secret !== undefined);
    const [listener, clients] =
      after.name === undefined
        ? ["The external listener", "all external clients"]
        : [`The listener ${after.name}`, "all clients of the listener"];
    const sameCa = hasSecret ? "; if both certificates are from the same CA, you only need the override" : "";
    return [
      {
        message: `${listener} ${hasSecret ? "may" : "would"} serve a certificate from another CA. That locks out clients that trust only the old CA, and Java clients do not retry.`,
        path: listenerSettingPath(after, "certificate"),
        found: `${hasSecret ? "" : "issuer "}${formatNewAndAppliedValue(is, was)}`,
        expected: was,
        remedy: `make ${clients} trust both CAs first, including MirrorMaker in other clusters, ${THEN_OVERRIDE}${sameCa}`,
      },
    ];
  });
}
