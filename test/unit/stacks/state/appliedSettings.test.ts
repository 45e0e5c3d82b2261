import assert from "node:assert/strict";
import * as fc from "fast-check";
import type { Settings } from "../../../../components/settings.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";
import {
  formatAppliedSettings,
  parseAppliedValues,
  toAppliedSettings,
} from "../../../../stacks/state/appliedSettings.ts";
import { ALL_STACKS } from "../../../support/mocks/stacks.ts";

const settings = (set: Record<string, unknown> = {}): Settings =>
  loadSettings({ preset: "none", environment: "dev" }, { today: "2026-11-21", set }).settings;
const plain = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe("the stored form of the applied settings", () => {
  it("parses back to the original settings, for every stack", () => {
    for (const stack of ALL_STACKS) {
      const { kubernetes, ...others } = stack.settings();
      assert.ok(kubernetes);
      const back = toAppliedSettings(parseAppliedValues(formatAppliedSettings(stack.settings())));
      const byName = <T extends { name: string }>(items: readonly T[]) =>
        [...items].sort((a, b) => (a.name < b.name ? -1 : 1));
      assert.deepEqual(
        plain({ ...back, topics: { ...back.topics, items: byName(back.topics.items) } }),
        plain({ ...others, topics: { ...others.topics, items: byName(others.topics.items) } }),
        stack.title,
      );
    }
  });

  it("preserves keys with dots, spaces, quotes and the names of built-in JavaScript properties", async () => {
    const word = fc.oneof(
      fc.constantFrom("a.b", "__proto__", "constructor", 'say"so', "x[0]", "back\\slash", "a = b"),
      fc.string(),
    );
    await fc.assert(
      fc.property(fc.dictionary(word, fc.string()), (labels) => {
        const base = settings();
        const back = toAppliedSettings(parseAppliedValues(formatAppliedSettings({ ...base, labels })));
        assert.deepEqual(plain(back.labels), plain(labels));
      }),
    );
  });

  it("keeps a value that contains a Unicode line separator", () => {
    const text = formatAppliedSettings({ ...settings(), labels: { note: "a\u2028b" } });
    assert.equal(toAppliedSettings(parseAppliedValues(text)).labels["note"], "a\u2028b");
  });

  it("changes by one line if one setting changes", () => {
    const lines = (set?: Record<string, unknown>) => formatAppliedSettings(settings(set)).split("\n");
    const before = lines();
    const after = lines({ "kafka.ioThreads": 12 });
    assert.deepEqual(
      after.filter((line) => !before.includes(line)),
      ["kafka.ioThreads = 12"],
    );
    assert.equal(after.length, before.length);
  });

  it("does not contain the Kubernetes context", () => {
    const text = formatAppliedSettings(settings({ "kubernetes.context": "secret-lab" }));
    assert.ok(!text.includes("secret-lab"));
  });

  it("is rejected if a line is malformed, with an error that quotes the line", () => {
    assert.throws(
      () => toAppliedSettings(parseAppliedValues("kafka.replicas = 3\nkafka: 3\n")),
      /"kafka: 3", which does not have the form "path = JSON value"/,
    );
  });
});
