/** Catalogues of a stack's teams. */

import type { Settings } from "../components/settings.ts";
import type { Catalogue } from "../components/teams/request/catalogue.ts";

export function catalogues({ teams, schemaRegistry, users }: Settings): Catalogue[] {
  const subjects = schemaRegistry.enabled ? Object.keys(schemaRegistry.schemas) : [];
  return Object.values(teams?.items ?? {}).map(({ topics, ...team }) => ({
    team,
    users: Object.entries(users.items).flatMap(([name, { team: owner, state }]) =>
      owner === team.name && state === "present" ? [name.slice(owner.length + 1)] : [],
    ),
    platform: teams?.contact ?? null,
    topics: Object.fromEntries(
      Object.entries(topics).map(([name, said]) => [
        name,
        { ...said, schemas: subjects.filter((subject) => subject === `${name}-key` || subject === `${name}-value`) },
      ]),
    ),
  }));
}
