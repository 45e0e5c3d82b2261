/** Causes the faults of a trial. */
import { setTimeout as sleep } from "node:timers/promises";
import { ignoreStatus, manifestPath } from "../clouds/apiClient.ts";
import type { Level } from "./levels/level.ts";
import type { PodEvents } from "./observations/podEvents.ts";
import {
  hasEnded,
  isOwnedBy,
  type LiveObject,
  listKind,
  listNodePods,
  type Snapshot,
  takeSnapshot,
} from "./observations/snapshot.ts";
import type { Moment, PodFault } from "./steps.ts";

const readObjects = (level: Level): Promise<Snapshot> => takeSnapshot(level.api, (name) => level.isOwnNamespace(name));

/** A PodDisruptionBudget may refuse the eviction. */
async function evict({ api }: Level, pod: LiveObject): Promise<void> {
  const { name, namespace } = pod.metadata;
  const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name, namespace } };
  await api.send("POST", `${manifestPath(pod)}/eviction`, eviction).catch(ignoreStatus(404, 409, 429));
}

/** @returns the pods that were stopped without asking the platform, which is not the case in a drain */
export async function causePodFault(level: Level, fault: PodFault): Promise<Map<string, number>> {
  const pods = listNodePods(await readObjects(level));
  if (fault.kind === "drain") {
    await Promise.all(pods.map((pod) => evict(level, pod)));
    return new Map();
  }
  const pod = pods.find(({ metadata }) => metadata.name === fault.pod);
  const victims = new Map([[fault.pod, Date.now()]]);
  const options = fault.kind === "killPod" ? { gracePeriodSeconds: 0 } : {};
  if (pod !== undefined) await level.api.send("DELETE", manifestPath(pod), options).catch(ignoreStatus(404));
  return victims;
}

/** Evicts the pods of the deployment's running Jobs, or makes these Jobs fail. */
export async function causeJobFault(level: Level, kind: "evictJob" | "expireJob"): Promise<void> {
  const snapshot = await readObjects(level);
  for (const job of listKind(snapshot, "Job").filter((each) => !hasEnded(each) && !isOwnedBy(each, "CronJob"))) {
    if (kind === "expireJob") {
      await level.api.patch(manifestPath(job), { spec: { activeDeadlineSeconds: 0 } }).catch(ignoreStatus(404));
      continue;
    }
    const pods = listKind(snapshot, "Pod").filter(
      ({ metadata }) => metadata.labels?.["job-name"] === job.metadata.name,
    );
    await Promise.all(pods.map((pod) => evict(level, pod)));
  }
}

/**
 * Waits for a moment of a running deployment, other than its question.
 * @param ended aborts when the command has ended
 * @returns false if the command ended first
 */
export async function waitForMoment(events: PodEvents, moment: Moment, ended: AbortSignal): Promise<boolean> {
  if (moment.after === "question") return false;
  const event = ({ firstChange: "change", job: "job", firstRestart: "stop" } as const)[moment.after];
  let remaining = moment.after === "job" ? moment.number : 1;
  await new Promise<void>((resolve) => {
    const count = (): void => {
      remaining -= 1;
      if (remaining === 0) resolve();
    };
    events.on(event, count);
    ended.addEventListener("abort", () => {
      events.off(event, count);
      resolve();
    });
  });
  if (moment.after === "firstChange") await sleep(moment.ms, undefined, { signal: ended }).catch(() => undefined);
  return !ended.aborted;
}
