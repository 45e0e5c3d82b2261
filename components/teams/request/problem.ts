/** Defines a problem in a team's request, with its location and its remedy. */

export interface RequestProblem {
  readonly rule: string;
  readonly severity: "error" | "warning";
  /** The path of keys to the value. It is empty for the request as a whole. */
  readonly at: readonly string[];
  readonly found: string;
  readonly expected: string;
  readonly remedy: string;
  /** The line number, if the parser knows it. Otherwise the line of `at` is used. */
  readonly line?: number;
}

type ProblemDetails = Pick<RequestProblem, "found" | "expected" | "remedy">;

export const requestProblem = (rule: string, at: readonly string[], details: ProblemDetails): RequestProblem => ({
  rule,
  severity: "error",
  at,
  ...details,
});
