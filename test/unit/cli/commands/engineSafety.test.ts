import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { mock } from "node:test";
import { DryRunEnd } from "../../../../cli/commands/confirm.ts";
import { createVolumePrompts } from "../../../../cli/commands/engine/steps.ts";
import type { PlatformPlan } from "../../../../stacks/plan/types.ts";
import { projectPath } from "../../../support/paths.ts";
import { planOfChange, planWith } from "../../../support/plans.ts";
import { Workstation } from "../../../support/releasedForms/workstation.ts";

describe("the commands that run the engine", () => {
  let workstation: Workstation;
  before(async () => {
    workstation = new Workstation();
    await workstation.open();
  });
  after(() => {
    workstation.close();
  });

  describe("if the state has another context than the stack file", () => {
    const DESTROY = "destroy shop --yes --allow-data-loss";

    for (const line of [DESTROY, "refresh shop", "refresh absent"]) {
      it(`${line} prints the context that the engine uses`, async () => {
        const { stderr, effects } = await workstation.run(line, { storedContext: "second" });
        assert.match(effects.at(-1) ?? "", /^second, /);
        assert.match(stderr, /^Stack \w+, context second, /);
      });

      it(`${line} acts on the cluster that --context selects`, async () => {
        const { effects } = await workstation.run(`${line} --context current`, { storedContext: "second" });
        assert.match(effects.at(-1) ?? "", /^current, /);
      });
    }

    it("refresh does nothing if the stack file's context has not been deployed", async () => {
      const given = { storedContext: null, moreSettings: "  kafka-platform:kubernetes: { context: second }\n" };
      const { status, stderr, effects } = await workstation.run("refresh shop", given);
      assert.deepEqual([status, effects], [2, []]);
      assert.match(stderr, /--context second/);
      const chosen = await workstation.run("refresh shop --context second", given);
      assert.deepEqual(chosen.effects, ["second, login state: refresh shop"]);
    });
  });

  describe("after Ctrl-C on a terminal, between the preview and the change", () => {
    const given = { answer: "y", afterPreview: () => process.emit("SIGINT") };
    // The next command that runs the engine forgets the interruption, so that it does not affect other tests.
    afterEach(() => workstation.run("outputs shop"));

    for (const line of ["up shop --yes", "destroy shop --yes --allow-data-loss", "migrate shop security --yes"]) {
      it(`${line} changes nothing`, async () => {
        const { status, effects, folder } = await workstation.run(line, given);
        assert.match(effects.join("\n"), /^current, login state: preview\w* shop$/);
        assert.equal(status, 130);
        assert.doesNotMatch(readFileSync(join(folder, "Pulumi.shop.yaml"), "utf8"), /alongside/);
      });
    }

    it("up --approved changes nothing", async () => {
      const { stdout } = await workstation.run("preview shop --json");
      const { fingerprint } = JSON.parse(stdout) as { fingerprint: string };
      const { status, effects } = await workstation.run(`up shop --approved ${fingerprint}`, given);
      assert.deepEqual([status, effects], [130, ["current, login state: preview shop"]]);
    });
  });

  for (const line of ["preview shop", "up shop --yes"]) {
    it(`${line} prints a line before it resolves its target, except in the released form`, async () => {
      const { stderr } = await workstation.run(line);
      assert.match(stderr, /^Preparing the plan for stack "shop" …\nStack shop, /);
      assert.match((await workstation.run(`deploy ${line}`)).stderr, /^Stack shop, /);
    });
  }

  it("migrate volumes prints its plan as one JSON document in a dry run", async () => {
    const stdout = mock.method(process.stdout, "write", () => true);
    const stderr = mock.method(process.stderr, "write", () => true);
    const { say, confirm } = createVolumePrompts({ stack: "shop", dryRun: true, json: true }, "current");
    say("These claims are deleted:\n  data-kafka-0");
    const confirmed = confirm("");
    for (const stub of [stdout, stderr]) stub.mock.restore();
    await assert.rejects(confirmed, DryRunEnd);
    assert.deepEqual(
      stdout.mock.calls.map((call) => JSON.parse(String(call.arguments[0])) as unknown),
      [{ stack: "shop", replaced: [], lines: ["These claims are deleted:", "  data-kafka-0"] }],
    );
  });

  for (const [line, moment] of [
    ["destroy shop", "duringQuestion"],
    ["destroy shop --yes --allow-data-loss", "afterPreview"],
  ] as const) {
    it(`${line} deletes nothing if another deployment has changed the state since the plan`, async () => {
      const storedResources: object[] = [];
      const deploy = () => storedResources.push({ urn: "urn:pulumi:shop::kafka-platform::Namespace::clients" });
      const given = { answer: "shop", storedResources, [moment]: deploy };
      const { status, stderr, effects } = await workstation.run(line, given);
      assert.deepEqual([status, effects], [11, ["current, login state: previewDestroy shop"]]);
      assert.match(stderr, /the stack was changed after the preview\. Nothing was changed/);
    });
  }

  it("up --yes needs --allow-data-loss when a loss begins to wait for a window, and not again in the window", async () => {
    const lowered = { kafka: { config: { "offsets.retention.minutes": "60" } } };
    const losses = planOfChange({}, lowered).losses.map(({ line }) => line);
    const held = {
      lines: ["waiting for the maintenance window"],
      opensAt: "",
      nodeSets: ["kafka"],
      losses,
      change: "later",
    };
    const run = (plan: PlatformPlan) => workstation.run("up shop --yes", { plans: () => [plan] });
    const refused = await run(planWith({ held }));
    assert.equal(refused.status, 8);
    assert.match(refused.stderr, /^Data that is lost in the maintenance window:\n {2}consumer groups: /m);
    assert.equal((await run(planWith({ held, lastHeld: held }))).status, 0);
    assert.equal((await run(planOfChange({}, lowered, { lastHeld: held }))).status, 0);
    assert.equal((await run(planOfChange({}, lowered, { lastHeld: { ...held, losses: ["another loss"] } }))).status, 8);
  });

  it("up --yes deploys nothing if the program hands over no plan", async () => {
    const { status, stderr, effects } = await workstation.run("up shop --yes --allow-data-loss", { plans: () => [] });
    assert.deepEqual([status, effects], [1, ["current, login state: preview shop"]]);
    assert.match(stderr, /did not hand over a plan/);
  });

  for (const line of ["up shop", "migrate shop security"]) {
    it(`${line} stops and leaves the stack file as it was if another deployment runs during the question`, async () => {
      let heap = "1g";
      const plans = () => [planOfChange({ kafka: { heap } }, {})];
      const given = { answer: "y", plans, duringQuestion: () => (heap = "900m") };
      const { status, stderr, folder } = await workstation.run(line, given);
      assert.equal(status, 11, stderr);
      assert.match(stderr, /the stack was changed after the preview\. Nothing was changed/);
      assert.doesNotMatch(readFileSync(join(folder, "Pulumi.shop.yaml"), "utf8"), /alongside/);
    });
  }

  it("up does not deploy a stack file that was edited after its preview", async () => {
    const afterPreview = (): void => {
      const file = projectPath("Pulumi.shop.yaml");
      writeFileSync(file, readFileSync(file, "utf8").replace("partitions: 6", "partitions: 12"));
    };
    const { status, stderr } = await workstation.run("up shop", { answer: "y", afterPreview });
    assert.equal(status, 11);
    assert.match(stderr, /differs from the approved plan: the settings .*Nothing was changed/);
  });
});
