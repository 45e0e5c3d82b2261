import assert from "node:assert/strict";
import type { StatusContext } from "../../../../deploy/status/context.ts";
import type { Deployment } from "../../../../deploy/status/deployed.ts";
import { findFailedJobs } from "../../../../deploy/status/failedJobs.ts";
import type { Workloads } from "../../../../deploy/status/workloads.ts";

const context = {
  kubectl: (words) => `kubectl ${words}`,
  command: (name, words) => `${name} ${words}`,
} as StatusContext;
const job = (name: string, type: string, time: number, owner?: string) => ({
  metadata: { name, ownerReferences: owner ? [{ kind: "CronJob", name: owner }] : [] },
  status: { conditions: [{ type, status: "True", lastTransitionTime: new Date(time), message: "deadline exceeded" }] },
});
const cronJob = (name: string, suspend = false, status = {}) => ({ metadata: { name }, spec: { suspend }, status });
const find = (jobs: object[], cronJobs: object[] = [], deployment?: Deployment) =>
  findFailedJobs({ jobs, cronJobs, pods: [] } as unknown as Workloads, deployment, context);

describe("failed Jobs in status", () => {
  const repair = job("repair-0123abcd", "Failed", 2);

  it("suggests deleting a Job that a deployment would not run again, and explains a failure without a pod", () => {
    const [problem] = find([repair]);
    assert.equal(problem?.command, "kubectl delete job repair-0123abcd && up --refresh");
    assert.match(problem.output?.[0] ?? "", /deadline exceeded$/);
  });

  it("ignores a Job that a later run or a finished deployment has superseded", () => {
    assert.equal(find([repair, job("repair-12345678-1", "Complete", 1)]).length, 1);
    assert.deepEqual(find([repair, job("repair-12345678-1", "Complete", 3)]), []);
    const finished: Deployment = { progress: "finished", objects: [], changes: [], droppedResources: [] };
    assert.deepEqual(find([repair], [], finished), []);
    const objects = [{ kind: "Job", namespace: "kafka", name: repair.metadata.name }];
    assert.equal(find([repair], [], { ...finished, objects }).length, 1);
  });

  it("never suggests repeating a restore, even if the CronJobs cannot be listed", () => {
    const runs = [job("first", "Failed", 1, "restore"), job("second", "Failed", 2, "restore")];
    for (const cronJobs of [[cronJob("restore", true)], []])
      assert.equal(find(runs, cronJobs)[0]?.command, "kubectl delete job second first");
  });

  it("clears a failed backup after a successful run whose Job is gone, but not after the backup before a change", () => {
    const jobs = [job("nightly", "Failed", 1, "kafka-backup"), job("kafka-backup-0123abcd", "Complete", 2)];
    assert.equal(find(jobs, [cronJob("kafka-backup")]).length, 1);
    assert.deepEqual(find(jobs, [cronJob("kafka-backup", false, { lastSuccessfulTime: new Date(3) })]), []);
  });
});
