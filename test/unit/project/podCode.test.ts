/** Checks that code which only runs in pods is in the `job/` folders of the components. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { projectPath } from "../../support/paths.ts";

/** Matches static and dynamic imports. Type imports count, because a file may define a format that both sides use. */
const IMPORT = /(?:\bfrom |^import |\bimport\(\s*)"(\.[^"]+\.ts)"/gm;

const findFiles = (...patterns: string[]): string[] => globSync(patterns, { cwd: PROJECT_ROOT });
const isInJobFolder = (file: string): boolean => /^components\/\w+\/job\//.test(file);

/** Returns the entry files and all files that they import directly or indirectly, without entering skipped files. */
function reachableFrom(entries: readonly string[], skip: (file: string) => boolean = () => false): Set<string> {
  const files = new Set(entries);
  for (const file of files) {
    for (const [, path = ""] of readFileSync(projectPath(file), "utf8").matchAll(IMPORT)) {
      const imported = join(dirname(file), path);
      if (!skip(imported)) files.add(imported);
    }
  }
  return files;
}

describe("code that runs in pods", () => {
  const inPods = () => reachableFrom(findFiles("agent/podMain.ts", "components/*/job/{index,*/main}.ts"));
  const outsidePods = () =>
    reachableFrom(findFiles("index.ts", "{cli,deploy,local,provider,stacks}/**/*.ts"), isInJobFolder);

  it("is under its component's job/ folder, unless the program or a command imports it too", () => {
    const podFiles = [...inPods()].filter((file) => /^components\/(?!shared\/)/.test(file));
    assert.ok(podFiles.includes("components/topics/job/reconcile.ts"));
    assert.ok(podFiles.includes("components/brokers/job/sidecar/gate.ts"));
    const shared = outsidePods();
    assert.deepEqual(
      podFiles.filter((file) => !isInJobFolder(file) && !shared.has(file)),
      [],
    );
  });

  it("does not include the agent's legacy flags, and neither does the Pulumi program", () => {
    assert.ok(reachableFrom(["agent/main.ts"]).has("agent/legacyFlags.ts"));
    assert.ok(!inPods().has("agent/legacyFlags.ts"));
    assert.ok(!reachableFrom(["index.ts"]).has("agent/legacyFlags.ts"));
  });
});
