/** The examples in docs/broker-pools.md agree with the program. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import { listBrokerPods } from "../../../kafka/brokers/ids.ts";
import { parsePoolsExample, readPoolsPageBlocks } from "../../support/pages/brokerPools.ts";
import { changeProblems } from "../../support/settings/changes.ts";
import { loadTestSettings, problemRuleNames, violatedRules } from "../../support/settings/load.ts";

const PRODUCTION: SettingsInput = {
  preset: "none",
  environment: "prod",
  security: { mode: "scram-tls" },
  rackAwareness: { enabled: true },
};

const examplesOf = (heading: string): SettingsInput[] =>
  readPoolsPageBlocks(heading, "yaml").map((text) => ({ ...PRODUCTION, ...parsePoolsExample(text) }));

const podsOf = (stack: SettingsInput): string[] =>
  listBrokerPods(loadTestSettings(stack).settings).map(({ id, pod }) => `${id} ${pod}`);

describe("the page on broker pools", () => {
  const [zones = {}] = examplesOf("One pool per zone");
  const [joined = {}, moved = {}] = examplesOf("Move to other machines or disks");

  it("has examples that break no further rule in production", () => {
    for (const example of [...examplesOf("Broker pools"), zones, joined, moved])
      assert.deepEqual(violatedRules(example), violatedRules(PRODUCTION), JSON.stringify(example));
  });

  it("shows the ids and pods of its first example", () => {
    const [example = {}] = examplesOf("Broker pools");
    assert.deepEqual(podsOf(example), ["0 kafka-0", "1 kafka-1", "2 kafka-2", "10 kafka-large-0", "11 kafka-large-1"]);
  });

  it("moves in steps that the preview accepts, and that cannot be combined", () => {
    const refusals = (from: SettingsInput, to: SettingsInput) =>
      problemRuleNames(changeProblems(from, to).filter(({ severity }) => severity === "error"));
    assert.deepEqual([refusals(PRODUCTION, joined), refusals(joined, moved)], [[], []]);
    assert.deepEqual(refusals(PRODUCTION, moved), ["pool-shrinks-alone"]);
  });

  it("moves a running stack to one pool per zone in the same steps", () => {
    const both = { ...zones, kafka: { ...zones.kafka, replicas: 3 } };
    const problems = [...changeProblems(PRODUCTION, both), ...changeProblems(both, zones)];
    assert.deepEqual(
      problems.filter(({ severity }) => severity === "error"),
      [],
    );
    assert.deepEqual(violatedRules(both), violatedRules(PRODUCTION));
  });
});
