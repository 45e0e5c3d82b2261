/** Reading YAML ends quickly on any input, with plain values or with the limit that the input exceeds. */
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import { loadSchema } from "../../../../../stacks/settings/files/schemaFiles.ts";
import { readTextFile } from "../../../../../stacks/settings/files/textFile.ts";
import { findTokenLimitProblem } from "../../../../../stacks/settings/files/tokenLimits.ts";
import { readYamlFile } from "../../../../../stacks/settings/files/yamlFile.ts";
import { parseYamlText } from "../../../../../stacks/settings/files/yamlText.ts";
import { itOnLinux } from "../../../../support/linuxOnly.ts";

const repeat = (count: number, line: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => `${line(index)}\n`).join("");

describe("parseYamlText", () => {
  it("gives aliases and merge keys the values that the parser's own conversion gives them", () => {
    for (const text of [
      "a: &x { p: 1, q: 1 }\nb: &y { q: 2, r: 2 }\nc: { r: 3, <<: [*x, *y], p: 4 }",
      "a: &x 1\nb: *x\nc: &x [&x 2, *x]\nd: *x",
      "&key a: 1\nb: { *key : 2 }\n'<<': 3\n__proto__: { c: 4 }\nd: [e: 5]\nf:",
    ])
      assert.deepEqual(parseYamlText(text).values, [parse(text, { merge: true })], text);
  });

  it("returns a value for each document, and keeps their anchors apart", () => {
    assert.deepEqual(parseYamlText("a: 1\n---\n- 2\n", { intAsBigInt: true }).values, [{ a: 1n }, [2n]]);
    const { values, problems } = parseYamlText("a: &x 1\n---\nb: *x\n");
    assert.deepEqual([values, problems[0]?.line, problems[0]?.found], [[], 3, "*x, and no &x above it"]);
  });

  const doubling = (levels: number) =>
    `l0: &l0 [a, a]\n${repeat(levels, (i) => `l${i + 1}: &l${i + 1} [*l${i}, *l${i}]`)}`;
  const refused: Readonly<Record<string, readonly [text: () => string, found: RegExp]>> = {
    "aliases that expand exponentially": [() => doubling(40), /1,000,000 keys and values/],
    "documents that are too large together": [() => repeat(10, () => `---\n${doubling(15)}`), /1,000,000 keys/],
    "merges that expand exponentially": [
      () => `l0: &l0 { a: 1 }\n${repeat(40, (i) => `l${i + 1}: &l${i + 1} { <<: [*l${i}, *l${i}] }`)}`,
      /1,000,000 keys/,
    ],
    "a long text with many aliases": [
      () => `a: &a ${"x".repeat(100_000)}\nb: [${"*a, ".repeat(400)}]`,
      /16 MiB of text/,
    ],
    "too many values": [() => `[${"1,".repeat(1_000_001)}]`, /^more than 1,000,000 keys and values$/],
    "101 levels of nesting": [() => `${"[".repeat(101)}${"]".repeat(101)}`, /nested too deeply/],
    "20,000 levels of nesting": [() => `${"[".repeat(20_000)}${"]".repeat(20_000)}`, /nested too deeply/],
    "a million levels of nesting": [() => "- ".repeat(990_000), /nested too deeply/],
    "deep nesting that results from aliases": [
      () => `l0: &l0 []\n${repeat(100, (i) => `l${i + 1}: &l${i + 1} [*l${i}]`)}`,
      /nested too deeply/,
    ],
    "a merge of an alias of a list": [() => "a: &list [{ p: 1 }]\nb: { <<: *list }", /<< without a mapping/],
    "a merge of binary data": [() => "a: { <<: !!binary aGk= }", /<< without a mapping/],
    "a mapping in braces with too many keys": [() => `{${"a: [],".repeat(100_001)}}`, /100,000 keys in one mapping/],
    "a mapping that merges itself": [() => "a: &a { <<: *a }", /within &a itself/],
  };
  for (const [name, [text, found]] of Object.entries(refused))
    it(`refuses ${name}`, () => {
      const { values, problems } = parseYamlText(text());
      assert.deepEqual([values, problems.length], [[], 1]);
      assert.match(problems[0]?.found ?? "", found);
    });
});

