/** A move of clients must stay within the plan that the user confirmed, whatever happened in the meantime. */
import assert from "node:assert/strict";
import { Command } from "commander";
import { toMirrorSourceOffsets } from "../../../../components/mirrorMaker/job/connectorControl.ts";
import { runFailback } from "../../../../components/mirrorMaker/job/failback.ts";
import { runFailover } from "../../../../components/mirrorMaker/job/failover.ts";
import type { MoveDetails } from "../../../../components/mirrorMaker/job/moveReport.ts";
import { endOffsetsGroupName } from "../../../../components/mirrorMaker/job/sourceEndOffsets.ts";
import { runSwitchover } from "../../../../components/mirrorMaker/job/switch.ts";
import { undoSwitchover } from "../../../../components/mirrorMaker/job/undo.ts";
import {
  type ConfirmedEffectsOption,
  confirmedEffectsArgs,
  confirmedEffectsFlag,
  describeUnconfirmedEffects,
} from "../../../../components/shared/runtime/confirmedEffects.ts";
import { mirroredClusters } from "../../../support/fakes/mirroredClusters.ts";

const NOW = { yes: true, within: 3_000 };

const throughFlags = (effects: readonly string[]): ConfirmedEffectsOption =>
  new Command().addOption(confirmedEffectsFlag()).parse(confirmedEffectsArgs(effects), { from: "user" }).opts();

async function setUp() {
  const clusters = await mirroredClusters();
  const { old, here, workers, scene, documents } = clusters;
  old.write("orders", "a", "b");
  workers.copy();
  const state = () => structuredClone([old.entries, here.entries, here.groups, workers.found]);
  const confirm = async (move: typeof runSwitchover) => {
    await move(scene, { ...NOW, yes: false });
    const options = { ...NOW, ...throughFlags((documents.at(-1) as MoveDetails).effects ?? []) };
    return {
      run: () => move(scene, options),
      assertRefused: async (...effects: readonly string[]) => {
        workers.copy();
        const before = state();
        assert.deepEqual([await move(scene, options), state()], [3, before]);
        assert.deepEqual(
          (documents.at(-1) as MoveDetails).problems?.slice(0, -1),
          effects.map((effect) => `the plan would now also ${effect}`),
        );
      },
    };
  };
  return { ...clusters, confirm };
}

describe("a confirmed plan to move clients", () => {
  it("allows new records and consumer groups in a switchover, but no new topic", async () => {
    const { old, confirm } = await setUp();
    const switchover = await confirm(runSwitchover);
    old.write("orders", "c");
    old.commit("console-consumer-1", "orders", 1);
    old.write("payments", "a");
    await switchover.assertRefused("reject writes to payments at old");
    old.topics.delete("payments");
    assert.equal(await switchover.run(), 0);
  });

  it("stops an undo and a failback that would include or abandon more", async () => {
    const { old, here, scene, confirm } = await setUp();
    old.write("payments", "a");
    await runSwitchover(scene, { ...NOW, topics: "orders" });
    const undo = await confirm(undoSwitchover);
    await runSwitchover(scene, NOW);
    await undo.assertRefused("return the clients of payments to old");

    const connector = { name: "eu-to-old.Source", state: "running", config: {} } as const;
    const failback = await confirm((context, options) => runFailback(context, { ...options, connector }));
    here.write("orders", "c");
    here.write("refunds", "a");
    old.write("payments", "stray");
    await failback.assertRefused("leave refunds behind at eu", "leave records of payments/0 unreplicated at old");
  });

  it("does not mistake the first records that a running failback has copied for unreplicated records", async () => {
    const { old, here, workers, scene, said, confirm } = await setUp();
    old.write("refunds");
    here.write("refunds");
    await runSwitchover(scene, NOW);
    const config = {
      "connector.class": "MirrorSourceConnector",
      "source.cluster.alias": "eu",
      "target.cluster.alias": "old",
    };
    const connector = { name: "eu-to-old.Source", state: "running", config } as const;
    await workers.api.create(connector.name, config, "stopped");
    await workers.api.setOffsets(connector.name, toMirrorSourceOffsets("eu", "orders", 0, 2));
    await workers.api.change(connector.name, "resume");
    const failback = await confirm((context, options) => runFailback(context, { ...options, connector }));

    // MirrorMaker commits its offsets only periodically, so the connector has none yet for this partition.
    const offsets = workers.api.offsets.bind(workers.api);
    workers.api.offsets = async (name) => {
      if (name !== connector.name) return offsets(name);
      workers.api.offsets = offsets;
      return (await offsets(name)).filter(({ partition }) => partition["topic"] !== "refunds");
    };
    here.write("refunds", "a");
    assert.equal(await failback.run(), 0, said.join("\n"));
    assert.deepEqual(old.valuesOf("refunds"), ["a"]);
  });

  it("stops a failover if the source has accepted records in the meantime, but ignores local topics", async function () {
    this.timeout(30_000);
    const { old, here, confirm } = await setUp();
    old.before = () => {
      throw new Error("connection refused");
    };
    const failover = await confirm(runFailover);
    here.write("local", "a");
    old.write("payments", "a");
    here.commit(endOffsetsGroupName("old"), "orders", 9);
    await failover.assertRefused(
      "give up the unreplicated records of orders, which has reached 9 offsets at old",
      "give up the unreplicated records of payments",
    );
  });

  it("fits a large plan into arguments, and does not mistake an empty plan for --yes", () => {
    const effects = Array.from({ length: 25_000 }, (_, index) => `reject writes to ${index}`);
    assert.ok(confirmedEffectsArgs(effects).every(({ length }) => length < 128 * 1024));
    assert.deepEqual(describeUnconfirmedEffects(effects, throughFlags(effects).confirmed), []);
    assert.equal(describeUnconfirmedEffects(effects, throughFlags([]).confirmed).at(-2), "and 24980 more");
  });
});
