/** Reports the settings that correspond to Strimzi's `autoRestart`. */
import assert from "node:assert/strict";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { importedFile } from "./importedFile.ts";
import { cluster, documents, inFolder, resource } from "./strimziFixtures.ts";

function notesOn(...resources: readonly string[]): string[] {
  const files = { "all.yaml": documents(cluster(), ...resources) };
  const { notes } = importedFile(inFolder(files, (folder) => readClusterFromStrimzi(folder)));
  return notes.filter((note) => /^Kafka(?:Connector|MirrorMaker2) /.test(note));
}
const connector = (name: string, autoRestart?: object) => resource("KafkaConnector", { autoRestart }, { name });
const mirror = (connectors: object) => resource("KafkaMirrorMaker2", { mirrors: [connectors] }, { name: "dr" });

describe("import --strimzi: autoRestart", () => {
  it("excludes the connectors that Strimzi does not restart, and reports limits", () => {
    const optOut = "give it autoRestart: false, because connect.autoRestart would restart it and Strimzi does not";
    assert.deepEqual(
      notesOn(
        connector("a", {}),
        connector("b", { maxRestarts: 3 }),
        connector("c", { enabled: false }),
        connector("d"),
      ),
      [
        "KafkaConnector a: use connect.connectors instead; for its autoRestart, set connect.autoRestart=true",
        "KafkaConnector b: use connect.connectors instead; for its autoRestart, set connect.autoRestart=true; the stack has no equivalent of maxRestarts",
        `KafkaConnector c: use connect.connectors instead; ${optOut}`,
        `KafkaConnector d: use connect.connectors instead; ${optOut}`,
      ],
    );
  });

  it("reports that MirrorMaker's setting applies to all of its connectors", () => {
    const advice =
      "KafkaMirrorMaker2 dr: use mirrorMaker instead; for its autoRestart, set mirrorMaker.autoRestart=true";
    const sourceConnector = { autoRestart: { enabled: true } };
    assert.deepEqual(notesOn(mirror({ sourceConnector }), connector("a")), [
      advice,
      "KafkaConnector a: use connect.connectors instead",
    ]);
    assert.deepEqual(notesOn(mirror({ sourceConnector, checkpointConnector: {} })), [
      `${advice}, which also restarts its connectors that lack it`,
    ]);
  });
});
