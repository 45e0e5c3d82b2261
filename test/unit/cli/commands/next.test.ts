/** Tests the next step of a multi-step change. The step stays in the stack file only if it was applied. */
import { strict as assert } from "node:assert";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { NotApprovedError, RefusedByRuleError } from "../../../../deploy/engine/errors.ts";
import { applyProcedureStep } from "../../../../deploy/steps/applyStep.ts";
import { formatProcedureStatuses, readProcedureStatuses, selectNextStep } from "../../../../deploy/steps/statuses.ts";
import { loadSettings, SettingsError } from "../../../../stacks/settings/load.ts";
import { formatAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { projectPath } from "../../../support/paths.ts";
import { planWith, previewOf } from "../../../support/plans.ts";

const FILE = "config:\n  kafka-platform:preset: none # ours\n  kafka-platform:topics: { items: { orders: {} } }\n";
const input = { preset: "none", topics: { items: { orders: {} } } } as const;
const applied = formatAppliedSettings(loadSettings(input, { today: "2027-01-01" }).settings);

describe("the next step of a multi-step change", () => {
  let folder: string;
  let file: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "next-"));
    file = join(folder, "Pulumi.test.yaml");
    writeFileSync(join(folder, "Pulumi.yaml"), readFileSync(projectPath("Pulumi.yaml")));
    writeFileSync(file, FILE);
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  const step = () => selectNextStep(readProcedureStatuses("test", applied, "scram", file), { name: "security" });

  it("is listed with a description", () => {
    const text = formatProcedureStatuses("test", readProcedureStatuses("test", applied, undefined, file));
    assert.match(text, /^security +plaintext\n +next: adds listeners for scram-tls, for clients on port 9192\n/);
  });

  it("stays in the stack file once the deployment has begun, even if the deployment fails", async () => {
    const failing = applyProcedureStep(
      "test",
      step(),
      (begun) => {
        begun();
        return Promise.reject(new Error("a pod is ill"));
      },
      file,
    );
    await assert.rejects(failing, /a pod is ill/);
    assert.match(readFileSync(file, "utf8"), /preset: none # ours\n[\s\S]*alongside: \{ mode: scram, /);
    const before = readFileSync(file, "utf8");
    await applyProcedureStep("test", step(), (writeStep) => Promise.resolve().then(writeStep), file);
    assert.equal(readFileSync(file, "utf8"), before, "the same command goes on");
  });

  it("is taken out of the stack file again if its deployment is refused", async () => {
    for (const refusal of [
      new NotApprovedError("test", ["state"], previewOf(planWith())),
      new RefusedByRuleError("test", []),
    ]) {
      const refuse = (writeStep: () => void): Promise<void> => {
        writeStep();
        assert.notEqual(readFileSync(file, "utf8"), FILE);
        return Promise.reject(refusal);
      };
      await assert.rejects(applyProcedureStep("test", step(), refuse, file), refusal.constructor);
      assert.equal(readFileSync(file, "utf8"), FILE);
    }
  });

  it("reverts an upgrade in the stack file that was not applied", async () => {
    const kafka = { version: "4.3.2", metadataVersion: "4.2-IV1" };
    const { settings } = loadSettings({ ...input, kafka }, { today: "2027-01-01" });
    writeFileSync(file, `${FILE}  kafka-platform:kafka: { version: 4.3.2, metadataVersion: 4.3-IV0 }\n`);
    const all = readProcedureStatuses("test", formatAppliedSettings(settings), undefined, file);
    assert.match(
      formatProcedureStatuses("test", all),
      /^upgrade +under way: the stack file has .*4\.3-IV0", but .*4\.2-IV1" is deployed$/m,
    );
    await applyProcedureStep(
      "test",
      selectNextStep(all, { name: "upgrade", back: true }),
      (writeStep) => Promise.resolve().then(writeStep),
      file,
    );
    assert.match(readFileSync(file, "utf8"), /kafka: \{ version: 4\.3\.2, metadataVersion: 4\.2-IV1 \}\n$/);
  });

  it("explains how to roll back an upgrade that was applied", () => {
    const kafka = { version: "4.3.2", metadataVersion: "4.2-IV1" };
    const { settings } = loadSettings({ ...input, kafka }, { today: "2027-01-01" });
    writeFileSync(file, `${FILE}  kafka-platform:kafka: ${JSON.stringify(kafka)}\n`);
    const all = readProcedureStatuses("test", formatAppliedSettings(settings), undefined, file);
    assert.throws(
      () => selectNextStep(all, { name: "upgrade", back: true, stack: "test" }),
      /set kafka\.version in the stack file.* run `npx kafka-platform up test`/s,
    );
  });

  it("upgrades a stack on an older release line whose file specifies no version", () => {
    const { settings } = loadSettings({ ...input, kafka: { version: "4.2.2" } }, { today: "2027-01-01" });
    const all = readProcedureStatuses("test", formatAppliedSettings(settings), undefined, file);
    assert.match(selectNextStep(all, { name: "upgrade" }).does, /^restarts all nodes on Kafka /);
    assert.doesNotThrow(() => selectNextStep(all, { name: "security" }));
  });

  it("leaves the stack file unchanged if the deployment never began", async () => {
    const refused = applyProcedureStep("test", step(), () => Promise.reject(new Error("Nothing was done.")), file);
    await assert.rejects(refused, /Nothing was done/);
    assert.equal(readFileSync(file, "utf8"), FILE);
  });

  it("is not in the stack file before the confirmation, so that a killed command leaves no edit", async () => {
    let duringPreview = "";
    const preview = () => {
      duringPreview = readFileSync(file, "utf8");
      return Promise.resolve();
    };
    await applyProcedureStep("test", step(), preview, file);
    assert.deepEqual([duringPreview, readFileSync(file, "utf8")], [FILE, FILE]);
  });

  it("is not deployed if somebody edits the stack file during the question", async () => {
    const editAndConfirm = (writeStep: () => void) => {
      writeFileSync(file, `${FILE}# theirs\n`);
      return Promise.resolve().then(writeStep);
    };
    await assert.rejects(
      applyProcedureStep("test", step(), editAndConfirm, file),
      /has changed since the plan was made/,
    );
    assert.equal(readFileSync(file, "utf8"), `${FILE}# theirs\n`);
  });

  it("is refused with the name of the user's stack file", async () => {
    const invalid = { does: "", changes: [[["kafka", "replicas"], -1]] } as const;
    await assert.rejects(
      applyProcedureStep("test", invalid, () => assert.fail("deployed"), file),
      (error) => error instanceof SettingsError && error.problems[0]?.file === file,
    );
  });

  it("is rejected for an unknown procedure, a finished procedure or a stack that was never deployed", () => {
    const all = readProcedureStatuses("test", applied, "plaintext", file);
    assert.throws(
      () => selectNextStep(all, { name: "securty" }),
      /"securty" does not apply to this stack\. Choose one of these: security, quorum, upgrade/,
    );
    assert.throws(() => selectNextStep(all, { name: "security" }), /There is no step to take/);
    assert.throws(() => readProcedureStatuses("test", undefined, undefined, file), /has never been deployed/);
  });
});
