/**
 * Polls pods while an operation waits for Kubernetes objects. It reports problems that need intervention, and which
 * pods are not ready.
 */

import type { DeployEvent, Message } from "../../engine/results.ts";
import type { PodDiagnosis } from "./podDiagnosis.ts";

/** Steps that finish within one interval are never checked. */
const POLL_INTERVAL_MS = 15_000;

export interface StuckPodWatcher {
  readonly onEvent: (event: DeployEvent) => void;
  /** Returns one line for each pod that was stuck at the last poll. */
  readonly stuckPods: () => readonly string[];
  readonly stop: () => void;
}

/**
 * Starts watching the pods of slow steps.
 * @param diagnose checks the pods in the given namespaces
 * @param report receives one warning for each stuck pod. A failed pull or an OOMKilled container is reported at once,
 * and other problems at the second check, because an autoscaler needs time to add a node. It also receives the pods
 * that are not ready whenever these change, because the provider's last message may be out of date.
 */
export function watchForStuckPods(
  diagnose: (namespaces: readonly string[]) => Promise<PodDiagnosis>,
  report: (message: Message) => void,
  period = POLL_INTERVAL_MS,
): StuckPodWatcher {
  const runningSteps = new Map<string, { readonly namespace: string; readonly since: number }>();
  const reported = new Set<string>();
  let lastStuck: readonly string[] = [];
  let lastStatusText = "";
  let isStopped = false;
  const poll = async (): Promise<void> => {
    const slowSteps = [...runningSteps].filter(([, { since }]) => Date.now() - since >= period);
    const namespaces = [...new Set(slowSteps.map(([, { namespace }]) => namespace))];
    // The diagnosis is only informational, so a failed query must not fail the operation.
    const found = namespaces.length > 0 ? await diagnose(namespaces).catch(() => undefined) : undefined;
    if (isStopped) return;
    const { stuck, urgent = [], unready }: PodDiagnosis = found ?? { stuck: [], unready: [] };
    for (const text of stuck) {
      if (!(lastStuck.includes(text) || urgent.includes(text)) || reported.has(text)) continue;
      reported.add(text);
      report({ severity: "warning", text });
    }
    lastStuck = stuck;
    const [urn] = slowSteps[0] ?? [];
    const text = unready.length > 0 ? `not ready: ${unready.join(", ")}` : "";
    if (found && urn !== undefined && text !== lastStatusText) {
      lastStatusText = text;
      report({ severity: "info", text: text || "all pods are ready", urn });
    }
    timer = setTimeout(() => void poll(), period);
  };
  let timer = setTimeout(() => void poll(), period);
  return {
    onEvent: (event) => {
      if (event.kind === "started" && event.step.namespace !== undefined)
        runningSteps.set(event.step.urn, { namespace: event.step.namespace, since: Date.now() });
      if (event.kind === "done") runningSteps.delete(event.step.urn);
    },
    stuckPods: () => lastStuck,
    stop: () => {
      isStopped = true;
      clearTimeout(timer);
    },
  };
}
