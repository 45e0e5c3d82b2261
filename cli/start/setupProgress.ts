/** Shows the start-up of the local cluster and of the Pulumi engine in the progress display. */

import type { DeployEvent } from "../../deploy/engine/results.ts";
import type { ProgressDisplay, ProgressTask } from "../../deploy/progress/liveProgress.ts";
import type { ProgressCallback } from "../../local/cache.ts";

/** Matches the lines of a routine start. Any other line is printed, because it may explain a long build or a fallback. */
const ROUTINE_LINES = [
  /^(?:started|waiting for) [\w-]+$/i,
  /^importing images: /i,
  /^building [^:]+: /i,
  /^embedded: Kubernetes is already in the cache$/,
  // The title of a start-up step, such as "Control plane".
  /^[A-Z][a-z, ]+$/,
];

/** Returns a callback that shows routine lines only as the task's status. */
export function reportSetupTo(display: Pick<ProgressDisplay, "print">, task: ProgressTask): ProgressCallback {
  return (line) => {
    if (ROUTINE_LINES.some((pattern) => pattern.test(line))) task.update(line);
    else display.print(`  ${line}`);
  };
}

/**
 * Checks whether an event only reports that pods have no Kubernetes node. That is expected while the local cluster is
 * starting, because the deployment does not wait for its node.
 */
export const isAboutMissingNode = (event: DeployEvent): boolean =>
  event.kind === "message" &&
  event.message.severity === "warning" &&
  (event.message.transient === true || /^(?:No node for pod|Node \S+ is not Ready) /.test(event.message.text));
