/** What teams have typed, as layers of settings: their topics and users become entries of `topics.items` and `users.items`. */

import type { ParsedSettings } from "../../../components/schema.ts";
import { formatPath, type Tree } from "../../../components/shared/settings/path.ts";
import type { Problem } from "../../../components/shared/settings/problem.ts";
import { topicDescription, topicItem, userItem, userName } from "../../../components/teams/request/items.ts";
import type { Team } from "../../../components/teams/request/owner.ts";
import type { RequestProblem } from "../../../components/teams/request/problem.ts";
import {
  mergeRequests,
  NO_REQUEST,
  type ParsedRequest,
  parseRequest,
  type TeamRequest,
} from "../../../components/teams/request/request.ts";
import { judge, sharedTopics } from "../../../components/teams/request/rules.ts";
import { type Declared, resolveTeams } from "../../../components/teams/resolve.ts";
import { nearest } from "../../../kafka/values/nearest.ts";
import type { Layer } from "../merge.ts";
import type { TeamFile } from "./files.ts";
import { type Item, inTeamsWords } from "./place.ts";

export interface TeamLayers {
  readonly layers: readonly Layer[];
  readonly problems: readonly Problem[];
  readonly declared: Declared;
  /** The same problem where its team typed what is wrong, in the words of its file; any other as it is. */
  readonly located: (problem: Problem) => Problem;
  /** Topics that a team may not have so. Whoever names one has nothing to mend. */
  readonly refused: ReadonlySet<string>;
}

interface Read extends ParsedRequest {
  readonly file: TeamFile;
}

/** @param parsed the settings without the teams' files */
export function teamLayers(parsed: ParsedSettings, all: readonly TeamFile[]): TeamLayers {
  const files = all.filter(({ noStack, inFolder }) => noStack === undefined && !inFolder);
  const settings = resolveTeams(parsed.teams);
  const teams = Object.values(settings?.items ?? {});
  const known = files.filter(({ team }) => teams.some(({ name }) => name === team));
  const strangers = files.filter((file) => !known.includes(file)).map((file) => ofNoTeam(file, teams));
  const read = known.map((file): Read => ({ ...parseRequest(file.text), file }));
  const filesOf = ({ name }: Team) =>
    read
      .filter(({ file }) => file.team === name)
      .sort((one, other) => Number(one.file.ofStack) - Number(other.file.ofStack));

  const asked = new Map<string, TeamRequest>(
    teams.map((team) => [
      team.name,
      filesOf(team).reduce((below, { request }) => mergeRequests(below, request), NO_REQUEST),
    ]),
  );
  const around = {
    teams,
    topics: sharedTopics(asked, teams),
    elsewhere: new Set(teams.flatMap(({ name, requests }) => (requests === true ? [name] : []))),
    platform: {
      contact: settings?.contact ?? null,
      topics: new Set([...Object.keys(parsed.topics.items), parsed.topics.deadLetter ?? ""]),
      users: new Set(Object.keys(parsed.users.items)),
      acceptsTokens: parsed.security.tokens?.client !== undefined,
    },
  };
  const judged = teams.map((team) => {
    const { request, problems } = judge(team, asked.get(team.name) ?? NO_REQUEST, around);
    return { team, request, problems: problems.map((problem) => at(holder(filesOf(team), problem.at), problem)) };
  });
  const declared: Declared = {
    topics: new Map(
      judged.flatMap(({ team, request: { topics } }) =>
        Object.entries(topics).map(([name, topic]) => [name, { team: team.name, says: topicDescription(topic) }]),
      ),
    ),
    users: new Map(
      judged.flatMap(({ team: { name }, request: { users } }) =>
        Object.keys(users).map((user) => [userName(name, user), name]),
      ),
    ),
  };
  const teamOf = ({ map, name }: Item) => {
    const owner = map === "topics" ? declared.topics.get(name)?.team : declared.users.get(name);
    return teams.find((team) => team.name === owner);
  };
  const fileOf = (team: Team, keys: readonly string[]) => {
    const { file, lineOf } = holder(filesOf(team), keys);
    return `${file.path}:${lineOf(keys)}`;
  };
  const located = (problem: Problem): Problem => inTeamsWords(problem, teamOf, fileOf);
  const refused = judged.flatMap(({ team, request }) =>
    Object.keys(asked.get(team.name)?.topics ?? {}).filter((name) => !Object.hasOwn(request.topics, name)),
  );
  return {
    refused: new Set(refused),
    layers: judged.flatMap(({ team, request }) => layersOf(teams, team, request, filesOf(team))),
    problems: [
      ...strangers,
      ...all.flatMap(ofNoStack),
      ...all.flatMap((file) => inFolder(file, teams)),
      ...known.flatMap(besideAnother),
      ...read.flatMap(problemsOf),
      ...judged.flatMap(({ problems }) => problems),
    ],
    declared,
    located,
  };
}

