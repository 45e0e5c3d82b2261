/**
 * Java producers write again within a minute after there is room. The broker, its quotas, the producers and the disk guard are real.
 * Only the size and the free space of the volume are simulated. Set KAFKA_HOME to test another release of Kafka.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type LocalBrokers, startLocalBrokers } from "../../bench/brokers.ts";
import { ensureKafkaHome } from "../../bench/tools.ts";
import { DiskGuard } from "../../components/balance/job/guard/guard.ts";
import { DEFAULT_THROTTLE_PACING, minProducerRate } from "../../components/balance/job/guard/pacing.ts";
import { MARKER_LINGER_MS } from "../../components/balance/job/guard/throttle.ts";
import { currentDiskGuardProducerRate } from "../../kafka/admin/guardQuotas.ts";
import { alterProducerQuotas, readClientQuotas, removeGuardQuotas } from "../../kafka/admin/quotaRequests.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../kafka/client/connection.ts";
import { type SteadyProducer, SteadyProducers } from "../support/clients/steadyProducers.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { measureSensorsPerClientId } from "../support/processes/quotaMeters.ts";

const [MB, MIB, GIB] = [1e6, 2 ** 20, 2 ** 30];
const PASSWORD = "only-for-this-test";
const LOWEST = minProducerRate(DEFAULT_THROTTLE_PACING);
/** Long enough to fill the broker's meters with unthrottled writes. */
const WARM_UP_MS = 14_000;

type Names = Readonly<Record<string, string | null>>;
const [OF_USER, OF_CLIENT] = [{ user: "other" }, { user: "other", "client-id": "batch" }];

