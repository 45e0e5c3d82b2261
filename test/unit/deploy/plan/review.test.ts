/**
 * Tests the plan that an approver reads, the limits on an unreviewed stack file, and the values that ESC environments
 * provide to a command.
 */
import assert from "node:assert/strict";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import type { SettingsInput } from "../../../../components/schema.ts";
import * as deploy from "../../../../deploy/index.ts";
import { formatDeployPlan } from "../../../../deploy/plan/progress.ts";
import { PROJECT_ROOT } from "../../../../stacks/projectFolder.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { planAfter, planOfChange, previewOf } from "../../../support/plans.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const PLAN = previewOf(planOfChange({ kafka: { heap: "1g" } }, { kafka: { heap: "900m" } }), {
  stack: "prod",
  steps: [{ op: "delete", urn: "u", type: "kubernetes:core/v1:Namespace", name: "shop", diff: [], replaceKeys: [] }],
});
const comment = (parts: readonly deploy.PlanPart[]): string =>
  deploy.reviewMarkdown({ stack: "prod", outcome: "changes", parts, fingerprint: "1.a", losesData: true, steps: 1 });

describe("deploy: the comment of a pull request", () => {
  it("shows the fingerprint, then the losses and affected clients, then each restart reason once", () => {
    const text = comment(deploy.planParts(PLAN, [{ from: "shop/cart-0", port: 9092, count: 1, closes: true }]));
    assert.match(
      text,
      /^### prod: changes, with data loss\n\nFingerprint: `1\.a`.*delete Namespace shop.*shop\/cart-0, port 9092.*kafka-0 to kafka-2 restart.*<details>/s,
    );
    assert.equal(text.split("kafka.heap").length, 2);
    assert.match(comment(deploy.planParts(PLAN, "unknown")), /its clients could not be listed/);
  });

  it("keeps text from the settings inside its code block, even if the text contains a code fence", () => {
    const text = comment([{ kind: "change", title: "Topics", lines: ["```", "### prod: no changes"] }]);
    assert.ok(text.endsWith("````text\n```\n### prod: no changes\n````\n"));
  });

  it("stays below the size limit of a comment, and reports how many lines it leaves out", () => {
    const lines = Array.from({ length: 10_000 }, (_, index) => `topic-${index}: new, 6 partitions`);
    const text = comment([
      { kind: "change", title: "Topics", lines },
      { kind: "change", title: "Users", lines: ["billing: removed"] },
    ]);
    assert.ok(text.length < 60_000);
    assert.match(text, /… and \d+ more lines.*billing: removed/s);
  });
});

