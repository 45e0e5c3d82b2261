/** The rules that all stacks have, applied to stacks with pools. cases/pools.ts has the rules for pools alone. */

import assert from "node:assert/strict";
import { parseSetOverrides } from "../../../../../cli/commands/settingsFlags.ts";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { formatProblem, type SettingsProblem } from "../../../../../components/shared/settings/problem.ts";
import { loadTestSettings, settingsProblems, violatedRules } from "../../../../support/settings/load.ts";
import { type PoolInput, poolsInZones, withPools } from "../poolStacks.ts";
import { memory, production } from "./cases/case.ts";

const problemsOf = (rule: string, input: SettingsInput, ...assignments: string[]): SettingsProblem[] =>
  settingsProblems(input, Object.fromEntries(parseSetOverrides(assignments))).filter((found) => found.rule === rule);
const pathsOf = (rule: string, input: SettingsInput): string[] => problemsOf(rule, input).map(({ path }) => path);
const textOf = (rule: string, input: SettingsInput): string => problemsOf(rule, input).map(formatProblem).join("\n");

/** Asserts that the rule reports only this path, and that the assignment in its remedy satisfies the rule. */
function assertRemedied(rule: string, input: SettingsInput, path: string): void {
  assert.deepEqual(pathsOf(rule, input), [path]);
  const [, assignment] = /set ([^\s,;]+=[^\s,;]+)/.exec(problemsOf(rule, input)[0]?.remedy ?? "") ?? [];
  assert.ok(assignment, "the remedy has no assignment");
  assert.deepEqual(problemsOf(rule, input, assignment), []);
  assert.deepEqual(problemsOf("invalid-value", input, assignment), []);
}

const THREE = { firstId: 10, replicas: 3 };
const LOAD = { messagesPerSecond: 1000, recordBytes: 1000 };

