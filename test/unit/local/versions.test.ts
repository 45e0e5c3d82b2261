import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import { EMBEDDED_IMAGE_NAMES, EMBEDDED_VERSIONS } from "../../../local/versions.ts";
import { projectPath } from "../../support/paths.ts";

describe("local versions", () => {
  const manifest = JSON.parse(readFileSync(projectPath("package.json"), "utf8")) as Record<
    "dependencies" | "devDependencies",
    Record<string, string>
  >;

  it("build the CLI of the SDK's version", () => {
    assert.equal(EMBEDDED_VERSIONS.pulumi, manifest.dependencies["@pulumi/pulumi"]);
  });

  // The two may differ within a major release: the npm package must exist for every laptop, whereas a new image restarts
  // every broker.
  it("give pods the major release of Node that the tests run on", () => {
    assert.equal(EMBEDDED_VERSIONS.node.split(".")[0], manifest.devDependencies["node"]?.split(".")[0]);
  });

  it("give images their official names", () => {
    assert.equal(EMBEDDED_IMAGE_NAMES.kafka("4.3.1"), "docker.io/apache/kafka:4.3.1");
    assert.equal(EMBEDDED_IMAGE_NAMES.node, `docker.io/library/node:${EMBEDDED_VERSIONS.node}-bookworm-slim`);
  });
});
