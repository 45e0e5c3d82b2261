import assert from "node:assert/strict";
import { basename, join } from "node:path";
import { locateManualPages } from "../../../../kafka/values/manualPaths.ts";
import { PROJECT_ROOT } from "../../../../stacks/projectFolder.ts";
import { projectPath } from "../../../support/paths.ts";

describe("a page of the manual in a message", () => {
  it("gets a path that exists from the current folder", () => {
    const locate = (cwd: string) => locateManualPages("See (docs/backup.md#restore).", cwd);
    assert.equal(locate(PROJECT_ROOT), `See (${join("docs", "backup.md")}#restore).`);
    assert.equal(locate(join(PROJECT_ROOT, "..")), `See (${join(basename(PROJECT_ROOT), "docs/backup.md")}#restore).`);
    assert.equal(locate(projectPath("cli")), `See (${projectPath("docs/backup.md")}#restore).`);
  });

  it("stays as it is in a URL or a longer path, or if the manual has no such page", () => {
    const text = "https://example.com/docs/backup.md, my-docs/backup.md and docs/our-runbook.md";
    assert.equal(locateManualPages(text, projectPath("cli")), text);
  });
});
