/**
 * Turns the log of an agent's Job into the one document that `backup`, `dr` and `benchmark` print with `--json`. Every
 * release of the agent accepts `--json`, but earlier releases write no report for some results. The outcome then
 * follows from the exit code.
 */
import { AGENT_EXIT_CODES } from "../../../components/shared/runtime/exit.ts";
import type { PodRunResult } from "../cluster.ts";
import { splitJobDocuments } from "../jobReport.ts";

export type JsonObject = Readonly<Record<string, unknown>>;

export interface JobResultDocument extends JsonObject {
  readonly outcome: string;
  /** Why the command failed. It is present only if `outcome` is `failed`. */
  readonly message?: string;
  /** The lines that the command prints without `--json`. */
  readonly lines: readonly string[];
}

export interface JobResultShape {
  /** The outcome for each exit code that is not a failure. It applies unless the report has an outcome. */
  readonly outcomes: Readonly<Partial<Record<keyof typeof AGENT_EXIT_CODES, string>>>;
  /** Returns the document's fields. By default they are the fields of the only report. */
  readonly fields?: (reports: readonly unknown[]) => JsonObject;
  /** Whether the report is the purpose of the command, so that a successful Job without a report is a failure. */
  readonly needsReport?: boolean;
}

export const AGENT_JSON_FLAG = "--json";
const MISSING_REPORT =
  "The Job's log contains no report. Kubernetes keeps only the end of a long log, so try a smaller selection with --only.";

/** The agent writes this document for any error that a command throws. */
const isErrorDocument = (document: unknown): document is { readonly message: string } =>
  (document as JsonObject)["outcome"] === "failed" && typeof (document as JsonObject)["message"] === "string";

export function toJobResultDocument(result: PodRunResult, shape: JobResultShape): JobResultDocument {
  const { documents, lines } = splitJobDocuments(result.log);
  const reports = documents.filter((document) => !isErrorDocument(document));
  const { outcome: reported, ...fields } = shape.fields?.(reports) ?? (reports[0] as JsonObject | undefined) ?? {};
  const exitCode = result.succeeded ? AGENT_EXIT_CODES.ok : result.exitCode;
  const [, byExitCode] =
    Object.entries(shape.outcomes).find(
      ([name]) => AGENT_EXIT_CODES[name as keyof typeof AGENT_EXIT_CODES] === exitCode,
    ) ?? [];
  if (byExitCode === undefined) {
    const message = documents.find(isErrorDocument)?.message ?? lines.at(-1) ?? "The Job failed without a message.";
    return { outcome: "failed", message, ...fields, lines };
  }
  if (shape.needsReport && reports.length === 0) return { outcome: "failed", message: MISSING_REPORT, lines };
  // A restore reports `restored` for the other kinds of metadata even if it refuses the schemas.
  const outcome = typeof reported === "string" && exitCode !== AGENT_EXIT_CODES.refused ? reported : byExitCode;
  return { outcome, ...fields, lines };
}
