/** A move must lose no record and rewind no group, whatever happens to the DENY ACLs of the source. */

import assert from "node:assert/strict";
import { MOVED_GROUPS_CONNECTOR_KEY } from "../../../../components/connect/config/connector.ts";
import { runFailback } from "../../../../components/mirrorMaker/job/failback.ts";
import { runFailover } from "../../../../components/mirrorMaker/job/failover.ts";
import {
  readStoredMoves,
  renewMoves,
  saveMoves,
  toPartitionMove,
} from "../../../../components/mirrorMaker/job/moves/record.ts";
import { reportMirrorStatus } from "../../../../components/mirrorMaker/job/reports.ts";
import { runSwitchover } from "../../../../components/mirrorMaker/job/switch.ts";
import { undoSwitchover } from "../../../../components/mirrorMaker/job/undo.ts";
import { AGENT_EXIT_CODES } from "../../../../components/shared/runtime/exit.ts";
import { mirroredClusters } from "../../../support/fakes/mirroredClusters.ts";

const { ok: OK, drift: DRIFT, refused: REFUSED } = AGENT_EXIT_CODES;
const YES = { yes: true, within: 3_000 };
const [SOURCE, CHECKPOINT, RECORD] = ["old-to-eu.Source", "old-to-eu.Checkpoint", "kafka-platform-dr.old.ended"];
const BACK = {
  name: "eu-to-old.Source",
  state: "running",
  config: { "source.cluster.alias": "eu", "target.cluster.alias": "old", "connector.class": "MirrorSourceConnector" },
} as const;

/** The source has two topics, and a group that has read the first of the two records of `orders`. */
async function setUp() {
  const clusters = await mirroredClusters();
  const { old, here, scene, said } = clusters;
  old.write("orders", "a", "b");
  old.write("stock", "x");
  old.commit("shop", "orders", 1);
  /** Runs a command, checks its exit code, and returns its output. */
  const run = async (expected: number, command: () => Promise<number>): Promise<string> => {
    said.length = 0;
    assert.equal(await command(), expected, said.join("\n"));
    return said.join("\n");
  };
  return {
    ...clusters,
    switchover: (expected: number, options: Partial<Parameters<typeof runSwitchover>[1]> = {}) =>
      run(expected, () => runSwitchover(scene, { ...YES, ...options })),
    status: (expected: number, note = false) => run(expected, () => reportMirrorStatus(scene, { here: "eu", note })),
    failback: (expected: number) => run(expected, () => runFailback(scene, { ...YES, connector: BACK })),
    undo: (expected: number) => run(expected, () => undoSwitchover(scene, YES)),
    /** Fails over while the source is down, and then lets the source return. */
    failover: async () => {
      clusters.workers.copy();
      old.before = () => {
        throw new Error("connect ECONNREFUSED");
      };
      await run(OK, () => runFailover(scene, YES));
      old.before = () => undefined;
    },
    offsetHere: () => here.groups.get("shop")?.get("orders"),
  };
}

