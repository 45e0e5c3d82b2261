/** Rewrites problems with the teams' topics and users so that they refer to the file that the team edits. */

import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { createTeamOwnerLookup, type Team } from "../../../components/teams/request/owner.ts";

/** Matches paths such as `topics.items["shop.orders"].retention` and `topics.items.old_orders.retention`. */
const ITEM_PATH = /^(topics|users)\.items(?:\[("(?:[^"\\]|\\.)*")\]|\.([\w-]+))(.*)$/;

type LocatedProblem = Pick<SettingsProblem, "path" | "message" | "remedy">;

export interface TopicOrUserRef {
  readonly map: "topics" | "users";
  /** The full name, as it appears in Kafka. */
  readonly name: string;
}

/**
 * Rewrites a problem's path, message and remedy for the team's file.
 * @param teamOf returns the team that owns an item, or undefined if the stack file declares it
 * @param locate returns the file that declares an item, given its keys in that file
 */
export function relocateProblemToTeamFile<Problem extends LocatedProblem>(
  problem: Problem,
  teamOf: (item: TopicOrUserRef) => Team | undefined,
  locate: (team: Team, keys: readonly string[]) => string,
): Problem {
  const [, map, quoted = '""', plain, rest = ""] = ITEM_PATH.exec(problem.path) ?? [];
  if (map !== "topics" && map !== "users") return problem;
  const name = plain ?? (JSON.parse(quoted) as string);
  const team = teamOf({ map, name });
  if (team === undefined) return problem;
  const keys = [map, map === "topics" ? name : name.slice(team.name.length + 1)];
  const [from, to] = [formatSettingPath([map, "items", name]), formatSettingPath(keys)];
  const message = problem.message
    ?.replaceAll(from, to)
    .replace("no longer in the stack file", `no longer declared by team ${team.name}`);
  return {
    ...problem,
    ...(message === undefined ? {} : { message }),
    path: `${locate(team, keys)} ${to}${rest}`,
    remedy: problem.remedy.replaceAll(from, to),
  };
}

/**
 * Returns a function that points a problem at the file of the team that owns the topic or user. It is used for the
 * rules that compare the settings with the previous deployment. If the topic or user is no longer declared, its team is
 * derived from its name.
 */
export function teamProblemRelocator({
  teams,
  topics,
  users,
}: Pick<Settings, "teams" | "topics" | "users">): <Problem extends LocatedProblem>(problem: Problem) => Problem {
  if (teams === undefined) return (problem) => problem;
  const owners = createTeamOwnerLookup(Object.values(teams.items));
  const declaredTopics = new Set(topics.items.map(({ name }) => name));
  const teamOf = ({ map, name }: TopicOrUserRef): Team | undefined => {
    if (map === "users") {
      const [team = "", user] = name.split(".");
      const belongsToStack = Object.hasOwn(users.items, name) && users.items[name]?.team === undefined;
      return user === undefined || belongsToStack ? undefined : teams.items[team];
    }
    const team = owners(name);
    const belongsToTeam = team !== undefined && Object.hasOwn(teams.items[team.name]?.topics ?? {}, name);
    return belongsToTeam || !declaredTopics.has(name) ? team : undefined;
  };
  return (problem) => relocateProblemToTeamFile(problem, teamOf, ({ name }) => `teams/${name}.yaml`);
}
