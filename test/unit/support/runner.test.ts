/** Tests how `npm test` chooses the files of a partial run. */
import assert from "node:assert/strict";
import { PlanRepository } from "../../support/reporting/planRepository.ts";
import { listImports } from "../../support/runner/imports.ts";
import { filterTests, findNearestTests } from "../../support/runner/selection.ts";
import { watchSavedFiles } from "../../support/runner/watch.ts";

describe("a partial run of npm test", () => {
  const modules = new Map(
    Object.entries({
      "lib/low.ts": 'import type { High } from "./high.ts";',
      "lib/middle.ts": 'import { low } from "./low.ts";',
      "lib/high.ts": 'const middle = await import("./middle.ts");',
      "lib/unused.ts": "",
      "test/middle.test.ts": 'import {\n  middle,\n} from "../lib/middle.ts";',
      "test/high.test.ts": 'import "../lib/high.ts"; read("docs/high.md");',
    }),
  );
  const tests = ["test/high.test.ts", "test/middle.test.ts", "test/unit/project/pages.test.ts"];
  const near = (...paths: string[]) => findNearestTests(tests, modules, paths);

  it("sees static imports, type imports and import(), but no packages", () => {
    const text = 'import "node:fs";\nexport type { A } from "./a.ts";\nconst b = () => import("../b.ts");';
    assert.deepEqual(listImports("lib/c.ts", text), ["lib/a.ts", "b.ts"]);
  });

  it("selects the tests that reach a changed file through the fewest modules", () => {
    assert.deepEqual(near("lib/middle.ts"), ["test/middle.test.ts"]);
    assert.deepEqual(near("lib/low.ts"), ["test/middle.test.ts"]);
    assert.deepEqual(near("lib/low.ts", "test/high.test.ts"), ["test/high.test.ts", "test/middle.test.ts"]);
    assert.deepEqual(near("lib/unused.ts"), []);
  });

  it("selects the tests that read a changed page, and the checks of all pages", () => {
    assert.deepEqual(near("docs/high.md"), ["test/high.test.ts", "test/unit/project/pages.test.ts"]);
  });

  it("filters by any part of the path", () => {
    assert.deepEqual(filterTests(tests, ["HIGH", "unit/"]), ["test/high.test.ts", "test/unit/project/pages.test.ts"]);
  });

  it("notices saved and reverted files in watch mode, but no ignored files", async () => {
    const repository = new PlanRepository();
    try {
      repository.write("a.ts", "old");
      repository.commit();
      repository.write("earlier.ts", "");
      const nextSavedFiles = watchSavedFiles(repository.root);
      repository.write("dist/result.json", "");
      repository.write("a.ts", "new");
      assert.deepEqual(await nextSavedFiles(), ["a.ts"]);
      repository.write("a.ts", "old");
      assert.deepEqual(await nextSavedFiles(), ["a.ts"]);
    } finally {
      repository.remove();
    }
  });
});
