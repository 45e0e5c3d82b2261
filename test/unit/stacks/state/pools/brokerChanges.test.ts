/** Tests how the rollout record and the rules track broker pools, after finished and interrupted deployments. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { SettingsError, type SettingsProblem } from "../../../../../components/shared/settings/problem.ts";
import { flattenAppliedSettings, settingsDigest } from "../../../../../stacks/state/appliedSettings.ts";
import { createRolloutRecord } from "../../../../../stacks/state/interrupted.ts";
import type { PreviousUpdate } from "../../../../../stacks/state/read.ts";
import { assertSafeChange } from "../../../../../stacks/state/rules/check.ts";
import { uncheckedSettings } from "../../../../support/settings/changes.ts";
import { poolA, withPools } from "../../../../support/settings/poolChanges.ts";

/** @throws SettingsError if the rules refuse the deployment */
function interrupt(previous: PreviousUpdate, input: SettingsInput): PreviousUpdate {
  const settings = uncheckedSettings(input);
  assertSafeChange(previous, settings, { former: {}, isStale: false, volumePlan: [], claims: [], warnings: [] });
  return { ...previous, record: { ...createRolloutRecord(settings, previous), settings: settingsDigest(settings) } };
}

function deploy(previous: PreviousUpdate, input: SettingsInput): PreviousUpdate {
  const { record } = interrupt(previous, input);
  return { applied: flattenAppliedSettings(uncheckedSettings(input)), record, stepsFinished: record?.number };
}

function refusals(previous: PreviousUpdate, input: SettingsInput): SettingsProblem[] {
  try {
    interrupt(previous, input);
    return [];
  } catch (error) {
    if (!(error instanceof SettingsError)) throw error;
    return error.problems.filter(({ severity }) => severity === "error");
  }
}

const changes = ({ record }: PreviousUpdate): object =>
  Object.fromEntries(Object.entries(record ?? {}).filter(([key]) => /Brokers$|^joinedFrom$/.test(key)));

const withoutDefaultPool = poolA(3, {}, { replicas: 0 });

describe("the rollout record of a stack with pools", () => {
  it("lists no brokers for a new stack", () => {
    assert.deepEqual(changes(deploy({}, poolA(2))), {});
  });

  it("lists the brokers that join, even if their ids are below those of other brokers", () => {
    assert.deepEqual(changes(deploy(deploy({}, {}), poolA(2))), { joiningBrokers: [10, 11] });
    assert.deepEqual(changes(deploy(deploy({}, poolA(2)), poolA(2, {}, { replicas: 4 }))), { joiningBrokers: [3] });
  });

  it("lists the brokers that leave, with their pods", () => {
    assert.deepEqual(changes(deploy(deploy({}, poolA(2)), poolA(1, {}, { replicas: 2 }))), {
      leavingBrokers: [
        { id: 2, pod: "kafka-2" },
        { id: 11, pod: "kafka-a-1" },
      ],
    });
  });

  it("stays the same if the same settings are deployed again", () => {
    const moved = deploy(deploy({}, poolA(3)), withoutDefaultPool);
    assert.deepEqual(deploy(moved, withoutDefaultPool).record, moved.record);
  });

  it("lists the brokers that an interrupted deployment added as leaving if their pool is emptied", () => {
    const begun = interrupt(deploy({}, {}), poolA(1));
    assert.deepEqual(changes(deploy(begun, poolA(0))), { leavingBrokers: [{ id: 10, pod: "kafka-a-0" }] });
  });

  it("lists the brokers that an interrupted deployment was removing as joining, however often it is resumed", () => {
    const resumed = interrupt(interrupt(deploy({}, poolA(3)), poolA(1, {}, { replicas: 2 })), poolA(3));
    assert.deepEqual(changes(resumed), { joiningBrokers: [2, 11, 12] });
    assert.deepEqual(changes(deploy(resumed, poolA(3))), { joiningBrokers: [2, 11, 12] });
  });

  it("does not confuse the size of a removed pool with the size of the default pool", () => {
    assert.deepEqual(changes(deploy(interrupt(deploy({}, {}), poolA(0)), {})), {});
  });
});

