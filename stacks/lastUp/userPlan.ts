/** What a change does to users: who can connect afterwards, and who can't. */
import type { Settings, UserSettings } from "../../components/settings.ts";
import { type Acl, aclText, type Permission } from "../../kafka/access/acl.ts";
import { generations } from "../../kafka/access/logins.ts";
import type { AppliedSettings } from "./appliedSettings.ts";
import { usersOf } from "./rules/rule.ts";

const LOCKED = "its reads, writes and logins end; its ACLs, quotas and Secret stay";

/** The ways to log in as a user. */
const loginsOf = ({
  password,
  passwordFrom,
  credential,
  serviceAccounts = [],
  subjects = [],
}: UserSettings): string[] => [
  ...(password === false
    ? []
    : generations(credential).map(
        (one) => `the password of generation ${one}${passwordFrom ? ` from Secret ${passwordFrom}` : ""}`,
      )),
  ...serviceAccounts.map((account) => `the login of ServiceAccount ${account}`),
  ...subjects.map((subject) => `the login of subject ${JSON.stringify(subject)}`),
];

const aclsOf = ({ acls, lent = [] }: UserSettings, permission: Permission): Acl[] =>
  [...acls, ...lent].filter((acl) => acl.permission === permission);

/** Whether `wide` applies to every request that `narrow` applies to. */
const covers = (wide: Acl, narrow: Acl): boolean =>
  wide.resource === narrow.resource &&
  [narrow.operation, "All"].includes(wide.operation) &&
  [narrow.host, "*"].includes(wide.host) &&
  (wide.pattern === "prefixed"
    ? narrow.name.startsWith(wide.name)
    : wide.name === "*" || (narrow.pattern === "literal" && wide.name === narrow.name));

/** Describes the ACLs that none of `others` covers. Equal ACLs are removed first, because a user may have thousands. */
function notCovered(acls: readonly Acl[], others: readonly Acl[]): string[] {
  const equal = new Set(others.map(aclText));
  return acls
    .filter((acl) => !equal.has(aclText(acl)) && !others.some((other) => covers(other, acl)))
    .map((acl) => `the ACL ${aclText(acl)}`);
}

/** @param before undefined if the previous settings don't list the user, who may still exist in Kafka because leaving a user out removes nothing */
function revocation(before: UserSettings | undefined, after: UserSettings): string | undefined {
  if (after.state === "absent" && before?.state !== "absent")
    return `removed${before ? "" : " if it exists"}, with its password, ACLs and quotas`;
  if (after.state === "locked" && before?.state !== "locked") return `locked: ${LOCKED}`;
  if (before?.state !== "present") return undefined;
  const logins = new Set(loginsOf(after));
  const lost = [
    ...loginsOf(before).filter((login) => !logins.has(login)),
    ...notCovered(aclsOf(before, "allow"), aclsOf(after, "allow")),
  ];
  const denied = notCovered(aclsOf(after, "deny"), aclsOf(before, "deny"));
  const parts = [
    ...(lost.length > 0 ? [`loses ${lost.join("; ")}`] : []),
    ...(denied.length > 0 ? [`gets ${denied.join("; ")}`] : []),
  ];
  return parts.length === 0 ? undefined : parts.join(", and ");
}

/**
 * A line for each user that is removed or locked, that loses a login or an ACL, or that gets a deny ACL.
 * @param previous undefined if Kafka may have users, but the settings that created them are unknown
 */
export function revokedUsers(previous: AppliedSettings | undefined, { users }: Settings): string[] {
  const before = new Map(Object.entries(usersOf(previous ?? {})));
  return Object.entries(users.items).flatMap(([name, user]) => {
    const text = revocation(before.get(name), user);
    return text === undefined ? [] : [`${name}: ${text}`];
  });
}

/** The revoked users, then the users that are new or unlocked. */
export function userLines(previous: AppliedSettings, next: Settings): string[] {
  const before = new Map(Object.entries(usersOf(previous)));
  const admitted = Object.entries(next.users.items).flatMap(([name, { state }]) => {
    const was = before.get(name)?.state;
    if (state !== "present" || was === "present") return [];
    return [was === "locked" ? `${name}: unlocked, with the ACLs and quotas that it has here` : `${name}: new`];
  });
  return [...revokedUsers(previous, next), ...admitted];
}
