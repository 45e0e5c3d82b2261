/** Exit codes of `npm run deploy`: one a kind of failure, so that a pipeline can act on it. */
import { CommanderError } from "commander";
import { SettingsError } from "../../components/shared/settings/problem.ts";
import * as errors from "../engine/errors.ts";

export const UNCONFIRMED = 2;
export const REFUSED = 3;
/** What `verify` found is for a person to look at. */
export const UNHEALTHY = 10;
/** As a shell has it for Ctrl-C. */
export const STOPPED = 130;

type Failure = new (...args: never[]) => Error;

const CODES: readonly (readonly [code: number, meaning: string, ...failures: Failure[]])[] = [
  [0, "done"],
  [1, "any other failure"],
  [UNCONFIRMED, "wrong usage, or not confirmed", CommanderError],
  [REFUSED, "refused by a rule; nothing was changed", errors.RefusedByRuleError, SettingsError],
  [4, "changes where --expect-no-changes allows none", errors.UnexpectedChangesError],
  [5, "a resource failed; the same command again resumes", errors.ResourceFailedError],
  [6, "the stack is locked by another operation", errors.StackLockedError],
  [7, "no such stack, or no stack file for it", errors.StackNotFoundError, errors.SettingsNotFoundError],
  [8, "would delete or replace what holds data; nothing was changed", errors.DataLossError],
  [9, "no usable Pulumi CLI, language host or plugin", errors.EngineMissingError],
  [UNHEALTHY, "`verify` found something wrong"],
  [11, "not the plan that was approved; nothing was changed", errors.NotApprovedError],
  [STOPPED, "stopped by Ctrl-C or a signal", errors.CancelledError],
];

/** The code for a failure; 1 for what has none of its own. */
export const exitCode = (error: unknown): number =>
  CODES.find(([, , ...failures]) => failures.some((kind) => error instanceof kind))?.[0] ?? 1;

export const exitCodeHelp = `\nExit codes:\n${CODES.map(([code, meaning]) => `${String(code).padStart(5)}  ${meaning}`).join("\n")}`;
