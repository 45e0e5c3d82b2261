/** Tests `init` in folders that are not empty, and which environment it chooses. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { environmentNamedBy } from "../../../../cli/init/environment.ts";
import { sortForDeployment } from "../../../../cli/init/workflowFiles.ts";
import { loadStackSettings } from "../../../../deploy/stackSettings.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";

describe("init", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-init-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });
  const write = (files: Readonly<Record<string, string>>) => {
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(join(folder, file), text);
    }
  };
  const list = () => readdirSync(folder, { recursive: true, encoding: "utf8" }).sort();
  const init = (words: string, subfolder = "") =>
    runCommandInProcess("init", words.split(" "), join(folder, subfolder));

  const refused: Readonly<Record<string, readonly [Record<string, string>, cause: RegExp, subfolder?: string]>> = {
    "a project with another name": [{ "Pulumi.yaml": "name: infra\nruntime: nodejs" }, /name: infra[^]*KafkaPlatform/],
    "a project with another runtime": [{ "Pulumi.yaml": "name: kafka-platform\nruntime: { name: python }" }, /python/],
    "another program with the same project name": [
      { "Pulumi.yaml": "name: kafka-platform\nruntime: nodejs", "index.ts": "" },
      /another Pulumi/,
    ],
    "a Pulumi.yml": [{ "Pulumi.yml": "name: infra\nruntime: go" }, /Pulumi\.yml belongs/],
    "a Pulumi.json": [{ "Pulumi.json": '{ "name": "infra", "runtime": "go" }' }, /Pulumi\.json belongs/],
    "the user's own index.mjs": [{ "index.mjs": "console.log(1);" }, /index\.mjs exists/],
    "the program of a project in the parent folder": [
      { "Pulumi.yaml": "name: infra\nruntime: nodejs\nmain: src/", "src/index.js": "" },
      /main in \.\.\/Pulumi\.yaml/,
      "src",
    ],
    "a file where a folder is needed": [{ ".github": "" }, /could not be created/],
  };
  for (const [name, [files, cause, subfolder]] of Object.entries(refused))
    it(`writes nothing next to ${name}`, async () => {
      write(files);
      const before = list();
      const { status, stderr } = await init("shop", subfolder);
      assert.deepEqual([status, list()], [1, before]);
      assert.match(stderr, cause);
    });

  it("writes the context that --context specifies, and otherwise asks for one", async () => {
    const contextOf = (stack: string) => loadStackSettings(stack, { dir: folder }).settings.kubernetes.context;
    assert.doesNotMatch((await init("shop --context arn:aws:eks:cluster/dev")).stdout, /set the context/);
    assert.match((await init("billing")).stdout, /set the context in Pulumi\.billing\.yaml/);
    assert.deepEqual([contextOf("shop"), contextOf("billing")], ["arn:aws:eks:cluster/dev", null]);
  });

  it("creates a project in an empty folder below another project", async () => {
    write({ "Pulumi.yaml": "name: infra\nruntime: nodejs" });
    mkdirSync(join(folder, "kafka"));
    assert.match((await init("shop", "kafka")).stdout, /wrote Pulumi\.yaml/);
  });

  it("leaves package.json as it is, and writes none next to code", async () => {
    write({ "server.js": "" });
    await init("shop");
    assert.ok(!list().includes("package.json"));
    write({ "package.json": '{"name":"shop"}' });
    assert.match((await init("other")).stdout, /wrote Pulumi\.other\.yaml/);
    assert.equal(readFileSync(join(folder, "package.json"), "utf8"), '{"name":"shop"}');
  });

  it("infers the environment from the words in a stack name", () => {
    const names = {
      prod: "production Prod_EU shop-prod prd live prod2 shopProd EUProd dev-portal-prod kafkaprod casinoprod1",
      staging: "stage stg preprod pre-prod PreProd staging-live-chat kafkapreprod",
      dev: "nonprod non-prod prod-test dev1 noprod kafkanonprod",
      undefined: "product-search delivery backstage reproduce",
    };
    for (const [environment, stacks] of Object.entries(names))
      for (const stack of stacks.split(" ")) assert.equal(String(environmentNamedBy(stack)), environment, stack);
    assert.deepEqual(sortForDeployment(["live", "pre-prod", "test"]), ["test", "pre-prod", "live"]);
  });

  it("prints the environment and the number of brokers that the stack file has", async () => {
    const lines = {
      Prod_EU: "prod",
      "product-search": "dev",
      "live --environment staging": "staging",
      "production --preset voicecore": "prod",
    };
    for (const [words, expected] of Object.entries(lines)) {
      const { stdout } = await init(words);
      const { environment, kafka } = loadStackSettings(words.split(" ")[0] ?? "", { dir: folder }).settings;
      assert.equal(environment, expected);
      assert.ok(stdout.includes(`environment ${expected} and has ${kafka.replicas} broker`), stdout);
    }
  });
});
