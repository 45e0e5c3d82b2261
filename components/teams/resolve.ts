/** Teams with every default filled in, and what they say of their topics. */

import type { ParsedSettings } from "../schema.ts";
import type { DeepReadonly } from "../shared/settings/section.ts";
import type { TopicDescription } from "./request/items.ts";
import type { Team } from "./request/owner.ts";

/** Which topics and users teams have declared, as opposed to the stack file. */
export interface Declared {
  /** Topic → its team, and what that says of it. */
  readonly topics: ReadonlyMap<string, { readonly team: string; readonly says: TopicDescription }>;
  /** User → its team. */
  readonly users: ReadonlyMap<string, string>;
}
export const NOTHING_DECLARED: Declared = { topics: new Map(), users: new Map() };

export interface TeamSettings extends Team {
  /** Topics that it declares in files. */
  readonly topics: Readonly<Record<string, TopicDescription>>;
  /** Whether it asks in its namespaces instead. */
  readonly requests?: true;
}

export interface TeamsSettings {
  /** Whom teams ask about the platform. */
  readonly contact: string | null;
  /** Milliseconds between the moment when nobody asks for a user, or somebody for the end of a topic, and that end. */
  readonly grace: number;
  readonly items: Readonly<Record<string, TeamSettings>>;
}

/** Undefined where there are none: a stack without teams has no setting of them. */
export function resolveTeams(
  { defaults, grace, items }: DeepReadonly<ParsedSettings["teams"]>,
  { topics }: Declared = NOTHING_DECLARED,
): TeamsSettings | undefined {
  if (Object.keys(items).length === 0) return undefined;
  const own = new Map<string, [string, TopicDescription][]>();
  for (const [topic, { team, says }] of topics) own.set(team, [...(own.get(team) ?? []), [topic, says]]);
  const teams = Object.entries(items).map(([name, team]): [string, TeamSettings] => [
    name,
    {
      name,
      contact: team.contact ?? null,
      namespaces: team.namespaces ?? [name],
      prefixes: team.prefixes ?? [`${name}.`],
      names: team.names ?? [],
      limits: { ...defaults.limits, ...team.limits },
      configs: [...defaults.configs, ...(team.configs ?? [])],
      topics: Object.fromEntries(own.get(name) ?? []),
      ...(team.requests === true ? { requests: true } : {}),
    },
  ]);
  return { contact: defaults.contact, grace, items: Object.fromEntries(teams) };
}
