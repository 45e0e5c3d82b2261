/** While an operation waits for objects in the cluster: looks at their pods, tells what cannot pass by itself, and whom it waits for. */

import type { DeployEvent, Message } from "../engine/results.ts";
import type { PodLook } from "./podLook.ts";

/** Milliseconds between two looks. What takes less is never looked at. */
const PERIOD = 15_000;

export interface PodWatch {
  readonly onEvent: (event: DeployEvent) => void;
  /** Pods that the last look found stuck, a line each. */
  readonly found: () => readonly string[];
  readonly stop: () => void;
}

/**
 * @param look looks at the pods in these namespaces
 * @param tell receives one warning for each stuck pod. A failed pull or an OOMKilled container is reported at once, and other problems
 * at the second check, because an autoscaler needs time to add a node. It also receives the progress of topics and the pods that are
 * not ready whenever these change, because the provider's last message may be out of date.
 */
export function podWatch(
  look: (namespaces: readonly string[]) => Promise<PodLook>,
  tell: (message: Message) => void,
  period = PERIOD,
): PodWatch {
  const underWay = new Map<string, { readonly namespace: string; readonly since: number }>();
  const told = new Set<string>();
  let last: readonly string[] = [];
  let awaited = "";
  let isStopped = false;
  const lookAgain = async (): Promise<void> => {
    const long = [...underWay].filter(([, { since }]) => Date.now() - since >= period);
    const namespaces = [...new Set(long.map(([, { namespace }]) => namespace))];
    // It helps the reader, so that a cluster that does not tell is no failure.
    const found = namespaces.length > 0 ? await look(namespaces).catch(() => undefined) : undefined;
    if (isStopped) return;
    const { stuck, urgent = [], unready, progress }: PodLook = found ?? { stuck: [], unready: [] };
    for (const text of stuck) {
      if (!(last.includes(text) || urgent.includes(text)) || told.has(text)) continue;
      told.add(text);
      tell({ severity: "warning", text });
    }
    last = stuck;
    const [urn] = long[0] ?? [];
    const pods = unready.length > 0 ? [`not ready: ${unready.join(", ")}`] : [];
    const text = [progress ?? [], pods].flat().join("; ");
    if (found && urn !== undefined && text !== awaited) {
      awaited = text;
      tell({ severity: "info", text: text || "all pods are ready", urn });
    }
    timer = setTimeout(() => void lookAgain(), period);
  };
  let timer = setTimeout(() => void lookAgain(), period);
  return {
    onEvent: (event) => {
      if (event.kind === "started" && event.step.namespace !== undefined)
        underWay.set(event.step.urn, { namespace: event.step.namespace, since: Date.now() });
      if (event.kind === "done") underWay.delete(event.step.urn);
    },
    found: () => last,
    stop: () => {
      isStopped = true;
      clearTimeout(timer);
    },
  };
}
