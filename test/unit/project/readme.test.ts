/** Checks that the output and the figures in README.md match the commands' output for README's stack file. */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import type { Settings } from "../../../components/settings.ts";
import { listKubernetesObjects } from "../../../components/shared/objects.ts";
import { createEngineEventCollector } from "../../../deploy/engine/collect.ts";
import { createPlanRecorder } from "../../../deploy/plan/fingerprint.ts";
import { formatDeployPlan } from "../../../deploy/plan/planText.ts";
import { componentSpecsForSettings } from "../../../stacks/contents.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../stacks/state/rules/check.ts";
import { settingsOfPage } from "../../support/clouds/cloudStack.ts";
import { projectPath } from "../../support/paths.ts";
import { planAfter, previewOf } from "../../support/plans.ts";
import { runCommandInProcess } from "../../support/processes/inProcessCommand.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const STACK = "billing";
/** The edit of README's stack file whose preview README shows. */
const EDIT = { "kafka.heap": "1280m", "topics.items.orders.retention": "1d" };

const readme = readFileSync(projectPath("README.md"), "utf8");

/** Returns the output that README shows for a command, without the ellipsis that stands for the remaining lines. */
function outputShownFor(command: string): string {
  const [, rest] = readme.split(`$ npx kafka-platform ${command}\n`);
  const [, output] = /^([^`]+)\n…\n```/.exec(rest ?? "") ?? [];
  return output ?? assert.fail(`README shows no output of ${command}`);
}

/** Formats the plan for a change of settings, as `preview` does before it lists affected clients and objects. */
function formatPlan(previous: Settings, next: Settings): string {
  const [applied, planned] = [flattenAppliedSettings(previous), flattenAppliedSettings(next)];
  const type = "pulumi:index:Stash";
  const metadata: object = {
    op: "update",
    type,
    urn: `urn:pulumi:${STACK}::kafka-platform::${type}::applied`,
    old: { inputs: { input: { format: 2, settings: applied } } },
    new: { inputs: { input: { format: 2, settings: planned } } },
  };
  const [collector, recorder] = [createEngineEventCollector((text) => text), createPlanRecorder()];
  for (const { onEvent } of [collector, recorder]) onEvent({ resourcePreEvent: { metadata } } as EngineEvent);
  const { steps } = collector.collected();
  return formatDeployPlan(
    previewOf(planAfter({ applied }, next), { stack: STACK, steps, ...recorder.settingsOverview() }),
  );
}

const workloadsOf = (settings: Settings) =>
  listKubernetesObjects(componentSpecsForSettings(settings)).filter(
    ({ kind }) => kind === "StatefulSet" || kind === "Deployment",
  );

describe("README", function () {
  this.timeout(120_000);

  describe("shows a preview", () => {
    // A deployment turns the repair on for a new stack.
    const load = (set = {}) =>
      loadTestSettings(settingsOfPage("README.md"), { "repair.enabled": true, ...set }).settings;

    it("that begins as the command prints it, and includes the restarts", () => {
      const shown = outputShownFor(`preview ${STACK}`).split("\n\n");
      assert.deepEqual(shown, formatPlan(load(), load(EDIT)).split("\n\n").slice(0, shown.length));
      assert.ok(shown.some((section) => section.startsWith("Pods:")));
    });

    it("of a change that the rules allow, and that restarts no other pods", () => {
      assert.deepEqual(
        enforceChangeRules(flattenAppliedSettings(load()), load(EDIT)).filter(({ severity }) => severity !== "warning"),
        [],
      );
      const before = workloadsOf(load());
      const changed = workloadsOf(load(EDIT)).filter((workload, index) => !isDeepStrictEqual(workload, before[index]));
      assert.deepEqual(
        changed.map(({ kind, name }) => `${kind} ${name}`),
        ["StatefulSet kafka"],
      );
    });
  });

  it("begins its quick start with the command that deploys Kafka, and then runs the tests", () => {
    const blocks = readme.slice(readme.indexOf("## Quick start\n")).matchAll(/```sh\n([^`]+)\n```/g);
    const commands = [...blocks].flatMap(([, block = ""]) => block.replaceAll(/ +#.*/g, "").split("\n"));
    assert.deepEqual(commands.slice(0, 3), ["npm start", "npm test", "npx kafka-platform init shop"]);
  });

  describe("agrees with `check`", () => {
    const fileName = `Pulumi.${STACK}.yaml`;
    let folder: string;

    before(() => {
      folder = mkdtempSync(join(tmpdir(), "readme-"));
      writeFileSync(join(folder, fileName), /```yaml\n([^`]+)```/.exec(readme)?.[1] ?? "");
    });
    after(() => {
      rmSync(folder, { recursive: true });
    });

    async function check(...args: string[]): Promise<string> {
      const file = join(folder, fileName);
      return (await runCommandInProcess("check", [file, ...args])).stdout.replaceAll(file, fileName);
    }

    it("on the resources that its stack file requests", async () => {
      const stdout = await check();
      const [, cores, memory, disk] = /^total +\d+ +(\S+) +(\S+ \w+) +(\S+ \w+)$/m.exec(stdout) ?? assert.fail(stdout);
      const [shown] = /[\d.]+ cores, .{1,10} of memory and .{1,10} of disk/.exec(readme.replaceAll("\n", " ")) ?? [];
      assert.equal(shown, `${cores} cores, ${memory} of memory and ${disk} of disk`);
    });

    it("on the error for too few brokers", async () => {
      const [error] = (await check("--set", "kafka.replicas=2")).split("\n\n");
      assert.equal(outputShownFor(`check ${STACK} --set kafka.replicas=2`), error);
    });
  });
});
