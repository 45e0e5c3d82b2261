import assert from "node:assert/strict";
import * as fc from "fast-check";
import { formatJaasConfig } from "../../../../kafka/access/jaas.ts";
import { parseJaasOptions, parseJavaProperties } from "../../../../kafka/access/parseJava.ts";
import { formatPropertyLine } from "../../../../kafka/properties.ts";
import { anyCharacter } from "../../../support/generators/anyCharacter.ts";

describe("credentials in Java's formats", () => {
  const anything = fc.oneof(
    fc.string({ unit: anyCharacter }),
    fc.constantFrom('a"b', "a\\b", "${env:HOME}", " blank ", "ü§😀", "a\nb", "x;y", "0\u00001"),
  );

  it("keep any username and password through formatting and parsing of a JAAS line", async () => {
    await fc.assert(
      fc.property(anything, anything, (username, password) => {
        const line = formatJaasConfig("SCRAM-SHA-512", { username, password });
        assert.ok(!/[\r\n]/.test(line));
        assert.deepEqual(parseJaasOptions(line), { username, password });
      }),
    );
  });

  it("keep any key and value through formatting and parsing of properties, which are plain ASCII", async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.string({ unit: anyCharacter, minLength: 1 }), anything)), (entries) => {
        const text = entries.map((entry) => `${formatPropertyLine(entry)}\n`).join("");
        assert.ok(/^[\n -~]*$/.test(text));
        assert.deepEqual([...parseJavaProperties(text)], [...new Map(entries)]);
      }),
    );
  });

  it("match the JAAS line in Kafka's documentation", () => {
    assert.equal(
      formatJaasConfig("SCRAM-SHA-512", { username: "orders", password: "secret" }),
      'org.apache.kafka.common.security.scram.ScramLoginModule required username="orders" password="secret";',
    );
    assert.equal(
      formatJaasConfig("SCRAM-SHA-512"),
      "org.apache.kafka.common.security.scram.ScramLoginModule required;",
    );
  });
});
