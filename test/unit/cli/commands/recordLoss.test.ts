import assert from "node:assert/strict";
import { planOfChange } from "../../../support/plans.ts";
import { Workstation } from "../../../support/releasedForms/workstation.ts";

describe("a command that would delete records", () => {
  const plans = () => [
    planOfChange({ topics: { items: { orders: {} } } }, { topics: { items: { orders: { state: "absent" } } } }),
  ];
  let workstation: Workstation;
  let fingerprint: string;
  before(async () => {
    workstation = new Workstation();
    await workstation.open();
    const { stdout } = await workstation.run("preview shop --json", { plans });
    ({ fingerprint } = JSON.parse(stdout) as { fingerprint: string });
  });
  after(() => {
    workstation.close();
  });

  const cases: readonly (readonly [line: string, exitCode: number, answer?: string])[] = [
    ["up shop", 8],
    ["up shop --yes", 8],
    ["up shop --yes", 2, "y"],
    ["up shop --yes --allow-data-loss", 0],
    ["up shop --approved PLAN", 8],
    ["up shop --approved PLAN --allow-data-loss", 0],
    ["destroy shop --yes", 8],
    ["start shop", 8],
    ["start shop --allow-data-loss", 0],
    ["deploy up shop", 2],
    ["deploy up shop", 2, "y"],
    ["deploy up shop", 0, "shop"],
    ["deploy up shop --yes", 0],
    ["deploy up shop --approved PLAN", 0],
    ["deploy destroy shop", 2, "y"],
    ["start --stack shop", 0],
  ];
  for (const [line, exitCode, answer] of cases) {
    const outcome = exitCode === 0 ? "deletes them" : `changes nothing and exits with ${exitCode}`;
    it(`${line} ${outcome}, given ${answer === undefined ? "no terminal" : `the answer ${answer}`}`, async () => {
      const given = answer === undefined ? { plans } : { plans, answer };
      const { status, stderr, effects } = await workstation.run(line.replace("PLAN", fingerprint), given);
      const hasChanged = effects.some((effect) => /: (?:up|destroy) shop/.test(effect));
      assert.deepEqual({ status, hasChanged }, { status: exitCode, hasChanged: exitCode === 0 }, stderr);
    });
  }
});
