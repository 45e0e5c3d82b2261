import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { AuthenticationError, NetworkError } from "@platformatic/kafka";
import { withShortRequestTimeout } from "../../../../components/balance/job/guard/connect.ts";
import { DiskGuard } from "../../../../components/balance/job/guard/guard.ts";
import {
  computeThrottlePacing,
  DEFAULT_THROTTLE_PACING,
  minProducerRate,
} from "../../../../components/balance/job/guard/pacing.ts";
import { startReadinessServer } from "../../../../components/shared/runtime/readinessServer.ts";
import {
  currentDiskGuardProducerRate,
  LEGACY_GUARD_RATES,
  withoutGuardQuotas,
} from "../../../../kafka/admin/guardQuotas.ts";
import { removeGuardQuotas } from "../../../../kafka/admin/quotaRequests.ts";
import { createKafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { DiskGuardCluster, quotaEntry } from "../../../support/fakes/diskGuardCluster.ts";

const [MIB, GIB] = [2 ** 20, 2 ** 30];
const LOWEST = minProducerRate(DEFAULT_THROTTLE_PACING);
const OWN_RATE = quotaEntry({ user: "shop", "client-id": "batch" }, { producer_byte_rate: 1e8 });
/** The percentage of 500 GiB that is free shortly before the threshold. */
const NEAR = 5.5;
const newGuard = (free: number | null = 5) =>
  new DiskGuard({ free, expand: null, throttle: null }, undefined, () => undefined);

function setUp() {
  const fake = new DiskGuardCluster();
  let guard = newGuard();
  return {
    fake,
    restart: (free?: number | null) => (guard = newGuard(free)),
    /** Runs a check of the guard at the given second, while broker 0 has the given percentage of 500 GiB free. */
    rateAt: async (second: number, percentFree: number) => {
      fake.volumes.set(0, { total: 500 * GIB, free: percentFree * 5 * GIB });
      await guard.look(fake.cluster, second * 1000);
      return currentDiskGuardProducerRate(fake.quotas);
    },
  };
}

describe("the disk guard's throttle", () => {
  it("stores nothing while there is room, and a hidden marker quota of each kind near the threshold", async () => {
    const { fake, rateAt } = setUp();
    await rateAt(-600, 10.1);
    assert.equal(fake.quotas.length, 0);
    assert.equal(await rateAt(10, NEAR), undefined);
    const kinds = fake.quotas.map(({ entity }) => entity.map(({ entityType }) => entityType).join("+"));
    assert.deepEqual([kinds, withoutGuardQuotas(fake.quotas)], [["user", "user+client-id"], []]);
  });

  it("removes the markers ten minutes after they were last needed", async () => {
    const { fake, rateAt } = setUp();
    const counts: number[] = [];
    for (const [second, percentFree] of [
      [0, NEAR],
      [300, 50],
      [500, NEAR],
      [1_099, 50],
      [1_100, 50],
      [1_110, 50],
    ] as const) {
      await rateAt(second, percentFree);
      counts.push(fake.quotas.length);
    }
    assert.deepEqual(counts, [2, 2, 2, 2, 0, 0]);
  });

  it("removes the markers that an earlier guard has left, but not before it could have heard from every broker", async () => {
    const { fake, rateAt, restart } = setUp();
    await rateAt(0, NEAR);
    restart();
    await rateAt(5_000, 50);
    assert.equal(fake.quotas.length, 2);
    await rateAt(5_600, 50);
    assert.equal(fake.quotas.length, 0);
  });

  it("starts within half a second of the threshold, whenever producers begin to write 250 MiB/s", async () => {
    for (let startMs = 0; startMs < 10_000; startMs += 700)
      for (const gib of [5, 7, 12]) {
        const [fake, guard] = [new DiskGuardCluster(), newGuard()];
        let free = gib * GIB;
        for (let now = 0; free > 0 && currentDiskGuardProducerRate(fake.quotas) === undefined;) {
          free = gib * GIB - (Math.max(0, now - startMs) / 1000) * 250 * MIB;
          fake.volumes.set(0, { total: 20 * GIB, free });
          now += await guard.look(fake.cluster, now);
        }
        assert.ok(free >= GIB - 126 * MIB, `${free / MIB} MiB were left of ${gib} GiB after a start at ${startMs} ms`);
      }
  });

  it("creates the markers below twice the threshold", async () => {
    const { fake, rateAt } = setUp();
    await rateAt(0, 9.9);
    assert.equal(fake.quotas.length, 2);
  });

  it("starts within half a second of the threshold if a volume fills steadily at 1 GiB/s", async () => {
    const [fake, guard] = [new DiskGuardCluster(), newGuard()];
    let free = 90 * GIB;
    for (let now = 0; free > 0 && currentDiskGuardProducerRate(fake.quotas) === undefined;) {
      free = (90 - now / 1000) * GIB;
      fake.volumes.set(0, { total: 100 * GIB, free });
      now += await guard.look(fake.cluster, now);
    }
    assert.ok(free >= 4.49 * GIB, `${free / MIB} MiB were left`);
  });

  it("starts for a full broker that is too slow to list its replicas", async () => {
    const { fake, rateAt } = setUp();
    fake.listingError = new NetworkError("Connection closed");
    await rateAt(0, 1);
    assert.notEqual(await rateAt(20, 1), undefined);
  });

  it("starts only when the meters have forgotten the writes from before the markers", async () => {
    const { rateAt } = setUp();
    assert.deepEqual([await rateAt(0, 4), await rateAt(12, 4)], [undefined, undefined]);
    assert.ok(await rateAt(13, 4));
  });

  it("starts at once after a restart, but not just after a producer has lost its own quota", async () => {
    const { fake, rateAt, restart } = setUp();
    fake.quotas = [OWN_RATE];
    await rateAt(0, NEAR);
    restart();
    assert.ok(await rateAt(1, 4));
    await rateAt(2, 50);
    fake.quotas = fake.quotas.filter((entry) => entry !== OWN_RATE);
    assert.deepEqual([await rateAt(3, 4), await rateAt(15, 4)], [undefined, undefined]);
    assert.ok(await rateAt(16, 4));
  });

  it("lowers the rate by at most a quarter in 13 s, also across restarts, down to the lowest rate", async () => {
    const { rateAt, restart } = setUp();
    await rateAt(-60, NEAR);
    const rates: number[] = [];
    for (let second = 0; second < 200; second++) {
      if (second === 30) restart();
      rates.push((await rateAt(second, 0.1)) ?? 0);
    }
    assert.ok((rates[0] ?? 0) > MIB);
    for (const [second, rate] of rates.entries()) assert.ok(rate >= 0.75 * (rates[second - 13] ?? 0), `at ${second} s`);
    assert.equal(rates.at(-1), LOWEST);
  });

  it("resumes at the rate at which the previous throttling ended, even after a restart", async () => {
    const { rateAt, restart } = setUp();
    await rateAt(-60, NEAR);
    const first = await rateAt(0, 4.9);
    assert.equal(await rateAt(5, 8), undefined);
    restart();
    assert.equal(await rateAt(6, 0.1), first);
  });

  for (const old of LEGACY_GUARD_RATES)
    it(`raises or removes the rate ${old} of an earlier release at once`, async () => {
      const left = [quotaEntry({ user: null }, { producer_byte_rate: old })];
      const [full, empty] = [setUp(), setUp()];
      [full.fake.quotas, empty.fake.quotas] = [left, left];
      assert.deepEqual(
        [currentDiskGuardProducerRate(left), await full.rateAt(0, 1), await empty.rateAt(0, 50)],
        [old, LOWEST, undefined],
      );
    });

  it("leaves only other quotas behind if the guard is disabled or only expands volumes", async () => {
    for (const isRunning of [true, false]) {
      const { fake, rateAt, restart } = setUp();
      fake.quotas = [OWN_RATE];
      await rateAt(0, 4);
      assert.ok(await rateAt(20, 4));
      restart(null);
      await (isRunning ? rateAt(21, 4) : removeGuardQuotas(fake.cluster));
      assert.deepEqual(fake.quotas, [OWN_RATE]);
    }
  });

  it("lasts for five minutes after a full broker has gone, and no longer", async () => {
    const { fake, rateAt } = setUp();
    await rateAt(-60, NEAR);
    fake.volumes.set(1, { total: GIB, free: 100 * MIB });
    assert.equal(await rateAt(0, 50), LOWEST);
    fake.volumes.delete(1);
    assert.deepEqual([await rateAt(240, 50), await rateAt(360, 50)], [LOWEST, undefined]);
  });

  it("is set even if a broker rejects the guard's login and the check then fails", async () => {
    const { fake, rateAt } = setUp();
    fake.volumes.set(1, new NetworkError("connection refused"));
    await rateAt(0, NEAR);
    fake.volumes.set(1, new AuthenticationError("revoked"));
    await assert.rejects(rateAt(20, 1), /revoked/);
    assert.ok(currentDiskGuardProducerRate(fake.quotas));
  });

  it("does not stop at a rejected login, because the guard connects again", async () => {
    const fake = new DiskGuardCluster();
    fake.volumes.set(0, { total: GIB, free: GIB });
    fake.volumes.set(1, new AuthenticationError("revoked"));
    const [guard, stop] = [newGuard(), new AbortController()];
    const limit = setTimeout(() => {
      stop.abort();
    }, 20_000);
    let connections = 0;
    await guard.run((body) => {
      connections += 1;
      if (connections === 2) stop.abort();
      return body(fake.cluster);
    }, stop.signal);
    clearTimeout(limit);
    assert.equal(connections, 2);
  }).timeout(30_000);

  it("has a minimum rate at which the largest record and the other producers' requests take 30 s", () => {
    const topics = { items: [{ name: "video", state: "present", config: { "max.message.bytes": String(20 * MIB) } }] };
    const cases = [
      [computeThrottlePacing({ kafka: { config: {} } }), 4],
      [computeThrottlePacing({ kafka: { config: {} } }, 1), 1],
      [computeThrottlePacing({ kafka: { config: { "message.max.bytes": String(8 * MIB) } } }), 11],
      [computeThrottlePacing({ kafka: { config: {} }, topics }, 10), 29],
    ] as const;
    for (const [pacing, mib] of cases) {
      const seconds = (mib * MIB) / minProducerRate(pacing);
      assert.ok(seconds > 29 && seconds <= 30, `${mib} MiB take ${seconds} s`);
    }
  });
});

describe("the disk guard and brokers that don't answer", () => {
  it("asks the next broker if the first accepts connections and hangs", async () => {
    const sockets: Socket[] = [];
    const servers = [0, 1].map(() => createServer((socket) => sockets.push(socket.resume())).listen(0, "127.0.0.1"));
    await Promise.all(servers.map((server) => once(server, "listening")));
    const brokers = servers.map((server) => `127.0.0.1:${(server.address() as AddressInfo).port}`);
    const options = { brokers, security: { protocol: "PLAINTEXT" } } as const;
    const stop = new AbortController();
    const guard = newGuard();
    const running = guard.run(
      withShortRequestTimeout((body) => body(createKafkaClusterClient(options), options), 100),
      stop.signal,
    );
    try {
      await Promise.all(servers.map((server) => once(server, "connection", { signal: AbortSignal.timeout(4_000) })));
      assert.equal(guard.isWatching(), false);
    } finally {
      stop.abort();
      await running;
      for (const socket of sockets) socket.destroy();
      for (const server of servers) server.close();
    }
  }).timeout(10_000);

  it("is Ready only for a minute after it has read a volume", async () => {
    const [fake, guard] = [new DiskGuardCluster(), newGuard()];
    let now = 0;
    const server = await startReadinessServer(0, () => guard.isWatching(now));
    const statusAt = async (second: number, isChecking: boolean) => {
      now = second * 1000;
      if (isChecking) await guard.look(fake.cluster, now);
      return (await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)).status;
    };
    try {
      fake.volumes.set(0, { total: GIB, free: GIB });
      const statuses = [
        await statusAt(0, false),
        await statusAt(1, true),
        await statusAt(60, false),
        await statusAt(62, false),
      ];
      fake.volumes.set(0, new NetworkError("no answer"));
      assert.deepEqual([...statuses, await statusAt(70, true)], [503, 200, 200, 503, 503]);
    } finally {
      server.close();
    }
  });
});
