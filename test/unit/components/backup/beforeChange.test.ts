import assert from "node:assert/strict";
import { backUpBeforeChange } from "../../../../components/backup/job/metadata/beforeChange.ts";
import { findRecentJobProblem } from "../../../../components/shared/jobs/jobProblem.ts";
import { JOB_PROBLEM_ANNOTATION } from "../../../../components/shared/jobs/problemAnnotation.ts";
import { AGENT_EXIT_CODES } from "../../../../components/shared/runtime/exit.ts";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";

describe("a backup before a change", () => {
  const silent = { write: () => true };
  const reason = "the Secret of backup.secret has no AWS_ACCESS_KEY_ID";
  /** Returns the annotations that the Job gets if access to the bucket fails with `error`, or succeeds without it. */
  const told = async (isUp: boolean, error: string | undefined, makesBucket = false) => {
    const changes: unknown[] = [];
    const api = () => ({
      send: (_: string, __: unknown, change: unknown) => {
        changes.push(change);
        return Promise.resolve({ code: 200, body: {} });
      },
    });
    const tried = () => (error === undefined ? Promise.resolve(AGENT_EXIT_CODES.ok) : Promise.reject(new Error(error)));
    const options = { discovery: "kafka-headless", api: api as never, makesBucket, look: tried };
    const hasAddress = () => Promise.resolve(isUp);
    const out = createReporter(false, { out: silent, err: silent });
    assert.equal(await backUpBeforeChange({ ...options, hasAddress }, tried, out), AGENT_EXIT_CODES.ok);
    return changes.map((change) => (change as { metadata: { annotations: object } }).metadata.annotations);
  };

  it("reports a missing credential in the Job's annotation, even before the cluster exists", async () => {
    for (const isUp of [true, false]) {
      assert.deepEqual(await told(isUp, reason), [{ [JOB_PROBLEM_ANNOTATION]: reason }]);
      assert.deepEqual(await told(isUp, undefined), []);
    }
  });

  it("reports a missing bucket, unless the stack is about to create it", async () => {
    assert.deepEqual(await told(false, "404 NoSuchBucket", true), []);
    assert.equal((await told(false, "404 NoSuchBucket")).length, 1);
  });

  it("causes a warning only in the deployment that ran it", () => {
    const job = { annotations: { [JOB_PROBLEM_ANNOTATION]: reason }, completionTime: "2026-12-01T10:00:00Z" };
    const at = (time: string) => findRecentJobProblem(job, Date.parse(`2026-12-01T${time}Z`));
    assert.deepEqual([at("09:58:00"), at("10:01:00"), at("10:30:00")], [reason, reason, undefined]);
    assert.equal(findRecentJobProblem({ ...job, completionTime: undefined }, 0), undefined);
  });
});
