/** What is wrong with a request, where, and what to do about it. */

export interface RequestProblem {
  readonly rule: string;
  readonly severity: "error" | "warning";
  /** Keys down to the value; none for the text as a whole. */
  readonly at: readonly string[];
  readonly found: string;
  readonly expected: string;
  readonly remedy: string;
  /** Where the reader of the text knows it; else that of `at`. */
  readonly line?: number;
}

type Said = Pick<RequestProblem, "found" | "expected" | "remedy">;

export const refusal = (rule: string, at: readonly string[], said: Said): RequestProblem => ({
  rule,
  severity: "error",
  at,
  ...said,
});
