import assert from "node:assert/strict";
import * as fc from "fast-check";
import { kafkaProbes } from "../../../components/brokers/start/probes.ts";
import {
  minAvailablePods,
  nodeSetTimeouts,
  READY_TIMEOUT_MS,
  toSecondsRoundedUp,
  unhealthyPodEvictionPolicy,
} from "../../../components/shared/availability.ts";
import { appSelector, platformLabels } from "../../../components/shared/labels.ts";
import { majoritySize } from "../../../kafka/quorum.ts";
import {
  brokerMemoryBudget,
  brokerWriteBytesPerSecond,
  defaultHeapSize,
  effectiveMemoryLimit,
  requiredDiskBytes,
} from "../../../kafka/sizing.ts";
import { parseHeapBytes } from "../../../kafka/values/units.ts";

const GI = 2 ** 30;
const DAY = 86_400_000;
const replicas = fc.integer({ min: 1, max: 15 });

describe("memory", () => {
  it("R-BRK-05 gives the heap half of the memory, 6g at most", () => {
    const rows: [memory: number, heap: string][] = [
      [GI / 2, "256m"],
      [GI, "512m"],
      [2 * GI, "1g"],
      [3 * GI, "1536m"],
      [8 * GI, "4g"],
      [64 * GI, "6g"],
    ];
    for (const [memory, heap] of rows) assert.equal(defaultHeapSize(memory), heap);
  });

  it("leaves room in addition to the default heap for every limit from 512Mi up", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: GI / 2, max: 256 * GI }), (limit) => {
        const budget = brokerMemoryBudget(limit, parseHeapBytes(defaultHeapSize(limit)) ?? 0);
        assert.ok(budget.fits && budget.cache > 0);
        assert.equal(budget.heap + budget.overhead + budget.cache, limit);
      }),
    );
  });

  it("requires page cache for 30 s of writes", () => {
    const rate = brokerWriteBytesPerSecond({ messagesPerSecond: 100_000, recordBytes: 1000 }, 3, 3);
    assert.equal(rate, 100e6);
    assert.equal(brokerMemoryBudget(16 * GI, 8 * GI, rate).cacheNeeded, 3e9);
    assert.ok(brokerMemoryBudget(16 * GI, 8 * GI, rate).fits);
    assert.ok(!brokerMemoryBudget(8 * GI, 6 * GI, rate).fits);
  });

  it("uses the request as the limit if no limit is set", () => {
    assert.equal(effectiveMemoryLimit({ requests: { memory: "2Gi" }, limits: {} }), "2Gi");
    assert.equal(effectiveMemoryLimit({ requests: { memory: "2Gi" }, limits: { memory: "3Gi" } }), "3Gi");
  });
});

describe("disk", () => {
  const lah = { load: { messagesPerSecond: 100_000, recordBytes: 1000 }, replicationFactor: 3, brokers: 3 };

  it("R-BRK-30 needs rate times retention times replicas, or the size limit if that is smaller", () => {
    assert.equal(requiredDiskBytes({ ...lah, retention: 7 * DAY }), 60.48e12);
    assert.equal(requiredDiskBytes({ ...lah, retention: 7 * DAY, sizeBound: 1e12 }), 1e12);
    assert.equal(requiredDiskBytes({ ...lah, retention: -1 }), Number.POSITIVE_INFINITY);
    assert.equal(requiredDiskBytes({ ...lah, retention: -1, load: { messagesPerSecond: 0, recordBytes: 1000 } }), 0);
  });
});

describe("timeouts for nodes", () => {
  it("are at least 180 s for an ensemble and 300 s for brokers", async () => {
    assert.deepEqual(READY_TIMEOUT_MS, { ensemble: 180_000, broker: 300_000 });
    await fc.assert(
      fc.property(
        fc.constantFrom("ensemble" as const, "broker" as const),
        replicas,
        fc.nat(),
        fc.nat(),
        (kind, n, a, b) => {
          const times = nodeSetTimeouts({ kind, replicas: n, terminationGrace: a, startupBudget: b });
          const most = Math.max(4, n / 3) * 3_600_000;
          for (const time of Object.values(times)) assert.ok(time >= READY_TIMEOUT_MS[kind] && time <= most);
        },
      ),
    );
  });

  it("allow a roll to restart the nodes one after the other, each after downloading its image", () => {
    const times = nodeSetTimeouts({ kind: "broker", replicas: 3, terminationGrace: 300_000, startupBudget: 600_000 });
    assert.deepEqual(times, { create: 1_200_000, update: 4_500_000, delete: 900_000 });
    assert.equal(toSecondsRoundedUp(1500), 2);
  });

  it("give the startup probe the whole startup budget before liveness applies", () => {
    const { startupProbe, livenessProbe } = kafkaProbes("client", 3_600_000);
    assert.equal(startupProbe.periodSeconds * startupProbe.failureThreshold, 3600);
    assert.ok(livenessProbe.failureThreshold >= 6);
    assert.equal(kafkaProbes("client", 1).startupProbe.failureThreshold, 1);
  });
});

describe("disruption budget", () => {
  it("keeps all brokers but one, 2 of 3", () => {
    assert.deepEqual(
      [1, 2, 3, 5].map((n) => minAvailablePods("broker", n)),
      [0, 1, 2, 4],
    );
  });

  it("keeps a majority of an ensemble, 2 of 3", () => {
    assert.deepEqual(
      [1, 3, 5].map((n) => minAvailablePods("ensemble", n)),
      [0, 2, 3],
    );
  });

  it("allows evicting an unready pod only if it is the only replica", () => {
    assert.deepEqual([1, 2, 3].map(unhealthyPodEvictionPolicy), ["AlwaysAllow", "IfHealthyBudget", "IfHealthyBudget"]);
  });

  it("never blocks a drain permanently, and always keeps a quorum", async () => {
    await fc.assert(
      fc.property(replicas, (n) => {
        for (const kind of ["broker", "ensemble"] as const) assert.ok(minAvailablePods(kind, n) < n);
        if (n % 2 === 1 && n > 1) assert.ok(minAvailablePods("ensemble", n) >= majoritySize(n));
      }),
    );
  });
});

describe("labels", () => {
  it("include app, system and environment, and a stack's custom labels cannot replace app", () => {
    const own = platformLabels("kafka", { system: "selfmonitor", environment: "dev" }, { app: "other", team: "data" });
    assert.equal(own["app"], "kafka");
    assert.equal(own["team"], "data");
    assert.equal(own["kafka-platform/system"], "selfmonitor");
    assert.equal(own["kafka-platform/environment"], "dev");
    assert.deepEqual(appSelector("kafka"), { app: "kafka" });
  });
});
