/** Rules for users that authenticate with certificates. Each certificate must work somewhere, and be exactly one user. */
import { clientCaPrefix } from "../../../components/certificates/clientCas.ts";
import { clientCertificateSettings } from "../../../components/certificates/clientSettings.ts";
import { clusterCaObjects } from "../../../components/certificates/clusterCas.ts";
import { shareClients } from "../../../components/certificates/companyCa.ts";
import {
  ALWAYS_ERROR,
  findDuplicateGroups,
  listNonAbsentUsers,
  type NamedUser,
  type SettingsRule,
  type SettingsRuleContext,
  userSettingPath,
} from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import {
  certificateCommonName,
  listCertificateSubjects,
  PLATFORM_CLIENT_CA,
} from "../../../kafka/access/certificatePrincipals.ts";
import { listTrustedClientCas, trustsPlatformCa } from "../../../kafka/security/clientCertificateAuth.ts";
import { guessJavaSubject, isJavaSubject } from "../../../kafka/security/javaSubject.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";

/** The upper bound in RFC 5280, which cert-manager enforces. */
const MAX_COMMON_NAME_LENGTH = 64;

const listSubjects = (settings: Settings) =>
  listNonAbsentUsers(settings).flatMap(({ name, user }) =>
    listCertificateSubjects(user).map((entry) => ({
      ...entry,
      name,
      path: userSettingPath(name, "certificateSubjects", entry.ca),
    })),
  );

/** Only a deployment that still has the listener removes the ACLs of its certificates (see `client-ca-in-use`). */
function removalRemedy({ name, user }: NamedUser, path: string): string {
  const step = user.password === false ? `set ${userSettingPath(name, "state")}=absent` : `remove ${path}`;
  return `to remove the CA's last listener, keep it for now, ${step}, and deploy; remove the listener in the next deployment`;
}

function missingListenerFindings(settings: Settings, { running }: SettingsRuleContext): RuleFinding[] {
  const trusted = listTrustedClientCas(settings.listeners);
  const companyCas = trusted.filter((ca) => ca !== PLATFORM_CLIENT_CA);
  const needs = listNonAbsentUsers(settings).flatMap(({ name, user }) => [
    ...(user.certificate ? [{ name, user, ca: PLATFORM_CLIENT_CA, path: userSettingPath(name, "certificate") }] : []),
    ...Object.keys(user.certificateSubjects ?? {}).map((ca) => ({
      name,
      user,
      ca,
      path: userSettingPath(name, "certificateSubjects", ca),
    })),
  ]);
  return needs
    .filter(({ ca }) => !trusted.includes(ca))
    .map(({ ca, path, ...owner }) => {
      const before = running();
      const [similar] = ca === PLATFORM_CLIENT_CA ? [] : suggestSimilarWords(ca, companyCas);
      const addListener = `add a listener to listeners.additional, such as certs: { type: internal, port: 9097, clientCa: ${ca} }`;
      const remedy =
        before === undefined
          ? `${addListener}; ${removalRemedy(owner, path)}`
          : listTrustedClientCas(before.listeners).includes(ca)
            ? removalRemedy(owner, path)
            : `${addListener}, or remove ${path}`;
      return {
        path,
        found: `certificates from the CA ${ca}, which no listener trusts`,
        expected: `a listener with clientCa: ${ca}`,
        remedy: similar === undefined ? remedy : `did you mean ${similar}? Otherwise, ${remedy}`,
      };
    });
}

