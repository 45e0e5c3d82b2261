/** Tests that a mistake in thousands of entries is found in linear time, and is reported in a few lines. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { parseBlockingRuleViolations } from "../../../../cli/release/parseProblems.ts";
import { matchesWholeName } from "../../../../components/mirrorMaker/filters.ts";
import { createPatternMatcher } from "../../../../components/mirrorMaker/patternMatcher.ts";
import { formatProblems, SettingsError } from "../../../../components/shared/settings/problem.ts";
import { countProblems } from "../../../../components/shared/settings/similarProblems.ts";
import { createNameIndex } from "../../../../kafka/values/nameIndex.ts";
import { suggestSimilarWords } from "../../../../kafka/values/suggestions.ts";
import { createGlobExpander } from "../../../../kafka/values/wildcards.ts";
import { measureReport, REPEATED_MISTAKES } from "../../../support/generators/repeatedMistakes.ts";
import { settingsProblems } from "../../../support/settings/load.ts";

describe("four times the mistakes cost at most six times the CPU", () => {
  for (const [kind, rule, report, size = 125] of REPEATED_MISTAKES)
    it(`for ${kind}`, () => {
      assert.ok(measureReport(report, 20).rules.includes(rule), `${rule} was not reported`);
      // Garbage collection and other processes only add time, so the cheapest run of each size counts.
      // One collection of the whole test suite's heap can outlast several attempts.
      let [few, many] = [Infinity, Infinity];
      for (let attempt = 0; attempt < 25; attempt++) {
        // Four small runs allocate as much as the large run, so both pay for the same garbage collections.
        const smallRuns = Array.from({ length: 4 }, () => measureReport(report, size).cost);
        few = Math.min(few, smallRuns.reduce((sum, cost) => sum + cost) / 4);
        many = Math.min(many, measureReport(report, 4 * size).cost);
        if (many <= 6 * few) return;
      }
      assert.fail(`they cost ${(many / few).toFixed(1)} times as much`);
    });
});

describe("many similar problems", () => {
  const errorFor = (count: number, entry: (index: number) => object): SettingsError => {
    const items = Object.fromEntries(Array.from({ length: count }, (_, index) => [`t${index}`, entry(index)]));
    return new SettingsError(settingsProblems({ topics: { items } }).filter(({ severity }) => severity === "error"));
  };

  it("are printed in full up to ten", () => {
    const { message } = errorFor(10, () => ({ replicas: 3 }));
    assert.equal(message.match(/^error: /gm)?.length, 10);
    assert.doesNotMatch(message, /Also:/);
  });

  it("are counted, and do not hide another mistake", () => {
    const { message, problems } = errorFor(501, (index) => (index === 400 ? { retension: "1d" } : { replicas: 3 }));
    assert.equal(problems.length, 501);
    assert.ok(message.split("\n").length < 30, message);
    assert.match(message, /^501 problems in the settings/);
    assert.match(message, /Also: +497 more errors like this one, for example at topics\.items\.t3\.replicas, /);
    assert.match(message, /did you mean retention\?/);
  });

  it("keep their number when the deploy library reads and prints them again", () => {
    for (const kinds of [1, 40, 600]) {
      const { message } = errorFor(600, (index) => ({ [`key${index % kinds}`]: 1 }));
      const parsed = parseBlockingRuleViolations(`${message}\n${message.replaceAll(/^/gm, "    ")}`);
      assert.ok(parsed.length <= 120);
      assert.equal(countProblems(parsed), 600);
      assert.equal(countProblems(parseBlockingRuleViolations(formatProblems(parsed))), 600);
    }
  });
});

describe("an index of names", () => {
  it("suggests the same name as a comparison with every name", async () => {
    const word = fc.string({ unit: fc.constantFrom("a", "b", "B", "c", "."), maxLength: 12 });
    await fc.assert(
      fc.property(word, fc.array(word, { maxLength: 30 }), (typed, names) => {
        assert.equal(createNameIndex(names).findClosest(typed), suggestSimilarWords(typed, names)[0]);
      }),
      { numRuns: 500 },
    );
  });

  it("still finds several typos after many wide searches", () => {
    const names = Array.from({ length: 300 }, (_, index) => `payments.events.${index}`);
    const index = createNameIndex(names);
    for (const name of names) assert.equal(index.findClosest(`${name}-copy`), name);
    assert.equal(index.findClosest("paymnets.events.7"), "payments.events.7");
    assert.equal(index.findClosest("apyments.evnts.217x"), "payments.events.217");
    assert.equal(index.findClosest("shipments.labels.7"), undefined);
  });
});

describe("a list of patterns", () => {
  const text = (...units: string[]) => fc.string({ unit: fc.constantFrom(...units), maxLength: 5 });
  const name = text("a", "b", ".");

  it("matches the same names as its regular expressions", async () => {
    const pattern = text("a", "b", ".", "\\.", "*", "?", "+", "|", "{0}", "[ab]", "(", ")");
    await fc.assert(
      fc.property(fc.array(pattern, { maxLength: 4 }), name, (patterns, topic) => {
        const expected = patterns.some((one) => matchesWholeName(one, topic));
        assert.equal(createPatternMatcher(patterns)(topic), expected);
      }),
      { numRuns: 3000 },
    );
  });

  it("matches nothing with a pattern whose parentheses are not balanced", () => {
    assert.equal(matchesWholeName("a)|(b", "ax"), false);
  });

  it("expands a glob to the same names as a regular expression", async () => {
    await fc.assert(
      fc.property(text("a", "b", "*"), name, (glob, topic) => {
        const matches = glob.includes("*") && topic !== "" && matchesWholeName(glob.replaceAll("*", ".*"), topic);
        assert.equal(createGlobExpander([topic])(glob), matches ? topic : undefined);
      }),
      { numRuns: 3000 },
    );
  });
});
