import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { findLockHolders, findLockHoldersToCancel } from "../../../../../deploy/engine/killed/stackLock.ts";
import { cancel, type EngineOptions } from "../../../../../deploy/index.ts";
import { Workstation } from "../../../../support/releasedForms/workstation.ts";

const LOCK = { pid: 7, username: "ci", hostname: "runner", timestamp: "2027-01-01T10:00:00.5Z" };
const HOLDER = "created by ci@runner (pid 7) at 2027-01-01T10:00:00Z";
const PENDING_STATE = `echo '{"deployment":{"pending_operations":[{}]}}'`;

describe("the lock of a stack", () => {
  let workDir: string;
  const write = (path: string, content: string): void => {
    mkdirSync(dirname(join(workDir, path)), { recursive: true });
    writeFileSync(join(workDir, path), content, { mode: 0o755 });
  };
  /** @param answers the branches of a shell `case` over the arguments of the Pulumi CLI */
  function withCli(backend: string, answers = ""): EngineOptions {
    write(
      "bin/pulumi",
      `#!/bin/sh\necho "$*" >> "${workDir}/calls"\ncase "$*" in\nversion) echo v3.230.0 ;;\n${answers}\nesac\n`,
    );
    const PATH = [join(workDir, "bin"), "/bin"].join(delimiter);
    return { workDir, env: { PULUMI_BACKEND_URL: backend, PATH } };
  }
  const calls = (): string => readFileSync(join(workDir, "calls"), "utf8");
  beforeEach(() => {
    workDir = mkdtempSync(join(tmpdir(), "stack-lock-"));
    write("Pulumi.yaml", "name: project\n");
  });
  afterEach(() => {
    rmSync(workDir, { recursive: true });
  });

  it("is read from a folder in both layouts", async () => {
    const options = withCli("file://./state?no_tmp_dir=true");
    write("state/.pulumi/locks/old/a.json", JSON.stringify(LOCK));
    assert.deepEqual(await findLockHolders("old", options), [HOLDER]);
    write("state/.pulumi/meta.yaml", "version: 1\n");
    write("state/.pulumi/locks/organization/project/shop/a.json", JSON.stringify(LOCK));
    for (const stack of ["shop", "organization/project/shop"])
      assert.deepEqual(await findLockHolders(stack, options), [HOLDER]);
    for (const stack of ["old", "organization/other/shop"]) assert.deepEqual(await findLockHolders(stack, options), []);
  });

  it("is probed in a bucket only after an unfinished operation, and for cancel", async () => {
    const locked = `refresh*) printf 'error: the stack is currently locked by 1 lock(s).\\n  s3://a: ${HOLDER}' >&2; exit 1 ;;`;
    assert.deepEqual(await findLockHolders("shop", withCli("s3://a", `"stack export"*) echo {} ;;\n${locked}`)), []);
    assert.doesNotMatch(calls(), /refresh/);
    assert.deepEqual(await findLockHoldersToCancel("shop", withCli("s3://a", locked)), [`s3://a: ${HOLDER}`]);
    const options = withCli("s3://a", `"stack export"*) ${PENDING_STATE} ;;\n${locked}`);
    assert.deepEqual(await findLockHolders("shop", options), [`s3://a: ${HOLDER}`]);
  });

  it("is held in Pulumi Cloud by an operation in progress, unless that is a preview", async () => {
    const holders = (kind: string, result: string) => {
      const history = `"stack history"*) echo '${JSON.stringify([{ kind, result, startTime: "2027-01-01T10:00:00.000Z" }])}' ;;`;
      const summary = `"stack --stack"*) printf '    Update in progress:\\n\\tStarted: 3 minutes ago\\n\\tRequested By: ci\\n' ;;`;
      return findLockHolders("shop", withCli("https://pulumi.example", `${history}\n${summary}`));
    };
    assert.deepEqual(await holders("update", "in-progress"), [
      "update requested by ci, started 2027-01-01T10:00:00.000Z",
    ]);
    assert.deepEqual(await holders("update", "failed"), []);
    assert.deepEqual(await holders("preview", "in-progress"), []);
  });

  it("is released without a look at the state if its holder still runs on this machine", async () => {
    write(".pulumi/locks/shop/a.json", JSON.stringify({ ...LOCK, pid: process.pid, hostname: hostname() }));
    await cancel("shop", withCli("file://.", `"stack export"*) ${PENDING_STATE} ;;`));
    assert.match(calls(), /^cancel /m);
    assert.doesNotMatch(calls(), /export|import/);
  });

  describe("in a command", () => {
    const workstation = new Workstation();
    before(() => workstation.open());
    after(() => {
      workstation.close();
    });
    const runLocked = (line: string) => {
      write(".pulumi/locks/shop/a.json", JSON.stringify(LOCK));
      return workstation.run(line, { answer: "y", env: { PULUMI_BACKEND_URL: `file://${workDir}` } });
    };

    for (const line of ["up shop", "migrate shop security", "migrate shop volumes", "destroy shop"]) {
      it(`stops ${line} before the preview`, async () => {
        const { status, stderr, effects } = await runLocked(line);
        assert.deepEqual([status, effects], [6, []]);
        assert.match(stderr, /ci@runner \(pid 7\) at 2027.*cancel shop/s);
      });
    }

    /** @param hadLock whether the lock of a dead operation exists before the question */
    const runWithNewLock = (line: string, answer: string, hadLock: boolean) => {
      if (hadLock) write(".pulumi/locks/shop/a.json", JSON.stringify(LOCK));
      const duringQuestion = (): void => {
        write(".pulumi/locks/shop/a.json", JSON.stringify({ ...LOCK, pid: 8 }));
      };
      return workstation.run(line, { answer, duringQuestion, env: { PULUMI_BACKEND_URL: `file://${workDir}` } });
    };

    it("is shown and released by cancel", async () => {
      const { status, stderr, effects } = await runLocked("cancel shop");
      assert.deepEqual([status, effects], [0, ["start state: cancel shop"]]);
      assert.ok(stderr.includes(`Lock: ${HOLDER}\n`), stderr);
    });

    for (const hadLock of [true, false]) {
      it(`is kept by cancel if it was taken during the question, ${hadLock ? "after" : "without"} an earlier lock`, async () => {
        const { status, stderr, effects } = await runWithNewLock("cancel shop", "y", hadLock);
        assert.deepEqual([status, effects], [6, []]);
        assert.match(stderr, /locked by another operation:\n.*\(pid 8\)/);
      });
    }

    it("stops destroy if it was taken during the question", async () => {
      const { status, effects } = await runWithNewLock("destroy shop", "shop", false);
      assert.deepEqual([status, effects], [6, ["current, start state: previewDestroy shop"]]);
    });

    it("does not stop a dry run", async () => {
      assert.match((await runLocked("up shop --dry-run")).effects.join(), /preview shop$/);
    });
  });
});
