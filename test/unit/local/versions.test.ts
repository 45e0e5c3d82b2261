import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import { EMBEDDED_IMAGE_NAMES, EMBEDDED_VERSIONS } from "../../../local/versions.ts";
import { projectPath } from "../../support/paths.ts";

describe("the versions that the local cluster pins", () => {
  const manifest = JSON.parse(readFileSync(projectPath("package.json"), "utf8")) as Record<
    "dependencies" | "devDependencies",
    Record<string, string>
  >;

  it("include a Pulumi CLI with the same version as the SDK", () => {
    assert.equal(EMBEDDED_VERSIONS.pulumi, manifest.dependencies["@pulumi/pulumi"]);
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
