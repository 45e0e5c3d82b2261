import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { UnsupportedApiError } from "@platformatic/kafka";
import { KafkaMetricsExporter } from "../../../../components/monitoring/job/exporter.ts";
import { groupExclusionFilter } from "../../../../components/monitoring/job/groupFilter.ts";
import { EndOffsetHistory } from "../../../../components/monitoring/job/history.ts";
import { restoreDrillMetricFamily } from "../../../../components/monitoring/job/provenRestores.ts";
import { createExporterServer, runMetricsExporter } from "../../../../components/monitoring/job/serve.ts";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";

const MINUTE = 60_000;

interface Group {
  readonly type: string;
  readonly members: number;
  /** The committed offsets, by `topic-partition`. */
  readonly committed: Readonly<Record<string, number>>;
}

/** Creates a cluster of two brokers. The first broker leads the even partitions and coordinates the groups. */
function fakeCluster() {
  const fake = {
    /** The end offsets, by `topic-partition`. A partition without a leader has no entry. */
    ends: { "orders-0": 100, "orders-1": 50, "clicks-0": 7 } as Record<string, number>,
    topics: ["orders", "clicks"],
    groups: new Map<string, Group>(),
    calls: [] as string[],
    failure: undefined as Error | undefined,
  };
  const brokers = [0, 1].map((nodeId) => ({ nodeId, host: `kafka-${nodeId}`, port: 9092 }));
  const partition = (name: string) => ({ topic: name.slice(0, -2), partitionIndex: Number(name.slice(-1)) });
  const leaderOf = (index: number) => index % 2;
  type Asked = { readonly name: string; readonly partitions: readonly { readonly partitionIndex: number }[] }[];
  const answers: Record<string, (broker: number, ...args: never[]) => unknown> = {
    Metadata: () => ({
      brokers,
      topics: fake.topics.map((name) => ({
        name,
        partitions: ["orders-0", "orders-1", "clicks-0"]
          .map(partition)
          .flatMap(({ topic, partitionIndex }) =>
            topic === name
              ? [{ partitionIndex, leaderId: `${name}-${partitionIndex}` in fake.ends ? leaderOf(partitionIndex) : -1 }]
              : [],
          ),
      })),
    }),
    ListGroups: (broker) => ({
      errorCode: 0,
      groups:
        broker === 0
          ? [...fake.groups].map(([groupId, { type }]) => ({ groupId, groupType: type, groupState: "Stable" }))
          : [],
    }),
    DescribeGroups: (_, ids: string[]) => described(ids),
    ConsumerGroupDescribe: (_, ids: string[]) => described(ids),
    ShareGroupDescribe: (_, ids: string[]) => counted(ids),
    StreamsGroupDescribe: (_, id: string) => counted([id]).groups[0],
    ShareGroupOffsets: () => Promise.reject(new UnsupportedApiError("one that tells no lag")),
    FormerShareGroupOffsets: (_, ids: string[]) => shared(ids, () => -1n),
    OffsetFetch: (_, asked: { groupId: string }[]) => ({
      groups: asked.map(({ groupId }) => ({
        groupId,
        errorCode: 0,
        topics: Object.entries(fake.groups.get(groupId)?.committed ?? {}).map(([name, offset]) => ({
          name: partition(name).topic,
          partitions: [{ ...partition(name), errorCode: 0, committedOffset: BigInt(offset) }],
        })),
      })),
    }),
    ListOffsets: (broker, _replica, _isolation, asked: Asked) => ({
      topics: asked.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) => ({
          partitionIndex,
          errorCode: leaderOf(partitionIndex) === broker ? 0 : 6,
          offset: BigInt(fake.ends[`${name}-${partitionIndex}`] ?? -1),
        })),
      })),
    }),
    DescribeLogDirs: () => ({
      results: [{ topics: [{ name: "orders", partitions: [{ partitionSize: 10n }, { partitionSize: 5n }] }] }],
    }),
  };
  const described = (ids: string[]) => ({
    groups: ids.map((groupId) => ({
      groupId,
      errorCode: 0,
      members: Array.from({ length: fake.groups.get(groupId)?.members ?? 0 }),
    })),
  });
  const counted = (ids: string[]) => ({
    groups: described(ids).groups.map((group) => ({ ...group, members: group.members.length })),
  });
  const shared = (ids: string[], lag: () => bigint) => ({
    groups: ids.map((groupId) => ({
      groupId,
      errorCode: 0,
      topics: Object.entries(fake.groups.get(groupId)?.committed ?? {}).map(([name, offset]) => ({
        name: partition(name).topic,
        partitions: [{ ...partition(name), errorCode: 0, startOffset: BigInt(offset), lag: lag() }],
      })),
    })),
  });
  const call = (target: "any" | { nodeId: number }, name: string, ...args: never[]) => {
    fake.calls.push(name);
    if (fake.failure) return Promise.reject(fake.failure);
    return Promise.resolve(answers[name]?.(target === "any" ? 0 : target.nodeId, ...args));
  };
  return {
    ...fake,
    state: fake,
    countLag: (lag: bigint) => {
      answers["ShareGroupOffsets"] = (_, ids: string[]) => shared(ids, () => lag);
    },
    cluster: { call: call as unknown as KafkaClusterClient["call"], close: () => Promise.resolve() },
  };
}