describe("deploy: a plan that deletes records", () => {
  const names = (prefix: string, count: number): string[] =>
    Array.from({ length: count }, (_, index) => `${prefix}-${String(index).padStart(4, "0")}`);
  const deleted = (count: number): string[] =>
    names("payments", count).map((name) => `${name}: deleted, with all its records`);
  const REVOKED = "billing: removed, with its password, ACLs and quotas";
  function planOf(count: number): deploy.OperationResult {
    const stack = (state: "present" | "absent"): SettingsInput => ({
      security: { mode: "scram" },
      topics: { items: Object.fromEntries(names("payments", count).map((name) => [name, { state, partitions: 1 }])) },
      users: { items: { billing: { state } } },
    });
    const plan = planAfter(
      { applied: flattenAppliedSettings(uncheckedSettings(stack("present"))) },
      uncheckedSettings(stack("absent")),
    );
    const added = names("topic", 5000).map((name) => `${name}: new, 6 partitions`);
    return previewOf({ ...plan, topics: [...plan.topics, ...added], downPods: ["[other] a warning"] });
  }

  it("counts as data loss, unlike a plan that only revokes a user", () => {
    const expected = { losesData: true, lostData: deleted(1), revokedAccess: [REVOKED], disabledSafeguards: [] };
    assert.deepEqual(deploy.losses(planOf(1)), expected);
    assert.equal(deploy.losses(planOf(0)).losesData, false);
    assert.equal(deploy.losses(PLAN).losesData, true);
  });

  it("is still read from a result that release 0.6.0 has returned, which has only warnings", () => {
    const stored = {
      steps: [],
      warnings: [
        "This deployment deletes data:\n  orders: deleted, with all its records\n  audit: retention.ms 7d → 1d: older records are deleted",
        `This deployment revokes access:\n  ${REVOKED}`,
        "This deployment switches off safeguards:\n  backup.enabled: switched off, so no more backups are made",
        "The disk is small.\n  [disk-too-small] kafka.storage.data",
      ].map((text) => ({ severity: "warning" as const, text })),
    };
    assert.deepEqual(deploy.losses(stored), {
      losesData: true,
      lostData: ["orders: deleted, with all its records", "audit: retention.ms 7d → 1d: older records are deleted"],
      revokedAccess: [REVOKED],
      disabledSafeguards: ["backup.enabled: switched off, so no more backups are made"],
    });
  });

  it("begins with the losses in a terminal, and lists each of them once", () => {
    const text = formatDeployPlan(planOf(1));
    assert.deepEqual(text.split("\n").slice(0, 5), [
      "Data that is lost:",
      `  ${deleted(1).join()}`,
      "",
      "Access that is revoked:",
      `  ${REVOKED}`,
    ]);
    assert.equal(text.match(/payments-0|billing/g)?.length, 2);
  });

  it("shortens the harmless parts of a comment to make room for the losses, and never the losses", () => {
    const [fitting, tooLong] = [1000, 3000].map((count) => {
      const text = comment(deploy.planParts(planOf(count)));
      assert.ok(text.includes(["**Data that is lost**", "```text", ...deleted(count), "```"].join("\n")));
      assert.match(text, /Data that is lost.*Access that is revoked.*billing: removed.*Topics.*more lines/s);
      return text.length;
    });
    assert.ok(Number(fitting) < 60_000 && Number(tooLong) > 65_536);
  });
});

