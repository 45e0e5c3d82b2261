import assert from "node:assert/strict";
import { type JobPod, pollForSuccessfulExit } from "../../../../stacks/newCluster/jobExit.ts";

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
