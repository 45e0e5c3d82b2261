/** Tests `npm start` after a deployment that was stopped between deleting a Job and creating its replacement. */
import assert from "node:assert/strict";
import { retryWithRefresh } from "../../../../cli/start/refresh.ts";
import { EngineError, ResourceFailedError } from "../../../../deploy/engine/errors.ts";

describe("the deployment that npm start runs", () => {
  /** Fails every attempt with this message, and returns whether each attempt used a refresh. */
  async function tries(message: string, isPreview = false): Promise<boolean[]> {
    const refreshed: boolean[] = [];
    const failure = isPreview
      ? new EngineError("dev", message)
      : new ResourceFailedError("dev", [{ urn: "urn", type: "Job", name: "volumes", message }]);
    const up = (refresh: boolean) => {
      refreshed.push(refresh);
      return Promise.reject(failure);
    };
    await assert.rejects(
      retryWithRefresh(up, () => undefined),
      failure,
    );
    return refreshed;
  }

  it("is retried once with a refresh if an object in the state is missing from the cluster", async () => {
    assert.deepEqual(await tries('jobs.batch "kafka-volumes-849757f8" not found'), [false, true]);
    assert.deepEqual(await tries('Preview failed: configmaps "kafka-config" not found', true), [false, true]);
  });

  it("is not retried if a refresh cannot help", async () => {
    for (const message of [
      'namespaces "shop" not found',
      'MountVolume.SetUp failed: secret "s3" not found',
      "OOMKilled",
    ])
      assert.deepEqual(await tries(message), [false], message);
  });
});
