/**
 * Builds the target state of a restore: the backup, overridden by what the stack file declares. The declarations are
 * newer, and the drift check would reapply them anyway.
 */

import { type Acl, formatAcl, parseAcl } from "../../../../kafka/access/acl.ts";
import { isCertificatePrincipal } from "../../../../kafka/access/certificatePrincipals.ts";
import { addMarkerForEachDenyAcl, findManualDenyAcls, hasAnonymousMarker } from "../../../../kafka/access/denials.ts";
import { usernamesDeletedWithUser } from "../../../../kafka/access/logins.ts";
import { ANONYMOUS_USER } from "../../../../kafka/access/platformUsers.ts";
import { ANY_CLIENT_ID, DEFAULT_CLIENT_ID, type UserSpec } from "../../../../kafka/access/userFile.ts";
import { isTokenPrincipal } from "../../../../kafka/security/tokens.ts";
import type { TopicSpec } from "../../../../kafka/topicFile.ts";
import { createDenialInheritance } from "../../../users/job/inheritedDenials.ts";
import { USER_PRINCIPAL_PREFIX } from "../../../users/job/observe.ts";
import type { AclBackupEntry, MetadataSnapshot, QuotaBackupEntry, TopicBackupEntry } from "./format.ts";

export interface DeclaredTopicsAndUsers {
  readonly topics: readonly TopicSpec[];
  readonly users: readonly UserSpec[];
}

export interface RestoreTarget extends MetadataSnapshot {
  /**
   * The principals without a password that have rights in the backup, but that no user has now. They are left
   * out, because such a principal can still authenticate, and only the lack of ACLs keeps it revoked.
   */
  readonly revoked?: readonly string[];
}

export function buildRestoreTarget(backup: MetadataSnapshot, { topics, users }: DeclaredTopicsAndUsers): RestoreTarget {
  const topicNames = new Set(topics.map(({ name }) => name));
  const logins = new Set(users.flatMap(({ name, accounts = [] }) => [...usernamesDeletedWithUser(name), ...accounts]));
  const present = users.filter(({ state }) => state === "present");
  const managedAnonymous = backup.rights.some(
    (entry) => loginOf(entry) === ANONYMOUS_USER && hasAnonymousMarker(aclsOf(entry)),
  );
  const isAccount = (login: string): boolean =>
    login === ANONYMOUS_USER ? managedAnonymous : isCertificatePrincipal(login) || isTokenPrincipal(login);
  const followsDeclaration = (login: string | null | undefined) =>
    login != null && (logins.has(login) || isAccount(login));
  const withRights = [
    ...backup.rights.filter((entry) => keepManualDenials(entry).acls.length < entry.acls.length).map(loginOf),
    ...backup.limits.flatMap(({ entity }) => entity["user"] ?? []),
  ];
  const revoked = [...new Set(withRights)].filter((login) => isAccount(login) && !logins.has(login));
  return {
    ...(revoked.length > 0 ? { revoked } : {}),
    topics: [
      ...backup.topics.filter(({ name }) => !topicNames.has(name)),
      ...topics.filter(({ state }) => state === "present").map(toTopicEntry),
    ],
    rights: mergeByPrincipal([
      ...backup.rights.map((entry) => (followsDeclaration(loginOf(entry)) ? keepManualDenials(entry) : entry)),
      ...inheritedDenialEntries(backup, present),
      ...present.flatMap(toAclEntries),
    ]),
    limits: [
      ...backup.limits.filter(({ entity }) => !followsDeclaration(entity["user"])),
      ...present.flatMap(toQuotaEntries),
    ],
    users: backup.users.filter(({ name }) => !followsDeclaration(name)),
    groups: backup.groups,
    schemas: backup.schemas,
  };
}

const aclsOf = ({ acls }: AclBackupEntry): Acl[] => acls.flatMap((line) => parseAcl(line) ?? []);

const loginOf = ({ principal }: AclBackupEntry): string => principal.slice(USER_PRINCIPAL_PREFIX.length);

const toTopicEntry = ({ name, partitions, replicationFactor, config }: TopicSpec): TopicBackupEntry => ({
  name,
  id: null,
  partitions,
  replicationFactor,
  config,
});

const toAclEntries = ({ logins, accounts = [], acls }: UserSpec): AclBackupEntry[] =>
  [...logins, ...accounts].map((login) => ({
    principal: `${USER_PRINCIPAL_PREFIX}${login}`,
    acls: addMarkerForEachDenyAcl(acls).map(formatAcl),
  }));

/**
 * Keeps only the DENY entries that were added manually, so that a blocked user stays blocked in the restored cluster.
 */
const keepManualDenials = (entry: AclBackupEntry): AclBackupEntry => ({
  principal: entry.principal,
  acls: findManualDenyAcls(aclsOf(entry)).map(formatAcl),
});

/** A user that was blocked in the backup may have got another password or certificate since. */
function inheritedDenialEntries({ rights }: MetadataSnapshot, users: readonly UserSpec[]): AclBackupEntry[] {
  const acls = new Map(rights.map((entry) => [loginOf(entry), aclsOf(entry)]));
  const inheritDenials = createDenialInheritance({ acls, credentials: new Map() });
  return users
    .flatMap((user) => [...inheritDenials(user)])
    .map(([login, denials]) => ({ principal: `${USER_PRINCIPAL_PREFIX}${login}`, acls: denials.map(formatAcl) }));
}

/** Merges the entries into one per principal, and drops principals without ACLs. */
function mergeByPrincipal(all: readonly AclBackupEntry[]): AclBackupEntry[] {
  const aclsByPrincipal = new Map<string, readonly string[]>();
  for (const { principal, acls } of all)
    if (acls.length > 0)
      aclsByPrincipal.set(principal, [...new Set([...(aclsByPrincipal.get(principal) ?? []), ...acls])]);
  return [...aclsByPrincipal].map(([principal, acls]) => ({ principal, acls }));
}

const toQuotaEntries = ({ logins, accounts = [], quotas }: UserSpec): QuotaBackupEntry[] =>
  [...logins, ...accounts].flatMap((user) =>
    Object.entries(quotas).map(([client, clientQuotas]) => ({
      entity: client === ANY_CLIENT_ID ? { user } : { "client-id": client === DEFAULT_CLIENT_ID ? null : client, user },
      quotas: clientQuotas,
    })),
  );
