/** What a change does to users: who can connect afterwards, and who can't. */
import type { Settings, UserSettings } from "../../components/settings.ts";
import { aclText } from "../../kafka/access/acl.ts";
import { generations } from "../../kafka/access/logins.ts";
import type { AppliedSettings } from "./appliedSettings.ts";
import { usersOf } from "./rules/rule.ts";

const LOCKED = "its reads, writes and logins end; its ACLs, quotas and Secret stay";

/** The ways to log in as a user. */
const loginsOf = ({ password, credential, serviceAccounts = [], subjects = [] }: UserSettings): string[] => [
  ...(password === false ? [] : generations(credential).map((one) => `the password of generation ${one}`)),
  ...serviceAccounts.map((account) => `the login of ServiceAccount ${account}`),
  ...subjects.map((subject) => `the login of subject ${JSON.stringify(subject)}`),
];

const permissionsOf = ({ acls, lent = [] }: UserSettings): string[] =>
  [...acls, ...lent].filter(({ permission }) => permission === "allow").map((acl) => `the ACL ${aclText(acl)}`);

/** @param before undefined if the previous settings don't list the user, who may still exist in Kafka because leaving a user out removes nothing */
function revocation(before: UserSettings | undefined, after: UserSettings): string | undefined {
  if (after.state === "absent" && before?.state !== "absent")
    return `removed${before ? "" : " if it exists"}, with its password, ACLs and quotas`;
  if (after.state === "locked" && before?.state !== "locked") return `locked: ${LOCKED}`;
  if (before?.state !== "present") return undefined;
  const kept = new Set([...loginsOf(after), ...permissionsOf(after)]);
  const lost = [...loginsOf(before), ...permissionsOf(before)].filter((one) => !kept.has(one));
  return lost.length === 0 ? undefined : `loses ${lost.join("; ")}`;
}

/**
 * A line for each user that is removed or locked, or that loses a login or an ACL.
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
