/**
 * Lists the client namespaces. A team's namespace gets only the topics that the team owns or uses, because a list of
 * all topics could take megabytes in each namespace.
 */

import type { Settings } from "../settings.ts";
import type { ClientNamespaceSettings } from "./objects.ts";

export function allClientNamespaces({
  clients,
  teams,
  topics,
  users,
}: Settings): Record<string, ClientNamespaceSettings> {
  const presentTopics = new Set(topics.items.filter(({ state }) => state === "present").map(({ name }) => name));
  const usersByTeam = Map.groupBy(Object.values(users.items), ({ team }) => team);
  const teamNamespaces = Object.values(teams?.items ?? {}).flatMap((team) => {
    const grants = (usersByTeam.get(team.name) ?? []).flatMap((user) => user.grants);
    const referencedTopics = new Set([
      ...Object.keys(team.topics),
      ...grants.flatMap((grant) => [...grant.topics, ...grant.outputs]),
    ]);
    const teamTopics = [...referencedTopics].filter((topic) => presentTopics.has(topic));
    const selfService = team.requests === true ? { requests: true } : {};
    return team.namespaces.map(
      (name) => [name, { ...clients.namespaces[name], topics: teamTopics, ...selfService }] as const,
    );
  });
  return { ...clients.namespaces, ...Object.fromEntries(teamNamespaces) };
}
