/** Reads the problems back from the output of another release's command line, for the JSON of `preview --release`. */
import { parse } from "yaml";
import type { RuleOverride, SettingsProblem } from "../../components/shared/settings/problem.ts";
import type { RefusedProblem } from "../../deploy/engine/errors.ts";

/** Matches an error that `formatProblems` wrote. The engine may indent the lines. */
const ERROR_BLOCK = new RegExp(
  [
    String.raw`^ *error: (.*)`,
    String.raw` *\[([a-z][a-z0-9.-]*)\] (.*?)(?: in ((?:(?! in ).)+\.ya?ml))?`,
    " *Found: *(.*)",
    " *Expected: *(.*)",
    String.raw` *Fix: *(.*)(?:\n *Also: *(\d+) more errors? like this one, for example at (.*))?$`,
  ].join("\n"),
  "gm",
);
const OVERRIDE_BLOCK = /^ *((?:\S+:)?allowUnsafe):((?:\n *- \{ rule: .* \}$)+)/gm;
/** Matches the single line that earlier releases print for a problem. */
const PROBLEM_LINE = /^\s*\[([a-z][a-z0-9.-]*)\] (.+?): found (.*?), expected (.*?) — (.*)$/;

/** Extracts the errors from the program's output. Warnings are skipped, because they do not cause a refusal. */
export function parseBlockingRuleViolations(output: string): RefusedProblem[] {
  const text = output.replaceAll("\r\n", "\n");
  const problems = [...parseErrorBlocks(text), ...parseProblemLines(text)];
  // The engine reports an error both as an event and on standard error.
  const keyOf = ({ rule, path, found, expected }: RefusedProblem): string => [rule, path, found, expected].join("\n");
  return [...new Map(problems.map((problem) => [keyOf(problem), problem])).values()];
}

function parseErrorBlocks(text: string): RefusedProblem[] {
  const overrides = [...text.matchAll(OVERRIDE_BLOCK)].map(({ 1: key = "", 2: list = "", index }) => ({
    index,
    override: parseOverride(key, list),
  }));
  return [...text.matchAll(ERROR_BLOCK)].map((match) => {
    const [, message = "", rule = "", path = "", file, found = "", expected = "", remedy = "", count, examples = ""] =
      match;
    const override = overrides.find(({ index }) => index > match.index)?.override;
    return {
      rule,
      path,
      found,
      expected,
      remedy,
      message,
      ...(file === undefined ? {} : { file }),
      ...(count === undefined ? {} : { omitted: { count: Number(count), examples } }),
      ...(override?.entries.some((entry) => entry.rule === rule) ? { override } : {}),
    };
  });
}

function parseOverride(key: string, list: string): SettingsProblem["override"] {
  try {
    return { key, entries: parse(list, { schema: "failsafe" }) as RuleOverride[] };
  } catch {
    // Redacting a secret in a reason can break the quotes. The problems are still worth reporting.
    return undefined;
  }
}

function parseProblemLines(text: string): RefusedProblem[] {
  let inWarnings = false;
  return text.split("\n").flatMap((line) => {
    if (/\b\d+ problems? (?:in the settings|with the change)$/.test(line)) inWarnings = false;
    if (line.trim() === "also worth a look") inWarnings = true;
    const [, rule, path = "", found = "", expected = "", remedy = ""] = PROBLEM_LINE.exec(line) ?? [];
    return inWarnings || rule === undefined ? [] : [{ rule, path, found, expected, remedy }];
  });
}
