/** Finds a failed Job's own message in the Kubernetes provider's error, which quotes it among all states of the pod. */
import { OMITTED_TEXT_MARKER, restoreTerminationMessage } from "../../../components/shared/runtime/exit.ts";
import type { ContainerLog } from "../../cluster/logs/containerLog.ts";

export interface JobFailure {
  readonly namespace: string;
  readonly pod: string;
  /** The termination message of the pod's container. */
  readonly message: string;
}

/**
 * Each entry begins with a pod or with the reason of a Job's condition, such as `[DeadlineExceeded]`. Pulumi 3.217 lists the
 * entries with bullets, whereas 3.280 only starts a new line, as the message itself may do.
 */
const ENTRY_START = /\n(?:\s+\* (?=\[)|(?=\[Pod |\[(?:[A-Z][a-z]+){2,}\] ))/;
/**
 * The pod's condition can precede the container's state, without a space between them. The pod's namespace and name
 * can contain `[secret]`, because the output is redacted first.
 */
const TERMINATED_POD = /^\[Pod ([^/\s]+)\/(\S+)\]: (?:containers with [^\]]*\])?\[(Error|OOMKilled)\] ([^]*)$/;
const OUT_OF_MEMORY = "The Job ran out of memory. Raise agent.resources.limits.memory.";

/** Returns undefined if the Job left no message, for example because its pod never started. */
export function parseJobFailure(providerError: string): JobFailure | undefined {
  const entries = providerError.split(ENTRY_START);
  // If the Job failed in another way, any message comes from a pod that was evicted or stopped at the deadline.
  if (!entries.some((entry) => entry.startsWith("[BackoffLimitExceeded]"))) return undefined;
  const match = entries.map((entry) => TERMINATED_POD.exec(entry.trimEnd())).findLast((found) => found !== null);
  if (!match) return undefined;
  const [, namespace = "", pod = "", reason, message = ""] = match;
  // A killed agent writes no message, so Kubernetes reports the end of its log, which does not show the cause.
  return { namespace, pod, message: reason === "OOMKilled" ? OUT_OF_MEMORY : message };
}

export const isShortened = ({ message }: JobFailure): boolean => message.includes(OMITTED_TEXT_MARKER);

/** @param log the pod's log, which has the text that did not fit into the termination message */
export function formatJobFailure(failure: JobFailure, log?: ContainerLog): string {
  const { namespace, pod, message } = failure;
  if (!isShortened(failure)) return message;
  const advice = [log?.problem, `To read the log, run: kubectl -n ${namespace} logs ${pod}`].filter(Boolean).join(" ");
  return restoreTerminationMessage(message, log?.text ?? "") ?? `${message}\n${advice}`;
}
