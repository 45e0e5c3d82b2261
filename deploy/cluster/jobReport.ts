/**
 * Separates the JSON report of an agent's Job from its other log lines. The agent writes the report to standard output and the lines to
 * standard error. A pod's log merges the two streams line by line, so a line can appear in the middle of the report.
 */

export interface JobLog {
  /** Undefined if the Job has not written its whole report. */
  readonly report: unknown;
  readonly lines: readonly string[];
}

export interface JobDocuments {
  /** The complete documents. A command writes a second one if it fails after its report, and `dr` one for each flow. */
  readonly documents: readonly unknown[];
  readonly lines: readonly string[];
}

/** Matches an inner line of `JSON.stringify(report, null, 2)`: a key, a string, a bracket or a scalar. */
const REPORT_LINE = /^(?: {2})+(?:".*|[[\]{}]+,?|[-+.\de]+,?|(?:true|false|null),?)$/;
const CLOSING_BRACKETS = new Map([
  ["{", "}"],
  ["[", "]"],
]);

export function splitJobDocuments(log: string): JobDocuments {
  const lines: string[] = [];
  const documents: unknown[] = [];
  let open: string[] = [];
  for (const line of log.split("\n")) {
    const closing = CLOSING_BRACKETS.get(open[0] ?? "");
    if (line === closing) {
      documents.push(JSON.parse([...open, line].join("\n")));
      open = [];
    } else if (closing === undefined ? CLOSING_BRACKETS.has(line) : REPORT_LINE.test(line)) open.push(line);
    else if (line === "[]") documents.push([]);
    else if (line !== "") lines.push(line);
  }
  return { documents, lines };
}

export function splitJobLog(log: string): JobLog {
  const { documents, lines } = splitJobDocuments(log);
  return { report: documents[0], lines };
}

/**
 * Returns a function that is given a growing log, and forwards each line once. It skips the JSON report.
 * @param isShown by default every line is forwarded
 */
export function createLineForwarder(
  say: (line: string) => void,
  isShown: (line: string) => boolean = () => true,
): (log: string) => void {
  let forwarded = 0;
  return (log) => {
    const { lines } = splitJobLog(log);
    for (const line of lines.slice(forwarded).filter(isShown)) say(line);
    forwarded = Math.max(forwarded, lines.length);
  };
}
