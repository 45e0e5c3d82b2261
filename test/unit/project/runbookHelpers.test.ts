/** Runs the `zkshell` function from the ZooKeeper runbook, with stand-ins for kubectl and for the tool in the image. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { readRecipes } from "../../support/pages/recipes.ts";

describe("the functions of runbooks", () => {
  for (const tool of ["zookeeper-shell.sh", "zookeeper-shell"]) {
    it(`query ZooKeeper in an image that has ${tool}`, () => {
      const image = mkdtempSync(join(tmpdir(), "runbooks-"));
      // The stand-in for kubectl runs the command locally instead of in a pod.
      const programs = { kubectl: 'while [ "$1" != -- ]; do shift; done; shift; exec "$@"', [tool]: 'echo "$*"' };
      for (const [name, script] of Object.entries(programs))
        writeFileSync(join(image, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
      const script = [...readRecipes("zookeeper", "").map(({ text }) => text), "zkshell ls /brokers/ids"].join("\n");
      const env = { ...process.env, PATH: [image, process.env["PATH"]].join(delimiter) };
      const { stdout } = spawnSync("bash", ["-c", script], { env, encoding: "utf8" });
      rmSync(image, { recursive: true });
      assert.equal(stdout, "zookeeper:2181 ls /brokers/ids\n");
    });
  }
});
