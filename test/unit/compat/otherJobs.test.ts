import assert from "node:assert/strict";
import { findConflictingJob, findRollingRestart, type JobSummary } from "../../../compat/adapters/balance/otherJobs.ts";

describe("the released checks make a balance give way", () => {
  const job = (name: string, minute: number, type?: string, replicas = 3): JobSummary => ({
    metadata: { name, creationTimestamp: new Date(minute * 60_000).toISOString() },
    spec: { template: { spec: { containers: [{ command: ["node", "agent.mjs", JSON.stringify({ replicas })] }] } } },
    status: { conditions: type ? [{ type, status: "True" }] : [] },
  });
  const reason = (...jobs: JobSummary[]) =>
    findConflictingJob(
      [job("b-own", 50), ...jobs],
      { preflight: "p", settle: "s", renewals: "r", balance: "b" },
      3,
      "b-own-x1",
    );

  it("to the Jobs of a deployment while they run", () => {
    assert.match(reason(job("p-1", 55)) ?? "", /a deployment is in progress \(Job p-1\)/);
    assert.match(reason(job("p-1", 55, "Complete"), job("s-1", 56)) ?? "", /Job s-1/);
    assert.equal(reason(job("p-1", 55, "Complete"), job("s-1", 56, "Failed")), undefined);
  });

  it("to a deployment that has drained a broker, but not to a deployment that was refused", () => {
    assert.match(reason(job("p-1", 55, "Complete", 2)) ?? "", /Job p-1/);
    assert.equal(reason(job("p-1", 55, "Failed", 2)), undefined);
  });

  it("to a rolling restart, even between the restarts of two brokers", () => {
    const set = (observedGeneration: number, updatedReplicas: number) =>
      findRollingRestart([
        undefined,
        {
          metadata: { name: "kafka", generation: 2 },
          spec: { replicas: 3 },
          status: { observedGeneration, updatedReplicas },
        },
      ]);
    const rolling = "a rolling restart is under way (StatefulSet kafka)";
    assert.deepEqual([set(1, 3), set(2, 1), set(2, 3)], [rolling, rolling, undefined]);
  });

  it("to restarts for renewed certificates, but not to a renewal Job that has only just started", () => {
    assert.match(reason(job("r-1", 55)) ?? "", /renewed certificates \(Job r-1\)/);
    assert.equal(reason(job("r-1", 55, "Complete"), job("r-2", Date.now() / 60_000)), undefined);
  });

  it("to an older balance, but not to a newer one", () => {
    assert.deepEqual([reason(job("b-1", 40)), reason(job("b-2", 55))], ["Job b-1 is already rebalancing", undefined]);
  });
});
