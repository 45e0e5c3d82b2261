/** Keeps a stack's state in a bucket of a real S3 server, whose locks only the Pulumi CLI can read. The tests build on each other. */
import assert from "node:assert/strict";
import * as deploy from "../../deploy/index.ts";
import { status } from "../../deploy/status/status.ts";
import { CloudStack } from "../support/clouds/cloudStack.ts";
import { sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { type S3Server, startS3Server } from "../support/processes/s3Server.ts";

const LOCK = ".pulumi/locks/organization/kafka-platform/s3/killed.json";

describe("a stack whose state is in S3", function () {
  this.timeout(600_000);
  let s3: S3Server;
  let stack: CloudStack;
  let options: CloudStack["options"];

  before(async () => {
    s3 = await startS3Server("states");
    const settings = { preset: "none", kafka: { replicas: 1, storage: { data: "2Gi" } } } as const;
    stack = await CloudStack.open(await sharedCloud("plain"), "s3", settings);
    const env = {
      ...stack.options.env,
      ...s3.secret,
      AWS_EC2_METADATA_DISABLED: "true",
      PULUMI_BACKEND_URL: `s3://${s3.bucket}?endpoint=${s3.endpoint}&use_path_style=true&region=us-east-1`,
    };
    options = { ...stack.options, env };
  });
  after(async () => {
    await stack.remove();
    await s3.stop();
  });

  it("is deployed, and its next change is compared with the stored settings", async () => {
    await stack.up(options);
    assert.equal((await status(stack.name, options)).deployment, "finished");
    assert.deepEqual((await stack.preview({ ...options, expectNoChanges: true })).steps, []);
    stack.configure({ kafka: { storage: { data: "1Gi" } } });
    await assert.rejects(stack.preview(options), /volume-shrunk/);
    stack.configure({ kafka: { storage: { data: "2Gi" } } });
  });

  it("reports who holds its lock, and can be destroyed once the lock is released", async () => {
    const lock = { pid: 1, username: "runner", hostname: "build.test", timestamp: new Date().toISOString() };
    await s3.put(LOCK, JSON.stringify(lock));
    await assert.rejects(stack.up(options), (error) => {
      assert.ok(error instanceof deploy.StackLockedError, String(error));
      assert.match(error.holders.join(), /runner@build\.test/);
      return true;
    });
    await deploy.cancel(stack.name, options);
    assert.ok((await stack.destroy(options)).steps.some(({ type }) => type.endsWith(":StatefulSet")));
  });
});
