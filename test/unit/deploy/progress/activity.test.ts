/** How far a Job or a rollout has come, according to the Job's log or the workload's pods. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { Activity, Step } from "../../../../deploy/engine/results.ts";
import {
  describeStatefulSetRollout,
  parseJobActivity,
  type WorkloadPod,
} from "../../../../deploy/progress/activity.ts";
import { watchActivity } from "../../../../deploy/progress/activityWatch.ts";

describe("the activity of a Job", () => {
  it("is read from the progress lines of its log, and not from its results", () => {
    assert.deepEqual(parseJobActivity("created 500/900 topics\n"), { detail: "500 of 900 topics created" });
    assert.deepEqual(parseJobActivity("waiting for brokers at kafka:9092 (6 s): connect: ECONNREFUSED\n"), {
      detail: "waiting for brokers at kafka:9092",
      retrying: "connect: ECONNREFUSED",
    });
    assert.deepEqual(parseJobActivity("skip  namespace: the API server knows\n"), {});
  });
});

describe("the activity of a StatefulSet", () => {
  type State = "old" | "stopping" | "starting" | "new" | "gone";
  /** @param polls the states of kafka-0, kafka-1 and so on, at each poll */
  function follow(replicas: number, ...polls: readonly (readonly State[])[]): string[] {
    const set = {
      metadata: { name: "kafka", generation: 2 },
      spec: { replicas },
      status: { observedGeneration: 2, updateRevision: "new" },
    };
    const pod = (state: State, ordinal: number): WorkloadPod => ({
      metadata: {
        name: `kafka-${ordinal}`,
        labels: { "controller-revision-hash": state === "old" || state === "stopping" ? "old" : "new" },
        ...(state === "stopping" ? { deletionTimestamp: new Date() } : {}),
      },
      status: { conditions: [{ type: "Ready", status: state === "starting" ? "False" : "True" }] },
    });
    const restarting = new Set<string>();
    return polls.map((states) => {
      const pods = states.flatMap((state, ordinal) => (state === "gone" ? [] : [pod(state, ordinal)]));
      return Object.values(describeStatefulSetRollout(set, pods, restarting)).join(": ");
    });
  }

  it("follows a rolling restart from the last pod to the first", () => {
    assert.deepEqual(
      follow(
        3,
        ["old", "old", "stopping"],
        ["old", "old", "gone"],
        ["old", "starting", "new"],
        ["starting", "new", "new"],
      ),
      ["kafka-2 (1", "kafka-2 (1", "kafka-1 (2", "kafka-0 (3"].map((pod) => `Restarting ${pod} of 3)`),
    );
  });

  it("does not claim that a new pod restarts", () => {
    assert.deepEqual(follow(3, ["starting", "new", "gone"]), ["1 of 3 pods ready"]);
    assert.deepEqual(follow(3, ["old", "starting", "starting"]), [
      "Starting kafka-2 (1 of 3): also waiting for kafka-1",
    ]);
  });

  it("lists the pods that a scale-down removes", () => {
    assert.deepEqual(follow(1, ["new", "new", "new"]), ["stopping kafka-1, kafka-2"]);
  });
});

describe("the watcher of activities", () => {
  it("reports only changes, continues after a forbidden request, and stops when the step finishes", async () => {
    const step: Step = {
      op: "create",
      urn: "urn",
      type: "kubernetes:batch/v1:Job",
      name: "settle-run",
      objectName: "kafka-settle-1",
      namespace: "shop",
      diff: [],
      replaceKeys: [],
    };
    const answers: readonly (Activity | undefined)[] = [
      {},
      { detail: "a" },
      undefined,
      { detail: "a" },
      { detail: "b" },
    ];
    const texts: string[] = [];
    let polls = 0;
    const watcher = watchActivity(
      () => {
        polls += 1;
        if (polls > answers.length) watcher.onEvent({ kind: "done", step, seconds: 1 });
        const answer = polls > answers.length ? { detail: "too late" } : answers[polls - 1];
        return answer ? Promise.resolve(answer) : Promise.reject(new Error("forbidden"));
      },
      ({ text }) => texts.push(text),
      1,
    );
    watcher.onEvent({ kind: "started", step });
    while (polls <= answers.length) await sleep(5);
    await sleep(20);
    watcher.stop();
    assert.deepEqual([texts, polls], [["a", "b"], answers.length + 1]);
  });
});
