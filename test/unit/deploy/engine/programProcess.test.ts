/** Tests the process that runs the Pulumi program for a preview and the following deployment. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  connectStackToProgram,
  PROGRAM_ENTRY_SOURCE,
  startProgramProcess,
} from "../../../../deploy/engine/programProcess.ts";
import { pollUntil } from "../../../support/cluster/kube.ts";

const answers = (address: string): Promise<boolean> =>
  new Promise((resolve) => {
    const [host = "", port] = address.split(":");
    const socket = connect(Number(port), host, () => {
      socket.destroy();
      resolve(true);
    });
    socket.once("error", () => {
      resolve(false);
    });
  });

describe("deploy: the program's process", function () {
  this.timeout(60_000);

  it("accepts connections until it is stopped", async () => {
    const program = startProgramProcess({});
    assert.ok(program);
    const address = await program.address;
    assert.ok(address);
    assert.equal(await answers(address), true);
    program.stop();
    await pollUntil("it has ended", 10, async () => !(await answers(address)));
  });

  it("starts only if the project's program consists of this package's entry file alone", async () => {
    const workDir = mkdtempSync(join(tmpdir(), "kafka-platform-project-"));
    try {
      assert.equal(startProgramProcess({ workDir }), undefined);
      writeFileSync(join(workDir, "index.mjs"), `import "./bucket.mjs";\n${PROGRAM_ENTRY_SOURCE}`);
      assert.equal(startProgramProcess({ workDir }), undefined);
      writeFileSync(join(workDir, "index.mjs"), PROGRAM_ENTRY_SOURCE);
      assert.equal(startProgramProcess({ workDir }), undefined);
      writeFileSync(join(workDir, "Pulumi.yaml"), "main: index.mjs\n");
      const program = startProgramProcess({ workDir });
      assert.ok(program);
      program.stop();
      assert.equal(await program.address, undefined, "the engine then starts the program itself");
    } finally {
      rmSync(workDir, { recursive: true });
    }
  });

  it("is passed to the engine with --client for preview and up, but not for other commands", () => {
    const calls: string[][] = [];
    const pulumiCommand = { run: (args: string[]) => calls.push(args) };
    const { workspace } = connectStackToProgram(
      { workspace: { pulumiCommand, workDir: "here" } } as never,
      "127.0.0.1:1",
    );
    const command = workspace.pulumiCommand as unknown as typeof pulumiCommand;
    for (const name of ["preview", "up", "stack"]) command.run([name, "--stack"]);
    assert.deepEqual(calls, [
      ["preview", "--stack", "--client=127.0.0.1:1"],
      ["up", "--stack", "--client=127.0.0.1:1"],
      ["stack", "--stack"],
    ]);
    assert.equal(workspace.workDir, "here");
  });
});
