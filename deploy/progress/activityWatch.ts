/** Polls the Jobs and workloads that a deployment is waiting for, and reports each change of their activity. */
import type { Activity, DeployEvent, Message } from "../engine/results.ts";
import { isApplyingStep, kindOfStep } from "./stepWords.ts";

const POLL_INTERVAL_MS = 2_000;
const WORKLOAD_KINDS = ["Job", "StatefulSet", "Deployment"];

export interface WatchedWorkload {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** The pods that earlier polls have seen with the previous template. */
  readonly restarting: Set<string>;
}

export interface ActivityWatcher {
  readonly onEvent: (event: DeployEvent) => void;
  readonly stop: () => void;
}

export function watchActivity(
  read: (workload: WatchedWorkload) => Promise<Activity>,
  report: (message: Message) => void,
  period = POLL_INTERVAL_MS,
): ActivityWatcher {
  const timers = new Map<string, NodeJS.Timeout>();
  const schedule = (urn: string, workload: WatchedWorkload, previous: string): void => {
    const poll = async (): Promise<void> => {
      // The activity is only informational, and some accounts are not allowed to read logs.
      const activity = await read(workload).catch(() => undefined);
      if (timers.get(urn) !== timer) return;
      const current = activity ? JSON.stringify(activity) : previous;
      if (activity && current !== previous) {
        const text = [activity.stage ?? [], activity.detail ?? []].flat().join(": ") || "running";
        report({ severity: "info", text, urn, activity });
      }
      schedule(urn, workload, current);
    };
    const timer = setTimeout(() => void poll(), period);
    timers.set(urn, timer);
  };
  const forget = (urn: string): void => {
    clearTimeout(timers.get(urn));
    timers.delete(urn);
  };
  return {
    onEvent: (event) => {
      if (!("step" in event) || !isApplyingStep(event.step) || event.step.skipsAwait) return;
      const { urn, namespace, objectName: name } = event.step;
      const kind = kindOfStep(event.step);
      forget(urn);
      if (event.kind === "started" && WORKLOAD_KINDS.includes(kind) && namespace !== undefined && name !== undefined) {
        schedule(urn, { kind, namespace, name, restarting: new Set() }, "{}");
      }
    },
    stop: () => {
      for (const urn of timers.keys()) forget(urn);
    },
  };
}
