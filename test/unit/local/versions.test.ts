import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import { EMBEDDED_IMAGE_NAMES, EMBEDDED_VERSIONS, pulumiSdkVersion } from "../../../local/versions.ts";
import { MIN_PULUMI_VERSION, TESTED_PULUMI_VERSION } from "../../../stacks/state/engineCalls.ts";
import { projectPath } from "../../support/paths.ts";

describe("the versions that the local cluster pins", () => {
  const manifest = JSON.parse(readFileSync(projectPath("package.json"), "utf8")) as Record<
    "devDependencies",
    Record<string, string>
  >;

  it("include the oldest and the newest Pulumi CLI of the manual, and the newest one matches the SDK", () => {
    const { oldestPulumi, pulumi } = EMBEDDED_VERSIONS;
    assert.deepEqual([oldestPulumi, pulumi], [MIN_PULUMI_VERSION, TESTED_PULUMI_VERSION]);
    assert.equal(pulumi, pulumiSdkVersion("pulumi"));
  });

  // The two may differ within a major release: the npm package must exist for every laptop, whereas a new image restarts
  // every broker.
  it("include the same major release of Node.js for pods as for the tests", () => {
    assert.equal(EMBEDDED_VERSIONS.node.split(".")[0], manifest.devDependencies["node"]?.split(".")[0]);
  });

  it("appear in images with the official names", () => {
    assert.equal(EMBEDDED_IMAGE_NAMES.kafka("4.3.1"), "docker.io/apache/kafka:4.3.1");
    assert.equal(EMBEDDED_IMAGE_NAMES.node, `docker.io/library/node:${EMBEDDED_VERSIONS.node}-bookworm-slim`);
  });
});
