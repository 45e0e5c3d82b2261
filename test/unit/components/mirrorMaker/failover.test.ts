/** Tests the agent's logic for resuming clients on another cluster, without a connection to any cluster. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { mirrorMakerConnectors } from "../../../../components/mirrorMaker/flows.ts";
import { computeTopicDataLoss, reportDataLoss } from "../../../../components/mirrorMaker/job/dataLoss.ts";
import {
  type AclBinding,
  cutoverAclsToCreate,
  cutoverAclsToRemove,
  hasCutoverDenyAcl,
} from "../../../../components/mirrorMaker/job/denyAcls.ts";
import {
  mirroredGroupFilter,
  mirroredTopicFilter,
  parseFlowConnection,
  parseReplicationFlows,
  selectFailoverFlow,
  selectTopicsByPatterns,
} from "../../../../components/mirrorMaker/job/flow.ts";
import {
  dropOffsetsBehindCommitted,
  restrictOffsetsToTopics,
  translateOffset,
} from "../../../../components/mirrorMaker/job/groups.ts";
import {
  endsWithSameRecord,
  findRecordOffset,
  inferCutoverPoint,
  readFirstRecord,
  readLastRecord,
} from "../../../../components/mirrorMaker/job/recordSearch.ts";
import { compareMirroredPartition } from "../../../../components/mirrorMaker/job/rehearse.ts";
import {
  encodeEndOffsetsAsGroup,
  parseEndOffsetsSnapshot,
} from "../../../../components/mirrorMaker/job/sourceEndOffsets.ts";
import { formatMirrorStatus } from "../../../../components/mirrorMaker/job/status.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { Acl } from "../../../../kafka/access/acl.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";
import { type MemoryLogRecord, memoryLog } from "../../../support/fakes/memoryLog.ts";
import { mirroredClusters } from "../../../support/fakes/mirroredClusters.ts";
import { propertyRunCount } from "../../../support/generators/runCount.ts";

const numbered = (count: number, from = 0): MemoryLogRecord[] =>
  Array.from({ length: count }, (_, index) => ({ time: 1_000 + from + index, value: `r${from + index}` }));

describe("the comparison of a partition with its mirror", () => {
  it("R-DR-02 treats the mirror as caught up if it ends with the same record, unless an earlier duplicate could match", async () => {
    const source = memoryLog([...numbered(5), null, null], 40);
    const last = await readLastRecord(source);
    assert.equal(last?.offset, 44);
    const alike = async (copy: readonly MemoryLogRecord[], noted: number, from = source) => {
      const end = await readLastRecord(from);
      return end !== undefined && (await endsWithSameRecord(end, await readLastRecord(memoryLog(copy)), from, noted));
    };
    assert.ok(await alike(numbered(5), 41));
    assert.ok(!(await alike(numbered(4), 41)));
    const tick = { time: 1_000, value: "tick" };
    const ticks = memoryLog([tick, { time: 1_000, value: "end" }, tick], 10);
    assert.ok(!(await alike([tick], 10, ticks)), "it may have the first alone");
    assert.ok(await alike([tick, { time: 1_000, value: "end" }, tick], 12, ticks));
  });

  it("R-DR-02 reports the lag in offsets rather than records, because offsets include transaction markers", () => {
    const status = { topic: "orders", partitions: 2, behind: 3, behindMs: 1_500, foreign: 0, isMissing: false };
    assert.equal(formatMirrorStatus(status), "x orders  2 partitions  3 offsets and 2 s behind");
  });

  it("distinguishes identical records by the number of duplicates before them", async () => {
    const tick = { time: 1_000, value: "tick" };
    const source = memoryLog([tick, tick, tick, { time: 1_001, value: "end" }], 10);
    const third = await readFirstRecord(source, 12);
    assert.ok(third);
    assert.equal(await findRecordOffset(third, source, memoryLog([tick, tick, tick])), 2);
    assert.equal(await findRecordOffset(third, source, memoryLog([tick, tick])), undefined);
  });

  it("finds the cutover point even if new records were written to the mirror afterwards", async () => {
    const own = numbered(30, 900).map(({ time }) => ({ time: time + 5_000, value: `new${time}` }));
    const lost = memoryLog(numbered(100), 7);
    assert.deepEqual(await inferCutoverPoint(lost, memoryLog([...numbered(83), ...own]), 90), { copied: 90, next: 83 });
    const compacted = memoryLog([...numbered(80), null, null, null, ...own]);
    assert.deepEqual(await inferCutoverPoint(lost, compacted, 90), { copied: 90, next: 80 });
  });

  it("maps a record to an offset with the same content, and never to a later offset", async () => {
    const values = fc.array(fc.record({ time: fc.integer({ min: 0, max: 5 }), value: fc.constantFrom("a", "b") }), {
      minLength: 1,
      maxLength: 12,
    });
    const copyOf = (records: readonly MemoryLogRecord[], again: number) => [...records, ...records.slice(-again)];
    await fc.assert(
      fc.property(values, fc.nat({ max: 3 }), fc.nat(), async (records, again, pick) => {
        const source = memoryLog(records, 100);
        const copy = memoryLog(again === 0 ? records : copyOf(records, again));
        const index = pick % records.length;
        const record = await readFirstRecord(source, 100 + index);
        assert.ok(record);
        const place = await findRecordOffset(record, source, copy);
        assert.ok(place !== undefined && place <= index, `record ${index} was found at ${place}`);
        const found = await readFirstRecord(copy, place);
        assert.ok(found?.content.equals(record.content));
      }),
      { numRuns: propertyRunCount(200) },
    );
  });

  it("R-DR-02 counts duplicated records in a rehearsal, and reports the first offset that differs", async () => {
    const source = memoryLog(numbered(20));
    const repeated = memoryLog([...numbered(15), ...numbered(10, 10)]);
    const { records, keys, twice, problem } = await compareMirroredPartition(source, repeated, 20, 8);
    assert.deepEqual([records, keys, twice, problem], [8, 1, 5, undefined]);
    const changed = numbered(20).map((record, index) => (index === 16 ? { ...record, value: "other" } : record));
    assert.equal(
      (await compareMirroredPartition(source, memoryLog(changed), 20, 8)).problem,
      "the copy differs at offset 16",
    );
  });
});

const TOPIC = { resource: "topic", name: "orders" } as const;
const acl = (change: Partial<Acl>): Acl => ({
  permission: "allow",
  operation: "Read",
  resource: "topic",
  pattern: "literal",
  name: "orders",
  host: "*",
  ...change,
});

describe("the DENY ACLs of a cutover", () => {
  const shop: AclBinding = { principal: "User:shop", acl: acl({ operation: "Write" }) };

  it("are created once, and are removed without affecting other ACLs", () => {
    const closed = [shop, ...cutoverAclsToCreate([shop], TOPIC, "User:mirror")];
    assert.equal(closed.length, 3);
    assert.ok(hasCutoverDenyAcl(closed, TOPIC));
    assert.deepEqual(cutoverAclsToCreate(closed, TOPIC, "User:mirror"), []);
    assert.deepEqual(new Set(cutoverAclsToRemove(closed, TOPIC, "User:mirror")), new Set(closed.slice(1)));
  });

  it("are neither created nor removed if someone else has already denied writes", () => {
    const denied: AclBinding = { principal: "User:*", acl: acl({ permission: "deny", operation: "Write" }) };
    assert.deepEqual(cutoverAclsToCreate([denied], TOPIC, "User:mirror"), []);
    assert.deepEqual(cutoverAclsToRemove([denied], TOPIC, "User:mirror"), []);
  });

  it("keep MirrorMaker's read access to a topic that had no ACLs", () => {
    const closed = cutoverAclsToCreate([], TOPIC, "User:mirror");
    const kept = closed.filter(({ principal }) => principal === "User:mirror").map((entry) => entry.acl.operation);
    assert.deepEqual(kept, ["Read", "DescribeConfigs"]);
    assert.equal(cutoverAclsToRemove(closed, TOPIC, "User:mirror").length, closed.length);
    const prefixed: AclBinding = { principal: "User:shop", acl: acl({ pattern: "prefixed", name: "ord" }) };
    assert.equal(cutoverAclsToCreate([prefixed], TOPIC, "User:mirror").length, 2);
  });
});

describe("replication flows", () => {
  const flows = (clusters: NonNullable<SettingsInput["mirrorMaker"]>["clusters"], version?: string) => {
    const { settings } = loadSettings(
      { kafka: version === undefined ? {} : { version }, mirrorMaker: { enabled: true, alias: "eu", clusters } },
      { today: "2026-12-21" },
    );
    return parseReplicationFlows(mirrorMakerConnectors(settings, { brokers: "kafka:9092", protocol: "PLAINTEXT" }));
  };
  const old = { brokers: "old:9092", protocol: "SASL_PLAINTEXT", secret: "old", direction: "from" } as const;

  it("can be used for a failover only if they replicate to this stack and keep topic names", () => {
    const flow = selectFailoverFlow(
      flows({ old: { ...old, names: "same" }, dr: { brokers: "dr:9092", secret: "dr" } }),
      "eu",
      undefined,
    );
    assert.deepEqual([flow.from, flow.to, flow.prefix, flow.connectors.length], ["old", "eu", "", 3]);
    assert.throws(
      () => selectFailoverFlow(flows({ old }), "eu", undefined),
      /renamed old\.….*direction: from and names: same/,
    );
    assert.throws(
      () => selectFailoverFlow(flows({ old }), "eu", "new"),
      /no replication flow with new; existing flows: old to eu/,
    );
  });

  it("select the same topics and groups as the connectors, and validate --topics", () => {
    const topics = ["orders.*", "_schemas", ".*heartbeats"];
    const [flow] = flows({ old: { ...old, names: "same", topics, groups: [".*"] } });
    assert.ok(flow);
    assert.deepEqual(["orders", "orders-eu", "_schemas", "stock", "eu.heartbeats"].filter(mirroredTopicFilter(flow)), [
      "orders",
      "orders-eu",
    ]);
    assert.deepEqual(["shop", "connect-s3"].filter(mirroredGroupFilter(flow)), ["shop"]);
    assert.deepEqual(selectTopicsByPatterns(["orders", "orders-eu"], "orders"), ["orders"]);
    assert.deepEqual(selectTopicsByPatterns(["orders", "orders-eu", "stock"], "orders, orders-.*"), [
      "orders",
      "orders-eu",
    ]);
    assert.throws(
      () => selectTopicsByPatterns(["orders"], "orders, ordres"),
      /--topics: ordres matches no replicated topic.*orders/,
    );
    assert.throws(() => selectTopicsByPatterns(["orders"], "(?i)orders("), /which only Java supports/);
  });

  it("R-DR-01 exclude the topics that MirrorMaker never replicates, even if a pattern matches them", () => {
    const names = ["orders", "us.payments", "eu.orders", "us.heartbeats", ".hidden", "billing.internal"];
    const [there, back] = flows({ us: { ...old, direction: "both" } });
    assert.ok(there && back);
    assert.deepEqual(names.filter(mirroredTopicFilter(there)), ["orders", "eu.orders", "billing.internal"]);
    assert.deepEqual(names.filter(mirroredTopicFilter(back)), [
      "orders",
      "us.payments",
      "us.heartbeats",
      "billing.internal",
    ]);
    const [former] = flows({ old: { ...old, names: "same" } }, "3.9.2");
    assert.ok(former);
    assert.deepEqual(names.filter(mirroredTopicFilter(former)), ["orders", "us.payments", "eu.orders"]);
  });

  it("read their credentials from the files that the workers mount", () => {
    const [flow] = flows({ old: { ...old, names: "same" } });
    assert.ok(flow);
    const jaas = 'org.apache.kafka.common.security.scram.ScramLoginModule required username="mover" password="a=b c";';
    const end = parseFlowConnection(flow, "source", (path) =>
      path.endsWith("/logins/old/sasl.jaas.config") ? jaas : "",
    );
    assert.deepEqual(end, {
      brokers: ["old:9092"],
      principal: "User:mover",
      security: {
        protocol: "SASL_PLAINTEXT",
        sasl: { mechanism: "SCRAM-SHA-512", username: "mover", password: "a=b c" },
      },
    });
  });
});

describe("a failover", () => {
  it("never rewinds a group that has already committed a later offset", () => {
    const wanted = {
      name: "shop",
      offsets: { orders: { 0: { offset: 5 }, 1: { offset: 7 } }, stock: { 0: { offset: 1 } } },
    };
    const there = { name: "shop", offsets: { orders: { 0: { offset: 9 } }, stock: { 0: { offset: 1 } } } };
    assert.deepEqual(dropOffsetsBehindCommitted(wanted, there).offsets, { orders: { 1: { offset: 7 } } });
    assert.deepEqual(dropOffsetsBehindCommitted(wanted, undefined), wanted);
    assert.deepEqual(Object.keys(restrictOffsetsToTopics(wanted, new Set(["stock"])).offsets), ["stock"]);
  });

  it("resumes a group before its unread records, even if compaction has removed its next record", async () => {
    const at = (time: number, value: string) => ({ time, value });
    const source = memoryLog([at(1_000, "a"), at(1_010, "b"), at(1_005, "c"), at(1_020, "d")], 10);
    const copy = memoryLog([at(1_000, "a"), at(1_005, "c"), at(1_020, "d")]);
    // The group's next record is b. Record c has an earlier timestamp, because another producer's clock set it.
    const place = await translateOffset(copy, source, 11, { copied: 14, next: 3 });
    assert.ok(place <= 1, `goes on at ${place}, after c`);
  });

  it("R-DR-05 reports data loss in offsets rather than records, because offsets include transaction markers", async () => {
    const { here, scene, said } = await mirroredClusters();
    here.write("orders", "a", "b");
    here.write("native", "n");
    here.commit("kafka-platform-dr.old", "orders", 5);
    await reportDataLoss(scene, { name: "old", topics: ["native", "orders"] }, new Map([["orders/0", 2]]), scene.out);
    assert.doesNotMatch(said.join("\n"), /native/);
    assert.match(said.at(-1) ?? "", /^3 offsets of orders missing, including transaction markers: /);
    await reportDataLoss(scene, { name: "old", topics: ["orders"] }, new Map([["orders/0", 5]]), scene.out);
    assert.match(said.at(-1) ?? "", /^no record is known to be missing: /);
  });

  it("R-DR-05 computes the missing offsets from the last recorded end offsets of the source", () => {
    const source = memoryLog(numbered(12), 100);
    const logs = new Map([["orders", [source]]]);
    const note = encodeEndOffsetsAsGroup("old", logs, logs, 5_000);
    const known = parseEndOffsetsSnapshot([note], "old");
    assert.equal(known.time, 5_000);
    assert.deepEqual(computeTopicDataLoss("orders", 1, new Map([["orders/0", 109]]), known), {
      topic: "orders",
      copied: [109],
      missing: 3,
    });
    assert.equal(computeTopicDataLoss("orders", 1, new Map([["orders/0", 115]]), known).missing, 0);
    assert.equal(parseEndOffsetsSnapshot([note], "other").time, undefined);
  });
});
