/** Observes which pods a deployment or a Job restarts. */
import assert from "node:assert/strict";
import { RESTART_RUNBOOK } from "../../../components/rollout/job/restart/runbook.ts";
import { ResourceFailedError } from "../../../deploy/index.ts";
import type { Pods } from "./kube.ts";

/** Returns the pods that the log of a Job reports as restarted or replaced, in order. */
export const listRestartsInLog = (log: string): string[] =>
  [...log.matchAll(/^(?:Restarting|Replacing) (\S+),/gm)].map(([, name = ""]) => name);

/** Returns the pods that a Job has stopped without waiting in between. */
export const listBatchesInLog = (log: string): string[][] =>
  log
    .split(/^\S+ is Ready again .*$/m)
    .map(listRestartsInLog)
    .filter(({ length }) => length > 0);

/** Returns a function that lists the brokers and controllers that have been stopped or replaced since this call. */
export async function trackStoppedPods(pods: Pods): Promise<() => Promise<string[]>> {
  const listRunning = async () =>
    [...(await pods.list("kafka")), ...(await pods.list("kafka-controller"))].flatMap(({ metadata }) =>
      metadata?.deletionTimestamp ? [] : [{ name: metadata?.name ?? "", uid: metadata?.uid }],
    );
  const before = await listRunning();
  return async () => {
    const uids = (await listRunning()).map(({ uid }) => uid);
    return before.filter(({ uid }) => !uids.includes(uid)).map(({ name }) => name);
  };
}

/** Asserts that a deployment fails by itself, with an error that describes the pod and refers to the runbook. */
export const assertFailsAtPod = (deployment: Promise<unknown>, pod: RegExp): Promise<void> =>
  assert.rejects(deployment, (error) => {
    assert.ok(error instanceof ResourceFailedError, String(error));
    assert.match(error.message, pod);
    assert.ok(error.message.includes(RESTART_RUNBOOK), error.message);
    return true;
  });
