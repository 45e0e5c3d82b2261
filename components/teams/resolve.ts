/** Resolves the team settings by filling in the defaults and attaching each team's topic descriptions. */

import type { ParsedSettings } from "../schema.ts";
import type { DeepReadonly } from "../shared/settings/section.ts";
import type { TopicDescription } from "./request/items.ts";
import type { Team } from "./request/owner.ts";

/** The topics and users that teams have declared, as opposed to those in the stack file. */
export interface TeamDeclarations {
  /** Maps each topic to its team and to that team's description of it. */
  readonly topics: ReadonlyMap<string, { readonly team: string; readonly says: TopicDescription }>;
  /** Maps each user to its team. */
  readonly users: ReadonlyMap<string, string>;
}
export const NO_TEAM_DECLARATIONS: TeamDeclarations = { topics: new Map(), users: new Map() };

export interface ResolvedTeam extends Team {
  /** The topics that the team declares in files. */
  readonly topics: Readonly<Record<string, TopicDescription>>;
  /** Whether the team submits requests in its namespaces instead of using files. */
  readonly requests?: true;
}

export interface ResolvedTeamsSettings {
  /** The contact for teams that have questions about the platform. */
  readonly contact: string | null;
  /**
   * The delay in milliseconds before a user that is no longer requested is locked, or a topic marked absent is deleted.
   */
  readonly grace: number;
  readonly items: Readonly<Record<string, ResolvedTeam>>;
}

/** Returns the resolved team settings, or undefined if the stack has no teams. */
export function resolveTeams(
  { defaults, grace, items }: DeepReadonly<ParsedSettings["teams"]>,
  { topics }: TeamDeclarations = NO_TEAM_DECLARATIONS,
): ResolvedTeamsSettings | undefined {
  if (Object.keys(items).length === 0) return undefined;
  const topicsByTeam = Map.groupBy(topics, ([, { team }]) => team);
  const teams = Object.entries(items).map(([name, team]): [string, ResolvedTeam] => [
    name,
    {
      name,
      contact: team.contact ?? null,
      namespaces: team.namespaces ?? [name],
      prefixes: team.prefixes ?? [`${name}.`],
      names: team.names ?? [],
      limits: { ...defaults.limits, ...team.limits },
      configs: [...defaults.configs, ...(team.configs ?? [])],
      topics: Object.fromEntries((topicsByTeam.get(name) ?? []).map(([topic, { says }]) => [topic, says])),
      ...(team.requests === true ? { requests: true } : {}),
    },
  ]);
  return { contact: defaults.contact, grace, items: Object.fromEntries(teams) };
}
