import assert from "node:assert/strict";
import {
  type JobPod,
  pollForReadySets,
  pollForSuccessfulExit,
  type ReplicaCounts,
} from "../../../../stacks/newCluster/jobExit.ts";

const RUNNING = {};
const exited = (exitCode: number) => ({ state: { terminated: { exitCode } } });
const pod = (phase: string, ...containerStatuses: Partial<ReturnType<typeof exited>>[]): JobPod => ({
  status: { phase, containerStatuses },
});

/** Answers each request with the next pod, and gives up after the last one. */
function poll(...answers: JobPod[]): Promise<boolean> {
  const done = new AbortController();
  return pollForSuccessfulExit(() => {
    if (answers.length === 1) done.abort();
    return Promise.resolve(answers.splice(0, 1));
  }, done.signal);
}

describe("the wait for a Job's pod to exit", () => {
  it("ends when the container has exited with code 0, although the pod's phase has not changed yet", async () => {
    assert.equal(await poll(pod("Running", RUNNING), pod("Running", exited(0))), true);
    assert.equal(await poll(pod("Pending", exited(0))), true);
  });

  const ignored: Record<string, JobPod> = {
    "has no containers yet": pod("Pending"),
    "has failed": pod("Running", exited(3)),
    "has another container that is still running": pod("Running", exited(0), RUNNING),
    "may be left from an earlier stack": pod("Succeeded", exited(0)),
    "is being deleted": { ...pod("Running", exited(0)), metadata: { deletionTimestamp: new Date() } },
  };
  for (const [condition, answer] of Object.entries(ignored))
    it(`ignores a pod that ${condition}`, async () => {
      assert.equal(await poll(answer), false);
    });
});

describe("the wait for the StatefulSets of a restart Job", () => {
  const READY = { spec: { replicas: 3 }, status: { readyReplicas: 3 } };
  const areReady = (...sets: (ReplicaCounts | undefined)[]): Promise<boolean> => {
    const done = new AbortController();
    const readSet = (name: string) => {
      done.abort();
      return Promise.resolve(sets[Number(name)]);
    };
    return pollForReadySets(Object.keys(sets), readSet, done.signal);
  };

  it("ends when all pods are Ready, even if one pool is empty", async () => {
    assert.equal(await areReady(READY, { spec: { replicas: 0 }, status: {} }), true);
  });

  it("continues while one StatefulSet is missing, has no status or has a pod that is not Ready", async () => {
    for (const set of [undefined, { spec: READY.spec }, { ...READY, status: { readyReplicas: 2 } }])
      assert.equal(await areReady(READY, set), false);
  });
});