describe("settings rules with pools", () => {
  it("suggest one limit for a pool whose request exceeds the limit that it inherits", () => {
    const pool = { ...THREE, resources: { requests: { memory: "16Gi" } } };
    const stack = withPools({ a: pool }, { resources: memory("2Gi", "2Gi") });
    const assignment = "kafka.pools.a.resources.limits.memory=16Gi";
    for (const rule of ["heap-over-limit", "limit-below-request"]) {
      assert.ok(textOf(rule, stack).includes(`set ${assignment}`), textOf(rule, stack));
      assert.deepEqual(problemsOf(rule, stack, assignment), []);
    }
  });

  it("accept a pool per zone with an empty default pool, with the same warnings as a single set of brokers", () => {
    const single = {
      controllers: { mode: "dedicated" },
      rackAwareness: { enabled: true },
      kafka: { replicas: 6 },
    } as const;
    for (const stack of [poolsInZones(), production(poolsInZones())])
      assert.doesNotThrow(() => loadTestSettings(stack));
    assert.deepEqual(violatedRules(poolsInZones()), violatedRules(single));
    assert.deepEqual(violatedRules(production(poolsInZones())), violatedRules(production(single)));
  });

  describe("count the brokers of all pools", () => {
    const twoBrokers = (kafka = {}) => withPools({ a: { firstId: 10, replicas: 1 } }, { replicas: 1, ...kafka });

    it("for the replication factor", () => {
      const rule = "replication-factor-over-brokers";
      assert.deepEqual(pathsOf(rule, twoBrokers({ replicationFactor: 2 })), []);
      assert.match(
        textOf(rule, twoBrokers({ replicationFactor: 3 })),
        /together have 2 brokers.*add 1 broker to the pools/s,
      );
    });

    it("for the production rules", () => {
      assert.match(textOf("prod-under-three-brokers", production(twoBrokers())), /2 brokers in total/);
      assert.equal(pathsOf("production-single-copy", production(twoBrokers({ replicationFactor: 1 }))).length, 1);
      const shared = { ...production(twoBrokers()), scheduling: { antiAffinity: "none" } } as const;
      assert.equal(pathsOf("prod-shared-hosts", shared).length, 1);
    });

    it("for the partitions of a broker", () => {
      const withPartitions = (partitions: number) => ({
        ...poolsInZones(),
        topics: { items: { big: { partitions } } },
      });
      assert.deepEqual(pathsOf("partitions-per-broker", withPartitions(7000)), []);
      assert.match(textOf("partitions-per-broker", withPartitions(9000)), /across 6 brokers.*add 1 broker/s);
    });

    it("for the throughput target", () => {
      const target = (volumeThroughput: string): SettingsInput => ({
        ...poolsInZones(),
        benchmark: { target: { messagesPerSecond: 100_000, p99: null }, recordBytes: 1000, volumeThroughput },
      });
      assert.deepEqual(pathsOf("target-over-volumes", target("50Mi")), []);
      assert.match(textOf("target-over-volumes", target("40Mi")), /over 6 volumes.*add 2 brokers/s);
    });
  });

  describe("report a value at the pool that sets it, with a remedy that works", () => {
    const cases: [rule: string, pool: PoolInput, key: string][] = [
      ["heap-over-memory", { heap: "64g" }, "heap"],
      ["heap-over-limit", { heap: "1000m", resources: memory("1Gi", "1Gi") }, "heap"],
      ["limit-below-request", { resources: { requests: { memory: "64Gi" } } }, "resources.limits.memory"],
      ["cleaner-buffer-over-heap", { heap: "160m" }, "heap"],
      ["page-cache-starved", { heap: "7g", resources: memory("8Gi", "8Gi") }, "heap"],
      ["prod-memory-not-guaranteed", { resources: { limits: { memory: "64Gi" } } }, "resources.requests.memory"],
      ["cores-over-node", { resources: { requests: { cpu: "500" } } }, "resources.requests.cpu"],
      ["log-volume-too-small", { storage: { logs: "10Mi" } }, "storage.logs"],
      ["disk-under-own-topics", { storage: { data: "1Gi" } }, "storage.data"],
    ];
    for (const [rule, pool, key] of cases)
      it(`for ${rule}`, () => {
        assertRemedied(rule, production(poolsInZones(pool)), `kafka.pools.c.${key}`);
      });

    it("for disk-too-small", () => {
      const stack = poolsInZones({ storage: { data: "10Gi" } }, { load: LOAD, retention: "1d" });
      assertRemedied("disk-too-small", { ...stack, topics: { items: { orders: {} } } }, "kafka.pools.c.storage.data");
    });

    it("for size-limit-over-disk", () => {
      const topics = { items: { orders: { partitions: 6, retentionBytes: "10Gi" } } };
      assert.deepEqual(pathsOf("size-limit-over-disk", { ...poolsInZones(), topics }), []);
      const small = { ...poolsInZones({ storage: { data: "20Gi" } }), topics };
      assert.match(textOf("size-limit-over-disk", small), /raise kafka\.pools\.c\.storage\.data/);
    });

    it("label-invalid and toleration-invalid", () => {
      const stack = poolsInZones({ zone: "zone-", nodeSelector: { disk: "very fast" }, tolerations: [{ value: "x" }] });
      assert.deepEqual(pathsOf("label-invalid", stack), ["kafka.pools.c.nodeSelector.disk", "kafka.pools.c.zone"]);
      assert.deepEqual(pathsOf("toleration-invalid", stack), ["kafka.pools.c.tolerations[0]"]);
    });
  });

  it("report an inherited value once, under kafka", () => {
    assertRemedied("heap-over-memory", poolsInZones({}, { heap: "64g" }), "kafka.heap");
    assertRemedied("disk-under-own-topics", poolsInZones({}, { storage: { data: "1Gi" } }), "kafka.storage.data");
  });

  it("ignore the size of a pool without brokers", () => {
    const small = { storage: { data: "100Gi" }, resources: memory("2Gi", "2Gi") };
    const moved = (replicas: number): SettingsInput => ({
      ...withPools(
        { a: { ...THREE, ...small } },
        { replicas, storage: { data: "1Gi" }, resources: memory("32Gi", "32Gi") },
      ),
      namespace: { limitRange: { max: { memory: "8Gi" } } },
    });
    for (const rule of ["disk-under-own-topics", "limit-range-too-small"])
      assert.deepEqual([pathsOf(rule, moved(3)).length, pathsOf(rule, moved(0)).length], [1, 0], rule);
  });

  it("add up the growth of each pool's volumes for the quota", () => {
    const quota = { cpu: "100", memory: "200Gi", storage: "700Gi" };
    const stack = { ...poolsInZones({ storage: { max: "300Gi" } }), namespace: { quota } };
    assert.match(textOf("quota-under-growth", stack), /grow by 400 GiB.*300Gi of kafka\.pools\.c\.storage\.max/s);
    assertRemedied("quota-under-growth", stack, "namespace.quota.storage");
  });

  it("detect that the zone list puts all single-broker pools in the same rack", () => {
    const listed = (zone?: string): SettingsInput => ({
      ...withPools({ a: { firstId: 10, replicas: 1 }, b: { firstId: 21, replicas: 1, ...(zone && { zone }) } }),
      rackAwareness: { enabled: true, zones: ["x", "y"] },
    });
    assert.match(textOf("zones-all-alike", listed()), /x for all 2 brokers.*give each pool its zone/s);
    assert.deepEqual(pathsOf("zones-all-alike", listed("y")), []);
  });

  it("warn about a required zone spread only for a large pool without a zone", () => {
    const required = (stack: SettingsInput): SettingsInput => ({ ...stack, scheduling: { zoneSpread: "required" } });
    assert.deepEqual(pathsOf("zone-spread-required", required(poolsInZones({ replicas: 4 }))), []);
    const large = required(withPools({ a: { firstId: 10, replicas: 4 } }));
    assert.match(textOf("zone-spread-required", large), /kafka\.pools\.a\.replicas=4/);
  });

  it("compare the shared host with the hosts of each broker id", () => {
    const sharing = (sharedHost: string): SettingsInput => ({
      ...poolsInZones(),
      externalAccess: { enabled: true, hostTemplate: "kafka-{id}.example.com", sharedHost },
    });
    assert.equal(pathsOf("shared-host-own", sharing("kafka-31.example.com")).length, 1);
    assert.deepEqual(pathsOf("shared-host-own", sharing("kafka-0.example.com")), []);
  });

  it("suggest different free ids for each pool that overlaps", () => {
    const stack = withPools({ a: THREE, b: THREE, c: THREE });
    const assignments = problemsOf("pool-ids", stack).flatMap(({ remedy }) => /\S+=\d+/.exec(remedy) ?? []);
    assert.deepEqual(assignments, ["kafka.pools.b.firstId=20", "kafka.pools.c.firstId=30"]);
    assert.deepEqual(problemsOf("pool-ids", stack, ...assignments), []);
  });

  it("report a name that clashes or is too long at the pool's key", () => {
    assert.deepEqual(pathsOf("name-clash", withPools({ controller: THREE })), ["kafka.pools.controller"]);
    assert.deepEqual(pathsOf("name-clash", withPools({ a: THREE, "a-1": { firstId: 20, replicas: 1 } })), []);
    const named = (length: number) => withPools({ ["a".repeat(length)]: THREE });
    assert.deepEqual(pathsOf("not-a-dns-label", named(46)), []);
    assert.match(
      textOf("not-a-dns-label", named(47)),
      /^\[not-a-dns-label\] kafka\.pools\.a{47}\b.*at most 46 characters[^\n]*$/,
    );
  });
});

