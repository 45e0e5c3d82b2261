/** The next step of a long change in the stack file: only what is applied stays there. */
import { strict as assert } from "node:assert";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chosenStep, standing, standingText, takeStep } from "../../deploy/commands/next.ts";
import { formatApplied } from "../../stacks/lastUp/appliedSettings.ts";
import { loadSettings } from "../../stacks/settings/load.ts";

const FILE = "config:\n  kafka-platform:preset: none # ours\n  kafka-platform:topics: { items: { orders: {} } }\n";
const input = { preset: "none", topics: { items: { orders: {} } } } as const;
const applied = formatApplied(loadSettings(input, { today: "2027-01-01" }).settings);

describe("the next step of a long change", () => {
  let folder: string;
  let file: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "next-"));
    file = join(folder, "Pulumi.test.yaml");
    writeFileSync(join(folder, "Pulumi.yaml"), readFileSync(join(import.meta.dirname, "..", "..", "Pulumi.yaml")));
    writeFileSync(file, FILE);
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  const step = () => chosenStep(standing("test", applied, "scram", file), { name: "security" });

  it("is listed with what it does", () => {
    const text = standingText("test", standing("test", applied, undefined, file));
    assert.match(text, /^security +plaintext\n +next: adds listeners for scram-tls, for clients on port 9192\n/);
  });

  it("stays in the file once it is applied, even where the `up` fails half-way", async () => {
    const failing = takeStep(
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
    const all = standing("test", applied, "scram", file);
    assert.throws(
      () => chosenStep(all, { name: "upgrade" }),
      /the stack file says .* applied is "plaintext"\. Apply it/,
    );
    assert.throws(() => chosenStep(all, { name: "security", back: true }), /Apply it first: .* next <stack> security$/);
    const before = readFileSync(file, "utf8");
    await takeStep("test", step(), () => Promise.resolve(), file);
    assert.equal(readFileSync(file, "utf8"), before, "the same command goes on");
  });

  it("leads back from an upgrade that was not applied", async () => {
    const kafka = { version: "4.3.2", metadataVersion: "4.2-IV1" };
    const { settings } = loadSettings({ ...input, kafka }, { today: "2027-01-01" });
    writeFileSync(file, `${FILE}  kafka-platform:kafka: { version: 4.3.2, metadataVersion: 4.3-IV0 }\n`);
    const all = standing("test", formatApplied(settings), undefined, file);
    assert.match(
      standingText("test", all),
      /^upgrade +under way: the stack file says .*4\.3-IV0", applied is .*4\.2-IV1"$/m,
    );
    await takeStep("test", chosenStep(all, { name: "upgrade", back: true }), () => Promise.resolve(), file);
    assert.match(readFileSync(file, "utf8"), /kafka: \{ version: 4\.3\.2, metadataVersion: 4\.2-IV1 \}\n$/);
  });

  it("leaves the file as it was where nothing was touched", async () => {
    const refused = takeStep("test", step(), () => Promise.reject(new Error("Nothing was done.")), file);
    await assert.rejects(refused, /Nothing was done/);
    assert.equal(readFileSync(file, "utf8"), FILE);
  });

  it("is refused by name where there is none", () => {
    const all = standing("test", applied, "plaintext", file);
    assert.throws(
      () => chosenStep(all, { name: "securty" }),
      /found "securty", expected one of security, quorum, upgrade/,
    );
    assert.throws(() => chosenStep(all, { name: "security" }), /there is no step to take/);
    assert.throws(() => standing("test", undefined, undefined, file), /was never brought up/);
  });
});