describe("the record of a move", () => {
  it("R-DR-02 keeps a group from being moved again after the DENY ACLs were deleted", async () => {
    const { old, here, switchover, offsetHere } = await setUp();
    await switchover(OK, { topics: "orders" });
    old.entries = [];
    here.commit("shop", "orders", 2);
    here.busy.add("shop");
    assert.match(await switchover(OK), /rejects writes to 1 topic: stock.*does not hold.*has stopped/s);
    assert.equal(offsetHere(), 2);
    assert.deepEqual([old.isOpen("orders"), old.isOpen("shop")], [false, false]);
  });

  it("does not advance a moved group either, and lists it again in a connector that was recreated", async () => {
    const { old, here, workers, scene, switchover, offsetHere } = await setUp();
    await switchover(OK, { topics: "orders" });
    here.commit("shop", "orders", 0);
    const declared = scene.flow.connectors.find(({ name }) => name === CHECKPOINT);
    await workers.api.create(CHECKPOINT, { ...declared?.config }, "running");
    old.commit("shop", "orders", 2);
    await switchover(OK);
    assert.equal(offsetHere(), 0);
    assert.equal(workers.found.get(CHECKPOINT)?.config[MOVED_GROUPS_CONNECTOR_KEY], "shop");
  });

  it("lets a second run move the groups of an interrupted run, without skipping records", async () => {
    const { old, here, workers, switchover, status, offsetHere } = await setUp();
    old.commit("shop", "orders", 2);
    workers.before = () => {
      throw new Error("cut off");
    };
    await assert.rejects(switchover(OK, { topics: "orders" }), /cut off/);
    workers.before = () => undefined;
    assert.match(await status(DRIFT), /^x the consumer groups of orders have not moved/m);
    here.write("orders", "direct");
    old.write("orders", "late");
    await switchover(OK, { topics: "orders" });
    assert.deepEqual([here.valuesOf("orders"), offsetHere()], [["a", "b", "direct", "late"], 2]);
    await status(OK);
  });

  it("fails a second run until a group that was started too early has its offsets", async () => {
    const { here, workers, switchover, offsetHere } = await setUp();
    workers.before = () => {
      throw new Error("cut off");
    };
    await assert.rejects(switchover(OK), /cut off/);
    workers.before = () => undefined;
    here.commit("shop", "orders", 0);
    here.busy.add("shop");
    await assert.rejects(switchover(OK), /Stop their consumers at eu, and run the same command again/);
    here.busy.clear();
    await switchover(OK);
    assert.equal(offsetHere(), 1);
  });

  it("outlasts the expiry of its offsets, because the scheduled status renews a copy", async () => {
    const { old, here, switchover, status } = await setUp();
    await switchover(OK, { topics: "orders" });
    await status(OK, true);
    here.groups.delete(RECORD);
    old.entries = [];
    assert.match(await status(DRIFT), /^x old does not block the clients of topic orders/m);
  });

  it("is not restored by a renewal that has read it before an undo", async () => {
    const { here, scene, switchover, status, undo } = await setUp();
    await switchover(OK, { topics: "orders" });
    const call = scene.to.call.bind(scene.to) as (...args: unknown[]) => Promise<unknown>;
    const slowCall = async (...args: unknown[]) => {
      if (args[1] === "OffsetCommit") await undo(OK);
      return call(...args);
    };
    await renewMoves({ ...here.cluster, call: slowCall as typeof scene.to.call }, "old", scene.retry());
    assert.doesNotMatch(await status(OK), /no longer written to/);
  });

  it("shows that the last topic has moved even if the source has no authorizer", async () => {
    const { old, here, switchover, status } = await setUp();
    await switchover(OK, { topics: "orders" });
    // Each step without an authorizer waits for ten seconds, so only the second step runs without one.
    [old.hasAuthorizer, old.entries] = [false, []];
    here.write("orders", "c");
    assert.match(await switchover(OK, { topics: "stock" }), /replication from old has stopped/);
    old.write("orders", "late");
    await status(DRIFT);
    await switchover(OK);
    assert.deepEqual(here.valuesOf("orders"), ["a", "b", "c", "late"]);
    assert.match(await status(OK), /^! old has no authorizer.*^complete: /ms);
  });

  for (const left of ["points and ACLs", "points", "ACLs", "only the list of groups"])
    it(`continues a move of an earlier release that has left ${left}`, async () => {
      const { old, here, switchover, status, failback, offsetHere } = await setUp();
      await switchover(OK, { topics: "orders" });
      here.notes.set(`${RECORD} orders`, "2");
      if (!left.includes("points")) here.groups.delete(RECORD);
      if (!left.includes("ACLs")) old.entries = [];
      here.write("orders", "c");
      here.commit("shop", "orders", 2);
      assert.match(await status(left.includes("ACLs") ? OK : DRIFT), /^no longer written to at old: orders$/m);
      assert.match(await switchover(OK), /rejects writes to 1 topic: stock/);
      assert.equal(offsetHere(), 2);
      await failback(OK);
      assert.deepEqual(old.valuesOf("orders"), ["a", "b", "c"]);
    });

  it("is saved by a switchover that finds nothing else to do after an earlier release", async () => {
    const { here, switchover } = await setUp();
    await switchover(OK);
    here.notes.set(`${RECORD} orders`, "2").set(`${RECORD} stock`, "1");
    assert.match(await switchover(OK), /^plan: save the record/m);
    assert.match(await switchover(OK), /already done/);
  });

  it("is saved in several commits if it is too large for one", async () => {
    const { here, scene } = await setUp();
    const topics = Array.from({ length: 2_001 }, (_, index) => `topic-${index}`);
    for (const topic of topics) here.write(topic);
    let commits = 0;
    here.before = (name) => {
      if (name === "OffsetCommit") commits += 1;
    };
    const moves = new Map(topics.map((topic) => [`${topic}/0`, toPartitionMove({ copied: 1, next: 1 })]));
    await saveMoves(scene.to, "old", moves, scene.retry());
    assert.deepEqual([commits, (await readStoredMoves(scene.to, "old", scene.retry())).moves], [2, moves]);
  });

  it("continues a failback in which an earlier release has returned the clients", async () => {
    const { old, here, workers, switchover, status, failback } = await setUp();
    await switchover(OK);
    here.write("orders", "c");
    here.commit("shop", "orders", 2);
    workers.before = (change) => {
      if (change === `stop ${BACK.name}`) throw new Error("cut off");
    };
    await assert.rejects(failback(OK), /cut off/);
    workers.before = () => undefined;
    here.notes.set(`${RECORD} orders`, "2").set(`${RECORD} stock`, "1");
    old.write("orders", "d", "e");
    old.commit("shop", "orders", 4);
    assert.match(await status(DRIFT, true), /^x a failback to old has begun/m);
    await failback(OK);
    assert.equal(old.groups.get("shop")?.get("orders"), 4);
    await status(OK);
    for (const kafka of [old, here]) assert.deepEqual(kafka.valuesOf("orders"), ["a", "b", "c", "d", "e"]);
  });

  it("does not take the DENY ACLs of an interrupted run for a move", async () => {
    const { old, here, switchover, status } = await setUp();
    const copying = here.before;
    const cutOff = (name: string): void => {
      if (name === "DescribeAcls" || name === "DeleteAcls") throw new Error("cut off");
    };
    here.before = (name) => {
      copying(name);
      if (name === "DescribeAcls") old.before = cutOff;
      cutOff(name);
    };
    await assert.rejects(switchover(OK, { topics: "orders" }), /Producers are still denied/);
    [old.before, here.before] = [() => undefined, copying];
    assert.doesNotMatch(await status(OK), /no longer written to/);
  });
});

