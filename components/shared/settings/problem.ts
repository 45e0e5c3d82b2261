/** Defines the common format in which the schema, the rules and the file readers report problems in a stack file. */

import { stringify } from "yaml";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { redactSecrets } from "../../../kafka/values/redaction.ts";
import { type OmittedProblems, omitSimilarProblems } from "./similarProblems.ts";

export { formatRedacted } from "../../../kafka/values/redaction.ts";

export type ProblemSeverity = "error" | "warning";

/** A problem that a rule's check found. The rule's name and severity are added later. */
export interface RuleFinding {
  /** One or two sentences that explain this finding. By default, the rule's summary is printed. */
  readonly message?: string;
  /** The path of the setting, such as `topics.items["user.events"].partitions`. */
  readonly path: string;
  /** The current value, as the user wrote it. */
  readonly found: string;
  readonly expected: string;
  /** Tells the user how to fix the problem. */
  readonly remedy: string;
  /** Set this if the finding is less serious than the rule's other findings. */
  readonly severity?: "warning";
}

/** An entry of the setting `allowUnsafe`. */
export interface RuleOverride {
  readonly rule: string;
  readonly reason: string;
  readonly until?: string | undefined;
}

export interface SettingsProblem extends Omit<RuleFinding, "severity"> {
  /** The name of the rule, in kebab case. */
  readonly rule: string;
  readonly severity: ProblemSeverity;
  /** The rule's summary, which is printed if the problem has no message. */
  readonly summary?: string;
  /** The stack file in which to change the setting. A platform inside another program has none. */
  readonly file?: string;
  /** The value of `allowUnsafe` that lets this error pass. It includes the entries that the stack already has. */
  readonly override?: { readonly key: string; readonly entries: readonly RuleOverride[] };
  /** Set only in a problem that was read back from a printed report, which shows a few of many similar problems. */
  readonly omitted?: OmittedProblems;
}

/** A problem without a severity is an error. */
type PrintableProblem = Omit<SettingsProblem, "severity"> & { readonly severity?: ProblemSeverity };

export interface ProblemFormatOptions {
  readonly colors?: Readonly<Record<"danger" | "warning" | "faint", (text: string) => string>>;
  /** The terminal's width, at which lines are wrapped. Leave it out for text that is parsed again. */
  readonly width?: number | undefined;
}

const onOneLine = (text: string): string => text.replaceAll(/\s*[\r\n]+\s*/g, " ");

/** Formats a problem as one line for logs: `[rule] path: found …, expected … — remedy`. */
export function formatProblem({ rule, path, found, expected, remedy }: SettingsProblem): string {
  return onOneLine(`[${rule}] ${path}: found ${found}, expected ${expected} — ${remedy}`);
}

/** Returns the sentence that a problem starts with. */
export const problemSentence = ({ message, summary, path }: PrintableProblem): string =>
  onOneLine(message ?? summary ?? `There is a problem with ${path}.`);

