/** Changes the security mode of a running stack under load, with one deployment for each step. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { CancelledError } from "../../deploy/index.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicFacts } from "../support/clients/kafkaAdmin.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { tryHandshake } from "../support/security/handshakes.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
const OLD_PORTS = { client: { port: 9092 }, replication: { port: 9091 }, controller: { port: 9093 } };
const NEW_PORTS = { client: { port: 9192 }, replication: { port: 9191 }, controller: { port: 9193 } };
const OPENED: SettingsInput = { security: { alongside: { mode: "scram-tls", listeners: NEW_PORTS } } };
const SWITCHED: SettingsInput = {
  listeners: NEW_PORTS,
  security: { mode: "scram-tls", alongside: { mode: "plaintext", listeners: OLD_PORTS } },
};
const OLD_CLOSED: SettingsInput = { listeners: NEW_PORTS, security: { mode: "scram-tls" } };

describe("a stack that changes from SCRAM without TLS to SCRAM over TLS", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("encrypt", {
      ...SELFMONITOR_STAGING,
      security: { mode: "scram" },
      users: { items: { app: { roles: loadRoles(TOPIC) } } },
    });
    await platform.up();
  });
  after(() => platform.close());

  it("R-LSN-02 X-41 takes three steps and loses no records, while its clients move to the new listener", async () => {
    const start = async () =>
      startLoad({ ...(await platform.login("kafka-client-app")), topic: TOPIC, ratePerSecond: 60, maxSeconds: 1_500 });
    const loadWithoutTls = await start();
    await loadWithoutTls.more(300);
    await platform.up({ security: { mode: "scram", alongside: { mode: "scram-tls", listeners: NEW_PORTS } } });
    await platform.up({
      listeners: NEW_PORTS,
      security: { mode: "scram-tls", alongside: { mode: "scram", listeners: OLD_PORTS } },
    });
    await loadWithoutTls.more(300, 120);
    const loadWithTls = await start();
    await loadWithTls.more(300);
    assertIntactDelivery(
      await loadWithoutTls.stop(),
      600,
      "TLS is added to SCRAM and used, while the client uses SCRAM without TLS",
    );
    await platform.up(OLD_CLOSED);
    await loadWithTls.more(300, 120);
    assertIntactDelivery(
      await loadWithTls.stop(),
      600,
      "The listeners without TLS are closed, while the client uses TLS",
    );
  });
});

describe("a stack that changes from plaintext to SCRAM over TLS", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;
  let plaintextClient: KafkaTestClient;
  const uids = async () => {
    const pods = [...(await platform.pods.list("kafka")), ...(await platform.pods.list("kafka-controller"))];
    return pods.map(({ metadata }) => metadata?.uid);
  };
  const start = (client: KafkaTestClient) =>
    startLoad({ ...client, topic: TOPIC, ratePerSecond: 60, maxSeconds: 1_500 });
  /** Counts the established connections to a port of one broker. */
  const connections = async (port: number) => {
    const hex = port.toString(16).toUpperCase();
    const count = `cat /proc/net/tcp /proc/net/tcp6 | grep -c ":${hex} [0-9A-F]*:[0-9A-F]* 01 "`;
    return Number((await platform.pods.exec("kafka-0", ["sh", "-c", count])).output);
  };
  /** Deploys a change, and asserts that it replaced every pod. */
  const deployWithRestart = async (change: SettingsInput) => {
    const before = await uids();
    await platform.up(change);
    const after = await uids();
    assert.equal(after.length, before.length);
    assert.ok(!after.some((uid) => before.includes(uid)));
  };

  /** Interrupts a deployment as soon as it has replaced a broker. By then it has also replaced a controller. */
  const interruptDeployment = async (change: SettingsInput) => {
    const brokers = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);
    const before = await brokers();
    const stop = new AbortController();
    const interrupted = assert.rejects(platform.up(change, { signal: stop.signal }), CancelledError);
    await pollUntil("a broker is replaced", 600, async () => (await brokers()).some((uid) => !before.includes(uid)));
    stop.abort();
    await interrupted;
    assert.ok(
      (await brokers()).some((uid) => before.includes(uid)),
      "the rolling restart finished before it could be interrupted",
    );
  };

  before(async () => {
    platform = await PlatformUnderTest.open("steps", {
      ...SELFMONITOR_STAGING,
      users: { items: { app: { roles: loadRoles(TOPIC) } } },
    });
    await platform.up();
    plaintextClient = platform.client;
  });
  after(() => platform.close());

  it("R-LSN-02 refuses a change in one step, shows the next step, and restarts no pod", async () => {
    const before = await uids();
    await assert.rejects(platform.up(OLD_CLOSED), /security-in-one-step[^]*next step, set security.mode=plaintext/);
    assert.deepEqual(await uids(), before);
  });

  it("R-LSN-02 R-OPS-01 opens the new listeners and switches to them, while plaintext clients lose no records", async () => {
    const load = await start(plaintextClient);
    await load.more(300);
    await deployWithRestart(OPENED);
    await load.more(300);
    assert.deepEqual(
      await topicFacts(await platform.login("kafka-admin", platform.stack.namespace), SELFMONITOR_TOPIC_NAMES),
      selfMonitorTopics(3),
    );
    await interruptDeployment(SWITCHED);
    // The last finished deployment would allow this change, but the brokers that have restarted would then connect to
    // listeners that no longer exist.
    await assert.rejects(platform.up(), /security-in-one-step[^]*compared with an interrupted deployment/);
    await platform.up(SWITCHED);
    await load.more(300, 120);
    assert.ok((await connections(9092)) > 0, "the load has no connection to the plaintext port");
    assertIntactDelivery(await load.stop(), 900, "SCRAM over TLS is added and used, while the client uses plaintext");
  });

  it("R-LSN-02 R-OPS-01 switches back and forth and closes the old listeners, while SCRAM clients lose no records", async () => {
    const load = await start(await platform.login("kafka-client-app"));
    await load.more(300);
    await deployWithRestart(OPENED);
    await deployWithRestart(SWITCHED);
    assert.equal(await connections(9092), 0, "a client is still connected to the plaintext port");
    await deployWithRestart(OLD_CLOSED);
    await load.more(300, 120);
    assertIntactDelivery(
      await load.stop(),
      600,
      "The move to SCRAM over TLS is reverted, repeated and completed, while the client uses SCRAM over TLS",
    );
    await assert.rejects(start(plaintextClient), "the plaintext port is still open");
    for (const { status } of await platform.pods.list("kafka")) {
      for (const port of [9091, 9092]) {
        const { refused } = await tryHandshake(status?.podIP ?? "", port, {});
        assert.match(refused ?? "", /ECONNREFUSED/);
      }
    }
  });
});
