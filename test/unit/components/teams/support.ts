/** Test fixtures for teams and their requests. */
import type { Team } from "../../../../components/teams/request/owner.ts";
import { parseTeamRequest, type TeamRequest } from "../../../../components/teams/request/request.ts";
import type { RequestValidationContext } from "../../../../components/teams/request/rule.ts";
import { collectSharedTopics } from "../../../../components/teams/request/rules.ts";

export const team = (name: string, more: Partial<Team> = {}): Team => ({
  name,
  contact: `#${name}`,
  namespaces: [name],
  prefixes: [`${name}.`],
  names: [],
  limits: {},
  configs: [],
  ...more,
});

/** Parses a request, and throws if its text has any problem. */
export function request(text: string): TeamRequest {
  const { request: read, problems } = parseTeamRequest(text);
  if (problems.length > 0) throw new Error(JSON.stringify(problems));
  return read;
}

/** Returns the context in which a request is validated, built from all teams and their requests. */
export const validationContext = (
  teams: readonly Team[],
  requests: Readonly<Record<string, TeamRequest>>,
  platform: { readonly topics?: readonly string[]; readonly users?: readonly string[] } = {},
): RequestValidationContext => ({
  teams,
  topics: collectSharedTopics(new Map(Object.entries(requests)), teams),
  platform: { contact: "#kafka", topics: new Set(platform.topics), users: new Set(platform.users) },
});
