/** Tests authentication, authorisation and a password rotation under load, with brokers on real pods. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import { EMBEDDED_NETWORK } from "../../../local/layout.ts";
import { assertIntactDelivery } from "../../support/clients/deliveryCheck.ts";
import { topicFacts, withAdmin } from "../../support/clients/kafkaAdmin.ts";
import { startLoad } from "../../support/clients/load.ts";
import { fetchAsRack, type KafkaTestClient } from "../../support/clients/topicReader.ts";
import { useHosts } from "../../support/cluster/clusterDns.ts";
import { EXTERNAL_NODE_HOST, NODE_PORT, SECURED_PLATFORM, ZONES } from "../../support/cluster/platforms.ts";
import { usePlatform } from "../../support/cluster/sharedPlatform.ts";
import { SecretSearch } from "../../support/security/secretSearch.ts";
import { SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
const app = (credential: { generation: number; keepPrevious?: boolean }): SettingsInput => ({
  users: { items: { app: { credential } } },
});
const SECRET = "kafka-client-app";

describe("three brokers that require authentication", function () {
  this.timeout(900_000);
  const platform = usePlatform(SECURED_PLATFORM);
  let search: SecretSearch;
  const admin = () => platform().login("kafka-admin", platform().stack.namespace);
  const listing = (client: KafkaTestClient) =>
    withAdmin({ ...client, retries: 0 } as KafkaTestClient, (one) => one.listTopics());
  const uids = async () => (await platform().pods.list("kafka")).map(({ metadata }) => metadata?.uid);

  before(async () => {
    search = new SecretSearch(platform());
    await search.look();
  });

  it("R-LSN-02 R-USR-14 the Jobs authenticate and create the declared topics, and the verify Job passes as its dedicated user", async () => {
    await platform().pods.untilReady("kafka", 3);
    assert.deepEqual(await topicFacts(await admin(), SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(3));
    assert.equal((await platform().pods.jobLog("kafka-verify")).succeeded, true);
    const jobs = await platform().pods.list("kafka-agent");
    const mounted = jobs
      .filter(({ metadata }) => metadata?.name?.startsWith("kafka-verify-"))
      .map(({ spec }) => spec?.volumes?.flatMap(({ secret }) => secret?.secretName ?? []));
    assert.deepEqual(mounted, [["kafka-verify"]]);
  });

  it("R-LSN-02 a client is rejected with no credentials, a wrong password or another user's password", async () => {
    const [mine, others] = [await platform().login(SECRET), await admin()];
    assert.ok((await listing(mine)).includes(TOPIC));
    const { sasl: known, ...endpoint } = mine;
    const sasl = (username: string | undefined, password: string | undefined) =>
      ({ ...endpoint, sasl: { mechanism: "SCRAM-SHA-512", username, password } }) as KafkaTestClient;
    const attempts: Record<string, KafkaTestClient> = {
      "no login": endpoint,
      "no password": sasl("app", ""),
      "a wrong password": sasl("app", "wrong"),
      "another's password": sasl("kafka-admin", known?.password as string),
      "another's name": sasl("app", others.sasl?.password as string),
      "another mechanism": { ...endpoint, sasl: { ...known, mechanism: "PLAIN" } },
    };
    for (const [what, client] of Object.entries(attempts)) await assert.rejects(listing(client), Error, what);
  });

  it("R-USR-05 R-VAL-20 a user cannot create or delete topics outside its roles, and sees only its own topic", async () => {
    const mine = await platform().login(SECRET);
    const denied = (work: Parameters<typeof withAdmin>[1]) => assert.rejects(withAdmin(mine, work), /[Aa]uthoriz/);
    await denied((one) => one.createTopics({ topics: ["mine"], partitions: 1, replicas: 1 }));
    await denied((one) => one.deleteTopics({ topics: [TOPIC] }));
    assert.deepEqual(await listing(mine), [TOPIC], "topics of others are not even seen");
  });

  it("R-LSN-08 R-USR-05 external clients authenticate through node ports, and reach each broker at its advertised address", async () => {
    const restore = useHosts(new Map([[EXTERNAL_NODE_HOST, EMBEDDED_NETWORK.node]]));
    try {
      // The client gets only one bootstrap address, so it must use the addresses that the brokers advertise.
      const load = await startLoad({
        ...(await platform().login(SECRET)),
        brokers: [`${EXTERNAL_NODE_HOST}:${NODE_PORT}`],
        topic: TOPIC,
      });
      await load.more(300);
      assertIntactDelivery(await load.stop(), 300);
    } finally {
      restore();
    }
  });

  it("R-BRK-17 a consumer reads from the replica in its own zone, whichever broker is the leader", async () => {
    const client = await platform().login(SECRET);
    for (const [broker, zone] of ZONES.entries()) {
      const served = await fetchAsRack(zone, client, TOPIC, 0);
      assert.equal(served.broker, broker, `zone ${zone}, leader ${served.leader}`);
      assert.ok(served.records > 0);
    }
  });

  it("R-USR-11 a password is rotated under load: both passwords work meanwhile, no write fails, and no pod restarts", async () => {
    const before = await uids();
    const old = await platform().login(SECRET);
    const oldLoad = await startLoad({ ...old, topic: TOPIC });
    await oldLoad.more(300);
    await platform().up(app({ generation: 2, keepPrevious: true }));
    await oldLoad.more(300);
    const next = await platform().login(SECRET);
    assert.deepEqual([old.sasl?.username, next.sasl?.username], ["app", "app.2"]);
    const nextLoad = await startLoad({ ...next, topic: TOPIC });
    await nextLoad.more(300);
    assertIntactDelivery(
      await oldLoad.stop(),
      600,
      "A user gets a second password, while the client uses the old password",
    );
    await platform().up(app({ generation: 2 }));
    platform().keep(app({ generation: 2 }));
    await nextLoad.more(300);
    assertIntactDelivery(
      await nextLoad.stop(),
      600,
      "A user's old password is revoked, while the client uses the new password",
    );
    await assert.rejects(listing(old));
    assert.deepEqual(await uids(), before);
  });

  it("R-USR-02 no password appears in manifests, state, events, logs, arguments or environments", async () => {
    await search.look();
    const { found, secrets } = search.report();
    assert.deepEqual(found, []);
    assert.ok(secrets.length >= 5, `looked for ${secrets.join(", ")}`);
  });
});