describe("the rules for pools after an interrupted deployment", () => {
  it("refuse to remove a pool that was being added, with a remedy that works", () => {
    const begun = interrupt(interrupt(deploy({}, {}), poolA(2)), poolA(3));
    const [problem, ...others] = refusals(begun, {});
    assert.deepEqual([problem?.rule, problem?.override, others], ["pool-removed-with-brokers", undefined, []]);
    assert.match(problem?.remedy ?? "", /^restore the entry, set .* kafka\.pools\.a\.replicas=0/);
    assert.deepEqual(refusals(deploy(begun, poolA(0)), {}), []);
  });

  it("refuse to remove a pool until its drain has finished", () => {
    const draining = interrupt(deploy({}, poolA(2)), poolA(0));
    assert.deepEqual(
      refusals(draining, {}).map(({ rule }) => rule),
      ["pool-removed-with-brokers"],
    );
    assert.deepEqual(refusals(deploy(draining, poolA(0)), {}), []);
  });

  it("refuse to change the ids of a pool that was being added", () => {
    const [problem] = refusals(interrupt(deploy({}, {}), poolA(2)), poolA(2, { firstId: 30 }));
    assert.match(problem?.remedy ?? "", /^keep kafka\.pools\.a\.firstId=10/);
  });

  it("refuse to rename or renumber a pool of a first deployment, whose brokers may be running", () => {
    const begun = interrupt({}, poolA(2));
    const rules = (input: SettingsInput) => refusals(begun, input).map(({ rule }) => rule);
    assert.deepEqual(rules(withPools({ b: { firstId: 10, replicas: 2 } })), ["pool-removed-with-brokers"]);
    assert.deepEqual(rules(poolA(2, { firstId: 30 })), ["pool-id-changed"]);
    assert.deepEqual(refusals(deploy(begun, poolA(0)), {}), []);
  });

  it("allow any other correction of a first deployment", () => {
    const pools = { a: { firstId: 10, replicas: 0, storage: { class: "fast" } }, b: { firstId: 30, replicas: 2 } };
    assert.deepEqual(refusals(interrupt({}, poolA(2)), withPools(pools)), []);
    assert.deepEqual(refusals(interrupt({}, {}), poolA(2)), []);
  });

  it("let the remaining brokers restart while an emptied pool cannot come back", () => {
    const emptied = interrupt(deploy({}, poolA(3)), withoutDefaultPool);
    assert.deepEqual(refusals(emptied, poolA(3, { heap: "900m" }, { replicas: 0 })), []);
  });

  it("refuse to drain a pool onto brokers that may already have been removed", () => {
    const draining = interrupt(deploy({}, poolA(3)), withoutDefaultPool);
    assert.deepEqual(
      refusals(draining, poolA(0)).map(({ rule, path }) => `${rule} ${path}`),
      ["pool-shrinks-alone kafka.pools.a.replicas"],
    );
  });

  it("let another pool replace a pool that never started, in two deployments", () => {
    const stuck = interrupt(deploy({}, {}), poolA(2, { storage: { class: "typo" } }));
    const a = { firstId: 10, replicas: 0, storage: { class: "typo" } };
    const b = { firstId: 30, replicas: 2 };
    assert.match(
      refusals(stuck, withPools({ a, b }))[0]?.remedy ?? "",
      /if these brokers cannot start, lower it first/,
    );
    assert.deepEqual(refusals(deploy(stuck, withPools({ a })), withPools({ b })), []);
  });

  it("allow a return to the applied settings, even if that removes a broker and restarts others", () => {
    const pools = (replicas: number, heap: string) =>
      withPools({ a: { firstId: 10, replicas }, b: { firstId: 30, replicas: 1, heap } });
    assert.deepEqual(refusals(interrupt(deploy({}, pools(2, "1g")), pools(3, "900m")), pools(2, "1g")), []);
  });
});
