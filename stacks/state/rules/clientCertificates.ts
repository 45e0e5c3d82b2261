/**
 * Change rules for client certificates. Kafka checks no revocation list, so a certificate is revoked only as long as its
 * principal has no ACLs. These rules keep a revoked principal from getting them back.
 */
import { clientCertificateSettings } from "../../../components/certificates/clientSettings.ts";
import { shareCaKey } from "../../../components/certificates/companyCa.ts";
import { userSettingPath } from "../../../components/rule.ts";
import type { Settings, UserSettings } from "../../../components/settings.ts";
import { listenerSettingPath } from "../../../components/shared/settings/listenerPath.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import {
  hasCertificateFrom,
  listCertificateSubjects,
  PLATFORM_CLIENT_CA,
} from "../../../kafka/access/certificatePrincipals.ts";
import { listAdditionalListeners } from "../../../kafka/additionalListeners.ts";
import { listTrustedClientCas } from "../../../kafka/security/clientCertificateAuth.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { returningCaFindings, returningUserFindings, reusedGenerationFindings } from "../usedIdentities/revoked.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  appliedUsers,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  THEN_OVERRIDE,
} from "./rule.ts";

interface UserChange {
  readonly name: string;
  readonly before: UserSettings;
  /** Undefined if the user is no longer in the settings. */
  readonly after: UserSettings | undefined;
}

const listUserChanges = (previous: AppliedSettings, { users: { items } }: Settings): UserChange[] =>
  Object.entries(appliedUsers(previous)).map(([name, before]) => ({
    name,
    before,
    after: Object.hasOwn(items, name) ? items[name] : undefined,
  }));

function unrevokedSubjectFindings({ name, before, after }: UserChange): RuleFinding[] {
  if (after === undefined || after.credential.generation <= before.credential.generation) return [];
  const kept = listCertificateSubjects(after).find(({ ca, subject }) =>
    listCertificateSubjects(before).some((old) => old.ca === ca && old.subject === subject),
  );
  if (kept === undefined) return [];
  return [
    {
      message: `The new generation of user ${name} does not revoke its certificates from the CA ${kept.ca}.`,
      path: userSettingPath(name, "certificateSubjects", kept.ca),
      found: `${JSON.stringify(kept.subject)}, as before`,
      expected: "another subject, if these certificates are to be revoked too",
      remedy: "get a certificate with another subject, add that subject, and then remove the old subject",
    },
  ];
}

function lastListenerFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const remaining = listTrustedClientCas(next.listeners);
  return listAdditionalListeners(previous.listeners).flatMap((listener) => {
    const { clientCa: ca } = listener;
    if (ca === undefined || remaining.includes(ca)) return [];
    const users = Object.entries(appliedUsers(previous)).filter(([, user]) => hasCertificateFrom(user, ca));
    if (users.length === 0) return [];
    const key = ca === PLATFORM_CLIENT_CA ? "certificate" : `certificateSubjects.${ca}`;
    return [
      {
        message: `No listener would trust the CA ${ca}, but the ACLs of these users' certificates could stay in Kafka: ${summarizeList(users.map(([name]) => name))}.`,
        path: listenerSettingPath(listener, "clientCa"),
        found: `no listener for ${ca} (previously ${listener.name})`,
        expected: "a listener for this CA while it has users",
        remedy: `keep the listener, and remove the users' ${key} or make them absent; remove the listener in the next deployment`,
      },
    ];
  });
}

function replacedCaFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const [before, after] = [previous, next].map(({ certificates, listeners }) => {
    const trusted = listTrustedClientCas(listeners);
    const all = Object.entries(clientCertificateSettings(certificates).companyCas);
    return new Map(all.filter(([name]) => trusted.includes(name)));
  });
  return [...(before ?? [])].flatMap(([name, pem]) => {
    const nextPem = after?.get(name);
    if (nextPem === undefined || nextPem === pem || shareCaKey(pem, nextPem)) return [];
    return [
      {
        path: `certificates.clients.companyCas.${name}`,
        found: "none of the CAs that brokers trusted before",
        expected: "both the old and the new CA for one deployment",
        remedy: `list both certificates, and remove the old certificate once all clients have moved; if the old CA's key has leaked, keep this change, ${THEN_OVERRIDE}`,
      },
    ];
  });
}

export const CLIENT_CERTIFICATE_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "certificate-generation-reused",
    severity: ALWAYS_ERROR,
    summary:
      "A user must not return to a credential generation that was revoked, because the certificates of that generation would become valid again.",
    check: () => [],
    checkUsedIdentities: reusedGenerationFindings,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "certificate-user-returned",
    severity: ALWAYS_ERROR,
    summary:
      "If a user name has ever had a certificate, it must get a higher credential generation with its next certificate. Otherwise its old certificates would become valid again.",
    check: () => [],
    checkUsedIdentities: returningUserFindings,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "client-ca-returned",
    severity: ALWAYS_ERROR,
    summary:
      "If the platform has had a clients' CA before, a new one must have a higher generation. Otherwise brokers would accept the old certificates again.",
    check: () => [],
    checkUsedIdentities: returningCaFindings,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "certificate-not-revoked",
    severity: ALWAYS_WARNING,
    summary:
      "To revoke a certificate from a company CA, you should remove its subject, because a new generation does not affect it.",
    check: (previous, next) => listUserChanges(previous, next).flatMap(unrevokedSubjectFindings),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "client-ca-in-use",
    severity: ALWAYS_ERROR,
    summary:
      "Before you remove the last listener that trusts a CA, you must remove that CA's certificates from all users and deploy that change. Otherwise their ACLs could stay in Kafka.",
    check: lastListenerFindings,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "company-ca-replaced",
    severity: ALWAYS_ERROR,
    summary:
      "When you replace a company CA, the old CA must stay trusted for one more deployment. Otherwise its clients would be locked out.",
    check: replacedCaFindings,
  },
];
