/**
 * Runs LLM Analytics Hub's production environment on real pods, with every feature that this application requires. The
 * ZooKeeper servers and the brokers are restarted under load.
 */

import assert from "node:assert/strict";
import { inspect } from "node:util";
import { certificateRestartCommand } from "../../components/rollout/job/index.ts";
import { LLM_ANALYTICS_HUB_PRESET } from "../../stacks/presets/llmAnalyticsHub.ts";
import { amendCommandInput } from "../support/agent/commandInputs.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicFacts, untilInSync, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { connectedAddresses, sendFourLetterWord, waitForEnsembleLeader } from "../support/clients/zookeeper.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { renewCertificate } from "../support/cluster/renewCertificate.ts";
import { listRestartsInLog } from "../support/cluster/restarts.ts";
import { clientCertificate, createTestCa } from "../support/security/certificates.ts";
import { connectionOutcome, tryHandshake } from "../support/security/handshakes.ts";
import { MODERN_TLS_SCAN, scanTls } from "../support/security/tlsScan.ts";
import { LLM_HUB_PRODUCTION } from "../support/settings/llmAnalyticsHub.ts";

const TOPICS = Object.keys(LLM_ANALYTICS_HUB_PRESET.base.always.topics?.items ?? {});

describe("three secured brokers on ZooKeeper: LLM Analytics Hub's production case", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;
  const admin = () => platform.login("kafka-admin", platform.stack.namespace);
  const ingest = () => platform.login("kafka-client-ingest");
  const addresses = async (app: string) => (await platform.pods.list(app)).map(({ status }) => status?.podIP ?? "");
  /** Runs a command with ZooKeeper's shell in a broker's pod, and returns the output. */
  const zookeeper = async (server: string, ...args: string[]): Promise<string> =>
    (await platform.pods.exec("kafka-0", ["/opt/kafka/bin/zookeeper-shell.sh", server, ...args], 120)).output;
  const AS_BROKER = ["-zk-tls-config-file", "/run/kafka-platform/server.properties"];

  before(async () => {
    platform = await PlatformUnderTest.open("lah", LLM_HUB_PRODUCTION);
    await platform.up();
  });
  after(() => platform.close());

  it("R-USR-01 R-USR-04 R-TLS-02 the Jobs authenticate over TLS, create every topic with three replicas, and pass the verification", async () => {
    assert.equal(TOPICS.length, 14);
    const found = await topicFacts(await admin(), TOPICS);
    assert.deepEqual(
      Object.values(found).map(({ replicationFactor }) => replicationFactor),
      TOPICS.map(() => 3),
    );
    await untilInSync(await admin(), TOPICS);
    assert.equal((await platform.pods.jobLog("kafka-verify")).succeeded, true);
  });

  it("R-LSN-02 R-LSN-03 every listener uses SASL_SSL, including the inter-broker and the external listener", async () => {
    const { tls } = await admin();
    const ca = String(tls?.ca);
    for (const { metadata, status } of await platform.pods.list("kafka")) {
      const broker = metadata?.name ?? "";
      for (const port of [9091, 9092, 9094]) {
        const found = await tryHandshake(status?.podIP ?? "", port, { ca, servername: `${broker}.kafka-headless` });
        assert.equal(found.protocol, "TLSv1.3", `${broker}:${port} ${found.refused ?? ""}`);
      }
      const { output } = await platform.pods.exec(broker, ["cat", "/run/kafka-platform/server.properties"]);
      assert.match(
        output,
        /^listener.security.protocol.map=CLIENT_TLS:SASL_SSL,REPLICATION_TLS:SASL_SSL,EXTERNAL:SASL_SSL$/m,
      );
    }
  });

  it("R-TLS-02 a TLS scan finds only modern protocols and ciphers, including on the external listener", async () => {
    const host = (await platform.pods.get("kafka-0")).status?.podIP ?? "";
    const stranger = clientCertificate(createTestCa("another authority"), "stranger", -1, 1);
    for (const port of [9091, 9092, 9094])
      assert.deepEqual(await scanTls(host, port, stranger), MODERN_TLS_SCAN, String(port));
  });

  it("R-USR-05 a user cannot create a topic outside its roles, and a client without credentials is rejected", async () => {
    await assert.rejects(
      withAdmin(await ingest(), (one) => one.createTopics({ topics: ["mine"], partitions: 1, replicas: 1 })),
      (error) => inspect(error, { depth: 12 }).includes("TOPIC_AUTHORIZATION_FAILED"),
    );
    const { brokers, tls } = await admin();
    const nobody = { brokers, ...(tls ? { tls, tlsServerName: true } : {}), retries: 0 } as KafkaTestClient;
    await assert.rejects(withAdmin(nobody, (one) => one.listTopics()));
  });

  it("R-TLS-02 R-CRD-11 ZooKeeper accepts the CA's certificates, and rejects clients with no certificate or one from another CA", async () => {
    const { namespace } = platform.stack;
    const { data = {} } = await platform.pods.core.readNamespacedSecret({ name: "kafka-certificate", namespace });
    const file = (name: string) => Buffer.from(data[name] ?? "", "base64").toString();
    const [node, ca] = [{ cert: file("tls.crt"), key: file("tls.key") }, file("ca.crt")];
    const foreign = clientCertificate(createTestCa("another authority"), "kafka-broker", -1, 1);
    const members = await addresses("zookeeper");
    assert.equal(members.length, 3);
    for (const [member, host] of members.entries()) {
      const options = { ca, servername: `zookeeper-${member}.zookeeper.${namespace}.svc.cluster.local` };
      const where = `zookeeper-${member}:2281`;
      const found = await tryHandshake(host, 2281, { ...options, ...node });
      assert.equal(found.protocol, "TLSv1.3", `${where} ${found.refused ?? ""}`);
      assert.equal(await connectionOutcome(host, 2281, { ...options, ...node }), "open", `${where}: a node's`);
      assert.notEqual(await connectionOutcome(host, 2281, options), "open", `${where}: no certificate`);
      assert.notEqual(
        await connectionOutcome(host, 2281, { ...options, ...foreign }),
        "open",
        `${where}: a foreign one`,
      );
    }
  });

  it("R-CRD-14 R-USR-04 the plaintext port 2181 answers four-letter words, but exposes no broker registration or SCRAM credential", async () => {
    for (const host of await addresses("zookeeper")) assert.equal(await sendFourLetterWord(host, "ruok"), "imok");
    for (const path of ["/brokers/ids/0", "/config/users/kafka-admin"]) {
      const wanted = path.startsWith("/brokers") ? /"endpoints"/ : /SCRAM-SHA-512/;
      assert.match(await zookeeper("zookeeper:2281", ...AS_BROKER, "get", path), wanted, path);
      assert.doesNotMatch(await zookeeper("zookeeper:2181", "get", path), wanted, path);
    }
  });

  it("R-TLS-02 every broker is connected to ZooKeeper's TLS port 2281, and none to port 2181", async () => {
    const brokers = await addresses("kafka");
    const accepted = async (port: number) => {
      const all = [0, 1, 2].map((member) => connectedAddresses(platform.pods, `zookeeper-${member}`, port));
      return (await Promise.all(all)).flat();
    };
    const encrypted = await accepted(2281);
    assert.deepEqual(
      brokers.filter((broker) => !encrypted.includes(broker)),
      [],
    );
    const plain = await accepted(2181);
    assert.deepEqual(
      brokers.filter((broker) => plain.includes(broker)),
      [],
    );
  });

  it("R-TLS-03 R-CRD-12 the CronJob restarts ZooKeeper members with an older certificate one at a time, and loses no records", async () => {
    const load = await startLoad({ ...(await ingest()), topic: "llm-events" });
    await load.more(300);
    const uids = async () => (await platform.pods.list("zookeeper")).map(({ metadata }) => metadata?.uid);
    const before = await uids();
    await renewCertificate(platform.stack, "zookeeper-certificate");
    const pod = await platform.pods.podOfCronJob("kafka-renewals");
    amendCommandInput(certificateRestartCommand, pod, { grace: 0, settle: 0 });
    const leader = await waitForEnsembleLeader(platform.pods, 3);
    const { log, succeeded } = await platform.runPod("renewals", pod, platform.stack.namespace, 600);
    assert.ok(succeeded, log);
    const leaderLast = [...[2, 1, 0].filter((member) => member !== leader), leader];
    assert.deepEqual(
      listRestartsInLog(log),
      leaderLast.map((member) => `zookeeper-${member}`),
    );
    assert.deepEqual(
      (await uids()).filter((uid) => before.includes(uid)),
      [],
    );
    await load.more(300, 120);
    assertIntactDelivery(await load.stop(), 600, "ZooKeeper members restart to load a renewed certificate");
  });

  it("R-OPS-01 a rolling restart under load loses no records, with the inter-broker credentials stored in ZooKeeper", async () => {
    const load = await startLoad({ ...(await ingest()), topic: "llm-events" });
    await load.more(300);
    await platform.up({ kafka: { heap: "400m" } });
    await load.more(300, 120);
    assertIntactDelivery(
      await load.stop(),
      600,
      "A deployment restarts three brokers that use ZooKeeper, SCRAM and TLS",
    );
  });
});
