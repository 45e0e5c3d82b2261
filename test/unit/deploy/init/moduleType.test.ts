/** The module type of a project that `init` creates, without which Pulumi runs an empty program. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";

describe("init in a folder whose package.json specifies CommonJS", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-init-"));
    mkdirSync(join(folder, "node_modules"));
    writeFileSync(join(folder, "package.json"), '{ "name": "shop", "type": "commonjs" }');
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });
  const manifest = (): unknown => JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));

  it("changes the type that npm init has written", async () => {
    const { stdout } = await runCommandInProcess("init", ["shop"], folder);
    assert.match(stdout, /^updated package\.json$/m);
    assert.deepEqual(manifest(), { name: "shop", type: "module" });
  });

  it("keeps the type and warns, if the folder contains code", async () => {
    writeFileSync(join(folder, "server.js"), "");
    const { stdout } = await runCommandInProcess("init", ["shop"], folder);
    assert.match(stdout, /Warning: package\.json has "type": "commonjs".*\n.*npm pkg set type=module$/m);
    assert.deepEqual(manifest(), { name: "shop", type: "commonjs" });
  });
});
