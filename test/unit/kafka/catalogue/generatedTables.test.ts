import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { KAFKA_VERSION_LINES } from "../../../../kafka/versions.ts";

describe("the generated tables of configuration keys", () => {
  it("cover every supported release line", () => {
    for (const table of ["brokerKeys", "topicKeys", "producerKeys", "consumerKeys", "valueTypes"]) {
      const text = readFileSync(new URL(`../../../../kafka/catalogue/${table}.ts`, import.meta.url), "utf8");
      assert.equal(/from the jars of (.*);/.exec(text)?.[1], KAFKA_VERSION_LINES.join(", "), table);
    }
  });
});
