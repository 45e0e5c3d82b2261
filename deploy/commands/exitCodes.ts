/** The exit codes of `npm run deploy`. Each kind of failure has its own code, so that a pipeline can react to it. */
import { CommanderError } from "commander";
import { SettingsError } from "../../components/shared/settings/problem.ts";
import * as errors from "../engine/errors.ts";

export const EXIT_UNCONFIRMED = 2;
export const EXIT_REFUSED = 3;
/** `verify` found a problem that an operator needs to investigate. */
export const EXIT_UNHEALTHY = 10;
/** The conventional shell exit code for Ctrl-C. */
export const EXIT_INTERRUPTED = 130;

type ErrorClass = new (...args: never[]) => Error;

const EXIT_CODES: readonly (readonly [code: number, meaning: string, ...failures: ErrorClass[]])[] = [
  [0, "done"],
  [1, "any other failure"],
  [EXIT_UNCONFIRMED, "wrong usage, or not confirmed", CommanderError],
  [EXIT_REFUSED, "refused by a rule; nothing was changed", errors.RefusedByRuleError, SettingsError],
  [4, "changes where --expect-no-changes allows none", errors.UnexpectedChangesError],
  [5, "a resource failed; the same command again resumes", errors.ResourceFailedError],
  [6, "the stack is locked by another operation", errors.StackLockedError],
  [7, "no such stack, or no stack file for it", errors.StackNotFoundError, errors.SettingsNotFoundError],
  [8, "would delete or replace what holds data; nothing was changed", errors.DataLossError],
  [9, "no usable Pulumi CLI, language host or plugin", errors.EngineMissingError],
  [EXIT_UNHEALTHY, "`verify` found something wrong"],
  [11, "not the plan that was approved; nothing was changed", errors.NotApprovedError],
  [EXIT_INTERRUPTED, "stopped by Ctrl-C or a signal", errors.CancelledError],
];

/** Returns the exit code for an error, or 1 if the error has no specific code. */
export const exitCodeForError = (error: unknown): number =>
  EXIT_CODES.find(([, , ...failures]) => failures.some((kind) => error instanceof kind))?.[0] ?? 1;

export const DEPLOY_EXIT_CODE_HELP = `\nExit codes:\n${EXIT_CODES.map(([code, meaning]) => `${String(code).padStart(5)}  ${meaning}`).join("\n")}`;
