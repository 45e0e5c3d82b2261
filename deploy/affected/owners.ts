/** Finds the team and the contact of a group, a user or a pod. */
import { createTeamOwnerLookup, type Team } from "../../components/teams/request/owner.ts";
import type { Acl } from "../../kafka/access/acl.ts";
import { baseUsername } from "../../kafka/access/logins.ts";
import type { AppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { appliedUsers } from "../../stacks/state/rules/rule.ts";
import type { ClientOwner } from "./result.ts";

/** What is known about a client. The first field that leads to a team decides. */
export interface ClientIdentity {
  readonly group?: string | undefined;
  readonly user?: string | undefined;
  /** The client's pod as `namespace/pod`. An IP address leads to no team. */
  readonly pod?: string | undefined;
}

export type OwnerLookup = (client: ClientIdentity) => ClientOwner;

const allowsGroup = ({ permission, resource, pattern, name }: Acl, group: string): boolean =>
  permission === "allow" &&
  resource === "group" &&
  (pattern === "prefixed" ? group.startsWith(name) : name === group || name === "*");

/** Returns the team if all entries are that one team. */
const onlyTeam = (teams: readonly (Team | undefined)[]): Team | undefined =>
  new Set(teams).size === 1 ? teams[0] : undefined;

/**
 * @param running the settings that clients use now
 * @param planned supplies the newest contacts. A team that the plan removes keeps its contact from `running`.
 */
export function createOwnerLookup(running: AppliedSettings, planned: AppliedSettings = running): OwnerLookup {
  const teams: Readonly<Record<string, Team>> = { ...running.teams?.items, ...planned.teams?.items };
  const defaultContact = (planned.teams ?? running.teams)?.contact ?? null;
  const users = new Map(Object.entries({ ...appliedUsers(planned), ...appliedUsers(running) }));
  const ofName = createTeamOwnerLookup(Object.values(teams));
  const ofNamespace = (name: string): Team | undefined =>
    Object.values(teams).find(({ namespaces }) => namespaces.includes(name));
  const ofUser = (name: string): Team | undefined => {
    const user = users.get(name);
    // The users that teams request by ConfigMap are not in the settings.
    if (user === undefined) return ofName(name);
    return user.team === undefined ? onlyTeam(user.namespaces.map(ofNamespace)) : teams[user.team];
  };
  const ofGroup = (group: string): Team | undefined =>
    ofName(group) ??
    onlyTeam(
      [...users].filter(([, { acls }]) => acls.some((acl) => allowsGroup(acl, group))).map(([name]) => ofUser(name)),
    );
  return ({ group, user, pod }) => {
    const team =
      (group === undefined ? undefined : ofGroup(group)) ??
      (user === undefined ? undefined : ofUser(baseUsername(user))) ??
      (pod === undefined ? undefined : ofNamespace(pod.split("/")[0] ?? ""));
    return { team: team?.name ?? null, contact: team?.contact ?? defaultContact };
  };
}
