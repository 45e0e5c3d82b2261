import assert from "node:assert/strict";
import {
  CA_ROTATION_PHASES,
  type CaRotation,
  type CaRotationPhase,
  nextCaRotationStates,
  signingCaGeneration,
  trustedCaGenerations,
} from "../../../../components/certificates/caRotation.ts";

const at = (generation: number, rotation: CaRotationPhase): CaRotation => ({ generation, rotation });
const STATES = [1, 2, 3].flatMap((generation) => CA_ROTATION_PHASES.map((rotation) => at(generation, rotation)));
const REAL = STATES.filter(({ generation, rotation }) => generation > 1 || rotation === "done");

describe("a CA rotation", () => {
  it("R-TLS-03 keeps the signing CA trusted before, during and after each step", () => {
    for (const before of REAL) {
      for (const after of nextCaRotationStates(before)) {
        const text = `${JSON.stringify(before)} to ${JSON.stringify(after)}`;
        for (const state of [before, after]) {
          assert.ok(trustedCaGenerations(before).includes(signingCaGeneration(state)), text);
          assert.ok(trustedCaGenerations(after).includes(signingCaGeneration(state)), text);
        }
      }
    }
  });

  it("advances one phase at a time, and can be reversed while the previous CA is still trusted", () => {
    assert.deepEqual(nextCaRotationStates(at(1, "done")), [at(2, "trust")]);
    assert.deepEqual(nextCaRotationStates(at(2, "trust")), [at(2, "sign"), at(1, "done")]);
    assert.deepEqual(nextCaRotationStates(at(2, "sign")), [at(2, "done"), at(2, "trust")]);
    assert.deepEqual(nextCaRotationStates(at(2, "done")), [at(3, "trust")]);
  });
});
