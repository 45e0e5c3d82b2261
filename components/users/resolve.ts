/** Resolves the user settings by filling in everything that follows from other settings. */

import type { Acl } from "../../kafka/access/acl.ts";
import { ANONYMOUS_USER } from "../../kafka/access/platformUsers.ts";
import { resolveUserSettings, type UserSettings } from "../../kafka/access/userSettings.ts";
import { listAnonymousListeners } from "../../kafka/additionalListeners.ts";
import type { ParsedSettings } from "../schema.ts";

export type { UserSettings } from "../../kafka/access/userSettings.ts";

/**
 * Returns the user as which clients act if they do not authenticate, unless no listener admits such clients. It has no
 * password and no Secret. Unlike other consumers, it cannot write to the dead-letter topic unless a role allows that.
 */
export function resolveAnonymousUser({ users, listeners, kafka }: ParsedSettings): { anonymous?: UserSettings } {
  if (listAnonymousListeners(listeners).length === 0) return {};
  const declared = { ...users.anonymous, password: false };
  return { anonymous: resolveUserSettings(ANONYMOUS_USER, declared, [], { ...kafka, deadLetter: null }) };
}

/**
 * Returns the resolved settings of every user, keyed by name.
 * @param teamByUser maps a user to the team that declares it
 * @param isSelfServiceTopic whether a topic belongs to a team that submits requests in its namespaces
 */
export function resolveUsers(
  { users, clients, kafka, topics }: ParsedSettings,
  teamByUser: ReadonlyMap<string, string>,
  isSelfServiceTopic: (topic: string) => boolean,
): Record<string, UserSettings> {
  const allNamespaces = Object.keys(clients.namespaces);
  return Object.fromEntries(
    Object.entries(users.items).map(([name, user]) => {
      const team = teamByUser.get(name);
      // Team users do not get the shared dead-letter topic, because other teams should not see their failed records. A
      // team declares its own.
      const deadLetter = team === undefined ? topics.deadLetter : null;
      const resolved = resolveUserSettings(name, user, allNamespaces, { ...kafka, deadLetter });
      if (team === undefined) return [name, resolved];
      const isCrossTeam = (acl: Acl) =>
        acl.resource === "topic" && acl.pattern === "literal" && isSelfServiceTopic(acl.name);
      const lent = resolved.acls.filter(isCrossTeam);
      const acls = resolved.acls.filter((acl) => !isCrossTeam(acl));
      return [name, { ...resolved, acls, team, ...(lent.length > 0 ? { lent } : {}) }];
    }),
  );
}
