/** Prints the log and the result of a Job of `backup`, `dr` or `benchmark`. */
import { AGENT_EXIT_CODES } from "../../../components/shared/runtime/exit.ts";
import type { PodRunResult } from "../../../deploy/cluster/cluster.ts";
import { splitJobDocuments } from "../../../deploy/cluster/jobReport.ts";
import {
  AGENT_JSON_FLAG,
  type JobResultDocument,
  type JobResultShape,
  toJobResultDocument,
} from "../../../deploy/cluster/jobResults/document.ts";
import { completeCommands } from "../../../kafka/values/commandLine.ts";
import type { ExitCodeBehavior } from "../../parser/behavior.ts";
import { EXIT_CODES } from "../../parser/exitCodes.ts";
import { formatClusterFlags } from "../../parser/formatClusterFlags.ts";
import { describeFailure } from "../failure.ts";
import { printJson, printStderr, printStdout } from "../output.ts";
import type { PlatformFlags } from "../target/cluster.ts";

/** Runs an agent command in a Job, with further arguments. `onLog` receives the growing log. */
export type JobRunner = (args: readonly string[], onLog?: (log: string) => void) => Promise<PodRunResult>;

export interface JobOutputOptions extends PlatformFlags, ExitCodeBehavior {
  readonly json?: boolean;
}

export interface JobOutcome {
  readonly document: JobResultDocument;
  readonly exitCode: number;
}

/** Returns the line to print in place of a line of the log, or undefined to omit it. */
export type LineEditor = (line: string) => string | undefined;

const EXIT_CODE_BY_AGENT_CODE: ReadonlyMap<number | undefined, number> = new Map([
  [AGENT_EXIT_CODES.drift, EXIT_CODES.differs],
  [AGENT_EXIT_CODES.refused, EXIT_CODES.refused],
  [AGENT_EXIT_CODES.usage, EXIT_CODES.usage],
]);

/**
 * Returns a function that takes the growing log and prints each new line once. With `--json` the lines go to standard
 * error. Reports are always left out, because a command without `--json` may be watching a Job that was started with it.
 */
function createJobLogPrinter(options: JobOutputOptions, edit: LineEditor = (line) => line): (log: string) => void {
  const { json, stack, namespace } = options;
  // A Job does not know how the user selected its platform, so it suggests commands with a placeholder.
  const target = namespace === undefined ? (stack ?? "<stack>") : `--namespace ${namespace}`;
  let printedLines = 0;
  return (log) => {
    const { lines } = splitJobDocuments(log);
    for (const line of lines.slice(printedLines).flatMap((text) => edit(text) ?? []))
      (json ? printStderr : printStdout)(completeCommands(line, target, formatClusterFlags(options)));
    printedLines = Math.max(printedLines, lines.length);
  };
}

function toJobOutcome(result: PodRunResult, shape: JobResultShape, options: JobOutputOptions): JobOutcome {
  // Without --json the Job was not asked for a report.
  const document = toJobResultDocument(result, options.json ? shape : { ...shape, needsReport: false });
  if (result.succeeded) return { document, exitCode: EXIT_CODES[document.outcome === "failed" ? "failed" : "done"] };
  const code = options.usesPodExitCode ? result.exitCode : EXIT_CODE_BY_AGENT_CODE.get(result.exitCode);
  // A pod that was stopped at its deadline has failed, even if its container exited with 0.
  return { document, exitCode: code || EXIT_CODES.failed };
}

/** Runs a Job, and prints its lines while it runs. */
export async function runAndPrintJob(
  run: JobRunner,
  shape: JobResultShape,
  options: JobOutputOptions,
  edit?: LineEditor,
): Promise<JobOutcome> {
  const printLog = createJobLogPrinter(options, edit);
  const result = await run(options.json ? [AGENT_JSON_FLAG] : [], printLog);
  printLog(result.log);
  return toJobOutcome(result, shape, options);
}

/**
 * Runs a command, sets its exit code, and prints its one JSON document. An error gets a document too, so that a script
 * never has to parse an empty output.
 */
export async function runJobCommand({ json }: JobOutputOptions, work: () => Promise<JobOutcome>): Promise<void> {
  const printDocument = (document: JobResultDocument): void => {
    if (json) printJson(document);
  };
  const { document, exitCode } = await work().catch(async (error: unknown) => {
    printDocument({ outcome: "failed", message: await describeFailure(error), lines: [] });
    throw error;
  });
  printDocument(document);
  process.exitCode = exitCode;
}
