import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bindInput } from "../../../../cli/parser/bind.ts";
import { checkOptionEffects } from "../../../../cli/parser/ineffectiveOptions.ts";
import { createProgram } from "../../../../cli/parser/program.ts";
import { scanCommandLine } from "../../../../cli/parser/scan.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";

/** Parses a command line without running its command. */
async function warningsOf(line: string): Promise<string> {
  const words = line.split(" ");
  const scanned = scanCommandLine(words);
  const warnings: string[] = [];
  await createProgram((definition, operands, options) => {
    warnings.push(...checkOptionEffects(definition, scanned, bindInput(definition, scanned, operands, options)));
    return Promise.resolve();
  }).parseAsync(words, { from: "user" });
  return warnings.join("\n");
}

const CASES: readonly (readonly [option: string, ignored: string, used: string])[] = [
  ["--preset none", "config check shop", "config check"],
  ["--stack other", "config check shop", "config check"],
  ["--lookup-seconds 5", "preview shop --release 0.5.0", "preview shop"],
  ["--verbose", "preview shop --markdown", "preview shop"],
  ["--approved abc", "up shop --dry-run", "up shop"],
  ["--parallel 2", "migrate shop volumes", "migrate shop kraft"],
  ["--back", "deploy next shop", "deploy next shop ca"],
  ["--to scram", "deploy next shop ca", "deploy next shop security"],
  ["--duration 5s", "benchmark shop --records 9", "benchmark shop"],
  [
    "--zone UTC",
    "backup restore -s shop --topic a --to b",
    "backup restore -s shop --topic a --to b --date 2027-01-01",
  ],
  ["--only acls", "backup show shop orders", "backup show shop latest"],
  ["--within 1m", "dr switchover shop --undo", "dr switchover shop"],
  ["--within 1m", "dr switch --source-lost", "dr switch"],
  ["--lines 5", "local logs", "local logs kubelet"],
  ["--context b", "status shop --context=a", "status shop --context=b"],
];

describe("an option that has no effect", () => {
  for (const [option, ignored, used] of CASES)
    it(`gets a warning in ${ignored} ${option}`, async () => {
      assert.match(await warningsOf(`${ignored} ${option}`), new RegExp(`^${option.split(" ")[0]} .*effect.*$`));
      assert.equal(await warningsOf(`${used} ${option}`), "");
    });

  it("is rejected if it is one of two lists, and is not assumed of an option that may be repeated", async () => {
    await assert.rejects(warningsOf("dr switchover shop --topics a --topics b"), /as in --topics a,b\./);
    assert.equal(await warningsOf("check shop --set a=1 --set b=2"), "");
    assert.equal(await warningsOf("group reset shop app --to latest --topic a --topic b"), "");
  });
});

describe("the commands that read a stack file", () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "stack-file-"));
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  function stackFile(settings: string, name = "shop.yaml"): string {
    writeFileSync(join(folder, name), `config:\n  kafka-platform:${settings}\n`);
    return join(folder, name);
  }

  it("reject --env for another environment, with a remedy that applies that environment's rules", async () => {
    const file = stackFile("kafka: { replicas: 1 }");
    const { status, stderr } = await runCommandInProcess("check", [file, "--env", "prod"]);
    assert.equal(status, 2);
    const remedy = /use (--set \S+)\.\n/.exec(stderr)?.[1] ?? "";
    const { stdout } = await runCommandInProcess("check", [file, ...remedy.split(" ")]);
    assert.match(stdout, /\[prod-under-three-brokers\]/);
  });

  it("only warn about --env for the stack's own environment, and about --built-only", async () => {
    const { status, stderr } = await runCommandInProcess("check", [
      stackFile("preset: none"),
      "--env",
      "dev",
      "--built-only",
    ]);
    assert.equal(status, 0);
    assert.match(stderr, /^warning: --built-only has no effect.*\nwarning: --env has no effect/);
  });

  it("take a path that ends in .YAML for a file", async () => {
    assert.equal((await runCommandInProcess("check", [stackFile("preset: none", "SHOP.YAML")])).status, 0);
  });

  it("point out a misspelt setting to explain", async () => {
    const { stderr } = await runCommandInProcess("explain", [stackFile("preset: none"), "kafka.storge"]);
    assert.match(stderr, /Did you mean kafka\.storage\?/);
  });

  it("suggest the controllers' StorageClass when they render, until it is set", async function () {
    this.timeout(60_000);
    const args = [stackFile("kafka: { storage: { class: fast } }"), "--out", join(folder, "classes")];
    const [pair] = /controllers\.storage\.class=fast/.exec((await runCommandInProcess("render", args)).stdout) ?? [];
    assert.ok(pair);
    assert.doesNotMatch((await runCommandInProcess("render", [...args, "--set", pair])).stdout, /storage\.class/);
    assert.match(
      readFileSync(join(folder, "classes/statefulset-kafka-kafka-controller.yaml"), "utf8"),
      /ClassName: fast/,
    );
  });

  it("do not render the cluster id of the stack file, because running nodes may have another id", async function () {
    this.timeout(60_000);
    const id = "A".repeat(22);
    const args = [stackFile(`coordination: { clusterId: ${id} }`), "--out", join(folder, "id")];
    const hasId = () => readFileSync(join(folder, "id/statefulset-kafka-kafka.yaml"), "utf8").includes(id);
    const { stdout } = await runCommandInProcess("render", args);
    assert.equal(hasId(), false);
    const [, option = ""] = /^coordination\.clusterId has no effect.* (--cluster-id=\S+)$/m.exec(stdout) ?? [];
    assert.doesNotMatch((await runCommandInProcess("render", [...args, option])).stdout, /clusterId/);
    assert.equal(hasId(), true);
  });

  it("do not suggest a strict limit that the node selector cannot meet when they render", async function () {
    this.timeout(60_000);
    const args = [stackFile("rackAwareness: { enabled: true }"), "--out", join(folder, "zones")];
    const oneZone = ["--set", "controllers.nodeSelector.topology.kubernetes.io/zone=north"];
    assert.match((await runCommandInProcess("render", args)).stdout, /strict=true/);
    assert.doesNotMatch((await runCommandInProcess("render", [...args, ...oneZone])).stdout, /strict=true/);
  });
});

describe("a command that does not exist", () => {
  it("explains how to list topics", async () => {
    const { stderr } = await runCommandInProcess("topic", ["list", "shop"]);
    const command = /`npx kafka-platform (exec [^`]+)`/.exec(stderr)?.[1] ?? "";
    const { path, operands } = scanCommandLine(command.split(" "));
    assert.deepEqual([...path, ...operands], ["exec", "<stack>", "kafka-topics.sh", "--list"]);
  });
});
