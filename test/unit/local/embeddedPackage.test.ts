/** The separate package that builds the local cluster. */
import assert from "node:assert/strict";
import { assertCompatibleEmbeddedModule, loadEmbeddedModule } from "../../../local/embeddedPackage.ts";

describe("the package kafka-platform-embedded", () => {
  it("is rejected with a remedy if it has the exports of an older version", async () => {
    const current = await loadEmbeddedModule();
    assert.equal(assertCompatibleEmbeddedModule(current), current);
    const earlier = { ensureKubectl: current.ensureKubectl, upSteps: current.clusterStartupSteps };
    assert.throws(
      () => assertCompatibleEmbeddedModule(earlier),
      /is older than kafka-platform\. Install both archives/,
    );
  });
});
