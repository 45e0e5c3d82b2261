/** Tests the way of a plan from the program to the decisions of the library and the command line. */
import assert from "node:assert/strict";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { DataLossNotAllowedError } from "../../../../cli/commands/confirm.ts";
import { assertDataLossAllowed } from "../../../../cli/commands/engine/up.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { PlanMissingError } from "../../../../deploy/engine/errors.ts";
import { preview, up } from "../../../../deploy/engine/operations.ts";
import { runOperation } from "../../../../deploy/engine/runOperation.ts";
import { LOST_DATA_TITLE, losses } from "../../../../deploy/plan/notices.ts";
import { formatDeployPlan } from "../../../../deploy/plan/planText.ts";
import { HANDOVER_FORMAT, PLAN_FOLDER_ENV, REPORT_SUFFIX } from "../../../../stacks/plan/handover.ts";
import { formatPlanWarnings } from "../../../../stacks/plan/text.ts";
import type { PlatformPlan } from "../../../../stacks/plan/types.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { propertyRunCount } from "../../../support/generators/runCount.ts";
import { planAfter, planWith } from "../../../support/plans.ts";
import type { EngineScenario } from "../../../support/releasedForms/engine.ts";
import { type LibraryProject, openLibraryProject } from "../../../support/releasedForms/library.ts";
import { rolloutStashEvent } from "../../../support/releasedForms/program.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

interface Names {
  readonly deleted: string;
  readonly shortened: string;
  readonly user: string;
}

function planOf({ deleted, shortened, user }: Names): PlatformPlan {
  const stack = (state: "present" | "absent", retention: string): SettingsInput => ({
    preset: "none",
    security: { mode: "scram" },
    deletionProtection: state === "present",
    topics: { items: { [deleted]: { state }, [shortened]: { retention } } },
    users: { items: { [user]: { state } } },
  });
  const applied = flattenAppliedSettings(uncheckedSettings(stack("present", "7d")));
  return planAfter({ applied }, uncheckedSettings(stack("absent", "1d")));
}

/** Draws names, and variables whose values are words, phrases or whole lines of the plan for those names. */
function arbitraryCase(): fc.Arbitrary<{ plan: PlatformPlan; names: Names; env: Record<string, string> }> {
  const word = fc.constantFrom("auth", "token", "password", "secret", "data", "deploy", "deleted", "orders");
  const name = fc.oneof(
    fc.constantFrom("auth.token", "password", "reset-password", "secret"),
    fc.tuple(word, fc.constantFrom(".", "-"), word).map((parts) => parts.join("")),
    fc.stringMatching(/^[a-z][a-z0-9]{2,20}$/),
  );
  const variable = fc.oneof(
    fc.constantFrom(
      "PULUMI_CONFIG_PASSPHRASE",
      "PULL_SECRET_NAME",
      "REGISTRY_TOKEN_USER",
      "CI_JOB_TOKEN",
      "DB_PASSWORD",
    ),
    fc.stringMatching(/^APP_[A-Z]{1,6}(_SECRET|_ACCESS_KEY)?$/),
  );
  return fc
    .record({ deleted: name, shortened: name, user: name })
    .filter(({ deleted, shortened }) => deleted !== shortened)
    .chain((names) => {
      const plan = planOf(names);
      const lines = [LOST_DATA_TITLE, ...formatPlanWarnings(plan).flatMap((text) => text.split(/\n */))];
      const values = lines.flatMap((line) => [line, ...line.split(/[,:] ?/), ...line.split(/[ ,:]+/)]);
      const env = fc.dictionary(variable, fc.constantFrom(...values), { maxKeys: 8, size: "max" });
      return fc.record({ plan: fc.constant(plan), names: fc.constant(names), env });
    });
}

describe("the plan that the program hands over", () => {
  let project: LibraryProject;
  beforeEach(async () => {
    project = await openLibraryProject();
  });
  afterEach(() => {
    project.close();
  });

  it("is decided on and shown unchanged, whatever the variables contain and whatever topics and users are called", async () => {
    const property = fc.property(arbitraryCase(), async ({ plan, names, env }) => {
      project.useEngine({ plans: () => [plan] });
      const options = { ...project.options, env: { ...env, ...project.options.env } };
      const { result } = await runOperation("shop", "preview", options, (stack, engine) => stack.preview(engine));
      const { lostData, revokedAccess, disabledSafeguards } = losses(result);
      const expected = [
        `${names.deleted}: deleted, with all its records`,
        `${names.shortened}: retention.ms 7d → 1d: older records are deleted`,
        `${names.user}: removed, with its password, ACLs and quotas`,
        "deletionProtection: switched off, so the stack can be destroyed",
      ];
      assert.deepEqual([...lostData].sort(), expected.slice(0, 2).sort());
      assert.deepEqual([revokedAccess, disabledSafeguards], [[expected[2]], [expected[3]]]);
      assert.throws(() => {
        assertDataLossAllowed(result, {});
      }, DataLossNotAllowedError);
      const shown = formatDeployPlan(result);
      for (const line of expected) assert.ok(shown.includes(`\n  ${line}\n`), shown);
      assert.deepEqual(
        result.warnings.map(({ text }) => text),
        formatPlanWarnings(plan),
      );
    });
    await fc.assert(property, { numRuns: propertyRunCount(200) });
  });

  it("has no secret in the texts that quote the cluster", async () => {
    const quote = "the log ends with s3cr3t-of-the-job";
    const warning = {
      rule: "cluster-not-identified",
      path: "kubernetes",
      expected: quote,
      found: quote,
      remedy: "retry",
    };
    project.useEngine({
      plans: () => [planWith({ downPods: [quote], warnings: [{ ...warning, severity: "warning" }] })],
    });
    const env = { ...project.options.env, CI_JOB_TOKEN: "s3cr3t-of-the-job" };
    const result = await preview("shop", { ...project.options, env });
    assert.equal(result.warnings.filter(({ text }) => text.includes("the log ends with [secret]")).length, 2);
    assert.doesNotMatch(JSON.stringify(result), /s3cr3t/);
  });

  it("is complete if every platform has one, and leaves no folder behind", async () => {
    project.useEngine({ plans: () => [planWith({ name: "west" }), planWith({ name: "east" })] });
    const { platformPlans = [] } = await preview("shop", project.options);
    assert.deepEqual(
      platformPlans.map(({ name }) => name),
      ["east", "west"],
    );
    assert.equal(existsSync(project.runs[0]?.env[PLAN_FOLDER_ENV] ?? assert.fail()), false);
  });

  const INCOMPLETE: Readonly<Record<string, EngineScenario>> = {
    "is missing": { plans: () => [] },
    "has another format": {
      plans: () => [],
      onRun: ({ env }) => {
        const report = JSON.stringify({ format: HANDOVER_FORMAT + 1, plan: planWith() });
        writeFileSync(join(env[PLAN_FOLDER_ENV] ?? assert.fail(), `next${REPORT_SUFFIX}`), report);
      },
    },
    "covers only one of two platforms": {
      plans: () => [planWith({ name: "east" })],
      onRun: ({ emit }) => {
        emit(rolloutStashEvent("shop", "west"));
      },
    },
  };
  for (const [problem, scenario] of Object.entries(INCOMPLETE)) {
    it(`stops a preview and a deployment if it ${problem}`, async () => {
      project.useEngine(scenario);
      await assert.rejects(preview("shop", project.options), PlanMissingError);
      await assert.rejects(up("shop", project.options), PlanMissingError);
      assert.deepEqual(
        project.runs.map(({ verb }) => verb),
        ["preview", "preview"],
      );
    });
  }
});
