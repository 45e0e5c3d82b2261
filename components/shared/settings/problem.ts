/** Defines the common format in which the schema, the rules and the file readers report problems in a stack file. */
import { stringify } from "yaml";
import { redactSecrets } from "../../../kafka/values/redaction.ts";

export { formatRedacted } from "../../../kafka/values/redaction.ts";

export type ProblemSeverity = "error" | "warning";

/** A problem that a rule's check found. The rule's name and severity are added later. */
export interface RuleFinding {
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

export interface SettingsProblem extends Omit<RuleFinding, "severity"> {
  /** The name of the rule, in kebab case. */
  readonly rule: string;
  readonly severity: ProblemSeverity;
}

/**
 * Formats a problem as one line: `[rule] path: found …, expected … — remedy`. The code in deploy/ parses these lines.
 */
export function formatProblem({ rule, path, found, expected, remedy }: SettingsProblem): string {
  return `[${rule}] ${path}: found ${found}, expected ${expected} — ${remedy}`.replaceAll(/\s*[\r\n]+\s*/g, " ");
}

/** Reports all problems of a stack file, or of a change to it, at once. Warnings are listed after the errors. */
export class SettingsError extends Error {
  readonly problems: readonly SettingsProblem[];

  /** @param where the end of the message's first line, which the code in deploy/ parses */
  constructor(problems: readonly SettingsProblem[], where: "in the settings" | "with the change" = "in the settings") {
    const errors = problems.filter(({ severity }) => severity === "error");
    const warnings = problems.filter(({ severity }) => severity === "warning");
    const count = `${errors.length} ${errors.length === 1 ? "problem" : "problems"} ${where}`;
    const lines = [count, ...errors.map(formatProblem)];
    if (warnings.length > 0) lines.push("also worth a look", ...warnings.map(formatProblem));
    super(lines.join("\n"));
    this.name = "SettingsError";
    this.problems = [...errors, ...warnings];
  }
}

/** Formats settings as one line of YAML, as a user would type them, with secrets redacted. */
export function formatInlineYaml(value: unknown): string {
  const flow = stringify(redactSecrets(value), { collectionStyle: "flow", lineWidth: 0 }).trim();
  return flow.replace(/^\{ ([^]*) \}$/, "$1");
}
