/** Tests team files that are never read because of their location, and team files that override each other. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadSettingsFromFlags } from "../../../../../deploy/commands/settingsFlags.ts";
import { PROJECT_ROOT } from "../../../../../stacks/projectFolder.ts";
import { resolveProjectRoot } from "../../../../../stacks/settings/files/rootFolder.ts";

describe("the folder of a running program's project", () => {
  it("is the program's own where the engine names none that there is", () => {
    assert.deepEqual(
      [resolveProjectRoot("rootDirectory"), resolveProjectRoot(""), resolveProjectRoot(tmpdir())],
      [PROJECT_ROOT, PROJECT_ROOT, tmpdir()],
    );
  });
});

describe("settings of teams", () => {
  let dir: string;
  before(() => {
    dir = mkdtempSync(join(tmpdir(), "team-files-"));
    mkdirSync(join(dir, "teams"));
    writeFileSync(join(dir, "Pulumi.yaml"), readFileSync("Pulumi.yaml"));
    for (const stack of ["dev", "prod"])
      writeFileSync(
        join(dir, `Pulumi.${stack}.yaml`),
        "config:\n  security: { mode: scram }\n  teams: { items: { shop: {} } }\n",
      );
  });
  after(() => {
    rmSync(dir, { recursive: true });
  });

  const unused = (files: Readonly<Record<string, number>>) => {
    for (const [name, partitions] of Object.entries(files))
      writeFileSync(join(dir, "teams", name), `topics: { shop.orders: { partitions: ${partitions} } }\n`);
    const { warnings } = loadSettingsFromFlags({ stack: "dev" }, dir);
    for (const name of Object.keys(files)) rmSync(join(dir, "teams", name));
    return warnings.filter(({ rule }) => rule === "team-file-unused").map(({ path, found }) => `${path}: ${found}`);
  };

  it("are warned of where their file names no stack, not where it is another one's", () => {
    assert.deepEqual(unused({ "shop.yaml": 3, "shop.prod.yaml": 12, "shop.production.yaml": 12 }), [
      "teams/shop.production.yaml: a file for the stack production, which has no Pulumi.production.yaml",
    ]);
  });

  it("repeat no warning about the stack file", () => {
    writeFileSync(join(dir, "teams", "shop.yaml"), "topics: { shop.orders: {} }\n");
    const { warnings } = loadSettingsFromFlags({ stack: "dev", set: ["kafka.heap=null"] }, dir);
    rmSync(join(dir, "teams", "shop.yaml"));
    assert.equal(warnings.filter(({ path }) => path === "kafka.heap").length, 1);
  });

  it("are warned of where a team has two files for the same", () => {
    assert.deepEqual(unused({ "shop.yaml": 3, "shop.yml": 6, "shop.dev.yaml": 12 }), [
      "teams/shop.yml: a second file of team shop, whose values override the values in teams/shop.yaml",
    ]);
  });
});
