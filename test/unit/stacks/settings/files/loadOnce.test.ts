/** Tests that a process parses and resolves the same files only once, and still notices every edit. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadStackSettings } from "../../../../../deploy/stackSettings.ts";
import { readYamlFile } from "../../../../../stacks/settings/files/yamlFile.ts";
import { loadSettingsOnce } from "../../../../../stacks/settings/loadOnce.ts";
import { TODAY } from "../../../../support/settings/load.ts";

describe("loading the same stack again", () => {
  let dir: string;
  const write = (file: string, text: string) => {
    writeFileSync(join(dir, file), text);
  };
  const stackFile = (topics: string) =>
    `config:
  p:topics: { items: { ${topics} } }
  p:teams: { items: { shop: {} } }
  p:schemaRegistry: { enabled: true, schemas: { a-value: ${JSON.stringify(join(dir, "a.avsc"))} } }
`;
  const load = () => loadStackSettings("dev", { dir, isNew: true }).settings;
  const topicNames = () => load().topics.items.map(({ name }) => name);

  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), "load-once-"));
    mkdirSync(join(dir, "teams"));
    write("Pulumi.yaml", "name: p\n");
    write("Pulumi.dev.yaml", stackFile("a: {}, b: {}"));
    write("teams/shop.yaml", "topics: { shop.a: {} }");
    write("a.avsc", '"string"');
  });
  afterEach(() => {
    rmSync(dir, { recursive: true });
  });

  it("neither parses nor resolves it again", () => {
    assert.equal(readYamlFile(dir, "Pulumi.dev.yaml"), readYamlFile(dir, join(dir, "Pulumi.dev.yaml")));
    assert.equal(load(), load());
  });

  it("notices an edit of the stack file, even if only the order changes", () => {
    load();
    write("Pulumi.dev.yaml", stackFile("b: {}, a: {}"));
    assert.deepEqual(topicNames(), ["b", "a", "shop.a"]);
  });

  it("notices an edited, a new and a deleted file of a team", () => {
    load();
    write("teams/shop.yaml", "topics: { shop.b: {} }");
    assert.deepEqual(topicNames(), ["a", "b", "shop.b"]);
    write("teams/shop.dev.yaml", "topics: { shop.c: {} }");
    assert.deepEqual(topicNames(), ["a", "b", "shop.b", "shop.c"]);
    rmSync(join(dir, "teams/shop.yaml"));
    assert.deepEqual(topicNames(), ["a", "b", "shop.c"]);
  });

  it("notices that a schema file was broken, and that it was corrected", () => {
    load();
    write("a.avsc", '"strong"');
    assert.throws(load, /schema-unreadable/);
    write("a.avsc", '"double"');
    assert.equal(load().schemaRegistry.schemas["a-value"], '"double"');
  });

  it("notices other running settings", () => {
    const kafka = { config: { "no.such.key": 1 } };
    loadSettingsOnce({ kafka }, { today: TODAY, running: (next) => next });
    assert.throws(() => loadSettingsOnce({ kafka }, { today: TODAY }), /unknown-broker-key/);
  });
});
