/** Users with everything that follows from other settings filled in. */

import type { Acl } from "../../kafka/access/acl.ts";
import { resolveUser, type UserSettings } from "../../kafka/access/userSettings.ts";
import type { ParsedSettings } from "../schema.ts";

export type { UserSettings } from "../../kafka/access/userSettings.ts";

/**
 * @param ofTeams user → the team that declares it
 * @param isElsewhere whether a topic is one that its team asks for in its namespaces
 */
export function resolveUsers(
  { users, clients, kafka, topics }: ParsedSettings,
  ofTeams: ReadonlyMap<string, string>,
  isElsewhere: (topic: string) => boolean,
): Record<string, UserSettings> {
  const everywhere = Object.keys(clients.namespaces);
  return Object.fromEntries(
    Object.entries(users.items).map(([name, user]) => {
      const team = ofTeams.get(name);
      // What a team can't process is no business of others: it has a dead-letter topic of its own.
      const deadLetter = team === undefined ? topics.deadLetter : null;
      const resolved = resolveUser(name, user, everywhere, { ...kafka, deadLetter });
      if (team === undefined) return [name, resolved];
      const isLent = (acl: Acl) => acl.resource === "topic" && acl.pattern === "literal" && isElsewhere(acl.name);
      const lent = resolved.acls.filter(isLent);
      const acls = resolved.acls.filter((acl) => !isLent(acl));
      return [name, { ...resolved, acls, team, ...(lent.length > 0 ? { lent } : {}) }];
    }),
  );
}
