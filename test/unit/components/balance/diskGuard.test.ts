import assert from "node:assert/strict";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { replicaSizeLimit, secondsUntilDiskFull } from "../../../../components/balance/job/forecast.ts";
import {
  expandedClaimSize,
  needsReplicaSizes,
  nextDiskCheckDelayMs,
  nextProducerRate,
  type VolumeUsage,
} from "../../../../components/balance/job/guard/decision.ts";
import { DiskGuard } from "../../../../components/balance/job/guard/guard.ts";
import { DEFAULT_THROTTLE_PACING, minProducerRate } from "../../../../components/balance/job/guard/pacing.ts";
import {
  type ClientQuotaEntry,
  currentDiskGuardProducerRate,
  guardQuotaChanges,
  LEGACY_GUARD_RATES,
  listExemptProducers,
  withoutGuardQuotas,
} from "../../../../kafka/admin/guardQuotas.ts";
import { type BrokerVolume, computeBrokerCapacities } from "../../../../kafka/admin/logDirs.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { quotaEntry as entry } from "../../../support/fakes/diskGuardCluster.ts";

const [MIB, GIB] = [2 ** 20, 2 ** 30];
const [FIRST, SECOND, THIRD] = LEGACY_GUARD_RATES;
const LOWEST = minProducerRate(DEFAULT_THROTTLE_PACING);
const volume = (total: number, free: number, replicas = total - free): BrokerVolume & VolumeUsage => ({
  id: 0,
  total,
  free,
  replicas,
  sizes: new Map([["t-0", replicas]]),
});

describe("the disk guard's throttling of producers", () => {
  const rate = (one: VolumeUsage, now?: number) => nextProducerRate([volume(500 * GIB, 400 * GIB), one], 5, now);

  it("starts if any broker has less than the configured percentage free, and tightens as space runs out", () => {
    const settled = (free: number) => {
      let now: number | undefined;
      for (let step = 0; step < 20; step++) now = rate(volume(500 * GIB, free * GIB), now);
      return now && Math.round(now / 1024);
    };
    assert.deepEqual([26, 24.9, 20, 12].map(settled), [undefined, 1311, 417, 137]);
  });

  it("continues until 1.5 times the threshold is free", () => {
    assert.deepEqual(
      [37, 38].map((free) => rate(volume(500 * GIB, free * GIB), LOWEST) !== undefined),
      [true, false],
    );
    assert.ok(needsReplicaSizes(volume(500 * GIB, 37 * GIB), 5));
  });

  it("does not start on a large disk that other files have filled, unless almost nothing is free", () => {
    const shared = (free: number) => rate(volume(250 * GIB, free, GIB));
    assert.deepEqual([shared(80 * GIB), shared(2 * GIB), shared(100 * MIB)], [undefined, undefined, LOWEST]);
  });

  it("does not start on a small volume that has enough free space", () => {
    const rates = [volume(400 * MIB, 101 * MIB), volume(GIB, 130 * MIB), volume(400 * MIB, 99 * MIB)].map((one) =>
      rate(one),
    );
    assert.deepEqual(rates, [undefined, undefined, LOWEST]);
  });

  it("stays unchanged if no broker reports a volume", () => {
    assert.deepEqual([nextProducerRate([], 5, undefined), nextProducerRate([], 5, SECOND)], [undefined, SECOND]);
  });

  it("is checked more often if little space is free", () => {
    assert.deepEqual(
      [
        nextDiskCheckDelayMs([volume(20 * GIB, 10 * GIB)], 5, false),
        nextDiskCheckDelayMs([volume(400 * MIB, 200 * MIB)], 5, false),
      ],
      [10_000, 500],
    );
  });
});

describe("a disk check of the disk guard", () => {
  /** @param directory returns the free bytes on a broker's 10 GiB volume, and the broker's topics */
  const clusterOf = (count: number, directory: (id: number) => { free: number; topics?: object[] }) => {
    const brokers = Array.from({ length: count }, (_, id) => ({ nodeId: id, host: "localhost", port: id }));
    const answer = ({ port = 0 }: { port?: number }, name: string, wanted: unknown) => {
      if (name !== "DescribeLogDirs") return { errorCode: 0, brokers, entries: [] };
      const { free, topics = [] } = directory(port);
      const bytes = { totalBytes: BigInt(10 * GIB), usableBytes: BigInt(free) };
      return { results: [{ errorCode: 0, ...bytes, topics: wanted === null ? topics : [] }] };
    };
    const call = (...args: Parameters<typeof answer>) => Promise.resolve().then(() => answer(...args));
    return { cluster: { call } as unknown as KafkaClusterClient };
  };
  const newGuard = () => new DiskGuard({ free: 5, expand: null, throttle: null }, undefined, () => undefined);

  it("schedules the next check before producers can reach the threshold, even without replica sizes", async () => {
    const { cluster } = clusterOf(1, () => ({ free: (512 + 750) * MIB }));
    assert.equal(await newGuard().look(cluster), 3_000);
  });

  it("retains no memory per replica, because the guard's heap is only 64 MiB", async () => {
    setFlagsFromString("--expose-gc");
    const heap = () => {
      (runInNewContext("gc") as () => void)();
      return process.memoryUsage().heapUsed;
    };
    const partitions = [{ partitionIndex: 0, partitionSize: 1n }];
    const topics = Array.from({ length: 10_000 }, (_, at) => ({ name: `topic-${at}`, partitions }));
    const { cluster } = clusterOf(30, () => ({ free: MIB, topics }));
    const [guard, before] = [newGuard(), heap()];
    await guard.look(cluster);
    const kept = heap() - before;
    await guard.look(clusterOf(0, () => ({ free: 0 })).cluster);
    assert.ok(kept < 5 * MIB, `${kept} bytes`);
  });
});

