/** Tests how the segment roll time is derived from the retention, because retention deletes only whole segments. */
import assert from "node:assert/strict";
import { clusterWideBrokerConfig } from "../../../../../components/brokers/config/serverProperties.ts";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { planPodChanges } from "../../../../../stacks/state/restartPlan.ts";
import { loadTestSettings } from "../../../../support/settings/load.ts";

const HOUR = 3_600_000;
const WEEK = 168 * HOUR;

type Kafka = NonNullable<SettingsInput["kafka"]>;
type Topic = NonNullable<NonNullable<SettingsInput["topics"]>["items"]>[string];

const settings = (kafka: Kafka, topic: Topic = {}) =>
  loadTestSettings({ kafka, topics: { items: { a: topic } } }).settings;
const ofTopic = (topic: Topic, kafka: Kafka = {}) => settings(kafka, topic).topics.items[0]?.config["segment.ms"];
const ofBrokers = (kafka: Kafka) => clusterWideBrokerConfig(settings(kafka))["log.roll.ms"];

describe("the segment roll time", () => {
  const topics: [what: string, topic: Topic, kafka: Kafka, expected: number | undefined][] = [
    ["is one hour for a topic with a retention of one hour", { retention: "1h" }, {}, HOUR],
    ["follows the retention that a topic inherits from the brokers", {}, { retention: "2d" }, 48 * HOUR],
    ["is left at Kafka's default for a retention of a week", { retention: "7d" }, {}, undefined],
    ["is left at Kafka's default for an unlimited retention", { retention: "unlimited" }, {}, undefined],
    ["is left at Kafka's default for a compacted topic", { cleanupPolicy: "compact" }, {}, undefined],
    ["is ten minutes for a retention of only one minute", { retention: "1m" }, {}, HOUR / 6],
    [
      "follows the retention of a topic with the policy compact,delete",
      { cleanupPolicy: "compact,delete", retention: "1h" },
      {},
      HOUR,
    ],
    [
      "is set to a week for a topic with a long retention if the brokers' retention is short",
      { retention: "30d" },
      { retention: "1h" },
      WEEK,
    ],
    [
      "is set to a week for a compacted topic if the brokers' retention is short",
      { cleanupPolicy: "compact" },
      { retention: "1h" },
      WEEK,
    ],
    ["is the topic's segment.ms if the topic sets it", { retention: "1h", config: { "segment.ms": 5000 } }, {}, 5000],
    [
      "is not set for a topic if kafka.config sets it",
      { retention: "1h" },
      { config: { "log.roll.hours": 24 } },
      undefined,
    ],
  ];
  for (const [what, topic, kafka, expected] of topics)
    it(what, () => {
      assert.equal(ofTopic(topic, kafka), expected === undefined ? undefined : String(expected));
    });

  it("follows the brokers' retention, unless kafka.config sets it", () => {
    assert.equal(ofBrokers({ retention: "1h" }), String(HOUR));
    assert.equal(ofBrokers({ retention: "30d" }), String(WEEK));
    assert.equal(ofBrokers({ retention: "unlimited" }), String(WEEK));
    assert.equal(ofBrokers({ retention: "1h", config: { "log.roll.ms": 9000 } }), "9000");
    assert.equal(ofBrokers({ retention: "1h", config: { "log.roll.hours": 24 } }), undefined);
  });

  it("is raised and lowered on running brokers without a restart", () => {
    const [long, short] = [settings({ retention: "30d" }), settings({ retention: "1h" })];
    for (const [before, after] of [
      [long, short],
      [short, long],
    ] as const) {
      const brokers = planPodChanges(flattenAppliedSettings(before), after).find(({ role }) => role === "brokers");
      assert.equal(brokers?.restart, false);
      assert.ok(
        brokers.live.some((line) => /^log\.roll\.ms: \d+ → \d+$/.test(line)),
        brokers.live.join(),
      );
    }
  });
});
