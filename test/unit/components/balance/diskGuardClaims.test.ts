import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import type { V1PersistentVolumeClaim } from "@kubernetes/client-node";
import { needsVolumeExpansion, nextProducerRate } from "../../../../components/balance/job/guard/decision.ts";
import { DiskGuard } from "../../../../components/balance/job/guard/guard.ts";
import type { ApiJson } from "../../../../components/shared/runtime/apiObjects.ts";
import { DiskGuardCluster } from "../../../support/fakes/diskGuardCluster.ts";

const [MIB, GIB] = [2 ** 20, 2 ** 30];
const TODAY = Date.parse("2026-01-09T00:10:00Z");

/** A broker and the day on which its claim was created. Sizes are in GiB. */
interface Broker {
  readonly size: number;
  readonly used: number;
  readonly day?: number;
  readonly phase?: string;
}

interface Stack {
  readonly data: number;
  readonly max?: number;
  readonly free?: number;
  readonly replicas?: number;
  readonly refusal?: string;
}

/** Runs two checks of the guard, and returns the expansions that it requested and its log. */
async function check({ data, max, free = 5, refusal, replicas }: Stack, brokers: readonly Broker[]) {
  const fake = new DiskGuardCluster();
  const claims = new Map<string, ApiJson<V1PersistentVolumeClaim>>();
  for (const [id, { size, used, day = 1, phase = "Bound" }] of brokers.entries()) {
    fake.volumes.set(id, { total: size * GIB, free: (size - used) * GIB });
    claims.set(`data-${id}`, {
      metadata: { creationTimestamp: `2026-01-0${day}T00:00:00Z` },
      spec: { resources: { requests: { storage: `${size}Gi` } } },
      status: { phase, capacity: { storage: `${size}Gi` } },
    });
  }
  const [grown, log, names] = [[] as string[], [] as string[], [...claims.keys()]];
  const grow = (name: string, storage: string) => {
    if (refusal) return Promise.reject(new Error(refusal));
    grown.push(`${name} ${storage}`);
    claims.set(name, { ...claims.get(name), spec: { resources: { requests: { storage } } } });
    return Promise.resolve();
  };
  const order = {
    free,
    throttle: null,
    expand: max === undefined ? null : { claims: names, maxBytes: max * GIB },
    declared: { claims: names.slice(0, replicas), bytes: data * GIB },
  };
  const guard = new DiskGuard(order, { read: (name) => Promise.resolve(claims.get(name)), grow }, (line) =>
    log.push(line),
  );
  for (const now of [TODAY, TODAY + 60_000]) {
    await guard.look(fake.cluster, now);
    await setImmediate();
  }
  return { grown, log };
}
const grown = async (stack: Stack, brokers: readonly Broker[]) => (await check(stack, brokers)).grown;

describe("the size of a new data claim", () => {
  const NEW = { size: 100, used: 0, day: 9 };
  const GROWN = { size: 338, used: 200 };

  it("is raised to kafka.storage.data, also without kafka.storage.max", async () => {
    assert.deepEqual(await grown({ data: 500 }, [{ size: 500, used: 10 }, NEW]), ["data-1 500Gi"]);
  });

  it("is raised to the size of the smallest older claim, even if a deployment adds two brokers at once", async () => {
    const brokers = [GROWN, { size: 507, used: 300 }, NEW, NEW];
    assert.deepEqual(await grown({ data: 100, max: 1024, replicas: 2 }, brokers), ["data-2 338Gi", "data-3 338Gi"]);
  });

  it("no longer follows the older claims after its first day", async () => {
    assert.deepEqual(await grown({ data: 100, max: 1024 }, [GROWN, { ...NEW, day: 7 }]), []);
  });

  it("is raised to kafka.storage.data while no broker answers", async () => {
    const sizes: string[] = [];
    const claim = { spec: { resources: { requests: { storage: "1Gi" } } }, status: { phase: "Bound" } };
    const claims = {
      read: () => Promise.resolve(claim),
      grow: (_: string, size: string) => Promise.resolve(void sizes.push(size)),
    };
    const order = { free: 5, expand: null, throttle: null, declared: { claims: ["data-0"], bytes: 3 * GIB } };
    const down = { call: () => Promise.reject(new Error("connection refused")), close: () => Promise.resolve() };
    await assert.rejects(new DiskGuard(order, claims, () => undefined).look(down), /refused/);
    await setImmediate();
    assert.deepEqual(sizes, ["3Gi"]);
  });

  it("stays within kafka.storage.max", async () => {
    assert.deepEqual(await grown({ data: 100, max: 300 }, [GROWN, NEW]), ["data-1 300Gi"]);
  });

  it("stays small while brokers move to smaller volumes", async () => {
    assert.deepEqual(await grown({ data: 100, max: 1024 }, [{ size: 338, used: 69 }, NEW]), []);
  });

  it("is not applied to a claim of the same age, or to one that is not bound", async () => {
    assert.deepEqual(await grown({ data: 100, max: 1024 }, [GROWN, { size: 100, used: 10 }]), []);
    assert.deepEqual(await grown({ data: 500 }, [{ ...NEW, phase: "Pending" }]), []);
  });

  it("is reported once if the StorageClass refuses it", async () => {
    const { log } = await check({ data: 500, refusal: "no expansion" }, [NEW]);
    assert.deepEqual(log, ["data-0 was not expanded: no expansion"]);
  });
});

describe("a volume that is filling up", () => {
  it("is expanded before producers are throttled with diskGuard.free: 30", async () => {
    const { grown: sizes, log } = await check({ data: 100, max: 1024, free: 30 }, [{ size: 100, used: 50 }]);
    assert.deepEqual([sizes, log.filter((line) => line.includes("throttled"))], [["data-0 150Gi"], []]);
  });

  it("is due for expansion before throttling starts, for every setting and size", () => {
    for (const total of [100 * MIB, 400 * MIB, GIB, 100 * GIB])
      for (let percent = 1; percent <= 50; percent++) {
        const at = (free: number) => ({
          id: 0,
          total,
          free: (free * total) / 100,
          replicas: total - (free * total) / 100,
        });
        const expandsAt =
          Array.from({ length: 100 }, (_, free) => free).findLast((free) => needsVolumeExpansion(at(free), percent)) ??
          0;
        assert.equal(nextProducerRate([at(expandsAt - 5)], percent, undefined), undefined, `${percent} % of ${total}`);
      }
  });

  it("makes the guard suggest a larger size, and a higher kafka.storage.max if that limit is reached", async () => {
    const { log } = await check({ data: 100, max: 338 }, [{ size: 338, used: 330 }]);
    assert.match(log.join("\n"), /Raise kafka\.storage\.data and kafka\.storage\.max to 507Gi/);
    assert.match(
      (await check({ data: 100 }, [{ size: 100, used: 99 }])).log.join("\n"),
      /Raise kafka\.storage\.data to 150Gi/,
    );
  });
});
