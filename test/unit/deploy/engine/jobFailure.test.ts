import assert from "node:assert/strict";
import { parseJobFailure } from "../../../../deploy/engine/reports/jobFailure.ts";
import { providerJobReasons } from "../../../support/engine/providerErrors.ts";

describe("the message of a failed Job", () => {
  const message = "x orders was rejected\n[2027-01-01 10:00:00] ERROR in the log\n[secret] is wrong\nfailed: 1 change";
  const reasons = providerJobReasons(`${message}\n`);
  for (const [release, error] of [
    ["3.217", ["4 errors occurred:", ...reasons].join("\n\t* ")],
    ["3.280", reasons.join("\n")],
  ] as const)
    it(`is found in the error of Pulumi ${release}`, () => {
      assert.deepEqual(parseJobFailure(error), { namespace: "kafka-shop", pod: "job-x7", message });
    });
});
