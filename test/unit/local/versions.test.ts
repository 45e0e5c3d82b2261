import { strict as assert } from "node:assert";
import { EMBEDDED_IMAGE_NAMES, EMBEDDED_VERSIONS, pulumiSdkVersion } from "../../../local/versions.ts";
import { MIN_PULUMI_VERSION, TESTED_PULUMI_VERSION } from "../../../stacks/state/engineCalls.ts";

describe("the versions that the local cluster pins", () => {
  it("include the oldest and the newest Pulumi CLI of the manual, and the newest one matches the SDK", () => {
    const { oldestPulumi, pulumi } = EMBEDDED_VERSIONS;
    assert.deepEqual([oldestPulumi, pulumi], [MIN_PULUMI_VERSION, TESTED_PULUMI_VERSION]);
    assert.equal(pulumi, pulumiSdkVersion("pulumi"));
  });

  it("appear in images with the official names", () => {
    assert.equal(EMBEDDED_IMAGE_NAMES.kafka("4.3.1"), "docker.io/apache/kafka:4.3.1");
    assert.equal(EMBEDDED_IMAGE_NAMES.node, `docker.io/library/node:${EMBEDDED_VERSIONS.node}-bookworm-slim`);
  });
});
