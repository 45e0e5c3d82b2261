/** Tests that an approval covers a change that waits for a maintenance window, and its deployment in the window. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { NotApprovedError } from "../../../../deploy/engine/errors.ts";
import { preview, type UpOptions, up } from "../../../../deploy/engine/operations.ts";
import type { Step } from "../../../../deploy/engine/results.ts";
import { createPlanRecorder, type FingerprintPart, fingerprintPlan } from "../../../../deploy/plan/fingerprint.ts";
import { listUnapprovedEffects, predictUnapprovedEffects } from "../../../../deploy/plan/heldApproval.ts";
import { losses } from "../../../../deploy/plan/notices.ts";
import type { PlatformPlan } from "../../../../stacks/plan/types.ts";
import { PLATFORM_RESOURCE_TYPE } from "../../../../stacks/state/formats.ts";
import { merge, running } from "../../../support/maintenance/decisions.ts";
import { planAfter, planWith, previewOf } from "../../../support/plans.ts";
import { type LibraryProject, openLibraryProject } from "../../../support/releasedForms/library.ts";
import { BEFORE, stepEvent, WaitingStack } from "../../../support/releasedForms/waitingStack.ts";
import { Workstation } from "../../../support/releasedForms/workstation.ts";
import { begun, settings } from "../../../support/settings/deployments.ts";

const HEAP: SettingsInput = { kafka: { heap: "1200m" } };
const TOPIC: SettingsInput = { topics: { items: { refunds: {} } } };
const LOST_OFFSETS: SettingsInput = { kafka: { config: { "offsets.retention.minutes": 20_160 } } };
const STATEFUL_SET = "kubernetes:apps/v1:StatefulSet";
const PAUSE = {
  rule: "paused",
  severity: "warning",
  message: "",
  path: "",
  found: "",
  expected: "",
  remedy: "",
} as const;

const notApproved =
  (differs: readonly FingerprintPart[], text = /Nothing was changed/) =>
  (error: unknown): boolean => {
    assert.ok(error instanceof NotApprovedError, String(error));
    assert.deepEqual(error.differs, differs);
    assert.match(error.message, text);
    return true;
  };

describe("the approval of a plan in which a change waits", () => {
  let project: LibraryProject;
  let stack: WaitingStack;
  let approved: string;
  async function use(...args: Parameters<typeof WaitingStack.create>): Promise<void> {
    stack = await WaitingStack.create(...args);
    project.useEngine(stack.scenario);
  }
  const fingerprint = async (): Promise<string> => (await preview("shop", project.options)).fingerprint ?? "";
  const deploy = (options: UpOptions = {}) => up("shop", { ...project.options, approved, ...options });
  beforeEach(async () => {
    project = await openLibraryProject();
    await use(merge(HEAP, TOPIC));
    approved = await fingerprint();
  });
  afterEach(() => {
    project.close();
  });

  it("has one more digest than the approval of a plan in which nothing waits", async () => {
    stack.isOpen = true;
    assert.match(await fingerprint(), /^1(?:\.[\w-]{16}){5}$/);
    assert.match(approved, /^1(?:\.[\w-]{16}){6}$/);
  });

  it("does not cover a stack file that differs only in what waits", async () => {
    await use(merge({ kafka: { heap: "1300m" } }, TOPIC));
    await assert.rejects(deploy(), notApproved(["settings", "steps"], /approved plan: the settings differ/));
    stack.isOpen = true;
    await assert.rejects(deploy(), notApproved(["settings", "steps"]));
    assert.deepEqual(stack.deployed, []);
  });

  it("does not cover a stack file in which a loss of offsets waits too", async () => {
    await use(HEAP);
    approved = await fingerprint();
    await use(merge(HEAP, LOST_OFFSETS));
    await assert.rejects(deploy(), NotApprovedError);
    stack.isOpen = true;
    await assert.rejects(deploy(), NotApprovedError);
    assert.deepEqual(stack.deployed, []);
  });

  it("deploys the plan, then nothing until the window opens, and then the change once", async () => {
    const { pending } = await deploy();
    assert.match(pending?.join() ?? "", /kafka\.heap/);
    assert.deepEqual([(await deploy()).pending, stack.deployed], [pending, ["held"]]);
    stack.isOpen = true;
    assert.equal((await deploy()).pending, undefined);
    await assert.rejects(deploy(), NotApprovedError);
    assert.deepEqual(stack.deployed, ["held", "whole"]);
  });

  it("deploys the change at once with the option now", async () => {
    await deploy();
    await deploy({ now: true });
    assert.deepEqual(stack.deployed, ["held", "whole"]);
  });

  for (const [cause, isOpen, now] of [
    ["the window has opened since the preview", true, false],
    ["the first deployment has the option now", false, true],
  ] as const) {
    it(`deploys the shown plan and then the change, if ${cause}`, async () => {
      const before = merge(BEFORE, { topics: { items: { old: {} } } });
      await use(merge(HEAP, { topics: { items: { old: { state: "absent" } } } }), running(before));
      approved = await fingerprint();
      stack.isOpen = isOpen;
      const checked: boolean[] = [];
      const result = await deploy({ now, checkPlan: ({ pending }) => checked.push(pending !== undefined) });
      assert.deepEqual(
        [stack.deployed, checked, result.pending, result.steps.length],
        [["held", "whole"], [true, false], undefined, 2],
      );
      assert.deepEqual(losses(result).lostData, ["old: deleted, with all its records"]);
    });
  }

  it("covers a second attempt in the window, but not an attempt after other settings have failed", async () => {
    await deploy();
    stack.isOpen = true;
    const [previous, wanted] = [running(merge(BEFORE, TOPIC)), settings(merge(BEFORE, TOPIC, HEAP))];
    const failWith = (input: SettingsInput): void => {
      stack.findings = planAfter(begun(previous, merge(BEFORE, TOPIC, input)), wanted);
    };
    failWith({ kafka: { heap: "1300m" } });
    await assert.rejects(deploy(), NotApprovedError);
    failWith(HEAP);
    await deploy();
    assert.deepEqual(stack.deployed, ["held", "whole"]);
  });

  it("does not cover the change in another cluster", async () => {
    await deploy();
    stack.isOpen = true;
    project.selectCluster("second");
    await assert.rejects(deploy(), /the cluster or the state backend differs/);
    assert.deepEqual(stack.deployed, ["held"]);
  });

  it("does not cover its change after that was withdrawn, although the applied settings are the same", async () => {
    await deploy();
    Object.assign(stack, { isOpen: true, findings: { lastHeld: { change: "another change", losses: [] } } });
    await assert.rejects(deploy(), NotApprovedError);
    assert.deepEqual(stack.deployed, ["held"]);
  });

  it("covers a paused stack only with the option whilePaused", async () => {
    await deploy();
    Object.assign(stack, { isOpen: true, findings: { warnings: [PAUSE] } });
    await assert.rejects(deploy(), notApproved(["steps"], /while the stack is paused$/));
    await deploy({ whilePaused: true });
    assert.deepEqual(stack.deployed, ["held", "whole"]);
  });

  it("does not cover a step outside the window", async () => {
    await deploy();
    project.useEngine({ ...stack.scenario, step: "update" });
    await assert.rejects(deploy(), NotApprovedError);
  });

  const object = { kind: "StatefulSet", name: "kafka" };
  const named = { new: { inputs: { metadata: { name: "kafka" } } } };
  const edit = { ...object, title: "StatefulSet kafka", path: "spec", description: "", keepsPods: false };
  const unseen: readonly (readonly [string, Partial<PlatformPlan>, object, RegExp])[] = [
    [
      "undoes a manual change",
      { manualChanges: [{ ...edit, effect: "removes" }] },
      stepEvent("update", STATEFUL_SET, "brokers", named),
      /Not in the plan: StatefulSet kafka: the deployment removes spec$/,
    ],
    [
      "finishes a restart by day",
      { restartsOutsideWindow: true },
      stepEvent("update", STATEFUL_SET, "brokers", named),
      /Not in the plan: a restart outside the maintenance windows$/,
    ],
    [
      "replaces a resource that holds data",
      {},
      stepEvent("replace", STATEFUL_SET, "brokers", named),
      /Not in the plan: replace StatefulSet kafka: all its pods stop/,
    ],
  ];
  for (const [effect, findings, event, text] of unseen) {
    it(`does not cover a later deployment that ${effect}`, async () => {
      await deploy();
      Object.assign(stack, { isOpen: true, findings, events: [event] });
      await assert.rejects(deploy({ dataLoss: "allow" }), notApproved(["steps"], text));
      assert.deepEqual(stack.deployed, ["held"]);
    });

    it(`deploys nothing if the change would follow at once, and ${effect}`, async () => {
      Object.assign(stack, { isOpen: true, findings, events: [event] });
      await assert.rejects(deploy({ dataLoss: "allow" }), notApproved(["steps"], text));
      assert.deepEqual(stack.deployed, []);
    });
  }

  it("deploys nothing if the change would follow at once, and the stack is paused", async () => {
    stack.findings = { warnings: [PAUSE] };
    await assert.rejects(deploy({ now: true }), notApproved(["steps"], /Nothing was changed.*is paused$/s));
    assert.deepEqual(stack.deployed, []);
    await deploy({ now: true, whilePaused: true });
    assert.deepEqual(stack.deployed, ["held", "whole"]);
  });

  it("reports that the shown plan is deployed, if the stack is paused before the change follows", async () => {
    stack.isOpen = true;
    const checkPlan = (): void => {
      stack.findings = { warnings: [PAUSE] };
    };
    await assert.rejects(
      deploy({ checkPlan }),
      notApproved(["steps"], /had already changed, and those changes are kept/),
    );
    assert.deepEqual(stack.deployed, ["held"]);
  });

  it("does not cover another resource of the user's own program", async () => {
    await deploy();
    project.write("Pulumi.yaml", "name: kafka-platform\nruntime: python\n");
    Object.assign(stack, { isOpen: true, events: [stepEvent("update", "aws:s3/bucket:Bucket", "invoices")] });
    await assert.rejects(deploy({ program: undefined }), notApproved(["steps"], /Not in the plan: update .*invoices$/));
    stack.events = [];
    await deploy({ program: undefined });
    assert.deepEqual(stack.deployed, ["held", "whole"]);
  });
});

describe("the approval of a plan with several platforms", () => {
  const deploying = (name: string, change = name): PlatformPlan =>
    planWith({ name, change, lastHeld: { change, losses: [] } });
  const waiting = (name: string, change = name): PlatformPlan =>
    planWith({
      name,
      lastHeld: { change, losses: [] },
      held: { lines: [], opensAt: "", nodeSets: [], losses: [], change },
    });
  const stashOf = (platform: string): Step => {
    const [type, name] = ["pulumi:index:Stash", `${platform}-applied`];
    const urn = `urn:pulumi:shop::p::${PLATFORM_RESOURCE_TYPE}$${type}::${name}`;
    return { op: "update", urn, type, name, diff: [], replaceKeys: [] };
  };
  const toPreview = (platformPlans: PlatformPlan[], changed: string[] = []) =>
    previewOf(planWith(), { platformPlans, steps: changed.map(stashOf) });
  const approve = (...plans: PlatformPlan[]): string => fingerprintPlan(toPreview(plans), createPlanRecorder(), "", "");
  const countUnapproved = (approved: string, plans: PlatformPlan[], ...changed: string[]): number | undefined =>
    listUnapprovedEffects(approved, toPreview(plans, changed), { hasOwnProgram: true })?.length;

  it("covers each platform in its own window", () => {
    const approved = approve(waiting("eu"), waiting("us"));
    assert.equal(countUnapproved(approved, [deploying("eu"), waiting("us")], "eu"), 0);
    assert.equal(countUnapproved(approved, [deploying("eu", "none"), deploying("us")], "us"), 0);
    assert.equal(countUnapproved(approved, [deploying("eu"), waiting("us")], "eu", "us"), 1);
    assert.equal(countUnapproved(approved, [deploying("eu"), waiting("us", "other")], "eu"), undefined);
  });

  it("does not cover a platform in which nothing waited, even if it has the same change", () => {
    const approved = approve(waiting("eu"), deploying("eu-west"));
    const plans = [deploying("eu"), deploying("eu-west", "eu")];
    assert.equal(countUnapproved(approved, plans, "eu"), 0);
    assert.equal(countUnapproved(approved, plans, "eu", "eu-west"), 1);
  });
});

describe("the prediction for a change that would follow the approved plan at once", () => {
  const held = { lines: [], opensAt: "", nodeSets: [], losses: [], change: "heap" };
  const type = "kubernetes:core/v1:Service";
  const predict = (approvedNames: string[], wholeNames: string[]): string[] => {
    const undoing = (op: Step["op"], names: string[], parts: Partial<PlatformPlan>) => {
      const manualChanges = names.map((name) => ({
        kind: "Service",
        name,
        title: `Service ${name}`,
        path: "spec.ports",
        effect: "overwrites" as const,
        description: "",
        keepsPods: false,
      }));
      const steps = names.map(
        (name): Step => ({ op, urn: name, type, name, objectName: name, diff: [], replaceKeys: [] }),
      );
      const plan = planWith({ manualChanges, ...parts });
      return previewOf(plan, { platformPlans: [plan], steps });
    };
    const context = { hasOwnProgram: false };
    return predictUnapprovedEffects(
      undoing("update", approvedNames, { held }),
      undoing("replace", wholeNames, {}),
      context,
    );
  };

  it("leaves out a manual change that the approved plan undoes, even if it does so with another step", () => {
    assert.deepEqual(predict(["ui"], ["ui", "kafka"]), ["Service kafka: the deployment overwrites spec.ports"]);
  });
});

describe("the commands for a loss that waits", () => {
  let workstation: Workstation;
  let stack: WaitingStack;
  before(async () => {
    workstation = new Workstation();
    await workstation.open();
  });
  beforeEach(async () => {
    stack = await WaitingStack.create(LOST_OFFSETS);
  });
  after(() => {
    workstation.close();
  });
  const run = (line: string) => workstation.run(line, stack.scenario);
  const review = async (flags = ""): Promise<Readonly<Record<string, unknown>>> =>
    JSON.parse((await run(`preview shop --markdown --json${flags}`)).stdout) as Record<string, unknown>;

  it("report what waits and until when, unless --now is given", async () => {
    const { pending, opensAt, losesData } = await review();
    assert.match(String(pending), /^waiting for the maintenance window on Tue 2026-11-24 02:00/);
    assert.deepEqual([opensAt, losesData], ["2026-11-24T01:00:00.000Z", true]);
    assert.deepEqual(
      Object.keys(await review(" --now")).filter((key) => ["pending", "opensAt"].includes(key)),
      [],
    );
  });

  it("need --allow-data-loss when the loss begins to wait, and not in the window", async () => {
    const line = `up shop --approved ${String((await review())["fingerprint"])}`;
    assert.deepEqual([(await run(line)).status, (await run("up shop --yes")).status], [8, 8]);
    assert.equal((await run(`${line} --allow-data-loss`)).status, 0);
    assert.deepEqual([(await run(line)).status, stack.deployed], [0, ["held"]]);
    stack.isOpen = true;
    assert.deepEqual([(await run(line)).status, stack.deployed], [0, ["held", "whole"]]);
  });

  it("need --allow-data-loss in the window if nobody has confirmed the loss before", async () => {
    const line = `up shop --approved ${String((await review())["fingerprint"])}`;
    stack.isOpen = true;
    assert.deepEqual([(await run(line)).status, stack.deployed], [8, []]);
  });
});
