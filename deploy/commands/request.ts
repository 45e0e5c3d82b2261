/** `kafka-platform request`: what a team asks for, checked where there is neither a cluster nor a secret. */

import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { Command } from "commander";
import { parse } from "yaml";
import type { Settings } from "../../components/settings.ts";
import { formatPath } from "../../components/shared/settings/path.ts";
import { formatProblem, type Problem, SettingsError } from "../../components/shared/settings/problem.ts";
import { type RequestProblem, refusal } from "../../components/teams/request/problem.ts";
import { parseRequest } from "../../components/teams/request/request.ts";
import { judgeByRules, type TeamRules } from "../../components/teams/request/rulesFile.ts";
import { valueProblems } from "../../components/teams/request/valueRules.ts";
import { messageOf } from "../../kafka/values/words.ts";
import { decodeYaml } from "../../stacks/settings/files/engineYaml.ts";
import { stackFileInput } from "../../stacks/settings/files/stackFile.ts";
import { teamFilesOf } from "../../stacks/settings/teams/files.ts";
import { teamRules, withoutMistakesOfTeams } from "../../stacks/settings/teams/rules.ts";
import { type RequestText, requestTexts } from "./requestTexts.ts";
import { settingsFromOptions } from "./settingsFlags.ts";

/** Path of a problem such as `teams/shop.yaml:2 topics["shop.orders"]`. */
const IN_TEAM_FILE = /^\S+\/(?!Pulumi\.)[^/\s]+\.ya?ml\b/;

/** Without the usage that commander shows beside its own errors: nothing is wrong with the command. */
function fail(error: unknown): never {
  console.error(`error: ${messageOf(error)}`);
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
    const { text, unreadable } = read(file);
    const rules = options.rules === undefined ? undefined : rulesOf(options.rules);
    const found = unreadable
      ? [told(file, { ...refusal("request-unreadable", [], unreadable), line: unreadable.line }, unreadable.line)]
      : requestTexts(text).flatMap((one) => problemsOf(file, one, rules));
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
      console.log(JSON.stringify(teamRules(settingsOf(stack), team), undefined, 2));
    } catch (error) {
      fail(error);
    }
  });

program.parse();

/** A mistake in one team's file must not stop the checks of all teams. */
function settingsOf(stack: string): Settings {
  try {
    return settingsFromOptions({ stack }).settings;
  } catch (error) {
    if (!(error instanceof SettingsError)) throw error;
    const errors = error.problems.filter(({ severity }) => severity === "error");
    if (!errors.every(({ path }) => IN_TEAM_FILE.test(path))) throw error;
    for (const problem of errors) console.error(`warning  the rules may lack this: ${formatProblem(problem)}`);
    const dir = process.cwd();
    return withoutMistakesOfTeams(stackFileInput(dir, basename(stack)), teamFilesOf(dir, stack));
  }
}

function problemsOf(file: string, { text, before }: RequestText, rules: TeamRules | undefined): Problem[] {
  const { request, problems, lineOf } = parseRequest(text);
  const judged = rules === undefined ? [] : judgeByRules(request, rules);
  return [...problems, ...valueProblems(request), ...judged].map((problem) =>
    told(file, problem, before + (problem.line ?? lineOf(problem.at))),
  );
}

function told(file: string, problem: RequestProblem, line: number): Problem {
  const { at, rule, severity, found, expected, remedy } = problem;
  const path = `${file}:${line}${at.length === 0 ? "" : ` ${formatPath(at)}`}`;
  return { rule, severity, path, found, expected, remedy };
}

/** As a preview reads a team's file. */
function read(file: string): ReturnType<typeof decodeYaml> {
  try {
    return decodeYaml(readFileSync(file));
  } catch (error) {
    return fail(`${file} can't be read: ${messageOf(error)}`);
  }
}

function rulesOf(file: string): TeamRules {
  const rules = parse(read(file).text) as Partial<TeamRules> | null;
  if (typeof rules?.team === "string" && Array.isArray(rules.teams) && rules.defaults) return rules as TeamRules;
  return fail(`${file}: found no rules of a team, expected rules.yaml as the platform writes it`);
}
