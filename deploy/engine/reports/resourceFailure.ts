/** Words the failure of resources: the cause first, then the remedies, and last whether to deploy again. */
import { completeCommands } from "../../../kafka/values/commandLine.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { findRemediesForError } from "../remedies.ts";
import type { Step } from "../results.ts";

/** A resource that could not be deployed. */
export type FailedResource = Pick<Step, "urn" | "type" | "name" | "namespace" | "objectName"> & {
  /** The provider's error message. */
  readonly message: string;
  /** What a failed Job reported itself. It is absent if the Job's pod did not run to its end. */
  readonly jobMessage?: string;
};

/** Matches a failure of the agent or the provider that may be over by the next attempt. */
const TEMPORARY_FAILURE =
  /gave up after \d+ s|did not start in time|timed out|the object has been modified|connection reset/i;
/** Matches the provider's report of a container that crashed or could not be created, which also ends in a timeout. */
const FAILED_CONTAINER =
  /\[(?:CrashLoopBackOff|Error|CreateContainer(?:Config)?Error)\]|Container "[^"]+" (?:terminated at|completed with)/;

const indent = (text: string, spaces: number): string => text.trimEnd().replace(/^(?=.)/gm, " ".repeat(spaces));

function isTemporary({ message, jobMessage }: FailedResource): boolean {
  if (jobMessage === undefined) return TEMPORARY_FAILURE.test(message) && !FAILED_CONTAINER.test(message);
  // Each line that is not indented is a separate problem.
  return jobMessage.split(/\n(?=\S)/).every((problem) => TEMPORARY_FAILURE.test(problem));
}

const formatProviderError = ({ type, name, message }: FailedResource): string =>
  `  ${type} ${name}:\n${indent(message, 4)}`;

/** Returns the provider's errors that {@link formatResourceFailure} leaves out. */
export function formatOmittedProviderErrors(resources: readonly FailedResource[]): string[] {
  const jobs = resources.filter(({ jobMessage }) => jobMessage !== undefined);
  return jobs.length === 0 ? [] : ["Pulumi reported:", ...jobs.map(formatProviderError)];
}

export function formatResourceFailure(
  stack: string,
  resources: readonly FailedResource[],
  stuckPods: readonly string[],
  target: string,
): string {
  const others = resources.filter(({ jobMessage }) => jobMessage === undefined);
  const causes = [
    ...resources.flatMap(({ name, objectName = name, jobMessage }) =>
      jobMessage === undefined ? [] : [`Job ${objectName} of stack "${stack}" failed:`, indent(jobMessage, 2)],
    ),
    ...(others.length === 0 ? [] : [`${pluralize(others.length, "resource")} of stack "${stack}" failed:`]),
    ...others.map(formatProviderError),
  ].join("\n");
  const remedies = findRemediesForError(causes);
  // A timeout with a known cause, such as an image that cannot be pulled, would only happen again.
  const canRepeat = remedies.length + stuckPods.length === 0 && resources.every(isTemporary);
  const advice = canRepeat
    ? "The cause may be temporary, so run the same command again."
    : "Fix the cause before you try again.";
  return [
    ...[causes, ...remedies].map((text) => completeCommands(text, stack, target)),
    ...stuckPods,
    `The completed steps are kept. ${advice}`,
  ].join("\n");
}
