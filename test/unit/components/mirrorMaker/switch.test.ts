/** Tests the steps of a switchover. An interrupted or repeated step must not lose records or consumer offsets. */

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { AuthenticationError, type Connection, Reader, Writer } from "@platformatic/kafka";
import type { ConnectorSpec } from "../../../../components/connect/config/connector.ts";
import { planConnectors } from "../../../../components/connect/job/plan.ts";
import { runFailback } from "../../../../components/mirrorMaker/job/failback.ts";
import { runFailover } from "../../../../components/mirrorMaker/job/failover.ts";
import { openPartitionLogs } from "../../../../components/mirrorMaker/job/partition.ts";
import { readLastRecord } from "../../../../components/mirrorMaker/job/recordSearch.ts";
import { reportMirrorStatus } from "../../../../components/mirrorMaker/job/reports.ts";
import { runSwitchover } from "../../../../components/mirrorMaker/job/switch.ts";
import { undoSwitchover } from "../../../../components/mirrorMaker/job/undo.ts";
import { AGENT_EXIT_CODES } from "../../../../components/shared/runtime/exit.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { FETCH_BY_NAME_APIS } from "../../../../kafka/client/fetchByName.ts";
import { mirroredClusters } from "../../../support/fakes/mirroredClusters.ts";

const ALL = { yes: true, within: 3_000 };
const BACK: ConnectorSpec = {
  name: "eu-to-old.Source",
  state: "running",
  config: {
    "source.cluster.alias": "eu",
    "target.cluster.alias": "old",
    "connector.class": "MirrorSourceConnector",
  },
};

/** A broker's response to a consumer that has used up its quota. It contains no error and no topics. */
const throttled = {
  send: (...args: readonly unknown[]) => {
    const answer = Writer.create().appendInt32(1_000).appendInt16(0).appendInt32(0);
    answer.appendArray([], () => undefined).appendTaggedFields();
    const parse = args[3] as (correlation: number, key: number, version: number, reader: Reader) => unknown;
    (args.at(-1) as (error: null, answer: unknown) => void)(null, parse(0, 1, 12, Reader.from(answer)));
  },
} as unknown as Connection;

/** Forwards a request to the cluster unchanged, and returns the response. */
const asked = (cluster: KafkaClusterClient, args: readonly unknown[]): Promise<unknown> =>
  (cluster as unknown as { readonly call: (...args: readonly unknown[]) => Promise<unknown> }).call(...args);

