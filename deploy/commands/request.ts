/** Implements `kafka-platform request`, which checks a team's request without access to a cluster or to secrets. */

import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { Command } from "commander";
import { parse } from "yaml";
import type { Settings } from "../../components/settings.ts";
import { formatSettingPath } from "../../components/shared/settings/path.ts";
import { formatProblem, SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { type RequestProblem, requestProblem } from "../../components/teams/request/problem.ts";
import { parseTeamRequest } from "../../components/teams/request/request.ts";
import { type TeamRulesFile, validateAgainstRulesFile } from "../../components/teams/request/rulesFile.ts";
import { requestValueProblems } from "../../components/teams/request/valueRules.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { decodeYamlBytes } from "../../stacks/settings/files/engineYaml.ts";
import { readStackFileSettings } from "../../stacks/settings/files/stackFile.ts";
import { createTeamFileReader } from "../../stacks/settings/teams/files.ts";
import { buildTeamRules, resolveIgnoringTeamErrors } from "../../stacks/settings/teams/rules.ts";
import { extractTeamRequestTexts, type TeamRequestText } from "./requestTexts.ts";
import { loadSettingsFromFlags } from "./settingsFlags.ts";

/** Matches the path of a problem in a team's file, such as `teams/shop.yaml:2 topics["shop.orders"]`. */
const IN_TEAM_FILE = /^\S+\/(?!Pulumi\.)[^/\s]+\.ya?ml\b/;

/** Exits without commander's usage text, because the command line itself is valid. */
function fail(error: unknown): never {
  console.error(`error: ${getErrorMessage(error)}`);
  process.exit(1);
}

const program = new Command("request")
  .description("Checks what a team asks for: topics and users, as files of teams and ConfigMaps have them.")
  .showHelpAfterError();

program
  .command("check")
  .description("Print every problem at once; exit code 1 where one is an error. Needs no cluster and no secret.")
  .argument("<file>", "the team's text")
  .option("--rules <file>", "rules.yaml of the team; without it names, limits and topics of others are not checked")
  .option("--json", "problems as JSON")
  .action((file: string, options: { readonly rules?: string; readonly json?: boolean }) => {
    const { text, unreadable } = readYamlText(file);
    const rules = options.rules === undefined ? undefined : readTeamRules(options.rules);
    const found = unreadable
      ? [
          toFileProblem(
            file,
            { ...requestProblem("request-unreadable", [], unreadable), line: unreadable.line },
            unreadable.line,
          ),
        ]
      : extractTeamRequestTexts(text).flatMap((requestText) => checkRequestText(file, requestText, rules));
    const isRefused = found.some(({ severity }) => severity === "error");
    if (options.json === true) console.log(JSON.stringify(found, undefined, 2));
    else {
      for (const problem of found) console.log(`${problem.severity}  ${formatProblem(problem)}`);
      const scope = options.rules === undefined ? "the text" : "the request";
      if (!isRefused) console.log(`${scope} is fine`);
    }
    process.exitCode = isRefused ? 1 : 0;
  });

program
  .command("rules")
  .description("Print what `check --rules` judges a team's text by; in the platform's repository.")
  .argument("<team>", "name of the team")
  .requiredOption("--stack <name>", "a stack of this project")
  .action((team: string, { stack }: { readonly stack: string }) => {
    try {
      console.log(JSON.stringify(buildTeamRules(loadSettingsLeniently(stack), team), undefined, 2));
    } catch (error) {
      fail(error);
    }
  });

program.parse();

/** A mistake in one team's file must not stop the checks of all teams. */
function loadSettingsLeniently(stack: string): Settings {
  try {
    return loadSettingsFromFlags({ stack }).settings;
  } catch (error) {
    if (!(error instanceof SettingsError)) throw error;
    const errors = error.problems.filter(({ severity }) => severity === "error");
    if (!errors.every(({ path }) => IN_TEAM_FILE.test(path))) throw error;
    for (const problem of errors) console.error(`warning  the rules may lack this: ${formatProblem(problem)}`);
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
  return { rule, severity, path, found, expected, remedy };
}

/** Reads and decodes a team's file in the same way as a preview. */
function readYamlText(file: string): ReturnType<typeof decodeYamlBytes> {
  try {
    return decodeYamlBytes(readFileSync(file));
  } catch (error) {
    return fail(`${file} can't be read: ${getErrorMessage(error)}`);
  }
}

function readTeamRules(file: string): TeamRulesFile {
  const rules = parse(readYamlText(file).text) as Partial<TeamRulesFile> | null;
  if (typeof rules?.team === "string" && Array.isArray(rules.teams) && rules.defaults) return rules as TeamRulesFile;
  return fail(`${file}: found no rules of a team, expected rules.yaml as the platform writes it`);
}
