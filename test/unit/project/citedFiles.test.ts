import assert from "node:assert/strict";
import { existsSync, globSync, readFileSync } from "node:fs";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { projectPath } from "../../support/paths.ts";

describe("test files that pages cite", () => {
  it("exist under the cited path", () => {
    const cited = globSync(["docs/**/*.md", "agent/README.md"], { cwd: PROJECT_ROOT }).flatMap((page) =>
      [...readFileSync(projectPath(page), "utf8").matchAll(/`([\w/]+\.test\.ts)`/g)].map(([, file = ""]) => ({
        page,
        file,
      })),
    );
    assert.ok(cited.length > 20);
    assert.deepEqual(
      cited.filter(({ file }) => !existsSync(projectPath(file))),
      [],
    );
  });
});
