/** Deploys a stack with the package, installed from its archive or from a git address. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { appendFileSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { ARCHIVE, EMBEDDED, type InstalledCommand, ROOT, usePackage } from "../support/processes/installedPackage.ts";

const run = promisify(execFile);

/** Runs plain `pulumi` on the started stack `dev`, in a shell that has evaluated the output of `local env`. */
async function assertPlainPulumiWorks(cwd: string, exports: string): Promise<void> {
  const stackFile = readFileSync(join(cwd, "Pulumi.dev.yaml"), "utf8");
  const pulumi = async (args: string) => (await run("sh", ["-c", `${exports}pulumi ${args}`], { cwd })).stdout;
  assert.match(await pulumi("up --stack dev --yes --skip-preview --expect-no-changes"), /\d+ unchanged/);
  assert.match(await pulumi("stack output --stack dev externalBrokers"), /^localhost:300\d\d$/m);
  assert.equal(readFileSync(join(cwd, "Pulumi.dev.yaml"), "utf8"), stackFile);
}

describe("the installed package", function () {
  this.timeout(900_000);
  const { folder: folderOf, install } = usePackage();

  /** Checks that an installation can initialize, check, render and deploy a stack. */
  async function worksIn(name: string, command: InstalledCommand): Promise<void> {
    assert.match(await command("init"), /wrote Pulumi\.yaml/);
    assert.match(await command("config", "check", "dev"), /settings are valid/);
    await command("render", "--stack", "dev", "--out", "rendered");
    assert.ok(readdirSync(join(folderOf(name), "rendered")).length > 20);
    const namespace = `  kafka-platform:namespace: { name: test-package-${name} }\n`;
    appendFileSync(join(folderOf(name), "Pulumi.dev.yaml"), namespace);
    try {
      assert.match(await command("start"), /Kafka is up/);
      if (name === "archive") await assertPlainPulumiWorks(folderOf(name), await command("local", "env"));
      assert.match(await command("deploy", "up", "dev", "--local", "--yes"), /^up of stack "dev": .*unchanged/);
      assert.match(await command("deploy", "verify", "dev", "--local"), /topics as declared: 1\/1/);
      assert.match(await command("deploy", "connections", "dev", "--local"), /^(?:\d+ {2}|No clients are connected)/);
    } finally {
      await command("deploy", "destroy", "dev", "--local", "--yes");
    }
  }

  it("works when it is installed from its tarball", async () => {
    const command = await install("archive", ARCHIVE, EMBEDDED);
    await worksIn("archive", command);
    assert.match(await command("init"), /kept {2}Pulumi\.dev\.yaml/);
  });

  it("works when it is installed from a git URL, and `start` asks for kafka-platform-embedded if it is missing", async () => {
    const address = `git+file://${ROOT}`;
    const alone = await install("git", address);
    await alone("init");
    await assert.rejects(alone("start"), /install the package kafka-platform-embedded/);
    rmSync(folderOf("git"), { recursive: true });
    await worksIn("git", await install("git", address, EMBEDDED));
  });
});
