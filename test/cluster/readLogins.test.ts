/**
 * Checks that Java's and Kafka's own classes read the generated configuration back correctly, whatever characters the
 * names, passwords and values contain.
 */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { ensureKafkaHome } from "../../bench/tools.ts";
import { formatJaasConfig } from "../../kafka/access/jaas.ts";
import { formatPropertyLine, renderProperties } from "../../kafka/properties.ts";
import { type JavaParsedFile, parseLoginsInJava } from "../support/clients/javaLogins.ts";

const RUNS = 400;
const SEED = 20261130;
const MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";

const SPECIAL = [
  ...['"', "'", "\\", " ", "$", ";", "=", "#", "!", ":", "{"],
  ...["\n", "\r", "\t", "\f", "\0", "0", "a", "ü", "😀"],
];
const odd = fc.oneof(
  fc.string({ unit: "binary", maxLength: 30 }),
  fc.string({ unit: fc.constantFrom(...SPECIAL), maxLength: 30 }),
  fc.constantFrom("${env:HOME}", "a;b", 'required username="x";', "//", "/*", "\\u0041", "trailing\\", " blank ", "-1"),
);
const samples = <T>(arbitrary: fc.Arbitrary<T>) => fc.sample(arbitrary, { numRuns: RUNS, seed: SEED });
const logins = await samples(fc.record({ username: odd, password: odd }, { noNullPrototype: true }));
const entries = (
  await samples(
    fc.array(
      fc.tuple(
        odd.filter((key) => key !== ""),
        odd,
      ),
      { maxLength: 5 },
    ),
  )
).map((pairs) => new Map(pairs));

describe("properties files and JAAS configs, as Java parses them", function () {
  this.timeout(120_000);
  let read: JavaParsedFile[];

  before(async () => {
    const folder = mkdtempSync(join(tmpdir(), "read-logins-"));
    try {
      const libs = join(await ensureKafkaHome(folder, console.log), "libs");
      read = parseLoginsInJava(libs, [
        ...logins.map(
          (login) => `${formatPropertyLine(["sasl.jaas.config", formatJaasConfig("SCRAM-SHA-512", login)])}\n`,
        ),
        ...entries.map((pairs) => renderProperties([{ why: "odd\nones=#!", entries: [...pairs] }])),
      ]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("R-USR-02 yield exactly the original username and password", () => {
    for (const [index, login] of logins.entries()) {
      const { options, modules } = read[index] ?? {};
      assert.deepEqual({ options, modules }, { options: login, modules: [MODULE] }, JSON.stringify(login));
    }
  });

  it("yield exactly the original keys and values", () => {
    for (const [index, pairs] of entries.entries()) {
      assert.deepEqual(read[logins.length + index]?.properties, Object.fromEntries(pairs));
    }
    assert.equal(read.length, 2 * RUNS);
  });
});
