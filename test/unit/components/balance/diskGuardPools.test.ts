/** The disk guard in a stack with pools, from the settings to the claims that it expands. */
import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import { DiskGuard } from "../../../../components/balance/job/guard/guard.ts";
import { diskGuardCommand } from "../../../../components/balance/job/index.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { VolumeClaim } from "../../../../components/shared/runtime/claims.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { readCommandInput } from "../../../support/agent/commandInputs.ts";
import { DiskGuardCluster } from "../../../support/fakes/diskGuardCluster.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";
import { UNEVEN_POOLS } from "../../../support/settings/unevenPools.ts";

const GIB = 2 ** 30;
const NOW = Date.parse("2026-01-09T00:10:00Z");

/** A broker's claim. Sizes are in GiB. */
interface Claim {
  readonly id: number;
  readonly size: number;
  readonly used?: number;
  readonly isNew?: boolean;
}

const DECLARED: Readonly<Record<string, Claim>> = {
  "data-kafka-0": { id: 0, size: 100 },
  "data-kafka-1": { id: 1, size: 100 },
  "data-kafka-a-0": { id: 10, size: 400 },
  "data-kafka-a-1": { id: 11, size: 400 },
  "data-kafka-b-0": { id: 30, size: 50 },
};

function balanceObjects(change: SettingsInput) {
  const specs = componentSpecsForSettings(uncheckedSettings(deepMergeSettings(UNEVEN_POOLS, change)));
  const objects = specs.find(({ id }) => id === "balance")?.objects ?? [];
  const role = objects.find(({ kind }) => kind === "Role") as unknown as {
    body: { rules: { resources: string[]; resourceNames?: string[] }[] };
  };
  const allowed = role.body.rules.find(({ resources }) => resources.includes("persistentvolumeclaims"));
  return { guard: objects.find(({ id }) => id === "guard"), allowedClaims: allowed?.resourceNames ?? [] };
}

/** Runs one check of the stack's guard, which may use only the claims that its Role allows. */
async function check(changed: Readonly<Record<string, Claim>>, change: SettingsInput = {}) {
  const { guard, allowedClaims } = balanceObjects(change);
  const fake = new DiskGuardCluster();
  const claims = new Map<string, VolumeClaim>();
  for (const [name, { id, size, used = 1, isNew }] of Object.entries({ ...DECLARED, ...changed })) {
    fake.volumes.set(id, { total: size * GIB, free: (size - used) * GIB });
    claims.set(name, {
      metadata: { creationTimestamp: `2026-01-0${isNew ? 9 : 1}T00:00:00Z` },
      spec: { resources: { requests: { storage: `${size}Gi` } } },
      status: { phase: "Bound", capacity: { storage: `${size}Gi` } },
    });
  }
  const [grown, log] = [[] as string[], [] as string[]];
  const client = {
    read: (name: string) =>
      allowedClaims.includes(name) ? Promise.resolve(claims.get(name)) : Promise.reject(new Error("forbidden")),
    grow: (name: string, size: string) => Promise.resolve(void grown.push(`${name} ${size}`)),
  };
  const diskGuard = new DiskGuard(readCommandInput(diskGuardCommand, { inputs: guard }), client, (line) =>
    log.push(line),
  );
  await diskGuard.look(fake.cluster, NOW);
  await setImmediate();
  const grownOnce = [...grown];
  // Throttling starts only after the quota meters have emptied.
  await diskGuard.look(fake.cluster, NOW + 20_000);
  assert.doesNotMatch(log.join("\n"), /forbidden/);
  return { grown: grownOnce, log: log.join("\n") };
}

describe("the disk guard with pools", () => {
  it("leaves claims alone that have the size of their pool", async () => {
    assert.deepEqual(await check({}), { grown: [], log: "" });
  });

  it("expands only the claim of the broker that is filling up", async () => {
    const { grown } = await check({ "data-kafka-a-1": { id: 11, size: 400, used: 350 } });
    assert.deepEqual(grown, ["data-kafka-a-1 600Gi"]);
  });

  it("keeps to each pool's maximum", async () => {
    const full = {
      "data-kafka-a-0": { id: 10, size: 400, used: 350 },
      "data-kafka-b-0": { id: 30, size: 50, used: 45 },
    };
    const { grown } = await check(full, { kafka: { pools: { a: { storage: { max: "450Gi" } } } } });
    assert.deepEqual(grown, ["data-kafka-a-0 450Gi"]);
  });

  it("raises a claim to the size of its pool", async () => {
    const { grown, log } = await check({ "data-kafka-a-1": { id: 11, size: 100 } });
    assert.deepEqual(grown, ["data-kafka-a-1 400Gi"]);
    assert.match(log, /data-kafka-a-1 is smaller than kafka\.pools\.a\.storage\.data/);
  });

  it("raises the claim of a broker that is being added to the older claims of its own pool", async () => {
    const { grown } = await check({
      "data-kafka-a-0": { id: 10, size: 600, used: 390 },
      "data-kafka-a-1": { id: 11, size: 600, used: 390 },
      "data-kafka-a-2": { id: 12, size: 400, isNew: true },
    });
    assert.deepEqual(grown, ["data-kafka-a-2 600Gi"]);
  });

  it("does not mistake the first broker of an adjacent pool for a new broker of the default pool", async () => {
    const adjacent = { kafka: { pools: { b: { firstId: 2, storage: { max: "1Ti" } } } } } as SettingsInput;
    const { grown } = await check({ "data-kafka-b-0": { id: 2, size: 50, used: 45 } }, adjacent);
    assert.deepEqual(grown, ["data-kafka-b-0 75Gi"]);
    assert.ok(!balanceObjects(adjacent).allowedClaims.includes("data-kafka-2"));
  });

  it("runs if only one pool may be expanded", async () => {
    const change = { kafka: { diskGuard: null, storage: { max: null }, pools: { b: { storage: { max: "60Gi" } } } } };
    const { grown } = await check({ "data-kafka-b-0": { id: 30, size: 50, used: 45 } }, change);
    assert.deepEqual(grown, ["data-kafka-b-0 60Gi"]);
  });

  it("advises to raise the settings of the pools that are full", async () => {
    const { log } = await check({
      "data-kafka-a-0": { id: 10, size: 1024, used: 1020 },
      "data-kafka-b-0": { id: 30, size: 50, used: 49 },
    });
    assert.match(
      log,
      /Raise kafka\.pools\.a\.storage\.data and kafka\.pools\.a\.storage\.max to 1536Gi, and kafka\.pools\.b\.storage\.data to 75Gi/,
    );
  });

  it("throttles producers for a broker of a pool that it does not know yet", async () => {
    const { grown, log } = await check({ "data-kafka-c-0": { id: 50, size: 100, used: 99 } });
    assert.deepEqual(grown, []);
    assert.match(log, /producers are throttled .* Raise storage\.data of broker 50 to 150Gi/);
  });
});
