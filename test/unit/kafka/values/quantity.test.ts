import assert from "node:assert/strict";
import { nextClaimExpansionStep } from "../../../../components/shared/runtime/claims.ts";
import { parseQuantity } from "../../../../kafka/values/quantity.ts";
import { containsValue } from "../../../../stacks/apiServer/fieldValues.ts";

describe("a Kubernetes quantity", () => {
  it("may have any suffix, exponent and form of number that the API server accepts", () => {
    const expected = {
      "2e12": 2e12,
      "2E+3": 2000,
      "15e-1": 1.5,
      "2E": 2e18,
      "1Ei": 2 ** 60,
      "1.5Gi": 1.5 * 2 ** 30,
      "1Ki": 1024,
      "1k": 1000,
      "250m": 0.25,
      "500u": 0.0005,
      "5n": 5e-9,
      ".5": 0.5,
      "+5.": 5,
    };
    for (const [text, value] of Object.entries(expected)) assert.equal(parseQuantity(text), value, text);
  });

  it("is not read from other text", () => {
    for (const text of ["", "Gi", "1K", "1ki", "1GB", "1e", "1e3Gi", "1 Gi", "0x10"])
      assert.equal(parseQuantity(text), undefined, text);
  });

  it("with an exponent is the size of a claim, so a larger claim is not shrunk", () => {
    const size = { storage: "2e12" };
    const claim = { spec: { resources: { requests: size } }, status: { phase: "Bound", capacity: size } };
    assert.deepEqual(nextClaimExpansionStep({ name: "data", size: "1Ti" }, claim), { kind: "done" });
  });

  it("equals the same amount in another form", () => {
    assert.ok(containsValue({ storage: "2e12" }, { storage: "2T" }));
    assert.ok(!containsValue({ storage: "3e12" }, { storage: "2T" }));
  });
});
