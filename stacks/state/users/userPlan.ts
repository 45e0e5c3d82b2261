/** Describes the changes to users, so that the plan shows who gains or loses access. */

import type { Settings, UserSettings } from "../../../components/settings.ts";
import type { Acl, AclPermission } from "../../../kafka/access/acl.ts";
import { listCertificateSubjects, openCertificateGenerations } from "../../../kafka/access/certificatePrincipals.ts";
import { validPasswordGenerations } from "../../../kafka/access/logins.ts";
import { ANONYMOUS_USER } from "../../../kafka/access/platformUsers.ts";
import type { Revocation } from "../../plan/types.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { appliedUsers } from "../rules/rule.ts";
import type { ExistingUser } from "./omittedUsers.ts";

/** Settings that an earlier release applied may have no `users`. */
const anonymousUserOf = ({ users }: Partial<Pick<AppliedSettings, "users">> = {}) => users?.anonymous;

const LOCK_EFFECT = "it can no longer log in, read or write";

/** Kafka checks no revocation list, so a certificate without ACLs still completes the handshake. */
const CERTIFICATE_LOCK_EFFECT = "its certificates can still connect, but not read or write";

const describeCertificates = (user: UserSettings): string[] => [
  ...openCertificateGenerations(user).map((generation) => `the certificate of generation ${generation}`),
  ...listCertificateSubjects(user).map(({ ca, subject }) => `the certificates of CA ${ca} for "${subject}"`),
];

const describeTokens = ({ serviceAccounts = [], subjects = [] }: UserSettings): string[] => [
  ...serviceAccounts.map((account) => `the login of ServiceAccount ${account}`),
  ...subjects.map((subject) => `the login of subject ${JSON.stringify(subject)}`),
];

function describePasswords({ password, passwordFrom, credential, hasForgottenPassword }: ExistingUser): string[] {
  if (password === false) return [];
  if (hasForgottenPassword === true) return ["the password that it had before it was removed from the stack file"];
  return validPasswordGenerations(credential).map(
    (generation) => `the password of generation ${generation}${passwordFrom ? ` from Secret ${passwordFrom}` : ""}`,
  );
}

/** Lists the ways in which a client can authenticate as a user. */
const describeCredentials = (user: ExistingUser): string[] => [
  ...describePasswords(user),
  ...describeTokens(user),
  ...describeCertificates(user),
];

const userAcls = ({ acls, lent = [] }: UserSettings, permission: AclPermission): Acl[] =>
  [...acls, ...lent].filter((acl) => acl.permission === permission);

/** Whether `wide` applies to every request that `narrow` applies to. */
const covers = (wide: Acl, narrow: Acl): boolean =>
  wide.resource === narrow.resource &&
  [narrow.operation, "All"].includes(wide.operation) &&
  [narrow.host, "*"].includes(wide.host) &&
  (wide.pattern === "prefixed"
    ? narrow.name.startsWith(wide.name)
    : wide.name === "*" || (narrow.pattern === "literal" && wide.name === narrow.name));

/** Returns one entry for each resource, such as `Read, Write on topic "orders"`. */
function formatByResource(acls: readonly Acl[]): string[] {
  const operations = new Map<string, string[]>();
  for (const { operation, pattern, resource, name, host } of acls) {
    const from = host === "*" ? "" : ` from ${host}`;
    const target = `${pattern === "prefixed" ? "prefixed " : ""}${resource} ${JSON.stringify(name)}${from}`;
    operations.set(target, [...(operations.get(target) ?? []), operation]);
  }
  return [...operations].map(([target, names]) => `${names.join(", ")} on ${target}`);
}

/** Describes the ACLs that no ACL in `others` covers. A user can have thousands, so not every pair is compared. */
function notCovered(acls: readonly Acl[], others: readonly Acl[]): string[] {
  const byName = Map.groupBy(others, ({ name }) => name);
  const prefixLengths = [
    ...new Set(others.flatMap(({ pattern, name }) => (pattern === "prefixed" ? name.length : []))),
  ];
  const isCovered = (acl: Acl): boolean =>
    [acl.name, "*", ...prefixLengths.map((length) => acl.name.slice(0, length))].some((name) =>
      byName.get(name)?.some((other) => covers(other, acl)),
    );
  return formatByResource(acls.filter((acl) => !isCovered(acl)));
}

/** A locked user's password is already revoked. Everything else counts, because it applies again when the user is unlocked. */
function describeLosses(before: UserSettings | undefined, after: UserSettings): string[] {
  if (before === undefined || before.state === "absent") return [];
  const logins = new Set(describeCredentials(after));
  const previousLogins = describeCredentials(before.state === "locked" ? { ...before, password: false } : before);
  const lost = [
    ...previousLogins.filter((login) => !logins.has(login)),
    ...notCovered(userAcls(before, "allow"), userAcls(after, "allow")),
  ];
  const denied = notCovered(userAcls(after, "deny"), userAcls(before, "deny"));
  const parts = [
    ...(lost.length > 0 ? [`loses ${lost.join("; ")}`] : []),
    ...(denied.length > 0 ? [`is denied ${denied.join("; ")}`] : []),
  ];
  return parts.length === 0 ? [] : [parts.join(", and ")];
}

