import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import { EMBEDDED_IMAGE_NAMES, EMBEDDED_VERSIONS } from "../../../local/versions.ts";
import { projectPath } from "../../support/paths.ts";

describe("local versions", () => {
  const manifest = JSON.parse(readFileSync(projectPath("package.json"), "utf8")) as Record<
    "dependencies" | "devDependencies",
    Record<string, string>
  >;

  it("build the CLI of the SDK's version, and the image of the project's Node", () => {
    assert.equal(EMBEDDED_VERSIONS.pulumi, manifest.dependencies["@pulumi/pulumi"]);
    assert.equal(EMBEDDED_VERSIONS.node, manifest.devDependencies["node"]);
  });

  it("give images their official names", () => {
    assert.equal(EMBEDDED_IMAGE_NAMES.kafka("4.3.1"), "docker.io/apache/kafka:4.3.1");
    assert.equal(EMBEDDED_IMAGE_NAMES.node, `docker.io/library/node:${EMBEDDED_VERSIONS.node}-bookworm-slim`);
  });
});
