/** Tests the check that a migration phase may begin, based on the state that each broker reports. */
import assert from "node:assert/strict";
import { findMigrationPhaseBlocker } from "../../../../../components/rollout/job/preflight/coordination.ts";
import type { MigrationPhase } from "../../../../../kafka/coordination.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";

const CASES: readonly (readonly [phase: MigrationPhase, places: string, refused: RegExp | null])[] = [
  ["zookeeper", "zookeeper zookeeper zookeeper", null],
  ["zookeeper", "migrating migrating migrating", /continue with coordination\.phase=dual-write/],
  ["controllers", "zookeeper migrating migrating", null],
  ["controllers", "migrating migrating migrating", /0 \(migrating\), 1 \(migrating\).*no controller/],
  ["controllers", "kraft zookeeper zookeeper", /0 \(kraft\)/],
  ["dual-write", "kraft migrating zookeeper", null],
  ["brokers-kraft", "migrating migrating kraft", null],
  ["brokers-kraft", "migrating zookeeper migrating", /finish it with coordination\.phase=rollback/],
  ["kraft", "kraft kraft kraft", null],
  ["kraft", "kraft migrating kraft", /finish coordination\.phase=brokers-kraft first/],
  ["rollback", "migrating zookeeper migrating", null],
  ["rollback", "migrating kraft migrating", /1 \(kraft\).*coordination\.phase=dual-write first/],
];

describe("the preflight's check of a KRaft migration phase against the running brokers", () => {
  for (const [phase, places, refused] of CASES) {
    it(`R-CRD-31 ${refused ? "refuses" : "allows"} the phase ${phase} if the brokers' states are ${places.replaceAll(" ", ", ")}`, async () => {
      const fake = fakeBrokers(3, {});
      places.split(" ").forEach((place, id) => {
        if (place !== "kraft") fake.onZooKeeper.set(id, { migrating: place === "migrating" });
      });
      const why = await findMigrationPhaseBlocker(fake.cluster, phase);
      if (refused) assert.match(why ?? "", refused);
      else assert.equal(why, undefined);
    });
  }

  it("sends no request if the stack does not use ZooKeeper", async () => {
    const fake = fakeBrokers(3, {});
    assert.equal(await findMigrationPhaseBlocker(fake.cluster, null), undefined);
    assert.deepEqual(fake.calls, []);
  });
});