/**
 * Describes the access that a user loses.
 * @param before undefined if no deployment is known to have declared the user. The user may still exist in Kafka.
 */
function describeRevocations(before: UserSettings | undefined, after: UserSettings): string[] {
  const note = describeCertificates(before ?? after).length > 0 ? `; ${CERTIFICATE_LOCK_EFFECT}` : "";
  if (after.state === "absent" && before?.state !== "absent")
    return [`removed${before ? "" : " if it exists"}, with its password, ACLs and quotas${note}`];
  const isNewlyLocked = after.state === "locked" && (before === undefined || before.state === "present");
  return [...(isNewlyLocked ? [`locked: ${LOCK_EFFECT}${note}`] : []), ...describeLosses(before, after)];
}

const toRevocation = (user: string, text: string): Revocation => ({ user, line: `${user}: ${text}` });

/**
 * Lists each user that is removed or locked, that loses a credential or an ACL, or that gets a deny ACL.
 * @param previous undefined if Kafka may have users, but the settings that created them are unknown
 */
export function findRevokedAccess(previous: AppliedSettings | undefined, { users, teams }: Settings): Revocation[] {
  const before = new Map(Object.entries(appliedUsers(previous ?? {})));
  const declared = Object.entries(users.items).flatMap(([name, user]) =>
    describeRevocations(before.get(name), user).map((text) => toRevocation(name, text)),
  );
  // An omitted user keeps its password, but only declared certificates and tokens may have ACLs.
  const omitted = [...before].flatMap(([name, user]) => {
    if (Object.hasOwn(users.items, name)) return [];
    // A self-service team declares its users' ServiceAccounts in its own namespaces.
    const keepsTokens = user.state === "absent" || teams?.items[user.team ?? ""]?.requests === true;
    const lost = [...(keepsTokens ? [] : describeTokens(user)), ...describeCertificates(user)];
    return lost.length === 0
      ? []
      : [toRevocation(name, `is no longer in the stack file, so it loses ${lost.join("; ")}`)];
  });
  return [...declared, ...omitted, ...findRevokedAnonymousAccess(anonymousUserOf(previous), users.anonymous)];
}

/** Unlike other users, the anonymous user loses its ACLs when the settings no longer have it. */
function findRevokedAnonymousAccess(before: UserSettings | undefined, after: UserSettings | undefined): Revocation[] {
  if (before === undefined) return [];
  return describeLosses(before, after ?? { ...before, acls: [] }).map((text) => toRevocation(ANONYMOUS_USER, text));
}

/** Describes the permissions that a user gains, and the certificates that can now act as the user. */
function describeGains(before: UserSettings | undefined, after: UserSettings): string[] {
  const previous = (permission: AclPermission): Acl[] =>
    before === undefined || before.state === "absent" ? [] : userAcls(before, permission);
  const allowed = notCovered(userAcls(after, "allow"), previous("allow"));
  const undenied = notCovered(previous("deny"), userAcls(after, "deny"));
  const known = new Set(before && describeCertificates(before));
  const certificates = describeCertificates(after).filter((certificate) => !known.has(certificate));
  return [
    ...(certificates.length > 0 ? [`can log in with ${certificates.join("; ")}`] : []),
    ...(allowed.length > 0 ? [`gains ${allowed.join("; ")}`] : []),
    ...(undenied.length > 0 ? [`is no longer denied ${undenied.join("; ")}`] : []),
  ];
}

/** Lists the users that lose access, then the users that are new, are unlocked or gain permissions or certificates. */
export function formatUserPlan(previous: AppliedSettings, next: Settings): string[] {
  const before = new Map(Object.entries(appliedUsers(previous)));
  const admitted = Object.entries(next.users.items).flatMap(([name, user]) => {
    if (user.state === "absent") return [];
    const gains = describeGains(before.get(name), user);
    // The plan that unlocks the user compares it with these settings, so it does not list these gains.
    if (user.state === "locked")
      return gains.length === 0 ? [] : [`${name}: once it is unlocked, it ${gains.join(", and ")}`];
    const previousState = before.get(name)?.state;
    const arrival = previousState === "present" ? [] : [previousState === "locked" ? "unlocked" : "new"];
    const changes = [...arrival, ...gains];
    return changes.length === 0 ? [] : [`${name}: ${changes.join(", and ")}`];
  });
  const anonymousGains = next.users.anonymous ? describeGains(anonymousUserOf(previous), next.users.anonymous) : [];
  const anonymous = anonymousGains.map((gain) => `${ANONYMOUS_USER} (clients that do not log in): ${gain}`);
  return [...findRevokedAccess(previous, next).map(({ line }) => line), ...admitted, ...anonymous];
}