describe("the disk guard's quotas", () => {
  const DECLARED = [
    entry({ user: "fast" }, { producer_byte_rate: 1e7 }),
    entry({ user: "slow" }, { producer_byte_rate: FIRST }),
    entry({ user: "reader" }, { consumer_byte_rate: 1e7 }),
    entry({ "client-id": "batch", user: "fast" }, { producer_byte_rate: 1e8 }),
  ];
  const set = (found: readonly ClientQuotaEntry[], rate: number): ClientQuotaEntry[] =>
    guardQuotaChanges(found, rate).map(({ entity }) => ({
      entity,
      values: [{ key: "producer_byte_rate", value: rate }],
    }));
  const names = (entries: readonly Pick<ClientQuotaEntry, "entity">[]) =>
    entries.map(({ entity }) => entity.map(({ entityName }) => entityName ?? "*").join("/"));

  it("are added alongside declared quotas, and never raise a producer's rate", () => {
    assert.deepEqual(names(set(DECLARED, FIRST)), ["*", "*/*", "fast/*"]);
    assert.deepEqual(listExemptProducers(DECLARED), ["fast/batch"]);
  });

  it("leave a user's own rate in force if a few client ids could exceed it at the guard's rate", () => {
    const team = entry({ user: "team" }, { producer_byte_rate: 2 * FIRST });
    assert.deepEqual(names(set([team], FIRST)), ["*", "*/*"]);
  });

  it("are recognised by a restarted guard, which removes no other quotas", () => {
    const found = [...DECLARED, ...set(DECLARED, FIRST)];
    assert.deepEqual(
      [currentDiskGuardProducerRate(DECLARED), currentDiskGuardProducerRate(found), guardQuotaChanges(found, FIRST)],
      [undefined, FIRST, []],
    );
    assert.deepEqual(withoutGuardQuotas(found), DECLARED);
    assert.deepEqual(
      guardQuotaChanges(found, undefined),
      set(DECLARED, FIRST).map(({ entity }) => ({ entity, rate: undefined })),
    );
  });

  it("never replace an existing default quota", () => {
    const found = [entry({ user: null }, { producer_byte_rate: 5e6 })];
    assert.deepEqual([names(set(found, FIRST)), guardQuotaChanges(found, undefined)], [["*/*"], []]);
  });

  it("spare producers without a client id if a quota for the default client id keeps their meter running", () => {
    const found = [entry({ user: "fast", "client-id": null }, { producer_byte_rate: 5e6 })];
    assert.deepEqual(names(set(found, FIRST)), ["*/*"]);
  });

  it("leave other quotas of the same entity visible", () => {
    const both = entry({ user: null }, { producer_byte_rate: THIRD, request_percentage: 50 });
    assert.deepEqual(withoutGuardQuotas([both]), [entry({ user: null }, { request_percentage: 50 })]);
  });
});

describe("the expansion of a volume that is filling up", () => {
  const size = (total: number, requested: string, capacity: string, max: number) => {
    const claim = {
      spec: { resources: { requests: { storage: requested } } },
      status: { capacity: { storage: capacity } },
    };
    return expandedClaimSize(volume(total * GIB, GIB), claim, max * GIB);
  };

  it("adds 50 %, up to the maximum", () => {
    assert.deepEqual(
      [1_000, 120, 100].map((max) => size(98, "100Gi", "100Gi", max)),
      [150 * GIB, 120 * GIB, undefined],
    );
  });

  it("waits until the previous expansion and its file system resize have finished", () => {
    assert.deepEqual([size(98, "150Gi", "100Gi", 999), size(98, "150Gi", "150Gi", 999)], [undefined, undefined]);
  });

  it("is not requested for a directory on a larger disk, for which plans use the declared size", () => {
    assert.equal(size(250, "20Gi", "20Gi", 999), undefined);
    const capacityOf = (one: BrokerVolume, declared: number) =>
      computeBrokerCapacities([{ id: 0, rack: null }], [one], declared).map(({ capacity, other }) => ({
        capacity,
        other,
      }))[0];
    assert.deepEqual(capacityOf(volume(250 * GIB, 80 * GIB, GIB), 20 * GIB), { capacity: 20 * GIB, other: 0 });
    assert.deepEqual(capacityOf(volume(250 * GIB, 80 * GIB, 160 * GIB), 20 * GIB), {
      capacity: 250 * GIB,
      other: 10 * GIB,
    });
  });
});

describe("the disk usage forecast", () => {
  const limit = (config: Record<string, string>) =>
    replicaSizeLimit(
      { size: 5, write: 10 },
      new Map(Object.entries({ "retention.ms": "100000", "segment.bytes": "50", ...config })),
    );

  it("limits a replica's size according to the topic's retention", () => {
    assert.deepEqual(
      [limit({}), limit({ "retention.bytes": "200" }), limit({ "retention.ms": "-1" })],
      [1_050, 250, Infinity],
    );
    assert.equal(limit({ "cleanup.policy": "compact" }), 5);
    assert.equal(
      limit({ "remote.storage.enable": "true", "local.retention.ms": "1000", "local.retention.bytes": "-2" }),
      60,
    );
  });

  it("predicts no full disk if retention applies first, and a later one if some replicas stop growing", () => {
    const [bounded, endless] = [100, Infinity].map((most) => ({ size: 0, write: 10, limit: most }));
    assert.ok(bounded && endless);
    const seconds = [[bounded], [endless], [endless, bounded], [endless, endless]].map((all) =>
      secondsUntilDiskFull(1_000, all),
    );
    assert.deepEqual(seconds, [Infinity, 100, 90, 50]);
  });
});