const valueOf = (text: string, series: string): number | undefined => {
  const line = text.split("\n").find((one) => one.startsWith(`${series} `));
  return line === undefined ? undefined : Number(line.slice(series.length));
};

describe("the exporter", () => {
  let now: number;
  let said: string[];
  let kafka: ReturnType<typeof fakeCluster>;
  let exporter: KafkaMetricsExporter;
  beforeEach(() => {
    now = Date.UTC(2026, 0, 1);
    said = [];
    kafka = fakeCluster();
    exporter = new KafkaMetricsExporter(
      2 * MINUTE,
      (line) => said.push(line),
      () => now,
    );
  });
  const value = (series: string) => valueOf(exporter.text(), series);

  it("R-MON-04 reports the broker count, and each topic's partitions and size across all brokers", async () => {
    await exporter.look(kafka.cluster);
    assert.equal(value("kafka_brokers"), 2);
    assert.equal(value('kafka_topic_partitions{topic="orders"}'), 2);
    assert.equal(value('kafka_log_size{topic="orders"}'), 30);
  });

  it("R-MON-03 reports a group's lag on a topic in records and in seconds", async () => {
    kafka.groups.set("billing", { type: "consumer", members: 2, committed: { "orders-0": 100, "orders-1": 50 } });
    await exporter.look(kafka.cluster);
    const labels = '{consumergroup="billing",topic="orders"}';
    assert.equal(value(`kafka_consumergroup_lag${labels}`), 0);
    assert.equal(value(`kafka_consumergroup_lag_seconds${labels}`), 0);
    now += MINUTE;
    Object.assign(kafka.state.ends, { "orders-0": 160, "orders-1": 50 });
    await exporter.look(kafka.cluster);
    assert.equal(value(`kafka_consumergroup_lag${labels}`), 60);
    assert.equal(value(`kafka_consumergroup_lag_seconds${labels}`), 60);
    // The group has read half of the new records, so its next record was written 30 seconds after the first poll.
    kafka.groups.set("billing", { type: "classic", members: 2, committed: { "orders-0": 130, "orders-1": 50 } });
    await exporter.look(kafka.cluster);
    assert.equal(value(`kafka_consumergroup_lag_seconds${labels}`), 30);
    assert.equal(value(`kafka_consumergroup_current_offset${labels}`), 180);
    assert.equal(value('kafka_consumergroup_members{consumergroup="billing"}'), 2);
    assert.equal(value('kafka_consumergroup_state{consumergroup="billing",state="Stable"}'), 1);
  });

  it("keeps the lag of a partition that has lost its leader, and omits topics that do not exist", async () => {
    kafka.groups.set("billing", { type: "classic", members: 0, committed: { "orders-0": 90, "gone-0": 3 } });
    await exporter.look(kafka.cluster);
    delete kafka.state.ends["orders-0"];
    await exporter.look(kafka.cluster);
    assert.equal(value('kafka_consumergroup_lag{consumergroup="billing",topic="orders"}'), 10);
    assert.ok(!exporter.text().includes('topic="gone"'));
  });

  it("stops reporting the lag of a topic that is deleted while the exporter runs", async () => {
    kafka.groups.set("billing", { type: "classic", members: 0, committed: { "orders-0": 90, "clicks-0": 3 } });
    const lag = (topic: string) => value(`kafka_consumergroup_lag{consumergroup="billing",topic="${topic}"}`);
    await exporter.look(kafka.cluster);
    assert.deepEqual([lag("orders"), lag("clicks")], [10, 4]);
    kafka.state.topics = ["orders"];
    await exporter.look(kafka.cluster);
    assert.deepEqual([lag("orders"), lag("clicks")], [10, undefined]);
  });

  it("reports no time lag for a group that has read everything except a transaction marker", async () => {
    kafka.groups.set("ledger", { type: "classic", members: 1, committed: { "orders-0": 99, "orders-1": 49 } });
    await exporter.look(kafka.cluster);
    now += 60 * MINUTE;
    await exporter.look(kafka.cluster);
    assert.equal(value('kafka_consumergroup_lag{consumergroup="ledger",topic="orders"}'), 2);
    assert.equal(value('kafka_consumergroup_lag_seconds{consumergroup="ledger",topic="orders"}'), 0);
  });

  it("omits abandoned temporary groups and the groups that the stack excludes", async () => {
    const [left, reading] = ["0b5bd2a8-9d0c-4a45-b1a9-0d2f4c4a8a11", "7d1f0c2e-3d55-4c6b-8a7a-5a1f0f9be0c2"];
    const groups = { [`schema-registry-${left}`]: 0, "console-consumer-51234": 0, "test-a": 2, "my-test-a": 2 };
    for (const [id, members] of Object.entries({
      ...groups,
      [`schema-registry-${reading}`]: 1,
      stopped: 0,
      [`billing-${left}`]: 0,
    })) {
      kafka.groups.set(id, { type: "classic", members, committed: { "clicks-0": 1 } });
    }
    const own = new KafkaMetricsExporter(MINUTE, () => undefined, undefined, groupExclusionFilter(["test-.*"]));
    await own.look(kafka.cluster);
    const told = [...own.text().matchAll(/^kafka_consumergroup_lag\{consumergroup="([^"]+)"/gm)].map(([, id]) => id);
    assert.deepEqual(told.sort(), [`billing-${left}`, "my-test-a", `schema-registry-${reading}`, "stopped"]);
  });

  it("reports Kafka Streams groups and share groups, using the broker's share group lag if available", async () => {
    const labels = '{consumergroup="queue",topic="orders"}';
    kafka.groups.set("queue", { type: "share", members: 3, committed: { "orders-0": 90 } });
    kafka.groups.set("totals", { type: "streams", members: 2, committed: { "orders-1": 40 } });
    await exporter.look(kafka.cluster);
    assert.equal(value(`kafka_consumergroup_lag${labels}`), 10);
    kafka.countLag(4n);
    await exporter.look(kafka.cluster);
    assert.equal(value(`kafka_consumergroup_lag${labels}`), 4);
    assert.equal(value('kafka_consumergroup_members{consumergroup="queue"}'), 3);
    assert.equal(value('kafka_consumergroup_lag{consumergroup="totals",topic="orders"}'), 10);
    assert.equal(value('kafka_consumergroup_members{consumergroup="totals"}'), 2);
  });

  it("escapes special characters in group names", async () => {
    kafka.groups.set('a "b"\\c\nd', { type: "classic", members: 0, committed: { "clicks-0": 0 } });
    await exporter.look(kafka.cluster);
    assert.equal(value('kafka_consumergroup_lag{consumergroup="a \\"b\\"\\\\c\\nd",topic="clicks"}'), 7);
  });

  it("needs at most ten requests to poll 150 groups", async () => {
    for (let index = 0; index < 150; index++)
      kafka.groups.set(`group-${index}`, { type: "classic", members: 1, committed: { "orders-0": index } });
    await exporter.look(kafka.cluster);
    assert.ok(kafka.calls.length <= 10, kafka.calls.join(" "));
  });

  it("serves the last metrics for a while if the cluster does not respond, and logs the failure once", async () => {
    assert.equal(exporter.ready, false);
    assert.equal(value("kafka_exporter_up"), 0);
    await exporter.look(kafka.cluster);
    kafka.state.failure = new Error("nobody there");
    assert.equal(await exporter.look(kafka.cluster), false);
    now += MINUTE;
    await exporter.look(kafka.cluster);
    assert.deepEqual([value("kafka_exporter_up"), value("kafka_brokers"), exporter.ready], [0, 2, true]);
    now += 2 * MINUTE;
    assert.deepEqual([value("kafka_exporter_up"), value("kafka_brokers")], [0, undefined]);
    assert.deepEqual(said, [
      "connected to the cluster: 2 brokers, 0 groups",
      "the cluster did not respond: nobody there",
    ]);
  });

  it("reconnects when its credentials change, and exits when it is stopped", async () => {
    const stop = new AbortController();
    const logins = ["first", "first", "second", "second"];
    const used: string[] = [];
    const out = createReporter(false, { out: { write: () => undefined }, err: { write: () => undefined } });
    const login = () => logins.shift() ?? "second";
    await runMetricsExporter(
      { port: 0, interval: 1, timeout: MINUTE, login, stopped: stop.signal, excludeGroup: [] },
      async (body) => {
        used.push(`${logins.length} left`);
        if (used.length === 2)
          setTimeout(() => {
            stop.abort();
          }, 20);
        await body(kafka.cluster);
      },
      out,
    );
    assert.equal(used.length, 2);
  });

  it("serves /metrics and /livez, and is ready only after the cluster has responded", async () => {
    const server = createExporterServer(exporter).listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    const status = async (path: string) => (await fetch(`http://127.0.0.1:${port}${path}`)).status;
    try {
      assert.deepEqual(await Promise.all(["/livez", "/readyz", "/metrics", "/"].map(status)), [200, 503, 200, 404]);
      await exporter.look(kafka.cluster);
      assert.equal(await status("/readyz"), 200);
    } finally {
      server.close();
    }
  });
});

describe("the times of successful restore drills", () => {
  it("R-DR-05 are exported for each topic, even without a connection to the cluster", () => {
    const folder = mkdtempSync(join(tmpdir(), "proven-"));
    try {
      const told = () =>
        new KafkaMetricsExporter(
          MINUTE,
          () => undefined,
          Date.now,
          undefined,
          () => [restoreDrillMetricFamily(folder)],
        ).text();
      assert.doesNotMatch(told(), /proven/);
      writeFileSync(join(folder, "user.events"), "2027-01-31T03:47:04.000Z");
      // Kubernetes creates this entry when it mounts a ConfigMap.
      mkdirSync(join(folder, "..data"));
      assert.match(told(), /^kafka_last_proven_restore_timestamp_seconds\{topic="user\.events"\} 1801367224$/m);
      assert.equal(told().match(/^kafka_last_proven/gm)?.length, 1);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});

describe("the end offset history of a partition", () => {
  const after = (looks: number, every: number, perLook: number) => {
    const history = new EndOffsetHistory();
    for (let look = 0; look <= looks; look++) history.remember(look * every, new Map([["t-0", look * perLook]]));
    return { history, now: looks * every };
  };

  it("estimates record ages within 25% over a week of polls every 15 seconds", () => {
    const every = 15_000;
    const { history, now } = after((7 * 24 * 60 * MINUTE) / every, every, 10);
    for (const minutes of [1, 10, 60, 24 * 60, 6 * 24 * 60]) {
      const offset = ((now - minutes * MINUTE) / every) * 10;
      const told = history.secondsSince("t-0", offset, now) / 60;
      assert.ok(Math.abs(told - minutes) <= minutes / 4, `${minutes} minutes: ${told}`);
    }
  });

  it("starts again if the topic is recreated", () => {
    const { history, now } = after(10, MINUTE, 10);
    history.remember(now + MINUTE, new Map([["t-0", 5]]));
    assert.equal(history.secondsSince("t-0", 0, now + 3 * MINUTE), 120);
  });

  it("measures a record's age from the last poll before it arrived, not from the previous record", () => {
    const history = new EndOffsetHistory();
    for (const [minute, end] of [
      [0, 5],
      [1, 5],
      [60, 5],
      [61, 6],
    ] as const)
      history.remember(minute * MINUTE, new Map([["t-0", end]]));
    assert.equal(history.secondsSince("t-0", 5, 62 * MINUTE), 120);
  });
});