describe("the block of the source", () => {
  it("is restored in the middle of a switchover, which then says that it does not hold", async () => {
    const { old, here, switchover, documents } = await setUp();
    old.before = (name) => {
      if (name !== "ListOffsets" || old.isOpen("orders")) return;
      old.before = () => undefined;
      old.entries = [];
      old.write("orders", "c");
    };
    assert.match(await switchover(OK), /^! the block at old does not hold/m);
    assert.partialDeepStrictEqual(documents.at(-1), { outcome: "switched", blockHolds: false });
    assert.deepEqual([here.valuesOf("orders"), old.isOpen("orders")], [["a", "b", "c"], false]);
  });

  it("fails the status if it is missing, until the user has confirmed that something keeps deleting it", async () => {
    const { old, switchover, status } = await setUp();
    assert.doesNotMatch(await switchover(OK), /does not hold/);
    for (const confirmed of [undefined, [], undefined]) {
      old.entries = [];
      assert.match(await status(DRIFT), /^x old does not block the clients of topic orders, topic stock, group shop/m);
      await status(DRIFT, true);
      await switchover(OK, { confirmed });
      await status(OK);
    }
    old.entries = [];
    assert.match(await status(OK), /^! old does not block .* keeps deleting/m);
    old.write("orders", "late");
    await status(DRIFT, true);
  });

  it("is not given up by a switchover that moves further topics", async () => {
    const { old, switchover, status } = await setUp();
    for (const topics of ["orders", "orders", "stock"]) {
      await switchover(OK, { topics });
      old.entries = [];
    }
    await status(DRIFT);
  });
});