describe("findTokenLimitProblem", () => {
  it("reports the line of the first key that exceeds the limit", () => {
    const text = `a: |\n  b\n  c\nitems:\n${"  t:\n    p: 1\n".repeat(100_100)}`;
    const { line, found } = findTokenLimitProblem(text) ?? {};
    assert.deepEqual([line, found], [200_005, "more than 100,000 keys in one mapping"]);
  });

  it("finds deep nesting itself, because the parser takes many seconds to overflow its stack", () => {
    for (const level of ["- ", "["])
      assert.match(findTokenLimitProblem(level.repeat(300_000))?.found ?? "", /nested too deeply/, level);
  });

  it("counts the keys of each mapping separately", () => {
    const keys = (indent: string) => `${indent}k:\n`.repeat(50_001);
    for (const text of [
      `a:\n${keys(" ")}b:\n${keys(" ")}`,
      `- a:\n${keys("  ")}- b:\n${keys("  ")}`,
      `${keys("")}---\n${keys("")}`,
    ])
      assert.equal(findTokenLimitProblem(text), undefined, text.slice(0, 10));
  });
});

describe("a YAML file", () => {
  let dir: string;
  before(() => {
    dir = mkdtempSync(join(tmpdir(), "yaml-text-"));
  });
  after(() => {
    rmSync(dir, { recursive: true });
  });
  const write = (text: string) => {
    writeFileSync(join(dir, "a.yaml"), text);
    return join(dir, "a.yaml");
  };

  it("takes no longer to read with anchors than with the values written out", () => {
    const cost = (value: string) => {
      write(`first: &a { partitions: 6, retention: 1d }\n${repeat(2_000, (i) => `t${i}: ${value}`)}`);
      const before = process.cpuUsage();
      readYamlFile(dir, "a.yaml");
      return process.cpuUsage(before).user;
    };
    const writtenOut = cost("{ partitions: 6, retention: 1d }");
    for (const value of ["*a", "{ <<: *a }"]) assert.ok(cost(value) < 3 * writtenOut, value);
  });

  it("is rejected without being read if it is too large", () => {
    truncateSync(write(""), 3 * 1024 ** 3);
    assert.throws(() => readYamlFile(dir, "a.yaml"), /a file of 3072 MiB[^]*at most 16 MiB/);
    assert.throws(() => loadSchema(join(dir, "a.yaml")), /as a schema[^]*at most 16 MiB/);
  });

  itOnLinux("may be a pipe, which is read up to the size limit", () => {
    const [pipe, text] = [join(dir, "pipe"), repeat(20_000, (i) => `t${i}: 1`)];
    execFileSync("mkfifo", [pipe]);
    spawn("cp", [write(text), pipe], { timeout: 10_000 });
    assert.deepEqual(readTextFile(pipe), { text });
    assert.equal(readTextFile("/dev/zero").unreadable?.found, "more than 16 MiB");
  });

  it("must be a regular file if it belongs to the project", () => {
    assert.throws(() => readYamlFile(dir, "/dev/null"), /a pipe or a device/);
    assert.throws(() => loadSchema("/dev/null"), /a pipe or a device/);
    assert.equal(readTextFile(dir).unreadable?.found, "a folder");
  });

  it("gets a specific error for a Markdown code fence, unless the fence is part of a value", () => {
    const lines = { "```yaml\na: 1\n```\n": 1, "\n  ~~~\na: 1\n": 2, "Like this:\n\n```\na: 1\n": 3, "a: 1\n```": 2 };
    for (const [text, line] of Object.entries(lines)) {
      const { unreadable } = readTextFile(write(text));
      assert.deepEqual([unreadable?.line, unreadable?.found.includes("Markdown code fence")], [line, true], text);
    }
    assert.equal(readTextFile(write("a: |\n  ```\n  text\n  ```\n")).unreadable, undefined);
  });
});
