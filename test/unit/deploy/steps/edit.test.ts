/** Tests that writing a step into a stack file changes the step's settings and nothing else. */
import { strict as assert } from "node:assert";
import { differsOnlyByChanges, editStackFile } from "../../../../deploy/steps/edit.ts";
import type { SettingChange } from "../../../../deploy/steps/procedure.ts";

const edit = (text: string, ...changes: SettingChange[]): string => {
  const edited = editStackFile(text, "kafka-platform", changes);
  assert.ok(differsOnlyByChanges(text, edited, "kafka-platform", changes), edited);
  return edited;
};

const FILE = `# ours
config:
  kafka-platform:preset: none   # no preset
  # why it is so
  kafka-platform:security: { mode: plaintext }
  kafka-platform:topics:
    items:
      orders: { partitions: 6 } # six
  kafka-platform:kafka:
    heap: 4g

    # of last year
    version: "4.2.2"
`;

describe("editing a stack file", () => {
  it("replaces a value and keeps comments, quotes and blank lines", () => {
    assert.equal(
      edit(FILE, [["security", "mode"], "scram"], [["kafka", "version"], "4.3.2"]),
      FILE.replace("plaintext", "scram").replace('"4.2.2"', "4.3.2"),
    );
  });

  it("adds missing keys to a flow mapping, to a block mapping and at the end of the file", () => {
    const edited = edit(
      FILE,
      [["security", "alongside"], { mode: "scram", listeners: { client: { port: 9192 } } }],
      [["kafka", "metadataVersion"], "4.2-IV1"],
      [["coordination", "phase"], "controllers"],
    );
    assert.ok(
      edited.includes("{ mode: plaintext, alongside: { mode: scram, listeners: { client: { port: 9192 } } } }\n"),
      edited,
    );
    assert.ok(
      edited.includes(
        '    version: "4.2.2"\n    metadataVersion: 4.2-IV1\n  kafka-platform:coordination: { phase: controllers }\n',
      ),
      edited,
    );
  });

  it("removes entries", () => {
    assert.equal(edit(FILE, [["kafka", "version"], undefined]), FILE.replace('    version: "4.2.2"\n', ""));
    const two = FILE.replace("{ mode: plaintext }", "{ mode: plaintext, alongside: null, betweenNodes: scram }");
    assert.ok(edit(two, [["security", "alongside"], undefined]).includes("{ mode: plaintext, betweenNodes: scram }"));
    assert.ok(edit(two, [["security", "betweenNodes"], undefined]).includes("{ mode: plaintext, alongside: null }"));
    assert.ok(edit(FILE, [["security", "mode"], undefined]).includes("kafka-platform:security: {}\n"));
    assert.equal(edit(FILE, [["zookeeper", "version"], undefined]), FILE);
  });

  it("handles keys without the project prefix, Windows line endings and empty values", () => {
    const text = "config:\r\n  security:\r\n  kafka: {}\r\n  x:y: 1";
    assert.equal(
      edit(text, [["security", "mode"], "scram"], [["kafka", "heap"], "1g"]),
      "config:\r\n  security: { mode: scram }\r\n  kafka: { heap: 1g }\r\n  x:y: 1",
    );
  });

  it("adds a setting to an empty config section", () => {
    assert.equal(edit("config:\n", [["kafka", "heap"], "1g"]), "config: { kafka-platform:kafka: { heap: 1g } }\n");
  });

  it("rejects a change to a value behind a YAML alias", () => {
    const text = "a: &a { mode: scram }\nconfig:\n  kafka-platform:security: *a\n";
    assert.throws(() => edit(text, [["security", "mode"], "scram-tls"]), /security cannot be edited in place/);
  });
});