function ofNoTeam({ path, team }: TeamFile, teams: readonly Team[]): Problem {
  const [guess] = nearest(
    team,
    teams.map(({ name }) => name),
  );
  const declare = `add ${formatPath(["teams", "items", team])}: {} to the stack file`;
  // A second file of a team's, such as shop-returns.yaml: a team of that name might not have the team's topics.
  const owner = teams.find(({ name }) => /^[-_]/.test(team.slice(name.length)) && team.startsWith(name));
  const besides = owner && `put its text into teams/${owner.name}.yaml; for a team of its own ${declare}`;
  return {
    rule: "team-file-unused",
    // A stack without any teams may be one that they are not for.
    severity: teams.length === 0 ? "warning" : "error",
    path,
    found: `a file of team ${team}, which this stack doesn't have`,
    expected: "a team of teams.items",
    remedy: besides ?? (guess === undefined ? declare : `rename it to teams/${guess}.yaml, or ${declare}`),
  };
}

/** It may be for a stack that is still to come. */
function ofNoStack({ path, team, noStack }: TeamFile): Problem[] {
  if (noStack === undefined) return [];
  const found = `a file for the stack ${noStack}, which has no Pulumi.${noStack}.yaml`;
  const remedy = `rename it to ${path.replace(`.${noStack}.`, ".<stack>.")}, or to ${path.replace(`.${noStack}.`, ".")} for all stacks`;
  return [
    { rule: "team-file-unused", severity: "warning", path, found, expected: `a stack that team ${team} has`, remedy },
  ];
}

function inFolder({ path, team, inFolder: isBelow }: TeamFile, teams: readonly Team[]): Problem[] {
  if (!isBelow) return [];
  const known = teams.some(({ name }) => name === team) ? team : "<team>";
  const [, folder = ""] = /^(.*)\/[^/]+\/[^/]+$/.exec(path) ?? [];
  const own = `${folder}/${known}.yaml`;
  const found = "a file in a folder, which is not read";
  return [
    {
      rule: "team-file-unused",
      severity: "warning",
      path,
      found,
      expected: `one file of each team, ${own}`,
      remedy: `put its text into ${own}`,
    },
  ];
}

/** Of `shop.yaml` and `shop.yml` the second one would count, for each key that both have. */
function besideAnother(file: TeamFile, index: number, files: readonly TeamFile[]): Problem[] {
  const other = files.slice(0, index).find(({ team, ofStack }) => team === file.team && ofStack === file.ofStack);
  if (other === undefined) return [];
  const found = `a second file of team ${file.team}, whose values count before those of ${other.path}`;
  const remedy = `put both into ${other.path}`;
  return [{ rule: "team-file-unused", severity: "warning", path: file.path, found, expected: "one file", remedy }];
}

const at = ({ file, lineOf }: Read, { at: keys, line, ...said }: RequestProblem): Problem => ({
  ...said,
  path: `${file.path}:${line ?? lineOf(keys)}${keys.length === 0 ? "" : ` ${formatPath(keys)}`}`,
});

function problemsOf(read: Read): Problem[] {
  const { unreadable } = read.file;
  if (unreadable === undefined) return read.problems.map((problem) => at(read, problem));
  return [at(read, { ...unreadable, rule: "request-unreadable", severity: "error", at: [] })];
}

/** The file that says most of a path, the one of the stack before the other. */
function holder(files: readonly Read[], keys: readonly string[]): Read {
  const depth = ({ request }: Read): number => {
    const [map, name = "", key = ""] = keys;
    const entries = request[map as keyof TeamRequest] as Readonly<Record<string, object>>;
    if (!Object.hasOwn(entries, name)) return 0;
    return Object.hasOwn(entries[name] ?? {}, key) ? 2 : 1;
  };
  const [first] = files.toReversed().sort((one, other) => depth(other) - depth(one));
  if (first === undefined) throw new Error(`no file says ${keys.join(".")}`);
  return first;
}

/** A layer a file: a topic's keys are in that of the file that says them, a user is whole in the last one that names it. */
function layersOf(teams: readonly Team[], team: Team, request: TeamRequest, files: readonly Read[]): Layer[] {
  const [last] = files.filter(({ file }) => file.ofStack);
  return files.map(({ file, request: said }) => {
    const isLast = file.ofStack || last === undefined;
    const topics = Object.entries(request.topics).flatMap(([name, topic]) => {
      const above = Object.hasOwn(last?.request.topics ?? {}, name)
        ? Object.keys(last?.request.topics[name] ?? {})
        : [];
      const keys = Object.entries(topicItem(topic)).filter(([key]) => above.includes(key) === file.ofStack);
      return Object.hasOwn(said.topics, name) ? [[name, Object.fromEntries(keys)] as const] : [];
    });
    const users = Object.entries(request.users).flatMap(([name, user]) => {
      const isHere = Object.hasOwn(said.users, name) && (isLast || !Object.hasOwn(last.request.users, name));
      return isHere ? [[userName(team.name, name), userItem(teams, team, user)] as const] : [];
    });
    const tree: Tree = { topics: { items: Object.fromEntries(topics) }, users: { items: Object.fromEntries(users) } };
    return { name: file.path, ofTeam: true, tree };
  });
}