describe("producers that the disk guard has throttled", function () {
  this.timeout(300_000);
  let folder: string;
  let libs: string;
  let brokers: LocalBrokers;
  let cluster: KafkaClusterClient;
  let java: SteadyProducers;
  let guard: { readonly stop: AbortController; readonly running: Promise<void> } | undefined;
  let volume = { total: 0, percentFree: 0 };
  let producers: SteadyProducer[] = [];
  /** The longest wait of each producer. Java forgets it after a minute. */
  const waits = new Map<string, number>();

  const simulatedVolume = () => {
    const free = Math.round((volume.total * volume.percentFree) / 100);
    const topics = [{ name: "one", partitions: [{ partitionIndex: 0, partitionSize: BigInt(volume.total - free) }] }];
    return { results: [{ errorCode: 0, totalBytes: BigInt(volume.total), usableBytes: BigInt(free), topics }] };
  };
  const stopGuard = async () => {
    guard?.stop.abort();
    await guard?.running;
  };
  const call: KafkaClusterClient["call"] = (target, name, ...args) =>
    name === "DescribeLogDirs" ? Promise.resolve(simulatedVolume() as never) : cluster.call(target, name, ...args);
  const newGuard = () => new DiskGuard({ free: 5, expand: null, throttle: null }, undefined, () => undefined);
  const restartGuard = async () => {
    await stopGuard();
    const stop = new AbortController();
    guard = { stop, running: newGuard().run((body) => body({ ...cluster, call }), stop.signal) };
  };
  const declare = (quotas: readonly Names[]) =>
    alterProducerQuotas(
      cluster,
      quotas.map((names) => ({
        entity: Object.entries(names).map(([entityType, entityName]) => ({ entityType, entityName })),
        rate: 100 * MIB,
      })),
    );
  const rate = async () => currentDiskGuardProducerRate(await readClientQuotas(cluster));
  const progress = async () => {
    const all = [];
    for (const producer of producers) {
      const shown = await java.show(producer);
      waits.set(producer.name, Math.max(waits.get(producer.name) ?? 0, shown.waitMs));
      all.push(shown);
    }
    return all;
  };

  /** Starts the guard and the producers, and lets them write at full speed. */
  async function begin(totalGib: number, all: SteadyProducer[]): Promise<void> {
    volume = { total: totalGib * GIB, percentFree: 5.1 };
    await restartGuard();
    producers = all;
    for (const producer of all) await java.start(producer);
    await sleep(WARM_UP_MS);
  }

  async function throttle(percentFree: number): Promise<void> {
    volume.percentFree = percentFree;
    await pollUntil("the guard throttles", 30, rate);
    await pollUntil("every producer is told to wait", 30, async () =>
      (await progress()).every(({ waitMs }) => waitMs > 0),
    );
  }

  /** Makes room, and waits until every producer has written more than the guard's quota would have allowed. */
  async function assertRelease(): Promise<void> {
    const start = Date.now();
    volume.percentFree = 8;
    await pollUntil("the guard's quotas are gone", 10, async () => (await rate()) === undefined);
    const before = await progress();
    const isWriting = async () =>
      (await progress()).every(({ bytes }, at) => bytes > (before[at]?.bytes ?? 0) + 2 * MB);
    while (!(await isWriting()) && Date.now() - start < 60_000) await sleep(250);
    const seconds = (Date.now() - start) / 1000;
    const told = [...waits].map(([name, ms]) => `${name} ${Math.round(ms / 1000)} s`).join(", ");
    console.log(`      all write again after ${Math.round(seconds)} s; longest waits: ${told}`);
    assert.ok(seconds < 60 && Math.max(...waits.values()) < 50_000, told);
  }

  const assertNoneFailed = async () => {
    assert.deepEqual(
      (await progress()).filter(({ failed }) => failed > 0),
      [],
    );
  };

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "guard-release-"));
    libs = join(await ensureKafkaHome(join(folder, "kafka"), console.log), "libs");
    const logins = ["shop", "team"].map((user) => `user_${user}="${PASSWORD}"`).join(" ");
    brokers = await startLocalBrokers({
      folder: join(folder, "brokers"),
      libs,
      heap: "512m",
      listeners: { APPS: "SASL_PLAINTEXT" },
      properties: {
        "sasl.enabled.mechanisms": "PLAIN",
        "listener.name.apps.plain.sasl.jaas.config": `org.apache.kafka.common.security.plain.PlainLoginModule required ${logins};`,
        "broker.session.timeout.ms": "60000",
        // The test writes gigabytes, and keeps only the newest segments.
        "log.segment.bytes": String(16 * MIB),
        "log.retention.ms": "1000",
        "log.retention.check.interval.ms": "5000",
        "log.segment.delete.delay.ms": "0",
      },
    });
    cluster = createKafkaClusterClient({ brokers: brokers.addresses, security: { protocol: "PLAINTEXT" } });
    const topics = Object.entries({ one: 1, wide: 64 }).map(([name, numPartitions]) => ({
      name,
      numPartitions,
      replicationFactor: 1,
      assignments: [],
      configs: [],
    }));
    await pollUntil("the topics exist", 90, async () => {
      const answer = await cluster.call("any", "CreateTopics", topics, 30_000, false).catch(() => undefined);
      return answer?.topics.every(({ errorCode }) => errorCode === 0);
    });
    java = new SteadyProducers(libs, brokers.further["APPS"]?.[0] ?? "", PASSWORD);
  });
  afterEach(async () => {
    await stopGuard();
    for (const producer of producers.splice(0)) await java.stop(producer);
    waits.clear();
    const quotas = await readClientQuotas(cluster);
    await alterProducerQuotas(
      cluster,
      quotas.map(({ entity }) => ({ entity, rate: undefined })),
    );
    await pollUntil("no quota is left", 10, async () => (await readClientQuotas(cluster)).length === 0);
  });
  after(async () => {
    java.close();
    await cluster.close();
    await brokers.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  // This test comes first, because before Kafka 4.2 a broker that has ever had a quota meters producers until it restarts.
  it("cost the broker no meter for each client id, except while a volume is near the threshold", async () => {
    const watching = newGuard();
    const sensorsAfterCheck = async (percentFree: number, now: number, quotas: number) => {
      volume = { total: 500 * GIB, percentFree };
      await watching.look({ ...cluster, call }, now);
      // The broker applies a changed quota shortly after it has accepted the change.
      await sleep(2_000);
      assert.equal((await readClientQuotas(cluster)).length, quotas);
      return measureSensorsPerClientId(brokers, "one");
    };
    assert.equal(await sensorsAfterCheck(50, 0, 0), 0);
    assert.equal(await sensorsAfterCheck(5.1, 10_000, 2), 2);
    const keepsMetering = readdirSync(libs).some((name) => /^kafka-clients-(3\.|4\.[01]\.)/.test(name));
    assert.equal(await sensorsAfterCheck(50, 10_000 + MARKER_LINGER_MS, 0), keepsMetering ? 2 : 0);
  });

  const slowAndFast = (): SteadyProducer[] => [
    { name: "slow", user: "shop", clientId: "slow", topic: "one", rate: 2 * MB },
    { name: "fast", user: "team", clientId: "fast", topic: "one", rate: 20 * MB },
  ];
  const CASES: readonly (readonly [title: string, quotas: readonly Names[]])[] = [
    ["no quota", []],
    ["a quota for another user's client id", [OF_CLIENT]],
    ["a quota for another user", [OF_USER]],
    ["a quota of each kind", [OF_USER, OF_CLIENT]],
    ["a quota for the fast producer's user, and a default that was set by hand", [{ user: "team" }, { user: null }]],
  ];
  for (const [title, quotas] of CASES)
    it(`write again at 2 and 20 MB/s and lose no record, with ${title}`, async () => {
      await declare(quotas);
      // On a volume of this size the guard starts at its lowest rate, which gives the longest waits.
      await begin(20, slowAndFast());
      await throttle(4);
      await sleep(3_000);
      assert.equal(await rate(), LOWEST);
      await assertRelease();
      await assertNoneFailed();
    });

  it("write again after being throttled twice in quick succession, with a quota added in the meantime", async () => {
    await declare([OF_CLIENT]);
    await begin(500, slowAndFast());
    await throttle(4);
    await declare([{ user: "team" }]);
    await assertRelease();
    await restartGuard();
    await throttle(0.5);
    await sleep(3_000);
    await assertRelease();
    await assertNoneFailed();
  });

  it("write again if the broker restarts while they are throttled", async () => {
    await declare([OF_CLIENT]);
    await begin(20, slowAndFast());
    await throttle(4);
    const [broker] = brokers.processes;
    assert.ok(broker);
    broker.kill("SIGTERM");
    await once(broker, "exit");
    const [, stopped] = await progress();
    await brokers.start(0);
    await pollUntil(
      "the broker accepts records",
      90,
      async () => ((await progress())[1]?.bytes ?? 0) > (stopped?.bytes ?? 0),
    );
    await sleep(3_000);
    assert.equal(await rate(), LOWEST);
    await assertRelease();
  });

  it("write again after 100 s at 1 % free space and a guard restart, if four busy producers share a client id", async () => {
    const shared = [1, 2, 3, 4].map((at) => ({
      name: `shared-${at}`,
      user: "shop",
      clientId: "shared",
      topic: "wide",
      rate: 5 * MB,
    }));
    await begin(100, shared);
    await throttle(1);
    const written = async () => (await progress()).reduce((sum, { bytes }) => sum + bytes, 0);
    const [first = 0, before] = [await rate(), await written()];
    for (let seconds = 0; seconds < 100; seconds += 10) {
      if (seconds === 20) await restartGuard();
      await sleep(10_000);
      await progress();
    }
    // Without the guard they would have written 2,000 MB.
    const bytes = (await written()) - before;
    assert.ok(bytes < 50 * MB, `${bytes} bytes were written while throttled`);
    assert.deepEqual([first > LOWEST, await rate()], [true, LOWEST]);
    await assertRelease();
  });

  it("are left with none of the guard's quotas and markers once the guard is disabled", async () => {
    await declare([OF_USER]);
    await begin(20, []);
    await throttle(4);
    await stopGuard();
    assert.equal(await removeGuardQuotas(cluster), 5);
    await pollUntil("only the declared quota is left", 10, async () => (await readClientQuotas(cluster)).length === 1);
  });
});