/** Breaks text at spaces. Commands in backticks are kept on one line, so that they can be copied. */
export function wrap(prefix: string, text: string, indent: number, width: number | undefined): string {
  if (!width) return prefix + onOneLine(text);
  const lines: string[] = [];
  let line = prefix;
  let isEmpty = true;
  for (const [word] of onOneLine(text).matchAll(/(?:`[^`]*`|[^ ])+/g)) {
    if (!isEmpty && line.length + 1 + word.length > width) {
      lines.push(line);
      [line, isEmpty] = [" ".repeat(indent), true];
    }
    line += isEmpty ? word : ` ${word}`;
    isEmpty = false;
  }
  return [...lines, line].join("\n");
}

function formatDetails(problem: PrintableProblem, { colors, width }: ProblemFormatOptions): string[] {
  const { rule, path, file, found, expected, remedy, message, severity, omitted } = problem;
  const field = (label: string, text: string): string => wrap(`  ${label.padEnd(10)}`, text, 12, width);
  // Warnings are repeated in every deployment, so they omit the values if their message already states them.
  const isBrief = severity === "warning" && message !== undefined;
  return [
    `  ${colors?.faint(`[${rule}]`) ?? `[${rule}]`} ${onOneLine(path)}${file === undefined ? "" : ` in ${file}`}`,
    ...(isBrief ? [] : [field("Found:", found), field("Expected:", expected)]),
    // The remedy of an overridden error is the override's reason.
    field(/^allowed(?: until \S+)?: /.test(remedy) ? "Status:" : "Fix:", remedy),
    ...(omitted
      ? [
          field(
            "Also:",
            `${pluralize(omitted.count, `more ${severity ?? "error"}`)} like this one, for example at ${omitted.examples}`,
          ),
        ]
      : []),
  ];
}

/** Formats a problem as a sentence with indented details. `preview --release` of earlier releases reads this format. */
export function formatProblemBlock(problem: PrintableProblem): string {
  return [problemSentence(problem), ...formatDetails(problem, {})].join("\n");
}

/** Returns the instruction and the YAML that override all overridable errors, or no lines if there are none. */
export function formatOverride(problems: readonly PrintableProblem[], width?: number): string[] {
  const overridable = problems.filter(({ override, severity }) => override !== undefined && severity !== "warning");
  const key = overridable[0]?.override?.key;
  if (key === undefined) return [];
  // All problems of a rule have the same entries.
  const listsByRule = new Map(overridable.map(({ rule, override }) => [rule, override?.entries ?? []]));
  const entries = new Map([...listsByRule.values()].flat().map((one) => [one.rule, one]));
  // An expired entry of another problem's list must not replace the new entry for this problem's rule.
  for (const [rule, list] of listsByRule) {
    const entry = list.find((candidate) => candidate.rule === rule);
    if (entry) entries.set(rule, entry);
  }
  const place = key === "allowUnsafe" ? "in the platform's settings" : "under `config:` in the stack file";
  const expires = overridable.some(({ rule }) => entries.get(rule)?.until !== undefined);
  const instruction =
    `If you accept the risk, set allowUnsafe ${place} as follows, with your own reason.` +
    (expires ? " Remove the new entry after the deployment." : "");
  return [
    wrap("", instruction, 0, width),
    `  ${key}:`,
    ...[...entries.values()].map((entry) => `    - ${formatOverrideEntry(entry)}`),
  ];
}

function formatOverrideEntry({ rule, reason, until }: RuleOverride): string {
  const date = until === undefined ? "" : `, until: ${until}`;
  return `{ rule: ${rule}, reason: ${JSON.stringify(reason)}${date} }`;
}

const isWarning = ({ severity }: PrintableProblem): boolean => severity === "warning";

/**
 * Formats problems for a terminal: the errors, the YAML that overrides them, and then the warnings. Of many similar
 * problems, it prints a few and counts the others.
 */
export function formatProblems(problems: readonly PrintableProblem[], options: ProblemFormatOptions = {}): string {
  const format = (problem: PrintableProblem): string => {
    const label = isWarning(problem) ? "warning:" : "error:";
    const styled = options.colors?.[isWarning(problem) ? "warning" : "danger"](label) ?? label;
    const sentence = wrap(`${label} `, problemSentence(problem), label.length + 1, options.width);
    return [styled + sentence.slice(label.length), ...formatDetails(problem, options)].join("\n");
  };
  const shown = omitSimilarProblems(problems);
  return [
    ...shown.filter((problem) => !isWarning(problem)).map(format),
    formatOverride(problems, options.width).join("\n"),
    ...shown.filter(isWarning).map(format),
  ]
    .filter((paragraph) => paragraph !== "")
    .join("\n\n");
}

/** Reports all problems of a stack file, or of a change to it, at once. Warnings are listed after the errors. */
export class SettingsError extends Error {
  readonly problems: readonly SettingsProblem[];
  readonly #where: "in the settings" | "with the change";

  /** @param where the end of the message's first line */
  constructor(problems: readonly SettingsProblem[], where: "in the settings" | "with the change" = "in the settings") {
    const errors = problems.filter((problem) => !isWarning(problem));
    super(`${pluralize(errors.length, "problem")} ${where}\n\n${formatProblems(problems)}`);
    this.name = "SettingsError";
    this.problems = [...errors, ...problems.filter(isWarning)];
    this.#where = where;
  }

  /** Returns the same error with each problem changed. */
  map(change: (problem: SettingsProblem) => SettingsProblem): SettingsError {
    return new SettingsError(this.problems.map(change), this.#where);
  }
}

/** Formats settings as one line of YAML, as a user would type them, with secrets redacted. */
export function formatInlineYaml(value: unknown): string {
  const flow = stringify(redactSecrets(value), { collectionStyle: "flow", lineWidth: 0 }).trim();
  return flow.replace(/^\{ ([^]*) \}$/, "$1");
}
