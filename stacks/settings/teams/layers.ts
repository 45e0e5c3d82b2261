/**
 * Turns the teams' files into layers of settings, in which their topics and users become entries of `topics.items` and
 * `users.items`.
 */

import type { ParsedSettings } from "../../../components/schema.ts";
import { formatSettingPath, type JsonObject } from "../../../components/shared/settings/path.ts";
import type { SettingsProblem } from "../../../components/shared/settings/problem.ts";
import {
  pickTopicDescription,
  teamUserName,
  toStackTopicEntry,
  toStackUserEntry,
} from "../../../components/teams/request/items.ts";
import type { Team } from "../../../components/teams/request/owner.ts";
import type { RequestProblem } from "../../../components/teams/request/problem.ts";
import {
  EMPTY_TEAM_REQUEST,
  mergeTeamRequests,
  type ParsedTeamRequest,
  parseTeamRequest,
  type TeamRequest,
} from "../../../components/teams/request/request.ts";
import { indexTeamNames } from "../../../components/teams/request/rule.ts";
import { collectSharedTopics, validateTeamRequest } from "../../../components/teams/request/rules.ts";
import { resolveTeams, type TeamDeclarations } from "../../../components/teams/resolve.ts";
import { hasTieredStore } from "../../../components/tieredStorage/settings.ts";
import { parseKafkaBoolean, TIERED_STORAGE_KEYS } from "../../../kafka/tieredStorage.ts";
import type { SettingsLayer } from "../merge.ts";
import type { TeamFile } from "./files.ts";
import { relocateProblemToTeamFile, type TopicOrUserRef } from "./problemLocation.ts";

export interface TeamLayers {
  readonly layers: readonly SettingsLayer[];
  readonly problems: readonly SettingsProblem[];
  readonly declared: TeamDeclarations;
  /**
   * Rewrites a problem with a team's topic or user to point at the team's file and use its keys. Other problems are
   * returned unchanged.
   */
  readonly located: (problem: SettingsProblem) => SettingsProblem;
  /**
   * The topics that teams declared but that failed validation. References to these topics are not reported as unknown,
   * because the topic's own problem is already reported.
   */
  readonly refused: ReadonlySet<string>;
}

interface ParsedTeamFile extends ParsedTeamRequest {
  readonly file: TeamFile;
}

/**
 * Parses and validates the teams' files, and converts them to layers.
 * @param parsed the settings without the teams' files
 */