describe("deploy: in a project's folder", () => {
  let dir: string;
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), "kafka-platform-review-"));
    copyFileSync(join(PROJECT_ROOT, "Pulumi.yaml"), join(dir, "Pulumi.yaml"));
  });
  afterEach(() => {
    rmSync(dir, { recursive: true });
  });
  const write = (text: string): void => {
    writeFileSync(join(dir, "Pulumi.prod.yaml"), text);
  };

  describe("a proposed stack file", () => {
    const REVIEWED = "config:\n  aws:region: eu-west-1\n  kafka-platform:preset: none\n";
    function check(more: string): deploy.ProposedFiles {
      writeFileSync(join(dir, "reviewed.yaml"), REVIEWED);
      write(REVIEWED + more);
      return deploy.checkProposed("prod", dir, join(dir, "reviewed.yaml"));
    }

    it("may change settings, and the check returns the files that those settings refer to", () => {
      const files = check(`  kafka-platform:schemaRegistry: { schemas: { a: schemas/a.avsc, b: '"string"' } }\n`);
      assert.deepEqual(files, { teamsFolder: "teams", schemas: ["schemas/a.avsc"] });
    });

    it("may refer to Protobuf and JSON schema files, and contain Protobuf inline", () => {
      const schemas = "{ a: { schema: a.proto }, b: b.schema.json, c: 'message C {}' }";
      assert.deepEqual(check(`  kafka-platform:schemaRegistry: { schemas: ${schemas} }\n`).schemas, [
        "a.proto",
        "b.schema.json",
      ]);
    });

    for (const [more, path] of [
      ["  kafka-platform:kubernetes: { kubeconfig: teams/a.yaml }", "kafka-platform:kubernetes"],
      ["  kubernetes: { context: other }", "kubernetes"],
      [`  kafka-platform:config:kubernetes: '{"context":"other"}'`, "kafka-platform:config:kubernetes"],
      ["  <<: { kubernetes: { context: other } }", "kubernetes"],
      ["  aws:profile: other", "aws:profile"],
      ["secretsprovider: passphrase", "secretsprovider"],
      ["environment: [shop/other]", "environment"],
      ["  kafka-platform:teams: { folder: .. }", "teams.folder"],
      [`  kafka-platform:teams: '{"folder":".."}'`, "teams"],
      ["  kafka-platform:schemaRegistry: { schemas: { a: ../a.avsc } }", "schemaRegistry.schemas.a"],
      ["  kafka-platform:schemaRegistry: { schemas: { a: /a.avsc } }", "schemaRegistry.schemas.a"],
      ["  kafka-platform:schemaRegistry: { schemas: { a: index.mjs } }", "schemaRegistry.schemas.a"],
      ["  kafka-platform:schemaRegistry: { schemas: { a: { schema: /a.proto } } }", "schemaRegistry.schemas.a"],
      [`  kafka-platform:schemaRegistry: { schemas: { a: '{"schema":"/a.proto"}' } }`, "schemaRegistry.schemas.a"],
      ["  kafka-platform:schemaRegistry: { schemas: { a: package.json } }", "schemaRegistry.schemas.a"],
      ["  kafka-platform:preset: none", "preset"],
    ] as const) {
      it(`is rejected with ${more.trim()}`, () => {
        assert.throws(
          () => check(`${more}\n`),
          (error) => error instanceof deploy.RefusedByRuleError && error.problems[0]?.path === path,
        );
      });
    }
  });

  /** Creates a fake CLI that records its calls, and responds to `env open` as Pulumi's CLI does. */
  function cli(): deploy.EngineOptions {
    mkdirSync(join(dir, "bin"));
    const script = `#!/bin/sh
echo "$*" >> "${dir}/calls"
case "$*" in
  version*) echo v3.230.0 ;;
  "env open shop/kafka/base "*) echo '{"environmentVariables":{"A":"base","B":2},"files":{"KUBECONFIG":"one"}}' ;;
  "env open shop/default/prod "*) echo '{"environmentVariables":{"A":"prod"},"files":{"KUBECONFIG":"two"}}' ;;
  env*) echo "error: no such environment" >&2; exit 1 ;;
  "stack export"*) echo "{}" ;;
  preview*) exit 1 ;;
esac\n`;
    writeFileSync(join(dir, "bin", "pulumi"), script, { mode: 0o755 });
    const PATH = [join(dir, "bin"), process.env["PATH"]].join(delimiter);
    return { workDir: dir, env: { PATH, PULUMI_BACKEND_URL: `file://${dir}`, KUBECONFIG: join(dir, "none") } };
  }

  describe("ESC environments", () => {
    it("provide their variables and files, and a later environment overrides an earlier one", async () => {
      write("environment:\n  imports: [kafka/base, prod]\n  values: { environmentVariables: { C: own, D: '${a}' } }\n");
      const { KUBECONFIG = "", ...others } = await deploy.escVariables("shop/kafka-platform/prod", cli());
      assert.deepEqual(others, { A: "prod", B: "2", C: "own" });
      assert.equal(readFileSync(KUBECONFIG, "utf8"), "two");
      assert.equal(statSync(KUBECONFIG).mode & 0o077, 0);
    });

    it("cause an error with the environment's name if one cannot be opened", async () => {
      write("environment: [kafka/gone]\n");
      await assert.rejects(
        deploy.escVariables("prod", cli()),
        /kafka\/gone could not be opened: no such environment\nTry/,
      );
    });

    it("make the engine start the program itself, so that the program inherits their variables", async () => {
      const address = Promise.resolve("127.0.0.1:1");
      const options = { ...cli(), program: { address, prepareRun: () => address, stop: () => undefined } };
      const connects = async (text: string): Promise<boolean | undefined> => {
        write(text);
        await assert.rejects(deploy.preview("prod", options), deploy.EngineError);
        const calls = readFileSync(join(dir, "calls"), "utf8").split("\n");
        return calls.findLast((call) => call.startsWith("preview"))?.includes("--client=");
      };
      assert.equal(await connects("config: {}\n"), true);
      assert.equal(await connects("environment: [kafka/base]\n"), false);
    });
  });
});
