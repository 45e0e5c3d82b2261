/** Describes a container that is not ready, with the end of its log. */

import type { CoreV1Api, V1ContainerStateTerminated, V1ContainerStatus, V1Pod } from "@kubernetes/client-node";
import { findCauseInLog, toSafeLogLines } from "../../../components/shared/logs/crashCause.ts";
import { toTextLog } from "../../../components/shared/logs/textLog.ts";
import { printable } from "../../../kafka/values/messageText.ts";
import { redactSecretsInText } from "../../../kafka/values/redaction.ts";
import { CRASH_LOG_LINES, describeExit } from "./containerExit.ts";
import { readContainerLog } from "./containerLog.ts";
import { withoutPluginText } from "./workerLog.ts";

const SHOWN_LINES = 20;

/** Returns words such as `container kafka exited with code 1`. */
export function describeContainerState({ name, state }: V1ContainerStatus): string {
  if (state?.terminated) return `container ${name} ${describeExit(state.terminated)}`;
  if (state?.running) return `container ${name} is running, but is not ready`;
  const reason = [state?.waiting?.reason, state?.waiting?.message].filter(Boolean).join(": ");
  return `container ${name} is waiting${reason === "" ? "" : ` (${redactSecretsInText(reason)})`}`;
}

/**
 * Returns the end of the log of the container's previous run and of its current run, as indented lines without secrets.
 * A container that has never run has no lines.
 */
export async function readContainerLogLines(
  core: CoreV1Api,
  { metadata }: V1Pod,
  { name: container, state, lastState }: V1ContainerStatus,
): Promise<string[]> {
  const request = { namespace: metadata?.namespace ?? "", pod: metadata?.name ?? "", container };
  const readRun = async (title: string, previous: boolean, exit?: V1ContainerStateTerminated): Promise<string[]> => {
    const { text, problem } = await readContainerLog(core, { ...request, previous, tailLines: CRASH_LOG_LINES });
    const log = withoutPluginText(text === "" ? toTextLog(exit?.message ?? "") : text, { ...request, previous });
    const shown = toSafeLogLines(log).slice(-SHOWN_LINES);
    const cause = exit && findCauseInLog(log);
    const isCauseHidden = cause !== undefined && !shown.some((line) => line.includes(cause.replace(/…$/, "")));
    const lines = [...(problem === undefined ? [] : [problem]), ...(isCauseHidden ? [cause, "…"] : []), ...shown];
    const body = lines.length === 0 ? ["(empty)"] : lines;
    return [`  ${title}:`, ...body.map((line) => `    ${printable(line.replaceAll("\t", "  "))}`)];
  };
  // Once the current run has ended, the kubelet removes the log of the previous run.
  if (state?.terminated) return readRun("Log", false, state.terminated);
  const exit = lastState?.terminated;
  return [
    ...(exit ? await readRun(`Log of the previous run, which ${describeExit(exit)}`, true, exit) : []),
    ...(state?.running ? await readRun("Log", false) : []),
  ];
}