export function buildTeamLayers(parsed: ParsedSettings, allFiles: readonly TeamFile[]): TeamLayers {
  const files = allFiles.filter(
    ({ unknownStack, isInSubfolder, hasCapitalExtension }) =>
      unknownStack === undefined && !isInSubfolder && !hasCapitalExtension,
  );
  const settings = resolveTeams(parsed.teams);
  const teams = Object.values(settings?.items ?? {});
  const teamsByName = new Map(teams.map((team) => [team.name, team]));
  const known = files.filter(({ team }) => teamsByName.has(team));
  const unknownTeamProblems = files
    .filter(({ team }) => !teamsByName.has(team))
    .map((file) => unknownTeamProblem(file, teams));
  const parsedFiles = known.map((file): ParsedTeamFile => ({ ...parseTeamRequest(file.text), file }));
  const filesByTeam = Map.groupBy(
    parsedFiles.toSorted((a, b) => Number(a.file.ofStack) - Number(b.file.ofStack)),
    ({ file }) => file.team,
  );
  const filesOf = ({ name }: Team) => filesByTeam.get(name) ?? [];

  const requestsByTeam = new Map<string, TeamRequest>(
    teams.map((team) => [
      team.name,
      filesOf(team).reduce((merged, { request }) => mergeTeamRequests(merged, request), EMPTY_TEAM_REQUEST),
    ]),
  );
  const context = {
    teams,
    topics: collectSharedTopics(requestsByTeam, teams),
    elsewhere: new Set(teams.flatMap(({ name, requests }) => (requests === true ? [name] : []))),
    platform: {
      contact: settings?.contact ?? null,
      topics: new Set([...Object.keys(parsed.topics.items), parsed.topics.deadLetter ?? ""]),
      users: new Set(Object.keys(parsed.users.items)),
      acceptsTokens: parsed.security.tokens?.client !== undefined,
      hasTieredStorage:
        hasTieredStore(parsed.tieredStorage) || parseKafkaBoolean(parsed.kafka.config[TIERED_STORAGE_KEYS.system]),
    },
  };
  const validated = teams.map((team) => {
    const { request, problems } = validateTeamRequest(
      team,
      requestsByTeam.get(team.name) ?? EMPTY_TEAM_REQUEST,
      context,
    );
    return {
      team,
      request,
      problems: problems.map((problem) => locateProblem(findDefiningFile(filesOf(team), problem.at), problem)),
    };
  });
  const declared: TeamDeclarations = {
    topics: new Map(
      validated.flatMap(({ team, request: { topics } }) =>
        Object.entries(topics).map(([name, topic]) => [name, { team: team.name, says: pickTopicDescription(topic) }]),
      ),
    ),
    users: new Map(
      validated.flatMap(({ team: { name }, request: { users } }) =>
        Object.keys(users).map((user) => [teamUserName(name, user), name]),
      ),
    ),
  };
  const teamOf = ({ map, name }: TopicOrUserRef) => {
    const owner = map === "topics" ? declared.topics.get(name)?.team : declared.users.get(name);
    return owner === undefined ? undefined : teamsByName.get(owner);
  };
  const locate = (team: Team, keys: readonly string[]) => {
    const { file, lineOf } = findDefiningFile(filesOf(team), keys);
    return `${file.path}:${lineOf(keys)}`;
  };
  const located = (problem: SettingsProblem): SettingsProblem => relocateProblemToTeamFile(problem, teamOf, locate);
  const refused = validated.flatMap(({ team, request }) =>
    Object.keys(requestsByTeam.get(team.name)?.topics ?? {}).filter((name) => !Object.hasOwn(request.topics, name)),
  );
  return {
    refused: new Set(refused),
    layers: validated.flatMap(({ team, request }) => layersForTeam(teams, team, request, filesOf(team))),
    problems: [
      ...unknownTeamProblems,
      ...allFiles.flatMap(unknownStackProblems),
      ...allFiles.flatMap((file) => subfolderProblems(file, teams)),
      ...allFiles.flatMap(extensionProblems),
      ...[...Map.groupBy(known, ({ team }) => team).values()].flatMap((ofTeam) =>
        ofTeam.flatMap(duplicateFileProblems),
      ),
      ...parsedFiles.flatMap(fileProblems),
      ...validated.flatMap(({ problems }) => problems),
    ],
    declared,
    located,
  };
}

function unknownTeamProblem({ path, team }: TeamFile, teams: readonly Team[]): SettingsProblem {
  const names = indexTeamNames(teams);
  const guess = names.findClosest(team);
  const declare = `add ${formatSettingPath(["teams", "items", team])}: {} to the stack file`;
  // If the file's name starts with a known team, as shop-returns.yaml does, first suggest merging it into that team's
  // file. A new team `shop-returns` might not be allowed to own the topics in the file.
  const owner = [...team.matchAll(/[-_]/g)].map(({ index }) => team.slice(0, index)).find(names.has);
  const mergeAdvice = owner && `move its contents into teams/${owner}.yaml; for a separate team, ${declare}`;
  return {
    rule: "team-file-unused",
    // If the stack has no teams at all, the files may be meant for other stacks.
    severity: teams.length === 0 ? "warning" : "error",
    path,
    found: `a file of team ${team}, which this stack doesn't have`,
    expected: "a team of teams.items",
    remedy: mergeAdvice ?? (guess === undefined ? declare : `rename it to teams/${guess}.yaml, or ${declare}`),
  };
}

/** Reports a team file for an unknown stack. It is only a warning, because the stack may be created later. */
function unknownStackProblems({ path, team, unknownStack: noStack }: TeamFile): SettingsProblem[] {
  if (noStack === undefined) return [];
  const found = `a file for the stack ${noStack}, which has no Pulumi.${noStack}.yaml`;
  const remedy = `rename it to ${path.replace(`.${noStack}.`, ".<stack>.")}, or to ${path.replace(`.${noStack}.`, ".")} for all stacks`;
  return [
    { rule: "team-file-unused", severity: "warning", path, found, expected: `a stack that team ${team} has`, remedy },
  ];
}

function extensionProblems({ path, hasCapitalExtension }: TeamFile): SettingsProblem[] {
  if (!hasCapitalExtension) return [];
  const found = "a file whose extension has capital letters, which is not read";
  const remedy = `to use it, rename it to ${path.replace(/\.\w+$/, ".yaml")}`;
  return [{ rule: "team-file-unused", severity: "warning", path, found, expected: "the extension .yaml", remedy }];
}