describe("late records", () => {
  it("R-DR-02 fail the status until a switchover has brought them over, once", async () => {
    const { old, here, workers, switchover, status, documents, offsetHere } = await setUp();
    await switchover(OK);
    const stopped = structuredClone(workers.found.get(SOURCE)?.config);
    here.write("orders", "c");
    old.write("orders", "late1", "late2");
    assert.match(await status(DRIFT), /^x orders {2}2 late records.*run `npx kafka-platform dr switchover <stack>`$/ms);
    assert.partialDeepStrictEqual(documents.at(-1), { complete: false, late: [{ topic: "orders", records: 2 }] });
    await status(DRIFT, true);
    assert.match(await switchover(OK, { yes: false }), /^plan: bring 2 late records over/m);
    assert.match(await switchover(REFUSED, { confirmed: [] }), /would now also append the late records of orders/);
    // The record decides where the copy continues, even if the connector has lost its offsets.
    await workers.api.forgetOffsets(SOURCE);
    assert.match(await switchover(OK), /^brought 2 late records over/m);
    assert.match(await switchover(OK), /already done/);
    assert.deepEqual([here.valuesOf("orders"), here.valuesOf("stock")], [["a", "b", "c", "late1", "late2"], ["x"]]);
    assert.equal(offsetHere(), 1);
    assert.deepEqual(new Set([...workers.found.values()].map(({ state }) => state)), new Set(["STOPPED"]));
    assert.deepEqual(workers.found.get(SOURCE)?.config, stopped);
    assert.match(await status(OK), /^complete: eu has all records of 2 topics at old$/m);
  });

  it("may be hidden by an open transaction, which fails the status unless the log advances", async () => {
    const { old, switchover, status } = await setUp();
    await switchover(OK);
    old.uncommitted = 1;
    assert.match(await status(DRIFT), /^x old has an open transaction in orders\/0, stock\/0,/m);
    old.before = (name) => {
      if (name === "ListGroups") old.write("orders", "late");
    };
    assert.match(await status(DRIFT), /^x old has an open transaction in stock\/0,/m);
  });

  it("are reported with a command that moves no further topic", async () => {
    const { old, here, switchover, status } = await setUp();
    await switchover(OK, { topics: "orders" });
    old.write("orders", "late");
    assert.match(await status(DRIFT), /dr switchover <stack> --topics 'orders'`$/m);
    await switchover(OK, { topics: "orders" });
    await status(OK);
    assert.deepEqual([here.valuesOf("orders"), old.isOpen("stock")], [["a", "b", "late"], true]);
  });

  it("keep a switchover from succeeding if they are not copied in time", async () => {
    const { old, workers, switchover } = await setUp();
    await switchover(OK);
    old.write("orders", "late1", "late2");
    workers.room = 1;
    assert.match(await switchover(DRIFT, { within: 100 }), /^brought 1 late record over.*^x orders {2}1 late record/ms);
    assert.equal(workers.found.get(SOURCE)?.state, "STOPPED");
  });

  it("include all records of a topic that was created, or created again, after the last switchover", async () => {
    const { old, here, switchover, status } = await setUp();
    await switchover(OK);
    old.write("refunds", "r");
    old.topics.delete("orders");
    old.write("orders", "new");
    assert.match(await status(DRIFT), /^x orders {2}1 late record.*^x refunds {2}1 late record/ms);
    assert.match(await switchover(OK), /^brought 2 late records over/m);
    assert.deepEqual([here.valuesOf("orders"), here.valuesOf("refunds")], [["a", "b", "new"], ["r"]]);
    await status(OK);
  });

  for (const topics of [".*", "orders"])
    it(`include all records of a recreated topic that has outgrown the previous one${topics === "orders" ? ", while other topics are still replicated" : ""}`, async () => {
      const { old, here, switchover, status } = await setUp();
      await switchover(OK, { topics });
      old.recreate("orders");
      old.write("orders", "n1", "n2");
      assert.match(await status(DRIFT), /^x orders {2}2 late records/m);
      await switchover(OK, { topics });
      old.write("orders", "n3");
      await switchover(OK, { topics });
      assert.deepEqual(here.valuesOf("orders"), ["a", "b", "n1", "n2", "n3"]);
      await status(OK);
    });

  it("of a recreated topic are brought over by a second run if the first one left the connector stopped", async () => {
    const { old, here, workers, switchover } = await setUp();
    await switchover(OK, { topics: "orders" });
    old.recreate("orders");
    old.write("orders", "n1", "n2");
    workers.before = (change) => {
      if (change === `resume ${SOURCE}`) throw new Error("cut off");
    };
    await assert.rejects(switchover(OK, { topics: "orders" }), /cut off/);
    workers.before = () => undefined;
    await switchover(OK, { topics: "orders" });
    assert.deepEqual(here.valuesOf("orders"), ["a", "b", "n1", "n2"]);
  });

  it("do not include the records of a topic that was restored from a backup", async () => {
    const { old, here, switchover, status } = await setUp();
    await switchover(OK);
    const { records = [] } = old.topics.get("orders") ?? {};
    old.recreate("orders");
    for (const record of records) old.add("orders", record);
    old.write("orders", "late");
    assert.match(await status(DRIFT), /^x orders {2}1 late record/m);
    await switchover(OK);
    assert.deepEqual(here.valuesOf("orders"), ["a", "b", "late"]);
  });

  it("that retention has deleted fail the status until the user has confirmed the loss", async () => {
    const { old, switchover, status, documents } = await setUp();
    await switchover(OK);
    old.write("stock", "late");
    for (const value of ["x", "late"]) old.forget("stock", value);
    assert.match(await status(DRIFT), /^x old has already deleted records of stock\/0 that were never copied/m);
    assert.partialDeepStrictEqual(documents.at(-1), { complete: false, expired: ["stock/0"] });
    assert.match(await switchover(REFUSED, { confirmed: [] }), /give up the deleted late records of stock\/0/);
    await switchover(OK);
    assert.match(await status(OK), /^complete: /m);
  });

  it("that retention has deleted can also be given up in a topic that the target lacks", async () => {
    const { old, switchover, status } = await setUp();
    await switchover(OK);
    old.write("refunds", "late");
    old.forget("refunds", "late");
    await status(DRIFT);
    await switchover(OK);
    await status(OK);
  });

  it("include the records with which a lost source has filled the offsets that its crash cut off", async () => {
    const { old, here, switchover, status, failover } = await setUp();
    await failover();
    old.topics.set("orders", { records: old.topics.get("orders")?.records.slice(0, 1) ?? [], end: 1 });
    for (const value of ["n1", "n2"]) old.add("orders", { time: Date.now() + 1, value });
    assert.match(await status(DRIFT), /^x orders {2}2 late records/m);
    await switchover(OK);
    assert.deepEqual(here.valuesOf("orders"), ["a", "b", "n1", "n2"]);
    await status(OK);
  });

  it("do not include the records of an idle partition that had expired before a failover", async () => {
    const { old, here, status, failover } = await setUp();
    old.forget("stock", "x");
    here.write("stock");
    await status(OK, true);
    await failover();
    assert.doesNotMatch(await status(DRIFT), /deleted records/);
  });

  it("do not include the transaction marker after them, even once retention has deleted it", async () => {
    const { old, switchover, status } = await setUp();
    await switchover(OK);
    old.write("stock", "late", "marker");
    old.forget("stock", "marker");
    await switchover(OK);
    for (const value of ["x", "late"]) old.forget("stock", value);
    await status(OK);
  });

  it("include the records that a lost source comes back with, but not those that a crash has left", async () => {
    const { old, here, workers, scene, switchover, status } = await setUp();
    workers.copy();
    workers.room = 0;
    old.write("stock", "y");
    old.before = () => {
      throw new Error("connect ECONNREFUSED");
    };
    assert.equal(await runFailover(scene, YES), OK);
    assert.match(await status(OK), /^! old does not answer/m);
    [old.before, workers.room] = [() => undefined, Infinity];
    old.topics.set("orders", { records: old.topics.get("orders")?.records.slice(0, 1) ?? [], end: 1 });
    await status(DRIFT);
    assert.doesNotMatch(await switchover(OK), /does not hold/);
    assert.deepEqual(
      [here.valuesOf("orders"), here.valuesOf("stock")],
      [
        ["a", "b"],
        ["x", "y"],
      ],
    );
  });

  it("do not prevent an undo, but a direct write before them does", async () => {
    const { old, here, switchover, status, undo } = await setUp();
    await switchover(OK, { topics: "orders" });
    old.entries = [];
    old.write("orders", "late1");
    assert.match(await undo(OK), /groups of 1 topic continue at old/);
    await status(OK);
    await switchover(OK, { topics: "orders" });
    here.write("orders", "direct");
    old.write("orders", "late2");
    await undo(REFUSED);
  });

  for (const cut of [undefined, "after its own copy", "before the connector starts", "before replication resumes"])
    it(`R-DR-02 are not copied back by a failback${cut ? ` that is interrupted ${cut}` : ""}, and no group skips them`, async () => {
      const { old, here, workers, switchover, status, failback } = await setUp();
      await switchover(OK);
      here.write("orders", "c", "d");
      old.write("orders", "late");
      await switchover(OK);
      here.write("orders", "e");
      here.commit("shop", "orders", 3);
      if (cut) {
        const change = cut === "before the connector starts" ? `resume ${BACK.name}` : `put ${SOURCE}`;
        workers.before = (name) => {
          if (name === change) throw new Error("cut off");
        };
        const copying = here.before;
        here.before = (name) => {
          if (cut === "after its own copy" && old.valuesOf("orders").includes("d")) throw new Error("cut off");
          copying(name);
        };
        await assert.rejects(failback(OK), /cut off/);
        [workers.before, here.before] = [() => undefined, copying];
        await switchover(REFUSED);
      }
      await failback(OK);
      assert.deepEqual(old.valuesOf("orders"), ["a", "b", "late", "c", "d", "e"]);
      assert.equal(old.groups.get("shop")?.get("orders"), 2);
      await status(OK);
      assert.deepEqual(here.valuesOf("orders"), ["a", "b", "c", "d", "late", "e"]);
    });

  it("keep a failback from starting while an interrupted run is still copying them", async () => {
    const { old, workers, switchover, failback } = await setUp();
    await switchover(OK);
    old.write("orders", "late");
    workers.before = (change) => {
      if (change === `stop ${SOURCE}`) throw new Error("cut off");
    };
    await assert.rejects(switchover(OK), /cut off/);
    workers.before = () => undefined;
    assert.match(await failback(REFUSED), /late records are still being replicated/);
    await switchover(OK);
    await failback(OK);
    assert.deepEqual(old.valuesOf("orders"), ["a", "b", "late"]);
  });
});
