/** Tests that an engine that is too old gets a specific error. The fake engine responds as old engines do. */
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import * as grpc from "@grpc/grpc-js";
import * as pulumi from "@pulumi/pulumi";
import {
  assertSupportedPulumi,
  isOutputKnown,
  isProtectedResource,
  MIN_PULUMI_VERSION,
} from "../../../../stacks/state/engineCalls.ts";

type Answer = (call: unknown, done: (error: Partial<grpc.ServiceError> | null, answer?: unknown) => void) => void;

const sdk = createRequire(createRequire(import.meta.url).resolve("@pulumi/pulumi"));
const { EngineService } = sdk("./proto/engine_grpc_pb") as { EngineService: grpc.ServiceDefinition };
const { RequirePulumiVersionResponse } = sdk("./proto/engine_pb") as {
  RequirePulumiVersionResponse: new () => unknown;
};

/** Returns the program's error for this engine, or undefined if the program continues. */
async function told(requirePulumiVersion?: Answer): Promise<unknown> {
  const server = new grpc.Server();
  server.addService(EngineService, requirePulumiVersion === undefined ? {} : { requirePulumiVersion });
  const port = await new Promise<number>((done, fail) => {
    server.bindAsync("127.0.0.1:0", grpc.ServerCredentials.createInsecure(), (error, bound) => {
      if (error) fail(error);
      else done(bound);
    });
  });
  try {
    pulumi.runtime.resetOptions("kafka-platform", "test", -1, `127.0.0.1:${port}`, "", true, "organization");
    return await assertSupportedPulumi(false).then(
      () => undefined,
      (error: unknown) => error,
    );
  } finally {
    server.forceShutdown();
  }
}

describe("the Pulumi version check", () => {
  // Otherwise, later test files in the same process would still call this file's engine.
  after(() => {
    pulumi.runtime.resetOptions("", "", -1, "", "", false, "");
  });

  it("accepts a recent engine, and asks for an upgrade if the engine is too old or lacks the version call", async () => {
    assert.equal(
      await told((_, done) => {
        done(null, new RequirePulumiVersionResponse());
      }),
      undefined,
    );
    const old = 'Pulumi CLI version 3.216.0 does not satisfy the version range ">=3.217.0"';
    for (const answer of [
      undefined,
      ((_, done) => {
        done({ code: grpc.status.UNKNOWN, details: old });
      }) as Answer,
    ]) {
      const error = await told(answer);
      assert.ok(pulumi.RunError.isInstance(error));
      assert.match(error.message, new RegExp(`expected ${MIN_PULUMI_VERSION} or later`));
    }
  });
});

describe("a private field of Pulumi's SDK", () => {
  it("causes an error instead of a wrong answer if the SDK no longer has it", async () => {
    assert.equal(await isOutputKnown(pulumi.output(1)), true);
    assert.throws(() => isOutputKnown({} as pulumi.Output<unknown>), /lacks the field isKnown/);
    assert.throws(() => isProtectedResource(Object.create(null) as pulumi.Resource), /lacks the field __protect/);
  });
});
