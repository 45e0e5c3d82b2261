/**
 * What a restore aims at: the backup, but for what the stack file declares. That is newer, and the check for drift would put it back
 * in any case.
 */

import { aclText, parseAcl } from "../../../kafka/access/acl.ts";
import { deniedByHand, withMarks } from "../../../kafka/access/denials.ts";
import { namesGoingWith } from "../../../kafka/access/logins.ts";
import { ANY_CLIENT, OTHER_CLIENTS, type UserSpec } from "../../../kafka/access/userFile.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { USER } from "../../users/job/observe.ts";
import type { QuotaEntry, RightsEntry, Snapshot, TopicEntry } from "./format.ts";

export interface Declared {
  readonly topics: readonly TopicSpec[];
  readonly users: readonly UserSpec[];
}

export function targetOf(backup: Snapshot, { topics, users }: Declared): Snapshot {
  const topicNames = new Set(topics.map(({ name }) => name));
  const logins = new Set(users.flatMap(({ name, accounts = [] }) => [...namesGoingWith(name), ...accounts]));
  const present = users.filter(({ state }) => state === "present");
  const isDeclared = (login: string | null | undefined) => login != null && logins.has(login);
  return {
    topics: [
      ...backup.topics.filter(({ name }) => !topicNames.has(name)),
      ...topics.filter(({ state }) => state === "present").map(topicEntry),
    ],
    rights: joined([
      ...backup.rights.map((one) => (isDeclared(one.principal.slice(USER.length)) ? denials(one) : one)),
      ...present.flatMap(rightsOf),
    ]),
    limits: [...backup.limits.filter(({ entity }) => !isDeclared(entity["user"])), ...present.flatMap(limitsOf)],
    users: backup.users.filter(({ name }) => !isDeclared(name)),
    groups: backup.groups,
    schemas: backup.schemas,
  };
}

const topicEntry = ({ name, partitions, replicationFactor, config }: TopicSpec): TopicEntry => ({
  name,
  id: null,
  partitions,
  replicationFactor,
  config,
});

const rightsOf = ({ logins, accounts = [], acls }: UserSpec): RightsEntry[] =>
  [...logins, ...accounts].map((login) => ({ principal: `${USER}${login}`, acls: withMarks(acls).map(aclText) }));

/** Whom somebody shut out by hand stays out of a cluster that is restored, too. */
const denials = ({ principal, acls }: RightsEntry): RightsEntry => ({
  principal,
  acls: deniedByHand(acls.flatMap((line) => parseAcl(line) ?? [])).map(aclText),
});

/** One entry a principal, and none without rights. */
function joined(all: readonly RightsEntry[]): RightsEntry[] {
  const rights = new Map<string, readonly string[]>();
  for (const { principal, acls } of all)
    if (acls.length > 0) rights.set(principal, [...(rights.get(principal) ?? []), ...acls]);
  return [...rights].map(([principal, acls]) => ({ principal, acls }));
}

const limitsOf = ({ logins, accounts = [], quotas }: UserSpec): QuotaEntry[] =>
  [...logins, ...accounts].flatMap((user) =>
    Object.entries(quotas).map(([client, own]) => ({
      entity: client === ANY_CLIENT ? { user } : { "client-id": client === OTHER_CLIENTS ? null : client, user },
      quotas: own,
    })),
  );
