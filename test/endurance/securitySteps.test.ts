/** A running stack on real pods goes from plaintext to TLS and logins, an `up` a step, with writes all along. */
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
const FORMER = { client: { port: 9092 }, replication: { port: 9091 }, controller: { port: 9093 } };
const NEXT = { client: { port: 9192 }, replication: { port: 9191 }, controller: { port: 9193 } };
const BESIDE: SettingsInput = { security: { alongside: { mode: "scram-tls", listeners: NEXT } } };
const IN_USE: SettingsInput = {
  listeners: NEXT,
  security: { mode: "scram-tls", alongside: { mode: "plaintext", listeners: FORMER } },
};
const ALONE: SettingsInput = { listeners: NEXT, security: { mode: "scram-tls" } };

describe("a running stack goes from logins without TLS to logins over TLS", function () {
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

  it("R-LSN-02 X-41 in three steps, while clients move in between: nothing lost", async () => {
    const start = async () =>
      startLoad({ ...(await platform.login("kafka-client-app")), topic: TOPIC, ratePerSecond: 60, maxSeconds: 1_500 });
    const former = await start();
    await former.more(300);
    await platform.up({ security: { mode: "scram", alongside: { mode: "scram-tls", listeners: NEXT } } });
    await platform.up({
      listeners: NEXT,
      security: { mode: "scram-tls", alongside: { mode: "scram", listeners: FORMER } },
    });
    await former.more(300, 120);
    const moved = await start();
    await moved.more(300);
    assertIntactDelivery(
      await former.stop(),
      600,
      "TLS is added to SCRAM and used, while the client uses SCRAM without TLS",
    );
    await platform.up(ALONE);
    await moved.more(300, 120);
    assertIntactDelivery(await moved.stop(), 600, "The listeners without TLS are closed, while the client uses TLS");
  });
});

describe("a running stack goes from plaintext to TLS", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;
  let former: KafkaTestClient;
  const uids = async () => {
    const pods = [...(await platform.pods.list("kafka")), ...(await platform.pods.list("kafka-controller"))];
    return pods.map(({ metadata }) => metadata?.uid);
  };
  const start = (client: KafkaTestClient) =>
    startLoad({ ...client, topic: TOPIC, ratePerSecond: 60, maxSeconds: 1_500 });
  /** Connections to a port of one broker, by the command of the guide on security. */
  const connections = async (port: number) => {
    const hex = port.toString(16).toUpperCase();
    const count = `cat /proc/net/tcp /proc/net/tcp6 | grep -c ":${hex} [0-9A-F]*:[0-9A-F]* 01 "`;
    return Number((await platform.pods.exec("kafka-0", ["sh", "-c", count])).output);
  };
  /** Every pod was replaced. */
  const rolls = async (change: SettingsInput) => {
    const before = await uids();
    await platform.up(change);
    const after = await uids();
    assert.equal(after.length, before.length);
    assert.ok(!after.some((uid) => before.includes(uid)));
  };

  /** An `up` that is cut short as soon as a broker has rolled; a controller has by then. */
  const cutShort = async (change: SettingsInput) => {
    const brokers = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);
    const before = await brokers();
    const stop = new AbortController();
    const interrupted = assert.rejects(platform.up(change, { signal: stop.signal }), CancelledError);
    await pollUntil("a broker has rolled", 600, async () => (await brokers()).some((uid) => !before.includes(uid)));
    stop.abort();
    await interrupted;
    assert.ok(
      (await brokers()).some((uid) => before.includes(uid)),
      "the roll was over before it could be cut short",
    );
  };

  before(async () => {
    platform = await PlatformUnderTest.open("steps", {
      ...SELFMONITOR_STAGING,
      users: { items: { app: { roles: loadRoles(TOPIC) } } },
    });
    await platform.up();
    former = platform.client;
  });
  after(() => platform.close());

  it("R-LSN-02 is refused at once, with the next step named, and touches nothing", async () => {
    const before = await uids();
    await assert.rejects(platform.up(ALONE), /security-in-one-step[^]*next step, set security.mode=plaintext/);
    assert.deepEqual(await uids(), before);
  });

  it("R-LSN-02 R-OPS-01 opens listeners with TLS and logins beside those in use, and goes over to them: clients without a login lose nothing", async () => {
    const load = await start(former);
    await load.more(300);
    await rolls(BESIDE);
    await load.more(300);
    assert.deepEqual(
      await topicFacts(await platform.login("kafka-admin", platform.stack.namespace), SELFMONITOR_TOPIC_NAMES),
      selfMonitorTopics(3),
    );
    await cutShort(IN_USE);
    // Legal from what was applied last; brokers that have rolled would look for listeners that nobody has any more.
    await assert.rejects(platform.up(), /security-in-one-step[^]*compared with an interrupted deployment/);
    await platform.up(IN_USE);
    await load.more(300, 120);
    assert.ok((await connections(9092)) > 0, "the load is seen");
    assertIntactDelivery(await load.stop(), 900, "SCRAM over TLS is added and used, while the client uses plaintext");
  });

  it("R-LSN-02 R-OPS-01 goes back and over again, and closes what was there before: clients that log in lose nothing", async () => {
    const load = await start(await platform.login("kafka-client-app"));
    await load.more(300);
    await rolls(BESIDE);
    await rolls(IN_USE);
    assert.equal(await connections(9092), 0, "nobody is left");
    await rolls(ALONE);
    await load.more(300, 120);
    assertIntactDelivery(
      await load.stop(),
      600,
      "The move to SCRAM over TLS is reverted, repeated and completed, while the client uses SCRAM over TLS",
    );
    await assert.rejects(start(former), "nobody listens there any more");
    for (const { status } of await platform.pods.list("kafka")) {
      for (const port of [9091, 9092]) {
        const { refused } = await tryHandshake(status?.podIP ?? "", port, {});
        assert.match(refused ?? "", /ECONNREFUSED/);
      }
    }
  });
});
