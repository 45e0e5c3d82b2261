/** Tests the process that runs the Pulumi program for a preview and the following deployment. */
import assert from "node:assert/strict";
import childProcess, { type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mock } from "node:test";
import {
  connectStackToProgram,
  startProgramProcess,
  startSpareProgramProcess,
} from "../../../../deploy/engine/programProcess.ts";
import { PROGRAM_ENTRY_SOURCE } from "../../../../deploy/entryFile.mjs";
import { pollUntil } from "../../../support/cluster/kube.ts";
import { projectPath } from "../../../support/paths.ts";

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

  describe("that was started before the command knew its target", () => {
    let children: ChildProcess[];
    const nodeOptions = process.env["NODE_OPTIONS"];
    beforeEach(() => {
      children = [];
      const { spawn } = childProcess;
      mock.method(childProcess, "spawn", (...args: Parameters<typeof spawn>) => {
        children.push(spawn(...args));
        return children.at(-1);
      });
      syncBuiltinESMExports();
    });
    afterEach(() => {
      for (const child of children) child.kill();
      if (nodeOptions === undefined) delete process.env["NODE_OPTIONS"];
      else process.env["NODE_OPTIONS"] = nodeOptions;
      mock.restoreAll();
      syncBuiltinESMExports();
    });

    it("is taken over, and receives the operation's variables", async () => {
      const reportVariables = 'process.on("message", () => setImmediate(() => process.send({ ...process.env })))';
      process.env["NODE_OPTIONS"] = `--import=data:text/javascript,${encodeURIComponent(reportVariables)}`;
      const stopSpare = startSpareProgramProcess();
      const program = startProgramProcess({ env: { KUBECONFIG: "chosen-later" }, now: true });
      stopSpare();
      assert.ok(await program?.prepareRun?.({ OF_THIS_RUN: "first" }));
      assert.equal(children.length, 1);
      const [env] = (await once(children[0] as ChildProcess, "message")) as [NodeJS.ProcessEnv];
      assert.deepEqual(
        [env["KUBECONFIG"], env["KAFKA_PLATFORM_NOW"], env["OF_THIS_RUN"]],
        ["chosen-later", "true", "first"],
      );
      await program?.prepareRun?.({ OF_THIS_RUN: "second" });
      const [next] = (await once(children[0] as ChildProcess, "message")) as [NodeJS.ProcessEnv];
      assert.equal(next["OF_THIS_RUN"], "second");
    });

    it("is replaced if a variable differs that Node.js reads at its start", () => {
      startSpareProgramProcess();
      startProgramProcess({ env: { NODE_OPTIONS: "--max-old-space-size=999" } });
      assert.deepEqual(
        children.map(({ killed }) => killed),
        [true, false],
      );
    });

    it("ends if the command is interrupted while the process is still loading", async () => {
      const loadSlowly = 'await new Promise((resolve) => process.once("disconnect", resolve))';
      process.env["NODE_OPTIONS"] = `--import=data:text/javascript,${encodeURIComponent(loadSlowly)}`;
      startSpareProgramProcess();
      const [child = assert.fail("No process was started.")] = children;
      child.disconnect();
      assert.deepEqual(await once(child, "exit"), [0, null]);
    });

    it("can be started without loading Pulumi or the Kubernetes client", () => {
      const script = `import { registerHooks } from "node:module";
        registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
        await import("./cli/commands/engine/launch.ts");
        await import("./deploy/engine/programProcess.ts");`;
      const options = { cwd: projectPath("."), encoding: "utf8" } as const;
      const loaded = childProcess.execFileSync(process.execPath, ["--input-type=module", "--eval", script], options);
      assert.deepEqual([...new Set(loaded.match(/(?<=node_modules\/)[^/]+/g))], ["yaml"]);
    });
  });

  it("starts only if the project's program consists of this package's entry file alone", async () => {
    const workDir = mkdtempSync(join(tmpdir(), "kafka-platform-project-"));
    try {
      assert.equal(startProgramProcess({ workDir }), undefined);
      writeFileSync(join(workDir, "index.mjs"), `import "./bucket.mjs";\n${PROGRAM_ENTRY_SOURCE}`);
      assert.equal(startProgramProcess({ workDir }), undefined);
      writeFileSync(join(workDir, "index.mjs"), PROGRAM_ENTRY_SOURCE);
      assert.equal(startProgramProcess({ workDir }), undefined);
      const preloading = "main: index.mjs\nruntime: { name: nodejs, options: { nodeargs: --import=./own.mjs } }\n";
      writeFileSync(join(workDir, "Pulumi.yaml"), preloading);
      assert.equal(startProgramProcess({ workDir }), undefined);
      writeFileSync(join(workDir, "Pulumi.yaml"), "main: index.mjs\n");
      writeFileSync(join(workDir, "Pulumi.json"), '{ "main": "own.mjs" }');
      assert.equal(startProgramProcess({ workDir }), undefined);
      rmSync(join(workDir, "Pulumi.json"));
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
