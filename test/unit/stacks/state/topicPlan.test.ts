/** Tests how a plan describes changes to topics and users. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { formatTopicPlan } from "../../../../stacks/state/topicPlan.ts";
import { formatUserPlan } from "../../../../stacks/state/users/userPlan.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

type Items = NonNullable<NonNullable<SettingsInput["topics"]>["items"]>;
const stack = (items: Items) => loadTestSettings({ topics: { items } }).settings;
const lines = (before: Items, after: Items) => formatTopicPlan(stack(before), stack(after));

describe("the plan of topics", () => {
  it("describes each change, with its irreversible effects", () => {
    const before = { grows: { partitions: 12 }, keeps: { retention: "30d" }, goes: {}, stays: {} } as const;
    const after = {
      grows: { partitions: 24 },
      keeps: { retention: "7d" },
      goes: { state: "absent" },
      stays: {},
    } as const;
    assert.deepEqual(lines(before, { ...after, comes: { partitions: 3 } }), [
      "goes: deleted, with all its records",
      "keeps: retention.ms 30d → 7d: older records are deleted",
      "grows: 12 → 24 partitions, so new records with the same key may go to another partition",
      "comes: new, 3 partitions, replication factor 3",
    ]);
    assert.deepEqual(lines(before, before), []);
  });

  it("lists 40 topics, and summarizes the rest as a count", () => {
    const many = Object.fromEntries(Array.from({ length: 60 }, (_, index) => [`topic-${index}`, {}]));
    assert.equal(lines({}, many).length, 41);
    assert.equal(lines({}, many).at(-1), "and 20 more: 20 new");
  });

  it("lists every deletion first, however many other topics change", () => {
    const numbered = (prefix: string, topic: Items[string]): Items =>
      Object.fromEntries(Array.from({ length: 45 }, (_, index) => [`${prefix}.t${index}`, topic]));
    const plan = lines(
      { ...numbered("grows", { partitions: 1 }), ...numbered("goes", {}) },
      { ...numbered("comes", {}), ...numbered("grows", { partitions: 2 }), ...numbered("goes", { state: "absent" }) },
    );
    assert.deepEqual(
      plan.slice(0, 45),
      Object.keys(numbered("goes", {})).map((name) => `${name}: deleted, with all its records`),
    );
    assert.equal(plan.at(-1), "and 50 more: 5 changed without a loss of records, 45 new");
  });
});

describe("the plan of users", () => {
  const users = (states: Readonly<Record<string, "present" | "locked" | "absent">>) => {
    const items = Object.fromEntries(Object.entries(states).map(([name, state]) => [name, { state }]));
    return loadTestSettings({ security: { mode: "scram" }, users: { items } }).settings;
  };

  it("lists locked, removed, unlocked and new users, and omits unchanged users", () => {
    const before = users({ partner: "present", back: "locked", goes: "locked", stays: "locked", gone: "absent" });
    const after = users({
      partner: "locked",
      back: "present",
      goes: "absent",
      stays: "locked",
      gone: "absent",
      comes: "present",
    });
    assert.deepEqual(
      formatUserPlan(before, after).map((line) => line.split(/[:,] /, 2)),
      [
        ["partner", "locked"],
        ["goes", "removed"],
        ["back", "unlocked"],
        ["comes", "new"],
      ],
    );
    assert.deepEqual(formatUserPlan(after, after), []);
  });

  const producerOf = (topic: string, state: "present" | "locked" | "absent" = "present", generation = 1) =>
    loadTestSettings({
      security: { mode: "scram" },
      topics: { items: { orders: {}, payments: {} } },
      users: { items: { app: { state, credential: { generation }, roles: [{ role: "producer", topics: [topic] }] } } },
    }).settings;

  it("lists the permissions that a user gains or loses, by resource", () => {
    assert.deepEqual(formatUserPlan(producerOf("orders"), producerOf("payments")), [
      'app: loses Write on topic "orders"',
      'app: gains Write on topic "payments"',
    ]);
  });

  it("lists the permissions that change when a user is locked", () => {
    assert.deepEqual(formatUserPlan(producerOf("orders"), producerOf("payments", "locked")), [
      "app: locked: it can no longer log in, read or write",
      'app: loses Write on topic "orders"',
      'app: once it is unlocked, it gains Write on topic "payments"',
    ]);
  });

  it("lists the permissions that change while a user is locked, but not its revoked password", () => {
    assert.deepEqual(formatUserPlan(producerOf("orders", "locked"), producerOf("payments", "locked", 2)), [
      'app: loses Write on topic "orders"',
      'app: once it is unlocked, it gains Write on topic "payments"',
    ]);
  });

  it("revokes nothing if a removed user is declared again as locked", () => {
    assert.deepEqual(formatUserPlan(producerOf("orders", "absent"), producerOf("orders", "locked")), [
      'app: once it is unlocked, it gains Write on topic "orders"',
    ]);
  });

  it("lists the permissions that change when a user is unlocked", () => {
    assert.deepEqual(formatUserPlan(producerOf("orders", "locked"), producerOf("payments")), [
      'app: loses Write on topic "orders"',
      'app: unlocked, and gains Write on topic "payments"',
    ]);
  });
});
