/** Describes why a container stopped, from its exit code and the end of its log. */

import type { CoreV1Api, V1ContainerStateTerminated, V1ContainerStatus } from "@kubernetes/client-node";
import { findCauseInLog } from "../../../components/shared/logs/crashCause.ts";
import { toTextLog } from "../../../components/shared/logs/textLog.ts";
import { readContainerLog } from "./containerLog.ts";
import { withoutPluginText } from "./workerLog.ts";

/** A shell reports a process that received SIGKILL with this code. Such a process cannot log a reason. */
const KILLED_EXIT_CODE = 137;
/** A JVM exits with this code after SIGTERM. Its log then ends with an ordinary shutdown. */
const TERMINATED_EXIT_CODE = 143;
/** Kafka logs its shutdown after the error, so the error can be far from the end. */
export const CRASH_LOG_LINES = 300;

export const lastExitOf = ({ state, lastState }: V1ContainerStatus): V1ContainerStateTerminated | undefined =>
  state?.terminated ?? lastState?.terminated;

/** Returns words that follow the container's name, such as `exited with code 1`. */
export function describeExit({ exitCode, reason }: V1ContainerStateTerminated): string {
  if (reason === "OOMKilled") return "ran out of memory";
  if (exitCode === TERMINATED_EXIT_CODE) return "was stopped by SIGTERM";
  return exitCode === KILLED_EXIT_CODE ? "was killed" : `exited with code ${exitCode}`;
}

/** Without the permission to read logs, it uses the few lines that the kubelet has copied into the pod's status. */
export async function readCrashCause(
  core: CoreV1Api,
  { namespace, pod }: { readonly namespace: string; readonly pod: string },
  container: V1ContainerStatus,
): Promise<{ readonly cause?: string | undefined; readonly problem?: string | undefined }> {
  const { exitCode = 0, message = "" } = lastExitOf(container) ?? {};
  if ([0, KILLED_EXIT_CODE, TERMINATED_EXIT_CODE].includes(exitCode)) return {};
  const request = { namespace, pod, container: container.name, previous: !container.state?.terminated };
  const { text, problem } = await readContainerLog(core, { ...request, tailLines: CRASH_LOG_LINES });
  return { cause: findCauseInLog(withoutPluginText(text === "" ? toTextLog(message) : text, request)), problem };
}
