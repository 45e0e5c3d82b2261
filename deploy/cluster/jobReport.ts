/**
 * Separates the JSON report of an agent's Job from its other log lines. The agent writes the report to standard output and the lines to
 * standard error. A pod's log merges the two streams line by line, so a line can appear in the middle of the report.
 */

export interface JobLog {
  /** Undefined if the Job has not written its whole report. */
  readonly report: unknown;
  readonly lines: readonly string[];
}

/** Matches an inner line of `JSON.stringify(report, null, 2)`: a key, a string, a bracket or a scalar. */
const REPORT_LINE = /^(?: {2})+(?:".*|[[\]{}]+,?|[-+.\de]+,?|(?:true|false|null),?)$/;

export function splitJobLog(log: string): JobLog {
  const lines: string[] = [];
  const report: string[] = [];
  for (const line of log.split("\n")) {
    const isOpen = report.length > 0 && report.at(-1) !== "}";
    const isReport = isOpen ? line === "}" || REPORT_LINE.test(line) : report.length === 0 && line === "{";
    if (isReport) report.push(line);
    else if (line !== "") lines.push(line);
  }
  return { report: report.at(-1) === "}" ? JSON.parse(report.join("\n")) : undefined, lines };
}
