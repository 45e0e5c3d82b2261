/** Turns a command's failure into a message and an exit code. */
import { SettingsError } from "../../components/shared/settings/problem.ts";
import { colorsFor } from "../../deploy/colors.ts";
import * as errors from "../../deploy/engine/errors.ts";
import { formatOmittedProviderErrors } from "../../deploy/engine/reports/resourceFailure.ts";
import { stripErrorLabel } from "../../deploy/errorText.ts";
import { formatPlannedOutcomes } from "../../deploy/plan/outcomes/format.ts";
import { wrapProse } from "../../deploy/progress/wrapLines.ts";
import type { FailureBehavior } from "../parser/behavior.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";
import { DataLossNotAllowedError, DryRunEnd, NotConfirmedError } from "./confirm.ts";
import { wasInterrupted } from "./engine/stopSignal.ts";
import { printStderr } from "./output.ts";
import { exitCodeForProblems, formatProblemsFor } from "./problems.ts";

type ErrorClass = new (...args: never[]) => Error;

const ERRORS_BY_CODE: readonly (readonly [code: number, ...failures: ErrorClass[]])[] = [
  [EXIT_CODES.usage, NotConfirmedError],
  [EXIT_CODES.refused, errors.RefusedByRuleError, errors.VolumeChangeRejectedError, SettingsError],
  [EXIT_CODES.differs, errors.UnexpectedChangesError],
  [EXIT_CODES.resourceFailed, errors.ResourceFailedError],
  [EXIT_CODES.locked, errors.StackLockedError],
  [EXIT_CODES.noStack, errors.StackNotFoundError, errors.SettingsNotFoundError],
  [EXIT_CODES.dataLoss, errors.DataLossError, DataLossNotAllowedError],
  [EXIT_CODES.engineMissing, errors.EngineMissingError],
  [EXIT_CODES.notApproved, errors.NotApprovedError],
  [EXIT_CODES.interrupted, errors.CancelledError],
];

export const exitCodeForError = (error: unknown): number =>
  ERRORS_BY_CODE.find(([, ...failures]) => failures.some((kind) => error instanceof kind))?.[0] ?? EXIT_CODES.failed;

/**
 * The Kubernetes client says only "fetch failed" or dumps the whole response. The import is lazy so that other failures
 * do not load the client.
 */
export async function describeFailure(error: unknown): Promise<string> {
  if (!(error instanceof Error)) return String(error);
  if (!/^(?:fetch failed$|HTTP-Code: )/.test(error.message)) return error.message;
  const { describeApiError } = await import("../../stacks/apiServer/retry.ts");
  return `A request to the cluster failed: ${describeApiError(error)}. Check the kubeconfig, its context and your permissions.`;
}

async function formatFailure(error: unknown, verbose: boolean): Promise<string> {
  if (error instanceof SettingsError) return formatProblemsFor(process.stderr, error.problems);
  if (error instanceof errors.RefusedByRuleError)
    return [
      error.message.split("\n")[0],
      formatProblemsFor(process.stderr, error.problems),
      formatPlannedOutcomes(error.outcomes).join("\n"),
    ]
      .join("\n\n")
      .trimEnd();
  if (error instanceof NotConfirmedError || error instanceof errors.CancelledError) return error.message;
  const text = `${colorsFor(process.stderr).danger("error:")} ${stripErrorLabel(await describeFailure(error))}`;
  if (!(error instanceof errors.ResourceFailedError)) return text;
  return wrapProse([text, ...(verbose ? formatOmittedProviderErrors(error.resources) : [])].join("\n"), process.stderr);
}

interface FailureOptions extends Pick<FailureBehavior, "settingsErrorExitCode"> {
  readonly verbose?: boolean;
}

/** Prints a failure without its stack trace, and returns its exit code. */
export async function reportCommandFailure(
  error: unknown,
  { settingsErrorExitCode, verbose = false }: FailureOptions = {},
): Promise<number> {
  if (error instanceof DryRunEnd) {
    printStderr(error.message);
    return EXIT_CODES.done;
  }
  printStderr(await formatFailure(error, verbose));
  if (wasInterrupted()) return EXIT_CODES.interrupted;
  return error instanceof SettingsError
    ? (settingsErrorExitCode ?? exitCodeForProblems(error.problems))
    : exitCodeForError(error);
}
