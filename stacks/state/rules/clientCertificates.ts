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
  listCertificateSubjects,
  openCertificateGenerations,
  PLATFORM_CLIENT_CA,
} from "../../../kafka/access/certificatePrincipals.ts";
import { validPasswordGenerations } from "../../../kafka/access/logins.ts";
import { listAdditionalListeners } from "../../../kafka/additionalListeners.ts";
import { listTrustedClientCas, trustsPlatformCa } from "../../../kafka/security/clientCertificateAuth.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  appliedUsers,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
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

const credentialPaths = (name: string) => ({
  path: userSettingPath(name, "credential", "generation"),
  keepPrevious: userSettingPath(name, "credential", "keepPrevious"),
});

function returningUserFindings({ name, before, after }: UserChange, previous: AppliedSettings): RuleFinding[] {
  // An absent entry may have been reduced to its state, so it does not show whether the user had a certificate.
  const mayHaveHadCertificate = before.certificate ?? trustsPlatformCa(previous.listeners);
  if (after === undefined || before.state !== "absent" || !mayHaveHadCertificate) return [];
  const [was, oldestOpen] = [before.credential.generation, Math.min(...openCertificateGenerations(after))];
  if (oldestOpen > was) return [];
  const { path, keepPrevious } = credentialPaths(name);
  return [
    {
      message: `User ${name} returns with generation ${oldestOpen}, which would make its revoked certificates valid again.`,
      path,
      found: `${oldestOpen} (previously absent, with generation ${was})`,
      expected: `only generations above ${was}`,
      remedy: `${after.credential.keepPrevious ? `remove ${keepPrevious}, and ` : ""}set ${path}=${was + 1}`,
    },
  ];
}

function reusedGenerationFindings({ name, before, after }: UserChange): RuleFinding[] {
  // The rule `certificate-user-returned` checks a user that returns with a certificate.
  const returns = before.state === "absent" && after !== undefined && openCertificateGenerations(after).length > 0;
  if (after === undefined || !before.certificate || returns) return [];
  const { path, keepPrevious } = credentialPaths(name);
  const [was, is] = [before.credential.generation, after.credential.generation];
  const oldestOpen = Math.min(...openCertificateGenerations(after));
  // This also applies to a user that becomes absent, because its entry is the only record of the generations.
  if (is < was)
    return [
      {
        message: `The generation of user ${name} cannot be lowered, because certificates that were revoked could become valid again.`,
        path,
        found: formatNewAndAppliedValue(is, was),
        expected: `${was} or higher`,
        remedy: `set ${path}=${was}`,
      },
    ];
  if (oldestOpen >= Math.min(...validPasswordGenerations(before.credential))) return [];
  return [
    {
      message: `The revoked certificates of generation ${oldestOpen} of user ${name} would be valid again.`,
      path: keepPrevious,
      found: `true (previously false, with the same generation ${is})`,
      expected: "false, or a higher generation",
      remedy: `set ${keepPrevious}=false, or raise the generation to replace the certificate`,
    },
  ];
}

/** Warns when the settings lose the record of a user's generations, because no later deployment can check them. */
function forgottenGenerationFindings({ name, before, after }: UserChange): RuleFinding[] {
  if (!before.certificate || after?.certificate) return [];
  const { generation } = before.credential;
  if (after !== undefined && Math.min(...validPasswordGenerations(after.credential)) > generation) return [];
  return [
    {
      message: `Until they expire, the certificates of user ${name} become valid again if a user with this name gets certificate: true.`,
      path: after === undefined ? userSettingPath(name) : userSettingPath(name, "certificate"),
      found: `none (previously a certificate of generation ${generation})`,
      expected: `no later certificate for this name with generation ${generation} or lower`,
      remedy: `if you give this name a certificate again, start with generation ${generation + 1}, without keepPrevious`,
    },
  ];
}

/**
 * A user that also has a password needs `keepPrevious` to reach the next generation. If it gets `certificate: true` back
 * at that point, its former certificates get their rights back too.
 */
function reopenedGenerationFindings({ name, before, after }: UserChange, previous: AppliedSettings): RuleFinding[] {
  if (after === undefined || before.certificate || !trustsPlatformCa(previous.listeners)) return [];
  const [, kept] = openCertificateGenerations(after);
  if (kept === undefined || before.state === "absent") return [];
  const { keepPrevious } = credentialPaths(name);
  return [
    {
      message: `If user ${name} has had a certificate of generation ${kept} before, that certificate becomes valid again.`,
      path: userSettingPath(name, "certificate"),
      found: `true (previously false), with keepPrevious for generation ${kept}`,
      expected: "only generations that the user has never had a certificate for",
      remedy: `if it has had one, remove certificate for now, and add it when you remove ${keepPrevious}`,
    },
  ];
}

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

const hasCertificateFrom = (user: UserSettings, ca: string): boolean =>
  ca === PLATFORM_CLIENT_CA
    ? openCertificateGenerations(user).length > 0
    : listCertificateSubjects(user).some((subject) => subject.ca === ca);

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
    check: (previous, next) => listUserChanges(previous, next).flatMap(reusedGenerationFindings),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "certificate-user-returned",
    severity: ALWAYS_ERROR,
    summary:
      "If you restore a deleted user, you must give it a higher credential generation. Otherwise its old certificates would become valid again.",
    ignoresInterrupted: true,
    check: (previous, next) =>
      listUserChanges(previous, next).flatMap((change) => returningUserFindings(change, previous)),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "certificate-not-revoked",
    severity: ALWAYS_WARNING,
    summary:
      "You should not reuse a user's name and generation until its old certificates have expired, because they would work again. To revoke a certificate from a company CA, remove its subject.",
    check: (previous, next) =>
      listUserChanges(previous, next).flatMap((change) => [
        ...forgottenGenerationFindings(change),
        ...reopenedGenerationFindings(change, previous),
        ...unrevokedSubjectFindings(change),
      ]),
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
