/** Tests `dr` with external clients that switch clusters through a shared DNS name. */

import assert from "node:assert/strict";
import { runFailback } from "../../../../components/mirrorMaker/job/failback.ts";
import { runFailover } from "../../../../components/mirrorMaker/job/failover.ts";
import { PRODUCER_ID_MARGIN } from "../../../../components/mirrorMaker/job/producerIds.ts";
import { reportMirrorStatus } from "../../../../components/mirrorMaker/job/reports.ts";
import { runSwitchover } from "../../../../components/mirrorMaker/job/switch.ts";
import { undoSwitchover } from "../../../../components/mirrorMaker/job/undo.ts";
import { AGENT_EXIT_CODES } from "../../../../components/shared/runtime/exit.ts";
import { type MemoryKafka, mirroredClusters } from "../../../support/fakes/mirroredClusters.ts";

const YES = { yes: true, within: 3_000 };
const STATUS = { here: "eu", note: false };
const RECORD = "set the DNS record: kafka.corp.test CNAME kafka.eu.corp.test";
const BACK = {
  ...YES,
  connector: {
    name: "eu-to-old.Source",
    state: "running",
    config: { "source.cluster.alias": "eu", "target.cluster.alias": "old", "connector.class": "MirrorSourceConnector" },
  },
} as const;

async function byName() {
  const { scene, said, ...kafkas } = await mirroredClusters();
  kafkas.old.outside.hosts = "b{id}.old.corp.test";
  kafkas.here.outside.hosts = "b{id}.eu.corp.test";
  kafkas.old.write("orders", "a");
  const sharedHost = { name: "kafka.corp.test", own: "kafka.eu.corp.test" };
  return { ...kafkas, scene: { ...scene, sharedHost }, said, text: () => said.join("\n") };
}

function assertAhead({ producerIds }: MemoryKafka, of: number): void {
  // A broker that has used up its block gets a higher one next.
  for (const id of producerIds) assert.ok(id < 0 || id >= of, `next id ${id}, expected ${of} or more`);
}

describe("moving clients through a shared DNS name", () => {
  it("is rejected if both clusters advertise the same broker addresses", async () => {
    const { old, here, scene, text } = await byName();
    old.outside = { port: "443", hosts: here.outside.hosts.toUpperCase().replace("{ID}", "{id}"), closed: [0, 1] };
    assert.equal(await reportMirrorStatus(scene, STATUS), AGENT_EXIT_CODES.drift);
    assert.match(text(), /^x old and eu both advertise b0\.eu\.corp\.test:443, b1\./m);
    assert.equal(await runSwitchover(scene, YES), AGENT_EXIT_CODES.refused);
    assert.match(text(), /^refused: old and eu both advertise/m);
    assert.ok(old.isOpen("orders"));
  });

  it("is rejected in the plan if closing the old cluster's listener would lock out MirrorMaker", async () => {
    const { old, scene, said } = await byName();
    old.outside = { hosts: "broker-{id}", port: "9092", closed: [] };
    assert.equal(await runSwitchover(scene, { ...YES, yes: false }), AGENT_EXIT_CODES.refused);
    assert.match(said.at(-1) ?? "", /^refused: MirrorMaker uses the listener of old's clients.*mirrorPort/);
  });

  it("adds no DENY ACL until every old broker rejects external clients, and ends by printing the DNS record", async () => {
    const { old, here, scene, said, text } = await byName();
    assert.equal(await runSwitchover(scene, { ...YES, yes: false }), AGENT_EXIT_CODES.ok);
    assert.match(text(), /^before --yes: old still accepts external clients \(broker 0, 1\)/m);
    old.outside.closed = [1];
    assert.equal(await runSwitchover(scene, YES), AGENT_EXIT_CODES.refused);
    assert.match(
      said.at(-1) ?? "",
      /\(broker 0\): deploy its stack with externalAccess\.closed=true.* up .* --now --while-paused`/,
    );
    assert.ok(old.isOpen("orders"));
    old.outside.closed = [0, 1];
    old.producerIds[1] = 30_500;
    for (const run of ["first", "again"]) {
      assert.equal(await runSwitchover(scene, YES), AGENT_EXIT_CODES.ok, text());
      assert.equal(said.at(-1), RECORD, run);
    }
    assertAhead(here, 30_500 + PRODUCER_ID_MARGIN);
    assert.equal(await undoSwitchover(scene, YES), AGENT_EXIT_CODES.ok, text());
    assert.match(said.slice(-2).join("\n"), /^old rejects external clients.*\n.*CNAME <.* of old>$/);
  });

  it("is rejected if the standby is closed to external clients, or if --topics selects only some topics", async () => {
    const { old, here, scene, text } = await byName();
    old.write("payments", "b");
    [old.outside.closed, here.outside.closed] = [[0, 1], [1]];
    assert.equal(await reportMirrorStatus(scene, STATUS), AGENT_EXIT_CODES.drift);
    assert.equal(await runSwitchover(scene, { ...YES, topics: "orders" }), AGENT_EXIT_CODES.refused);
    assert.match(text(), /^refused: eu rejects external clients \(broker 1\).*\nrefused: .* Remove --topics/m);
  });

  it("advances producer ids in a failover, with a margin for ids that were assigned since the last status", async () => {
    const { old, here, scene, said, text } = await byName();
    old.producerIds[0] = 25_000;
    assert.equal(await reportMirrorStatus(scene, { ...STATUS, note: true }), AGENT_EXIT_CODES.ok, text());
    assertAhead(here, 25_000 + PRODUCER_ID_MARGIN);
    const answering = old.before;
    old.before = () => {
      throw new Error("connect ECONNREFUSED");
    };
    assert.equal(await runFailover(scene, YES), AGENT_EXIT_CODES.ok, text());
    assertAhead(here, 25_000 + 2 * PRODUCER_ID_MARGIN);
    assert.match(text(), /^before you edit or delete an object of old, .* pause <its stack> --reason failover`/m);
    assert.equal(said.at(-1), RECORD);
    old.before = answering;
    assert.equal(await reportMirrorStatus(scene, STATUS), AGENT_EXIT_CODES.drift);
    assert.match(said.at(-1) ?? "", /^x old still accepts external clients/);
  });

  it("lets clients write during a failback until replication has caught up and their cluster is closed", async () => {
    const { old, here, scene, said, text } = await byName();
    old.outside.closed = [0, 1];
    assert.equal(await runSwitchover(scene, YES), AGENT_EXIT_CODES.ok, text());
    here.write("orders", "b");
    assert.equal(await runFailback(scene, BACK), AGENT_EXIT_CODES.drift, text());
    assert.match(
      said.slice(-2).join("\n"),
      /old rejects .*closed=false.*--while-paused`\n.*eu still accepts .*closed=true.*--while-paused`$/,
    );
    assert.deepEqual(old.valuesOf("orders"), ["a", "b"]);
    assert.ok(here.isOpen("orders"));
    here.write("orders", "c");
    [old.outside.closed, here.outside.closed] = [[], [0, 1]];
    assert.equal(await runFailback(scene, BACK), AGENT_EXIT_CODES.ok, text());
    assert.deepEqual(old.valuesOf("orders"), ["a", "b", "c"]);
    assertAhead(old, 1_000 + 2 * PRODUCER_ID_MARGIN);
    assertAhead(here, Math.max(...old.producerIds) - 1_000 + PRODUCER_ID_MARGIN);
    assert.match(said.at(-1) ?? "", /^set the DNS record: kafka\.corp\.test CNAME <.* of old>$/);
  });
});