describe("moving clients between clusters", () => {
  it("prints one JSON document for each command, including plans and rejections", async () => {
    const { old, scene, documents } = await mirroredClusters();
    old.write("orders", "a", "b");
    await runSwitchover(scene, { ...ALL, yes: false });
    await runFailover(scene, ALL);
    await runFailback(scene, { ...ALL, connector: BACK });
    await runSwitchover(scene, ALL);
    await runSwitchover(scene, ALL);
    await reportMirrorStatus(scene, { here: "eu", note: false });
    await runFailback(scene, { ...ALL, yes: false, connector: BACK });
    await undoSwitchover(scene, { ...ALL, yes: false });
    await undoSwitchover(scene, ALL);
    assert.deepEqual(
      (documents as { outcome?: string; state?: string }[]).map(({ outcome, state }) => outcome ?? `state ${state}`),
      ["planned", "refused", "refused", "switched", "nothing", "state switched", "planned", "planned", "undone"],
    );
    assert.partialDeepStrictEqual(documents[0], { from: "old", to: "eu", topics: ["orders"] });
    assert.match(JSON.stringify(documents[1]), /"problems":\["old answers/);
  });

  it("R-DR-02 fails the switchover if a quota keeps it from reading the source's last record", async () => {
    const { old, scene, said, workers } = await mirroredClusters();
    old.write("orders", "a", "b");
    workers.room = 1;
    const call = ((...args: readonly unknown[]): Promise<unknown> =>
      args[1] === "FetchNamedLog"
        ? FETCH_BY_NAME_APIS.FetchNamedLog.async(throttled, { topic: "orders", partition: 0, offset: 0, size: 1 })
        : asked(old.cluster, args)) as KafkaClusterClient["call"];
    const retry = () => ({ deadline: Date.now() + 300, say: () => undefined });
    const running = runSwitchover({ ...scene, retry, from: { ...old.cluster, call } }, ALL);
    await assert.rejects(running, /THROTTLING_QUOTA_EXCEEDED/, said.join("\n"));
    assert.ok(old.isOpen("orders"));
  });

  it("R-DR-02 replicates a record that a broker accepts before the DENY ACL has reached it", async () => {
    const { old, here, scene, said } = await mirroredClusters();
    old.write("orders", "a", "b");
    old.lateMs = 1_500;
    const running = runSwitchover(scene, ALL);
    const begun = Date.now();
    while (Date.now() < begun + 3_000 && (old.isOpen("orders", 1) || Date.now() < begun + 500)) {
      if (Date.now() > begun + 1_300 && old.valuesOf("orders").length === 2) old.write("orders", "late");
      await sleep(50);
    }
    assert.equal(await running, AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.deepEqual(here.valuesOf("orders"), ["a", "b", "late"]);
    assert.ok(!old.isOpen("orders"));
  });

  it("R-DR-02 waits for the last record even if the target has an identical earlier record with LogAppendTime", async () => {
    const { old, here, scene, said, workers } = await mirroredClusters();
    here.appendTime = true;
    old.write("orders", "tick");
    await sleep(5);
    old.write("orders", "tick");
    await sleep(5);
    workers.room = 1;
    assert.equal(await runSwitchover(scene, { ...ALL, within: 1_200 }), AGENT_EXIT_CODES.failed, said.join("\n"));
    assert.match(said.at(-1) ?? "", /not copied yet: orders\/0/);
    workers.room = Infinity;
    assert.equal(await runSwitchover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.deepEqual(here.valuesOf("orders"), ["tick", "tick"]);
  });

  it("R-DR-02 succeeds after full replication, even if the last record has an old timestamp or was compacted away", async () => {
    const { old, here, scene, said, workers } = await mirroredClusters();
    const begun = Date.now() - 3_600_000;
    for (let index = 0; index < 2_500; index += 1)
      old.add("events", { time: begun + index * 1_000, value: `e${index}` });
    // This record has an old timestamp, as if it came from a phone that was offline.
    old.add("events", { time: begun + 60_000, value: "late" });
    old.commit("shop", "events", 2_500);
    old.write("settings", "a", "tombstone");
    workers.copy();
    here.forget("settings", "tombstone");
    assert.equal(await reportMirrorStatus(scene, { here: "eu", note: false }), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.doesNotMatch(said.join("\n"), /behind|by other producers/);
    assert.equal(await runSwitchover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.equal(here.groups.get("shop")?.get("events"), 2_500);
  });

  it("R-DR-02 finds the last record even if a new leader does not report it as committed yet", async () => {
    const [{ old }, { old: late }] = [await mirroredClusters(), await mirroredClusters()];
    old.write("orders", "a", "b");
    late.write("orders", "a");
    let fetches = 0;
    const call = (async (...args: readonly unknown[]) => {
      const isLate = args[1] === "FetchNamedLog" && (fetches += 1) <= 3;
      const answer = (await asked((isLate ? late : old).cluster, args)) as object;
      return isLate ? { ...answer, stable: 1 } : answer;
    }) as KafkaClusterClient["call"];
    const retry = { deadline: Date.now() + 3_000, say: () => undefined };
    const log = (await openPartitionLogs({ ...old.cluster, call }, ["orders"], retry)).get("orders")?.[0];
    assert.equal(log && (await readLastRecord(log))?.offset, 1);
  });

  for (const side of ["old", "here"] as const)
    it(`R-DR-02 fails the switchover if replication is behind after a topic was recreated in the ${side === "old" ? "source" : "target"} cluster, despite earlier offsets`, async () => {
      const { scene, said, workers, ...kafkas } = await mirroredClusters();
      kafkas.old.write("orders", "a", "b", "c");
      workers.copy();
      workers.room = 0;
      kafkas[side].topics.set("orders", { records: [], end: 0 });
      if (side === "old") kafkas.old.write("orders", "d");
      assert.equal(await runSwitchover(scene, { ...ALL, within: 300 }), AGENT_EXIT_CODES.failed, said.join("\n"));
      assert.match(said.join("\n"), /^x orders {2}1 partition {2}[13] offsets? and /m);
      assert.match(said.at(-1) ?? "", /not copied yet: orders\/0/);
    });

  it("R-DR-05 replicates the source's records after a failback if the target topic was empty at the failover", async () => {
    const { old, here, scene, said, workers } = await mirroredClusters();
    old.write("orders", "a");
    workers.room = 0;
    here.write("orders");
    const answering = old.before;
    old.before = () => {
      throw new Error("connect ECONNREFUSED");
    };
    assert.equal(await runFailover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    [old.before, workers.room] = [answering, Infinity];
    assert.equal(await runFailback(scene, { ...ALL, connector: BACK }), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.equal(await runSwitchover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.deepEqual(here.valuesOf("orders"), ["a"]);
  });

  it("reports no lag while producers are writing, even if the workers commit their offsets late", async () => {
    const { old, here, scene, said, workers } = await mirroredClusters();
    old.write("orders", "a");
    const offsets = workers.api.offsets.bind(workers.api);
    workers.api.offsets = async (name) => (await offsets(name)).map((one) => ({ ...one, offset: { offset: -1 } }));
    let written = 0;
    const copying = here.before;
    here.before = (name) => {
      old.add("orders", { time: Date.now() + written, value: `w${(written += 1)}` });
      copying(name);
    };
    assert.equal(await reportMirrorStatus(scene, { here: "eu", note: false }), AGENT_EXIT_CODES.ok, said.join("\n"));
  });

  it("R-DR-05 copies only new records in a failback, even if compaction has removed replicated records", async () => {
    const { old, here, scene, said, workers } = await mirroredClusters();
    const keys = Array.from({ length: 100 }, (_, index) => `k${index}`);
    old.write("settings", ...keys.map((key) => `${key}=1`));
    workers.room = 90;
    workers.copy();
    const answering = old.before;
    old.before = () => {
      throw new Error("connect ECONNREFUSED");
    };
    assert.equal(await runFailover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    for (const key of keys.slice(40, 80)) {
      here.forget("settings", `${key}=1`);
      here.write("settings", `${key}=2`);
    }
    [old.before, workers.room] = [answering, Infinity];
    assert.equal(
      await runFailback(scene, { ...ALL, yes: false, connector: BACK }),
      AGENT_EXIT_CODES.ok,
      said.join("\n"),
    );
    assert.match(said.join("\n"), /with 40 offsets to copy back/);
    assert.match(said.join("\n"), /settings\/0: old has offsets 90 to 99/);
  });

  it("R-DR-02 rejects a switchover if a topic that MirrorMaker skips has records and is not excluded", async () => {
    const { old, scene, said, workers } = await mirroredClusters();
    old.write("orders", "a");
    old.write("_schemas", "{}");
    old.write("device.heartbeats", "x");
    assert.equal(await runSwitchover(scene, { ...ALL, topics: "orders" }), AGENT_EXIT_CODES.refused);
    assert.match(said.join("\n"), /^ {2}_schemas {2}stays at old: a schema registry's topic$/m);
    assert.match(said.join("\n"), /^refused: old has records in device\.heartbeats, .*topics\.exclude/m);
    assert.ok(old.isOpen("orders"));
    assert.equal(await reportMirrorStatus(scene, { here: "eu", note: false }), AGENT_EXIT_CODES.drift);

    const { source } = scene.flow;
    const config = { ...source.config, "topics.exclude": `${source.config["topics.exclude"]},device\\.heartbeats` };
    const flow = { ...scene.flow, source: { ...source, config } };
    workers.copy();
    assert.equal(await runSwitchover({ ...scene, flow }, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
  });

  it("R-DR-02 warns if a replicated topic has a shorter retention than its source", async () => {
    const { old, here, scene, said } = await mirroredClusters();
    old.write("orders", "a");
    old.configs = { "cleanup.policy": "delete", "retention.ms": "2592000000", "retention.bytes": "-1" };
    here.configs = { "cleanup.policy": "delete", "retention.ms": "604800000", "retention.bytes": "-1" };
    assert.equal(await reportMirrorStatus(scene, { here: "eu", note: false }), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.ok(said.includes("! orders: retention.ms is 30d at old, 7d at eu"), said.join("\n"));
  });

  it("R-DR-02 fails back only the topics that the old cluster had, unless --topics lists others", async () => {
    const { old, here, scene, said, workers } = await mirroredClusters();
    old.write("orders", "a");
    assert.equal(await runSwitchover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    here.write("orders", "b");
    here.write("native", "n");
    said.length = 0;
    assert.equal(await runFailback(scene, { ...ALL, yes: false, connector: BACK }), AGENT_EXIT_CODES.ok);
    assert.match(said.join("\n"), /^plan: failback from eu to old, with 1 offset to copy back: orders$/m);
    assert.match(
      said.join("\n"),
      /^ {2}native {2}stays at eu, because old never had it\. To include it, add it to --topics$/m,
    );
    const all = { ...ALL, yes: false, connector: BACK, topics: "native" };
    assert.equal(await runFailback(scene, all), AGENT_EXIT_CODES.ok);
    assert.match(said.join("\n"), /with 2 offsets to copy back: native, orders$/m);
    old.before = () => {
      workers.copy();
    };
    assert.equal(await runFailback(scene, { ...ALL, connector: BACK }), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.deepEqual([old.valuesOf("orders"), old.valuesOf("native")], [["a", "b"], []]);
    assert.ok(here.isOpen("native"));
  });

  it("R-DR-02 keeps a group's new offsets in topics that were switched over earlier", async () => {
    const { old, here, scene, said } = await mirroredClusters();
    old.write("orders", "a", "b");
    old.write("stock", "x", "y");
    old.commit("shop", "orders", 1);
    old.commit("shop", "stock", 1);
    assert.equal(await runSwitchover(scene, { ...ALL, topics: "orders" }), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.deepEqual(Object.fromEntries(here.groups.get("shop") ?? []), { orders: 1 });
    here.write("orders", "c", "d", "e");
    here.commit("shop", "orders", 4);
    assert.equal(await runSwitchover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.deepEqual(Object.fromEntries(here.groups.get("shop") ?? []), { orders: 4, stock: 1 });
  });

  it("R-DR-02 stops replicating the offsets of a switched group while other groups are still replicated", async () => {
    const { old, here, scene, said, workers } = await mirroredClusters();
    const [shop, stays] = ["shop, eu", "shop. eu"];
    old.write("orders", "a", "b");
    old.write("stock", "x");
    old.commit(shop, "orders", 1);
    old.commit(stays, "stock", 1);
    const checkpoint = () => workers.found.get("old-to-eu.Checkpoint");
    /** Returns the groups whose offsets MirrorMaker does not replicate. The list is matched as in MirrorMaker. */
    const left = (list = checkpoint()?.config["groups.exclude"]) =>
      [shop, stays, "connect-s3"].filter((group) =>
        list?.split(/\s*,\s*/).some((pattern) => new RegExp(`^(?:${pattern})$`).test(group)),
      );
    const copying = here.before;
    here.before = (name, about) => {
      copying(name);
      if (name === "OffsetCommit" && about === shop) assert.deepEqual(left(), [shop, "connect-s3"]);
    };
    assert.equal(await runSwitchover(scene, { ...ALL, topics: "orders" }), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.equal(here.groups.get(shop)?.get("orders"), 1);
    assert.deepEqual([left(), checkpoint()?.state], [[shop, "connect-s3"], "RUNNING"]);

    const { changes } = planConnectors(scene.flow.connectors, await workers.api.connectors());
    const updates = changes.flatMap((one) => (one.kind === "update" ? [one] : []));
    const kept = updates.find(({ name }) => name === "old-to-eu.Checkpoint");
    assert.deepEqual(left(kept?.config["groups.exclude"]), [shop, "connect-s3"], "an `up` syncs it again");

    assert.equal(await undoSwitchover(scene, { ...ALL, topics: "orders" }), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.deepEqual([left(), checkpoint()?.state], [["connect-s3"], "RUNNING"]);
  });

  it("R-DR-02 replicates a group's offsets again after a failback", async () => {
    const { old, here, scene, said, workers } = await mirroredClusters();
    const declared = workers.found.get("old-to-eu.Checkpoint")?.config["groups.exclude"];
    old.write("orders", "a");
    old.commit("shop", "orders", 1);
    assert.equal(await runSwitchover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    here.write("orders", "b", "c");
    here.commit("shop", "orders", 2);
    old.before = () => {
      workers.copy();
    };
    assert.equal(await runFailback(scene, { ...ALL, connector: BACK }), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.match(said.join("\n"), /^plan: .*, with 2 offsets to copy back: orders$/m);
    assert.equal(old.groups.get("shop")?.get("orders"), 2);
    const found = workers.found.get("old-to-eu.Checkpoint");
    assert.deepEqual([found?.config["groups.exclude"], found?.state], [declared, "RUNNING"]);
  });

  it("switches the remaining topics even if compaction has removed replicated records of an earlier topic", async () => {
    const { old, here, scene, said } = await mirroredClusters();
    old.write("orders", "a", "b");
    old.write("stock", "x");
    assert.equal(await runSwitchover(scene, { ...ALL, topics: "orders" }), AGENT_EXIT_CODES.ok, said.join("\n"));
    await sleep(5);
    here.write("orders", "c");
    here.forget("orders", "b");
    assert.equal(await runSwitchover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.ok(!old.isOpen("orders") && !old.isOpen("stock"));
  });

  it("completes a switchover in a second run if the first run was interrupted while stopping replication", async () => {
    const { old, here, scene, said, workers } = await mirroredClusters();
    old.write("orders", "a");
    workers.before = (change) => {
      if (change.startsWith("put")) throw new Error("cut off");
    };
    await assert.rejects(runSwitchover(scene, ALL), /cut off/);
    workers.before = () => undefined;
    here.write("orders", "b");
    assert.equal(await runSwitchover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.match(said.at(-1) ?? "", /has stopped/);
    assert.equal(await undoSwitchover(scene, ALL), AGENT_EXIT_CODES.refused);
  });

  it("leaves only the original replication flow running if an unfinished failback is undone", async () => {
    const { old, here, scene, said, workers } = await mirroredClusters();
    old.write("orders", "a");
    assert.equal(await runSwitchover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    here.write("orders", "b");
    await workers.api.create(BACK.name, BACK.config, "stopped");
    await workers.api.setOffsets("eu-to-old.Source", [{ partition: { topic: "orders" }, offset: { offset: 0 } }]);
    await workers.api.change("eu-to-old.Source", "resume");
    workers.copy();
    assert.equal(await undoSwitchover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    const running = [...workers.found].filter(([, { state }]) => state === "RUNNING").map(([name]) => name);
    assert.deepEqual(running.sort(), ["old-to-eu.Checkpoint", "old-to-eu.Heartbeat", "old-to-eu.Source"]);
    assert.ok(old.isOpen("orders"));
    old.write("orders", "c");
    workers.copy();
    for (const kafka of [old, here]) assert.deepEqual(kafka.valuesOf("orders"), ["a", "b", "c"]);
  });

  it("R-DR-02 can undo a switchover of topics without new records, even while other topics are written to", async () => {
    const { old, here, scene, said } = await mirroredClusters();
    old.write("orders", "a");
    old.write("stock", "x");
    assert.equal(await runSwitchover(scene, { ...ALL, topics: "orders" }), AGENT_EXIT_CODES.ok, said.join("\n"));
    const copying = here.before;
    here.before = (name) => {
      if (name === "Metadata") old.write("stock", "y");
      copying(name);
    };
    assert.equal(await undoSwitchover(scene, { ...ALL, topics: "orders|stock" }), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.ok(old.isOpen("orders"));
    assert.equal(await runSwitchover(scene, { ...ALL, topics: "orders" }), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.equal(await undoSwitchover(scene, { ...ALL, yes: false }), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.match(said.at(-2) ?? "", /consumer groups of 1 topic continue at old/);
    await reportMirrorStatus(scene, { here: "eu", note: false });
    assert.ok(said.includes("no longer written to at old: orders"), said.join("\n"));
  });

  it("R-DR-05 fails over without waiting for connectors that hang on the lost cluster", async () => {
    const { old, here, scene, said, workers } = await mirroredClusters();
    old.write("orders", "a");
    workers.copy();
    old.before = () => {
      throw new Error("connect ECONNREFUSED");
    };
    workers.hang = true;
    assert.equal(await runSwitchover(scene, ALL), AGENT_EXIT_CODES.refused);
    assert.match(said.at(-1) ?? "", /dr failover/);
    assert.equal(await runFailover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.deepEqual(here.valuesOf("orders"), ["a"]);
  });

  it("does not suggest a failover if the source is running but rejects the login, yet still allows it", async () => {
    const { old, scene, said, workers } = await mirroredClusters();
    old.write("orders", "a");
    workers.copy();
    old.before = () => {
      throw new AuthenticationError("invalid credentials");
    };
    await assert.rejects(runSwitchover(scene, ALL), /is running, but rejects the login \(invalid credentials\)/);
    assert.doesNotMatch(said.join("\n"), /dr failover/);
    assert.equal(await runFailover(scene, ALL), AGENT_EXIT_CODES.ok, said.join("\n"));
    assert.match(said.join("\n"), /^! the source cluster is running/m);
  }).timeout(30_000);

  it("reports in the status if it could not check whether producers are blocked", async () => {
    const { old, scene, said } = await mirroredClusters();
    const before = old.before;
    old.before = (name) => {
      before(name);
      if (name === "DescribeAcls") throw new Error("not authorized");
    };
    await reportMirrorStatus(scene, { here: "eu", note: false });
    assert.match(said.join("\n"), /could not check whether producers are blocked at old: not authorized/);
  });

  it("unblocks producers on the old cluster if the switchover fails before clients have moved", async () => {
    const { old, here, scene, said } = await mirroredClusters();
    old.write("orders", "a");
    const copying = here.before;
    here.before = (name) => {
      copying(name);
      if (name === "DescribeAcls") throw new Error("no right to that");
    };
    assert.equal(await runSwitchover(scene, ALL), AGENT_EXIT_CODES.failed, said.join("\n"));
    assert.ok(old.isOpen("orders"));
    assert.match(said.at(-1) ?? "", /Producers can continue at old/);
  });
});