/** Two CAs that accept the same certificates count as one, because a certificate would be a different user at each listener. */
function repeatedSubjectFindings(settings: Settings): RuleFinding[] {
  const pems = new Map(Object.entries(clientCertificateSettings(settings.certificates).companyCas));
  const isSameCa = (one: string, other: string) =>
    one === other || shareClients(pems.get(one) ?? "", pems.get(other) ?? "");
  return findDuplicateGroups(listSubjects(settings), ({ subject }) => subject).flatMap((group) =>
    group.flatMap(({ name, ca, subject, path }, index) => {
      const owner = group.find((other, at) => at < index && other.name !== name && isSameCa(other.ca, ca));
      if (owner === undefined) return [];
      const alias = owner.ca === ca ? "" : ` under ${owner.ca}, which accepts the same certificates`;
      return [
        {
          path,
          found: `${JSON.stringify(subject)}, which ${owner.name} also has${alias}`,
          expected: "a subject that no other user has",
          remedy: "give one user the roles of both, or give each application a certificate with its own subject",
        },
      ];
    }),
  );
}

function subjectRemedy(subject: string): string {
  const fromLog = "copy the subject from the client's denial in the audit log, without the prefix User:dn:<CA>:";
  const guess = guessJavaSubject(subject.trim().replace(/^(?:User:)?(?:dn:[a-z0-9]+:)?/, ""));
  return guess === undefined ? fromLog : `write '${guess.replaceAll("'", "''")}', or ${fromLog}`;
}

function longUserNameFindings(settings: Settings): RuleFinding[] {
  return listNonAbsentUsers(settings).flatMap(({ name, user: { certificate, credential } }) => {
    const commonName = certificateCommonName(name, credential.generation);
    const excess = commonName.length - MAX_COMMON_NAME_LENGTH;
    if (!certificate || excess <= 0) return [];
    return [
      {
        path: userSettingPath(name, "certificate"),
        found: `the common name ${commonName}, which has ${commonName.length} characters`,
        expected: `at most ${MAX_COMMON_NAME_LENGTH} characters`,
        remedy: `give the user a name of at most ${name.length - excess} characters`,
      },
    ];
  });
}

function longCaNameFindings(settings: Settings): RuleFinding[] {
  const { authority } = clientCertificateSettings(settings.certificates);
  // The newest anchor has the longest name, which is also its common name.
  const commonName = clusterCaObjects(clientCaPrefix(settings), {}, authority, false).anchors[0]?.secret ?? "";
  const excess = commonName.length - MAX_COMMON_NAME_LENGTH;
  if (excess <= 0 || !trustsPlatformCa(settings.listeners)) return [];
  return [
    {
      path: "names.brokers",
      found: `the common name ${commonName}, which has ${commonName.length} characters`,
      expected: `at most ${MAX_COMMON_NAME_LENGTH} characters`,
      remedy: `use a company CA instead of clientCa: ${PLATFORM_CLIENT_CA}; in a new stack, you can shorten names.brokers to ${settings.names.brokers.length - excess} characters instead`,
    },
  ];
}

export const CERTIFICATE_USER_RULES: readonly SettingsRule[] = [
  {
    id: "certificate-without-listener",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "If a user has a certificate, the CA of that certificate must be the `clientCa` of a listener. Otherwise the user has nowhere to log in.",
    check: missingListenerFindings,
  },
  {
    id: "certificate-subject-twice",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A certificate's subject must belong to only one user, because brokers identify a client by its subject and could not tell the users apart.",
    check: repeatedSubjectFindings,
  },
  {
    id: "certificate-subject-malformed",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "A certificate's subject must be written exactly as Java formats it, because brokers compare subjects as plain text.",
    check: (settings) =>
      listSubjects(settings)
        .filter(({ subject }) => !isJavaSubject(subject))
        .map(({ path, subject }) => ({
          path,
          found: JSON.stringify(subject),
          expected:
            'the form of RFC 2253, such as "CN=billing,OU=Pay,O=Example", without spaces between attributes, with a backslash before = and # in values, and with an e-mail address in hexadecimal',
          remedy: subjectRemedy(subject),
        })),
  },
  {
    id: "certificate-name-too-long",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "The common names of client certificates and of their CA must have at most 64 characters.",
    check: (settings) => [...longUserNameFindings(settings), ...longCaNameFindings(settings)],
  },
];
