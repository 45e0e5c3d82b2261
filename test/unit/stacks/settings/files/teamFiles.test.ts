/** Tests team files that are never read because of their location, and team files that override each other. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadSettingsFromFlags } from "../../../../../cli/commands/settingsFlags.ts";
import { PROJECT_ROOT } from "../../../../../stacks/projectFolder.ts";
import { resolveProjectRoot } from "../../../../../stacks/settings/files/rootFolder.ts";

describe("the project folder of a running program", () => {
  it("falls back to the program's folder if the engine reports no existing folder", () => {
    assert.deepEqual(
      [resolveProjectRoot("rootDirectory"), resolveProjectRoot(""), resolveProjectRoot(tmpdir())],
      [PROJECT_ROOT, PROJECT_ROOT, tmpdir()],
    );
  });
});

describe("team files", () => {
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

  it("cause a warning if their name refers to an unknown stack, but not to another existing stack", () => {
    assert.deepEqual(unused({ "shop.yaml": 3, "shop.prod.yaml": 12, "shop.production.yaml": 12 }), [
      "teams/shop.production.yaml: a file for the stack production, which has no Pulumi.production.yaml",
    ]);
  });

  it("do not cause a warning about the stack file to be repeated", () => {
    writeFileSync(join(dir, "teams", "shop.yaml"), "topics: { shop.orders: {} }\n");
    const { warnings } = loadSettingsFromFlags({ stack: "dev", set: ["kafka.heap=null"] }, dir);
    rmSync(join(dir, "teams", "shop.yaml"));
    assert.equal(warnings.filter(({ path }) => path === "kafka.heap").length, 1);
  });

  it("cause a warning if a team has both a .yaml and a .yml file", () => {
    assert.deepEqual(unused({ "shop.yaml": 3, "shop.yml": 6, "shop.dev.yaml": 12 }), [
      "teams/shop.yml: a second file of team shop, whose values override the values in teams/shop.yaml",
    ]);
  });
});
