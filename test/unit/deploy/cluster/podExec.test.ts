/** Pods that commands run in the cluster, against an API server that is restarted or busy. */

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { ApiException, V1PodSpec } from "@kubernetes/client-node";
import { hasSecretKey, runOneOffJob } from "../../../../deploy/cluster/cluster.ts";
import { execInContainer } from "../../../../deploy/cluster/podExec.ts";
import { loadKubeconfig } from "../../../../stacks/apiServer/kubeconfig.ts";
import { retryApiRequest } from "../../../../stacks/apiServer/retry.ts";
import { type FakeJobs, startFakeJobs } from "../../../support/fakes/fakeJobs.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";

const pod = Object.assign(new V1PodSpec(), {
  containers: [{ name: "restore", command: ["node", "agent.mjs", "restore", "--topics", "t"] }],
});

describe("a pod that a command runs", () => {
  let api: FakeJobs;
  beforeEach(async () => {
    api = await startFakeJobs();
  });
  afterEach(() => {
    api.close();
  });
  const run = () => runOneOffJob(api, { namespace: "kafka", name: "kafka-restore", pod, seconds: 60 });

  for (const fault of [503, 429, "reset"] as const) {
    it(`is created once and watched until it exits, even if every second request fails with ${fault}`, async () => {
      let calls = 0;
      api.disturb = () => ((calls += 1) % 2 === 1 ? fault : undefined);
      assert.deepEqual(await run(), { succeeded: true, log: "done", exitCode: undefined, tooLong: false });
      assert.equal(api.jobs.length, 1);
    });
  }

  it("is requested again only after the Retry-After delay of a busy API server", async () => {
    const times: number[] = [];
    const answer = await retryApiRequest(() => {
      times.push(Date.now());
      const busy = new ApiException(429, "busy", {}, { "retry-after": "1" });
      return times.length === 1 ? Promise.reject(busy) : Promise.resolve("done");
    });
    const [first = 0, second = 0] = times;
    assert.equal(answer, "done");
    assert.ok(second - first >= 990, String(second - first));
  });

  it("is reported as possibly still running if the API server forbids listing pods", async () => {
    api.disturb = (call) => (call.endsWith("/pods") ? 403 : undefined);
    await assert.rejects(
      run(),
      /the API server answers 403 not for "you"\. Job kafka-restore-\w+ in namespace kafka may still be running/,
    );
  });

  it("keeps its log and reports the time limit if it exceeds its deadline", async () => {
    api.pod = () => ({ phase: "Failed", reason: "DeadlineExceeded" });
    const { succeeded, log, tooLong } = await run();
    assert.deepEqual([succeeded, tooLong], [false, true]);
    assert.equal(log, "done\nstopped after 1m, which is the Job's time limit");
  });

  it("reports the scheduler's reason if it was unschedulable, even after Kubernetes has deleted it", async () => {
    const message = "0/1 nodes are available: 1 Insufficient cpu.";
    const statuses = [{ phase: "Pending", conditions: [{ type: "PodScheduled", status: "False", message }] }];
    api.pod = () => {
      const conditions = [{ type: "Failed", status: "True", reason: "DeadlineExceeded" }];
      if (statuses.length === 0) for (const job of api.jobs) job.status = { conditions };
      return statuses.shift();
    };
    const log = /^The pod of Job kafka-restore-\w+ could not be scheduled: 0\/1 nodes .* Insufficient cpu\.$/;
    const result = await run();
    assert.match(result.log, log);
    assert.deepEqual([result.succeeded, result.tooLong], [false, undefined]);
  });

  it("has an exec request retried if the API server is busy", async () => {
    const calls: string[] = [];
    api.disturb = (call) => (calls.push(call) > 2 ? 403 : 503);
    const place = { namespace: "kafka", pod: "kafka-0", container: "kafka" };
    await assert.rejects(execInContainer(loadKubeconfig(api), place, ["true"], 5), /HTTP-Code: 403/);
    assert.equal(calls.length, 3);
  });

  describe("by `npm run backup`", function () {
    this.timeout(180_000);
    const backup = async (...args: readonly string[]) => {
      const command = ["deploy/command.mjs", "backup", ...args, "--kubeconfig", api.kubeconfig];
      const child = spawn(process.execPath, command, { stdio: ["ignore", "pipe", "pipe"] });
      const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
      return { code: child.exitCode, stdout, stderr };
    };
    const show = () => runCommandInProcess("backup", ["show", "--kubeconfig", api.kubeconfig]);
    const restore = (topic: string) => backup("restore", "--topic", topic, "--to", "copy", "--yes");
    beforeEach(() => {
      api.scheduled.push(pod);
    });

    it("runs one restore per target topic: the same command follows the running Job, and a different restore is rejected", async () => {
      api.pod = () => ({ phase: "Running" });
      const first = restore("orders");
      while (api.jobs.length === 0) await new Promise((resolve) => setTimeout(resolve, 50));
      const job = api.jobs[0]?.metadata.name ?? "";
      const other = await restore("payments");
      assert.equal(other.code, 1);
      assert.match(
        other.stderr,
        new RegExp(`Job ${job} is restoring other records into copy.*kubectl delete job ${job}`),
      );
      const second = restore("orders");
      setTimeout(() => {
        api.pod = () => ({ phase: "Succeeded" });
      }, 3_000);
      const ends = await Promise.all([first, second]);
      assert.deepEqual(
        ends.map(({ code, stdout }) => [code, stdout]),
        [
          [0, "done\n"],
          [0, "done\n"],
        ],
      );
      assert.match(ends[1].stderr, new RegExp(`Job ${job} is already restoring these records`));
      assert.equal(api.jobs.length, 1);
    });

    it("warns if the beginning of a large backup's output is missing", async () => {
      api.scheduled.push({ containers: [{ name: "backup", command: ["node", "agent.mjs", "backup"] }] });
      api.log = 'topics  {"name":"z"}';
      assert.match((await show()).stderr, /The beginning is missing.*--only/);
      api.log = `2027-01-31T02-17-04Z-3f9a  by schedule: 1 topic\n${api.log}`;
      assert.equal((await show()).stderr, "Context fake, namespace kafka.\n");
    });
  });
});

describe("the check for a key in a Secret", () => {
  let api: FakeJobs;
  beforeEach(async () => {
    api = await startFakeJobs();
  });
  afterEach(() => {
    api.close();
  });

  it("finds only existing keys, and assumes that the key exists if access is forbidden", async () => {
    const has = (secret: string, key: string) => hasSecretKey(api, { namespace: "kafka", secret, key });
    api.secrets.set("hook", { url: "aHR0cDov" });
    assert.deepEqual(
      [await has("hook", "url"), await has("hook", "key"), await has("gone", "url")],
      [true, false, false],
    );
    api.disturb = () => 403;
    assert.equal(await has("gone", "url"), true);
  });
});
