/** Waits until the cluster has stopped changing, so that each effect is attributed to the step that caused it. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Level } from "./levels/level.ts";
import {
  hasEnded,
  isOwnedBy,
  isReady,
  type LiveObject,
  listChanges,
  listKind,
  type Snapshot,
  takeSnapshot,
} from "./observations/snapshot.ts";

function isChanging(object: LiveObject): boolean {
  const { kind, metadata, spec, status } = object;
  if (metadata.deletionTimestamp !== undefined) return true;
  if (kind === "Job") return !hasEnded(object);
  if (kind === "Pod") return !isOwnedBy(object, "Job") && !isReady(object);
  if (kind !== "StatefulSet" && kind !== "Deployment") return false;
  const counts = [status?.["replicas"] ?? 0, status?.readyReplicas ?? 0];
  return status?.["observedGeneration"] !== metadata.generation || counts.some((count) => count !== spec?.replicas);
}

const listChanging = (snapshot: Snapshot): string[] =>
  [...snapshot.values()].filter(isChanging).map(({ metadata }) => `${metadata.uid} ${metadata.generation}`);

const listRunningJobs = (snapshot: Snapshot): LiveObject[] =>
  listKind(snapshot, "Job").filter((job) =>
    listKind(snapshot, "Pod").some(
      ({ metadata, status }) => metadata.labels?.["job-name"] === job.metadata.name && status?.phase === "Running",
    ),
  );

/** @param previous the snapshot before the step. Whatever was stuck then is not waited for again. */
export async function settle(level: Level, previous: Snapshot): Promise<Snapshot> {
  const { command, pods } = level.patienceSeconds;
  const stuck = listChanging(previous);
  const start = Date.now();
  const read = () => takeSnapshot(level.api, (name) => level.isOwnNamespace(name));
  let [snapshot, lastJob] = [await read(), start];
  for (;;) {
    await sleep(level.hasContainers ? 1000 : 250);
    const next = await read();
    const jobs = Date.now() < start + command * 1000 ? listRunningJobs(next) : [];
    // A scheduled Job is waited for, but does not extend the wait, because the next one would start before it is over.
    if (jobs.some((job) => !isOwnedBy(job, "CronJob"))) lastJob = Date.now();
    const isQuiet = listChanges(snapshot, next).size === 0 && listChanging(next).every((id) => stuck.includes(id));
    if (isQuiet || (jobs.length === 0 && Date.now() > lastJob + pods * 1000)) return next;
    snapshot = next;
  }
}
