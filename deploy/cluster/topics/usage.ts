/**
 * Describes who uses a topic, from Kafka's current ACLs and consumer groups, and from the team that owns it in the
 * stack file.
 */
import type { Settings } from "../../../components/settings.ts";
import { createTeamOwnerLookup } from "../../../components/teams/request/owner.ts";
import { usersByCertificatePrincipal } from "../../../kafka/access/certificatePrincipals.ts";
import { baseUsername } from "../../../kafka/access/logins.ts";
import { enabledSecurityModes } from "../../../kafka/security/modes.ts";

export interface UserTopicAccess {
  /** The user's name, or `*` for all users. */
  readonly user: string;
  readonly team: string | null;
  /** Null if no ACL allows the operation. */
  readonly write: "allowed" | "denied" | null;
  readonly read: "allowed" | "denied" | null;
}

export interface GroupTopicUsage {
  readonly group: string;
  /** The number of members that are assigned a partition of the topic. It is 0 if only committed offsets remain. */
  readonly members: number;
  /** The number of records after the committed offsets, or null if the group has no committed offsets. */
  readonly lag: number | null;
}

export interface TopicUsage {
  readonly topic: string;
  /** The owning team, or null if the topic belongs to the platform's owner. */
  readonly team: string | null;
  readonly contact: string | null;
  /** Whether a listener gives clients full access without authentication. */
  readonly anonymous: boolean;
  /** Excludes the super users, which are the Kafka nodes and the admin. */
  readonly users: readonly UserTopicAccess[];
  readonly groups: readonly GroupTopicUsage[];
}

/** An ACL that matches a topic or a group. The operation and the type are in upper case, as Kafka's tools print them. */
export interface TopicAcl {
  /** The principal without `User:`. */
  readonly login: string;
  readonly host: string;
  readonly operation: string;
  readonly type: string;
}

/** @param acls undefined if the brokers have no authorizer */
export function summarizeTopicUsage(
  topic: string,
  settings: Settings,
  acls: readonly TopicAcl[] | undefined,
  groups: readonly GroupTopicUsage[],
): TopicUsage {
  const ownerOf = createTeamOwnerLookup(Object.values(settings.teams?.items ?? {}));
  const owner = ownerOf(topic);
  const teamOf = (user: string) => (settings.users.items[user] ?? { team: ownerOf(user)?.name }).team ?? null;
  const users = listUserAccess(acls ?? [], createUserLookup(settings.users.items));
  return {
    topic,
    team: owner?.name ?? null,
    contact: (owner ?? settings.teams)?.contact ?? null,
    anonymous: acls === undefined || enabledSecurityModes(settings).includes("plaintext"),
    users: users.map(({ user, write, read }) => ({ user, team: teamOf(user), write, read })),
    groups,
  };
}

/** Returns a function that finds the user to which a login belongs. */
export function createUserLookup(users: Settings["users"]["items"]): (login: string) => string {
  const certificateUsers = usersByCertificatePrincipal(users);
  return (login) => certificateUsers.get(login) ?? baseUsername(login);
}

/**
 * A user has two SCRAM principals and one for each certificate, and has a permission if any of them has it. A DENY for a
 * single host is ignored, because other hosts keep their access.
 */
export function listUserAccess(
  acls: readonly TopicAcl[],
  userOf: (login: string) => string,
): Omit<UserTopicAccess, "team">[] {
  const access = (user: string, wanted: string): UserTopicAccess["read"] => {
    const matching = acls.filter(({ operation }) => operation === wanted || operation === "ALL");
    const denied = matching.filter(({ type, host }) => type === "DENY" && host === "*").map(({ login }) => login);
    const allowed = matching.filter(({ type, login }) => type === "ALLOW" && userOf(login) === user);
    if (allowed.length === 0) return denied.map(userOf).includes(user) ? "denied" : null;
    return denied.includes("*") || allowed.every(({ login }) => denied.includes(login)) ? "denied" : "allowed";
  };
  return [...new Set(acls.map(({ login }) => userOf(login)))]
    .sort()
    .map((user) => ({ user, write: access(user, "WRITE"), read: access(user, "READ") }))
    .filter(({ write, read }) => write !== null || read !== null);
}
