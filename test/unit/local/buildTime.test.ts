import assert from "node:assert/strict";
import { BuildTimeEstimator } from "../../../local/build/buildTimeEstimator.ts";

const MINUTE = 60_000;
const packages = (from: number, to: number) => Array.from({ length: to - from }, (_, index) => `p${from + index}`);

describe("the estimate of the remaining build time", () => {
  it("covers all queued builds, and counts a shared package once", () => {
    const estimator = new BuildTimeEstimator();
    estimator.expect(packages(0, 600));
    estimator.expect(packages(400, 1000));
    for (const line of [...packages(0, 50), "go: downloading example.test/module v1.0.0"])
      estimator.recordCompiled(line);
    assert.equal(estimator.describe(MINUTE), "50 of 1000 Go packages");
    for (const line of packages(50, 200)) estimator.recordCompiled(line);
    assert.equal(estimator.describe(2 * MINUTE), "200 of 1000 Go packages, about 8 min left");
  });

  it("counts cached packages as done, but takes the rate only from compiled packages", () => {
    const estimator = new BuildTimeEstimator();
    estimator.expect(packages(0, 1000));
    for (const line of packages(0, 100)) estimator.recordCompiled(line);
    estimator.recordBuild(packages(0, 600), MINUTE);
    assert.equal(estimator.describe(0), "600 of 1000 Go packages, about 4 min left");
  });
});