function subfolderProblems({ path, team, isInSubfolder }: TeamFile, teams: readonly Team[]): SettingsProblem[] {
  if (!isInSubfolder) return [];
  const known = indexTeamNames(teams).has(team) ? team : "<team>";
  const [, folder = ""] = /^(.*)\/[^/]+\/[^/]+$/.exec(path) ?? [];
  const expectedFile = `${folder}/${known}.yaml`;
  const found = "a file in a folder, which is not read";
  return [
    {
      rule: "team-file-unused",
      severity: "warning",
      path,
      found,
      expected: `one file for each team, ${expectedFile}`,
      remedy: `move its contents into ${expectedFile}`,
    },
  ];
}

/** Warns if both `shop.yaml` and `shop.yml` exist, because the second file would win for every key that they share. */
function duplicateFileProblems(file: TeamFile, index: number, files: readonly TeamFile[]): SettingsProblem[] {
  const other = files.slice(0, index).find(({ team, ofStack }) => team === file.team && ofStack === file.ofStack);
  if (other === undefined) return [];
  const found = `a second file of team ${file.team}, whose values override the values in ${other.path}`;
  const remedy = `merge both into ${other.path}`;
  return [{ rule: "team-file-unused", severity: "warning", path: file.path, found, expected: "one file", remedy }];
}

const locateProblem = (
  { file, lineOf }: ParsedTeamFile,
  { at: keys, line, ...problem }: RequestProblem,
): SettingsProblem => ({
  ...problem,
  path: `${file.path}:${line ?? lineOf(keys)}${keys.length === 0 ? "" : ` ${formatSettingPath(keys)}`}`,
});

function fileProblems(parsedFile: ParsedTeamFile): SettingsProblem[] {
  const { unreadable } = parsedFile.file;
  if (unreadable === undefined) return parsedFile.problems.map((problem) => locateProblem(parsedFile, problem));
  return [locateProblem(parsedFile, { ...unreadable, rule: "request-unreadable", severity: "error", at: [] })];
}

/** Returns the file that defines the longest part of a path. The stack-specific file wins a tie. */
function findDefiningFile(files: readonly ParsedTeamFile[], keys: readonly string[]): ParsedTeamFile {
  const depth = ({ request }: ParsedTeamFile): number => {
    const [map, name = "", key = ""] = keys;
    const entries = request[map as keyof TeamRequest] as Readonly<Record<string, object>>;
    if (!Object.hasOwn(entries, name)) return 0;
    return Object.hasOwn(entries[name] ?? {}, key) ? 2 : 1;
  };
  const [first] = files.toReversed().sort((a, b) => depth(b) - depth(a));
  if (first === undefined) throw new Error(`no file says ${keys.join(".")}`);
  return first;
}

/**
 * Creates one layer per file. Each key of a topic goes into the layer of the file that sets it, and a user goes
 * entirely into the last file that lists it.
 */
function layersForTeam(
  teams: readonly Team[],
  team: Team,
  request: TeamRequest,
  files: readonly ParsedTeamFile[],
): SettingsLayer[] {
  const [stackSpecific] = files.filter(({ file }) => file.ofStack);
  return files.map(({ file, request: fileRequest }) => {
    const isLast = file.ofStack || stackSpecific === undefined;
    const topics = Object.entries(request.topics).flatMap(([name, topic]) => {
      const overriddenKeys = Object.hasOwn(stackSpecific?.request.topics ?? {}, name)
        ? Object.keys(stackSpecific?.request.topics[name] ?? {})
        : [];
      const keys = Object.entries(toStackTopicEntry(topic)).filter(
        ([key]) => overriddenKeys.includes(key) === file.ofStack,
      );
      return Object.hasOwn(fileRequest.topics, name) ? [[name, Object.fromEntries(keys)] as const] : [];
    });
    const users = Object.entries(request.users).flatMap(([name, user]) => {
      const isHere =
        Object.hasOwn(fileRequest.users, name) && (isLast || !Object.hasOwn(stackSpecific.request.users, name));
      return isHere ? [[teamUserName(team.name, name), toStackUserEntry(teams, team, user)] as const] : [];
    });
    const tree: JsonObject = {
      topics: { items: Object.fromEntries(topics) },
      users: { items: Object.fromEntries(users) },
    };
    return { name: file.path, isTeamFile: true, tree };
  });
}
