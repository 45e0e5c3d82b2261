/** Converts an engine failure to a typed error that callers can handle. */

import { basename, dirname } from "node:path";
import { problemSentence, SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { commandLine, completeCommands } from "../../kafka/values/commandLine.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import { readYamlFile } from "../../stacks/settings/files/yamlFile.ts";
import type { ContainerLog } from "../cluster/logs/containerLog.ts";
import { extractEngineStderr, isAutomationError, stripErrorLabel } from "../errorText.ts";
import type { EngineEventSummary } from "./collect.ts";
import {
  CancelledError,
  DeployError,
  EngineError,
  EngineMissingError,
  type FailedResource,
  RefusedByRuleError,
  type RefusedProblem,
  ResourceFailedError,
  StackLockedError,
  StackNotFoundError,
  UnexpectedChangesError,
} from "./errors.ts";
import { findRemediesForError } from "./remedies.ts";
import { formatJobFailure, parseJobFailure } from "./reports/jobFailure.ts";
import type { Message } from "./results.ts";

export interface EngineFailureContext {
  readonly stack: string;
  readonly collected: EngineEventSummary;
  readonly plans: readonly PlatformPlan[];
  /** The errors for which the program has refused a platform. */
  readonly refusals: readonly SettingsProblem[];
  readonly expectNoChanges: boolean;
  readonly cancelled: boolean;
  readonly backend: string | undefined;
  readonly target: string | undefined;
  /** The stacks that have a stack file in the project. */
  readonly stackFiles?: readonly string[];
  /** The stack file's path, to explain why the engine could not parse it. */
  readonly stackFile?: string;
  /** One line for each pod that was still stuck when the operation ended. */
  readonly stuckPods?: readonly string[];
  /** The workloads whose pods admission kept refusing, if the operation was stopped for that reason. */
  readonly refusedWorkloads?: readonly FailedResource[];
  /** The URNs of the steps that had already failed at that stop. */
  readonly failedBeforeStop?: readonly string[];
  /** The logs of the failed Jobs whose termination messages are incomplete, by pod. */
  readonly jobLogs?: ReadonlyMap<string, ContainerLog>;
  readonly clean: (text: string) => string;
}

/** Matches the engine's generic closing messages, which add nothing to the error before them. */
const CLOSING_REMARK = /^(update|preview|refresh|destroy|operation|resource .*) (failed|has a problem.*|canceled)$/i;
const MISSING_ENGINE_PATTERNS = [
  /spawn \S*pulumi\S* ENOENT/,
  /no language plugin '?pulumi-language-\S+/i,
  /no resource plugin '?(pulumi-resource-)?\S+/i,
  /could not find plugin/i,
  /unable to locate the pulumi-/i,
];
const MISSING_ENGINE_HELP =
  "Install the Pulumi CLI (pulumi.com/docs/install), and then its plugins with `pulumi install`. " +
  `For a local cluster, \`${commandLine("start <stack>")}\` finds or builds both. After that, add --local to each command.`;

/** Returns an exception's text without its stack trace. */
export function stripStackTrace(text: string): string {
  return text
    .split("\n")
    .filter((line) => !/^\s+at /.test(line))
    .join("\n")
    .trim();
}

function failedResources({ collected: { failed, messages }, jobLogs, clean }: EngineFailureContext): FailedResource[] {
  const errorsForUrn = (urn: string): string[] =>
    messages.filter((message) => message.severity === "error" && message.urn === urn).map(({ text }) => text);
  return failed.map(({ urn, type, name, namespace, objectName }) => {
    const errors = [...new Set(errorsForUrn(urn))];
    const job = errors.flatMap((text) => parseJobFailure(text) ?? []).at(-1);
    const log = job && jobLogs?.get(job.pod);
    return {
      urn,
      type,
      name,
      ...(namespace === undefined ? {} : { namespace }),
      ...(objectName === undefined ? {} : { objectName }),
      message: errors.join("\n") || "The provider gave no reason.",
      ...(job ? { jobMessage: formatJobFailure(job, log && { ...log, text: clean(log.text) }) } : {}),
    };
  });
}

const joinErrorMessages = (messages: readonly Message[]): string =>
  messages
    .filter(({ severity, text }) => severity === "error" && !CLOSING_REMARK.test(text))
    .map(({ text }) => stripStackTrace(text))
    .join("\n");

/** Returns the syntax errors in a stack file, with more precise lines and remedies than the engine gives. */
function findSyntaxProblems(file: string): readonly SettingsProblem[] {
  try {
    readYamlFile(dirname(file), basename(file));
    return [];
  } catch (error) {
    return error instanceof SettingsError ? error.problems : [];
  }
}

export function classifyEngineFailure(cause: unknown, context: EngineFailureContext): DeployError {
  const { stack, collected, clean } = context;
  if (cause instanceof DeployError) return cause;
  const stderr = clean(extractEngineStderr(getErrorMessage(cause)));
  const complete = (text: string): string => completeCommands(text, stack, context.target);
  const errors = joinErrorMessages(collected.messages);
  if (context.cancelled) return new CancelledError(stack);
  const refused = (context.refusedWorkloads ?? []).map((workload) => ({
    ...workload,
    message: clean(workload.message),
  }));
  if (refused.length > 0) {
    // The stop also interrupts all other running steps. They are left out, because nothing is wrong with them.
    const earlier = failedResources(context).filter(({ urn }) => context.failedBeforeStop?.includes(urn));
    return new ResourceFailedError(stack, [...earlier, ...refused], context.stuckPods?.map(clean), context.target);
  }
  if (isAutomationError(cause, "ConcurrentUpdateError")) {
    const holders = stderr.split("\n").filter((line) => /created by|file:\/\/|s3:\/\//.test(line));
    return new StackLockedError(stack, [...new Set(holders.map((line) => line.trim()))], context.target);
  }
  if (isAutomationError(cause, "StackNotFoundError"))
    return new StackNotFoundError(stack, context.backend, context.target, context.stackFiles);
  if (MISSING_ENGINE_PATTERNS.some((pattern) => pattern.test(stderr) || pattern.test(errors))) {
    return new EngineMissingError(
      stack,
      `${stripErrorLabel(errors || stderr)}\n${completeCommands(MISSING_ENGINE_HELP, stack)}`,
    );
  }
  const problems = context.refusals.map((refusal): RefusedProblem => {
    const { severity: _severity, summary: _summary, ...problem } = refusal;
    return { ...problem, message: problemSentence(refusal) };
  });
  if (problems.length > 0) return new RefusedByRuleError(stack, problems);
  const syntaxProblems =
    context.stackFile && /invalid YAML file/.test(stderr) ? findSyntaxProblems(context.stackFile) : [];
  if (syntaxProblems.length > 0) return new RefusedByRuleError(stack, syntaxProblems);
  const failed = failedResources(context);
  if (failed.length > 0) return new ResourceFailedError(stack, failed, context.stuckPods?.map(clean), context.target);
  if (context.expectNoChanges && /no changes were expected/i.test(stderr)) {
    const manualChanges = context.plans.flatMap((plan) => plan.manualChanges.map(({ description }) => description));
    return new UnexpectedChangesError(stack, collected.steps, manualChanges);
  }
  const message = stripErrorLabel(errors || stripStackTrace(stderr));
  return new EngineError(stack, [message, ...findRemediesForError(message).map(complete)].join("\n"));
}
