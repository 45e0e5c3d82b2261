import assert from "node:assert/strict";
import { BuildTimeEstimator } from "../../../local/build/buildTimeEstimator.ts";

const MINUTE = 60_000;

describe("time that building takes yet", () => {
  it("follows from the packages that are missing and the pace so far, with what is built after it", () => {
    const pace = new BuildTimeEstimator();
    assert.equal(pace.formatTimeLeft("kubernetes", 50, MINUTE), "", "too early to say");
    assert.equal(pace.formatTimeLeft("kubernetes", 1237, 5 * MINUTE), ", some 5 min left");
    pace.recordBuild(2474, 10 * MINUTE);
    assert.equal(pace.formatTimeLeft("coredns", 20, MINUTE), ", some 1 min left");
    assert.equal(pace.formatTimeLeft("versitygw", 200, MINUTE), "", "nobody has counted them");
  });
});