describe("reading the settings of pools", () => {
  const remedyFor = (pool: object): string | undefined =>
    problemsOf("unknown-key", withPools({ a: { ...THREE, ...pool } }))[0]?.remedy;

  it("accepts a label with dots after --set", () => {
    const set = { "kafka.pools.a.nodeSelector.node.kubernetes.io/instance-type": "large" };
    const { kafka } = loadTestSettings(withPools({ a: THREE }), set).settings;
    assert.deepEqual(kafka.pools?.["a"]?.nodeSelector, { "node.kubernetes.io/instance-type": "large" });
  });

  it("reports a missing firstId without follow-up errors about the pool's brokers", () => {
    const paths = (stack: SettingsInput) => settingsProblems(stack).map(({ path }) => path);
    assert.deepEqual(paths(withPools({ a: { replicas: 3 } })), ["kafka.pools.a.firstId"]);
    const pools = { a: { firstId: 10, replicas: 1, zone: "a" }, b: { replicas: 2, zone: "b" } };
    assert.deepEqual(paths(withPools(pools, { replicationFactor: 3, restartFirst: "b" })), ["kafka.pools.b.firstId"]);
  });

  it("suggests the right setting for keys that a pool does not support", () => {
    assert.match(remedyFor({ rack: "a" }) ?? "", /use kafka\.pools\.a\.zone/);
    assert.match(remedyFor({ nodeIds: [1] }) ?? "", /use kafka\.pools\.a\.firstId/);
    assert.match(remedyFor({ config: {} }) ?? "", /use kafka\.config instead, which applies to all pools/);
    assert.match(remedyFor({ priorityClass: "high" }) ?? "", /use scheduling\.priorityClass/);
    assert.match(remedyFor({ storage: { size: "1Gi" } }) ?? "", /use kafka\.pools\.a\.storage\.data/);
    assert.match(settingsProblems({ kafka: { nodePools: {} } })[0]?.remedy ?? "", /use kafka\.pools/);
  });
});
