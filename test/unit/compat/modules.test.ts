/** The generated modules and the adapters that need no Pulumi program. */
import assert from "node:assert/strict";
import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { isFilling } from "../../../compat/adapters/diskGuard.ts";
import { writeCompatModules } from "../../../compat/modules.ts";
import { readReleasedNamesTable } from "../../../compat/table.ts";

describe("generating the released modules", () => {
  it("keeps the compiled files that a linked checkout needs, and removes the files of unlisted paths", () => {
    const root = mkdtempSync(join(tmpdir(), "compat-"));
    try {
      for (const path of ["digest", "removed/old"]) {
        for (const file of [`compat/generated/${path}.js`, `types/compat/generated/${path}.d.ts`]) {
          mkdirSync(dirname(join(root, file)), { recursive: true });
          writeFileSync(join(root, file), "");
        }
      }
      writeCompatModules(
        root,
        readReleasedNamesTable().filter(({ path }) => path === "digest"),
      );
      assert.deepEqual(globSync("**/*.{js,ts}", { cwd: root }).sort(), [
        "compat/generated/digest.js",
        "compat/generated/digest.ts",
        "types/compat/generated/digest.d.ts",
      ]);
    } finally {
      rmSync(root, { recursive: true });
    }
  });
});

describe("the released isFilling", () => {
  it("ignores the index that it gets as an array callback", () => {
    const volumes = Array.from({ length: 40 }, (_, index) => ({
      id: index,
      replicas: 0,
      total: 100 * 2 ** 30,
      free: (index === 39 ? 5 : 50) * 2 ** 30,
    }));
    assert.equal(volumes.findIndex(isFilling), 39);
  });
});
