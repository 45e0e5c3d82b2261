/** Rotates the platform's own passwords on real pods under load. With `scram-tls`, Kafka nodes authenticate each other with certificates. */
import assert from "node:assert/strict";
import type { PlatformPasswordRotation } from "../../kafka/access/platformLogins.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicFacts, untilInSync, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SecretSearch } from "../support/security/secretSearch.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
const USERS = { users: { items: { app: { roles: loadRoles(TOPIC) } } } };

describe("rotating the platform's passwords", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;
  let search: SecretSearch;
  const step = async (generation: number, rotation: PlatformPasswordRotation["rotation"]) => {
    await search.up({ ...USERS, security: { mode: "scram-tls", platformPasswords: { generation, rotation } } });
  };
  const admin = () => platform.login("kafka-admin", platform.stack.namespace);
  const listTopics = (client: KafkaTestClient) =>
    withAdmin({ ...client, retries: 0 } as KafkaTestClient, (connection) => connection.listTopics());
  const pods = async () => [...(await platform.pods.list("kafka")), ...(await platform.pods.list("kafka-controller"))];
  const quorum = (pod: string, ...access: string[]) =>
    platform.pods.exec(pod, ["/opt/kafka/bin/kafka-metadata-quorum.sh", ...access, "describe", "--status"]);

  before(async () => {
    platform = await PlatformUnderTest.open("passwords", SELFMONITOR_STAGING);
    search = new SecretSearch(platform);
    await step(1, "done");
  });
  after(() => platform.close());

  it("R-USR-11 refuses a rotation in a single deployment, and shows the next step", async () => {
    await assert.rejects(step(2, "done"), /generation 2, trust/);
  });

  it("R-USR-11 R-OPS-01 takes three steps under load, loses no records, and revokes the old passwords", async () => {
    const oldAdmin = await admin();
    const before = (await pods()).map(({ metadata }) => metadata?.uid);
    // The rolling restarts of six Kafka nodes outlast a load with the default limits.
    const load = await startLoad({
      ...(await platform.login("kafka-client-app")),
      topic: TOPIC,
      ratePerSecond: 40,
      maxSeconds: 1_600,
    });
    await load.more(300);
    await step(2, "trust");
    assert.equal((await admin()).sasl?.username, "kafka-admin");
    await step(2, "use");
    const newAdmin = await admin();
    assert.equal(newAdmin.sasl?.username, "kafka-admin.2");
    assert.ok((await listTopics(oldAdmin)).includes(TOPIC), "the old password works until the last step");
    await step(2, "done");
    await load.more(300, 120);
    assertIntactDelivery(await load.stop(), 600, "The platform's own passwords are rotated");
    await assert.rejects(listTopics(oldAdmin));
    assert.deepEqual(await topicFacts(newAdmin, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(3));
    await untilInSync(newAdmin, SELFMONITOR_TOPIC_NAMES);
    const now = (await pods()).map(({ metadata }) => metadata?.uid);
    assert.equal(now.length, 6);
    assert.deepEqual(
      now.filter((uid) => before.includes(uid)),
      [],
      "every Kafka node was restarted",
    );
  });

  it("R-LSN-10 Kafka's tools authenticate to brokers and controllers with the new passwords", async () => {
    const config = (file: string) => ["--command-config", `/etc/kafka-platform/${file}`];
    const answers = [
      await quorum("kafka-0", "--bootstrap-server", "localhost:9092", ...config("admin.properties")),
      await quorum(
        "kafka-controller-0",
        ...["--bootstrap-controller", "localhost:9093", ...config("admin-controller.properties")],
      ),
    ];
    for (const { code, output } of answers) {
      assert.equal(code, 0, output);
      assert.match(output, /LeaderId: +\d+/);
    }
  });

  it("R-USR-02 no password appears in manifests, state, logs, arguments or environments", () => {
    const { found, secrets } = search.report();
    assert.deepEqual(found, []);
    assert.ok(secrets.length >= 7, `searched for ${secrets.join(", ")}`);
  });
});
