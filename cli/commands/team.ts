/** Implements `team check` and `team rules`, which need no access to a cluster or to secrets. */

import { basename } from "node:path";
import { parse } from "yaml";
import type { Settings } from "../../components/settings.ts";
import { formatSettingPath } from "../../components/shared/settings/path.ts";
import { formatProblem, SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { type RequestProblem, requestProblem } from "../../components/teams/request/problem.ts";
import { parseTeamRequest } from "../../components/teams/request/request.ts";
import { type TeamRulesFile, validateAgainstRulesFile } from "../../components/teams/request/rulesFile.ts";
import { requestValueProblems } from "../../components/teams/request/valueRules.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { readStackFileSettings } from "../../stacks/settings/files/stackFile.ts";
import { readTextFile, type TextFile } from "../../stacks/settings/files/textFile.ts";
import { withParseSummary } from "../../stacks/settings/rules/index.ts";
import { createTeamFileReader } from "../../stacks/settings/teams/files.ts";
import { buildTeamRules, resolveIgnoringTeamErrors } from "../../stacks/settings/teams/rules.ts";
import type { ExitCodeBehavior } from "../parser/behavior.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";
import { type OutputFlags, printJson, printResult } from "./output.ts";
import { formatProblemsFor } from "./problems.ts";
import { loadSettingsFromFlags } from "./settingsFlags.ts";
import { extractTeamRequestTexts, type TeamRequestText } from "./teamTexts.ts";

/** Matches the path of a problem in a team's file, such as `teams/shop.yaml:2 topics["shop.orders"]`. */
const IN_TEAM_FILE = /^\S+\/(?!Pulumi\.)[^/\s]+\.ya?ml\b/;

interface TeamCheckInput extends ExitCodeBehavior, OutputFlags {
  readonly file: string;
  readonly rules?: string;
}

export function runTeamCheck(input: TeamCheckInput): void {
  const { file } = input;
  const { text, unreadable } = readYamlText(file);
  const rules = input.rules === undefined ? undefined : readTeamRules(input.rules);
  const found = unreadable
    ? [toFileProblem(file, requestProblem("request-unreadable", [], unreadable), unreadable.line)]
    : extractTeamRequestTexts(text).flatMap((requestText) => checkRequestText(file, requestText, rules));
  const isRefused = found.some(({ severity }) => severity === "error");
  const scope = rules === undefined ? " Its names and limits were not checked, because that needs --rules." : "";
  const lines = [formatProblemsFor(process.stdout, found), isRefused ? "" : `${file} is valid.${scope}`];
  printResult(found, lines.filter((line) => line !== "").join("\n\n"), input);
  if (isRefused) process.exitCode = input.problemsExitCode ?? EXIT_CODES.refused;
}

export function runTeamRules({ stack, team }: { readonly stack: string; readonly team: string }): void {
  printJson(buildTeamRules(loadSettingsLeniently(stack), team));
}

/** A mistake in one team's file must not stop the checks of all teams. */
function loadSettingsLeniently(stack: string): Settings {
  try {
    return loadSettingsFromFlags({ stack }).settings;
  } catch (error) {
    if (!(error instanceof SettingsError)) throw error;
    const errors = error.problems.filter(({ severity }) => severity === "error");
    if (!errors.every(({ path }) => IN_TEAM_FILE.test(path))) throw error;
    for (const problem of errors)
      console.error(
        `warning  the rules may be incomplete, because a team's file has an error: ${formatProblem(problem)}`,
      );
    const dir = process.cwd();
    return resolveIgnoringTeamErrors(readStackFileSettings(dir, basename(stack)), createTeamFileReader(dir, stack));
  }
}

function checkRequestText(
  file: string,
  { text, before }: TeamRequestText,
  rules: TeamRulesFile | undefined,
): SettingsProblem[] {
  const { request, problems, lineOf } = parseTeamRequest(text);
  const ruleProblems = rules === undefined ? [] : validateAgainstRulesFile(request, rules);
  return [...problems, ...requestValueProblems(request), ...ruleProblems].map((problem) =>
    toFileProblem(file, problem, before + (problem.line ?? lineOf(problem.at))),
  );
}

function toFileProblem(file: string, problem: RequestProblem, line: number): SettingsProblem {
  const { at, rule, severity, found, expected, remedy } = problem;
  const path = `${file}:${line}${at.length === 0 ? "" : ` ${formatSettingPath(at)}`}`;
  return withParseSummary({ rule, severity, path, found, expected, remedy });
}

/** Reads and decodes a team's file in the same way as a preview. */
function readYamlText(file: string): TextFile {
  try {
    return readTextFile(file);
  } catch (error) {
    throw new Error(`${file} can't be read: ${getErrorMessage(error)}`);
  }
}

function readTeamRules(file: string): TeamRulesFile {
  const rules = parse(readYamlText(file).text) as Partial<TeamRulesFile> | null;
  if (typeof rules?.team === "string" && Array.isArray(rules.teams) && rules.defaults) return rules as TeamRulesFile;
  throw new Error(`${file}: this is not a team's rules file. Create one with \`team rules\`.`);
}
