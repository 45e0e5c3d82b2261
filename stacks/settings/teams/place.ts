/** Problems of teams' topics and users, in the words of the file that the team types. */

import type { Settings } from "../../../components/settings.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import type { Problem } from "../../../components/shared/settings/problem.ts";
import { ownersOf, type Team } from "../../../components/teams/request/owner.ts";

/** `topics.items["shop.orders"].retention`, or `topics.items.old_orders.retention`. */
const ITEM = /^(topics|users)\.items(?:\[("(?:[^"\\]|\\.)*")\]|\.([\w-]+))(.*)$/;

export interface Item {
  readonly map: "topics" | "users";
  /** As Kafka has it. */
  readonly name: string;
}

/**
 * @param teamOf whose an item is; undefined where it is the stack file's
 * @param fileOf the file that names it, by its keys there
 */
export function inTeamsWords(
  problem: Problem,
  teamOf: (item: Item) => Team | undefined,
  fileOf: (team: Team, keys: readonly string[]) => string,
): Problem {
  const [, map, quoted = '""', plain, rest = ""] = ITEM.exec(problem.path) ?? [];
  if (map !== "topics" && map !== "users") return problem;
  const name = plain ?? (JSON.parse(quoted) as string);
  const team = teamOf({ map, name });
  if (team === undefined) return problem;
  const keys = [map, map === "topics" ? name : name.slice(team.name.length + 1)];
  const [from, to] = [formatPath([map, "items", name]), formatPath(keys)];
  return { ...problem, path: `${fileOf(team, keys)} ${to}${rest}`, remedy: problem.remedy.replaceAll(from, to) };
}

/** The same of a change. What is declared no longer is its team's by its name. */
export function ofTeams({
  teams,
  topics,
  users,
}: Pick<Settings, "teams" | "topics" | "users">): (problem: Problem) => Problem {
  if (teams === undefined) return (problem) => problem;
  const owners = ownersOf(Object.values(teams.items));
  const teamOf = ({ map, name }: Item): Team | undefined => {
    if (map === "users") {
      const [team = "", user] = name.split(".");
      const isOfStack = Object.hasOwn(users.items, name) && users.items[name]?.team === undefined;
      return user === undefined || isOfStack ? undefined : teams.items[team];
    }
    const team = owners(name);
    const isOfTeam = team !== undefined && Object.hasOwn(teams.items[team.name]?.topics ?? {}, name);
    return isOfTeam || !topics.items.some((topic) => topic.name === name) ? team : undefined;
  };
  return (problem) => inTeamsWords(problem, teamOf, ({ name }) => `teams/${name}.yaml`);
}
