/**
 * Runs three ZooKeeper servers with TLS and a broker as processes on loopback, with the files of the generated ConfigMaps. The ensemble
 * moves from TLS to plaintext and back, one server at a time, and keeps serving.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { ConnectionOptions } from "node:tls";
import type { ZooKeeperTlsStage } from "../../components/zookeeper/ensembleTls.ts";
import { renderZooCfg } from "../../components/zookeeper/zookeeper.ts";
import { NODE_CERTIFICATE_COMMON_NAME, TLS_FILES } from "../../kafka/security/tls.ts";
import { untilBrokersKnown, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { sendFourLetterWord } from "../support/clients/zookeeper.ts";
import { LoopbackCluster, type RenderedFiles, renderedFiles } from "../support/processes/loopback.ts";
import { clientCertificate, createTestCa, serverCertificate } from "../support/security/certificates.ts";
import { connectionOutcome, tryHandshake } from "../support/security/handshakes.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const INPUT = {
  kafka: { version: "3.9.2", replicas: 1 },
  zookeeper: { replicas: 3 },
  coordination: { mode: "zookeeper" },
  security: { mode: "scram-tls", betweenNodes: "scram" },
} as const;
const MEMBERS = [0, 1, 2];
const SECRET = {
  "broker-password": "among-brokers-only",
  "controller-password": "at-controllers-only",
  "admin-password": "of-the-admin-only",
};
const AUTHORITY = createTestCa("kafka-ca");
const FOREIGN = createTestCa("another authority");
const domains = ["zookeeper", "kafka-headless"].map((service) => `*.${service}.kafka.svc.cluster.local`);
const NODE = serverCertificate(AUTHORITY, NODE_CERTIFICATE_COMMON_NAME, [...domains, "localhost"]);
const CERTIFICATES = { [TLS_FILES.keystore]: `${NODE.key}${NODE.cert}`, [TLS_FILES.ca]: AUTHORITY.cert };
const REFUSED = /ALERT|ECONNRESET|BAD_CERTIFICATE|EPIPE|closed/i;

/** The ZooKeeper version that Kafka 3.9 ships with. */
const BUNDLED_VERSION = "3.8.4";

// A preset specifies 3.8.3.
for (const version of ["3.8.3", BUNDLED_VERSION])
  describe(`the generated files of an ensemble with TLS on ZooKeeper ${version}`, function () {
    this.timeout(600_000);
    let pods: LoopbackCluster;
    let tlsOnly: RenderedFiles;
    const admin = () => ({
      brokers: pods.brokers(1),
      sasl: { mechanism: "SCRAM-SHA-512", username: "kafka-admin", password: SECRET["admin-password"] } as const,
      tls: { ca: AUTHORITY.cert },
      tlsServerName: true as const,
    });
    const filesAt = (tls: ZooKeeperTlsStage): RenderedFiles => {
      const { settings } = loadTestSettings(INPUT);
      const cfg = renderZooCfg(settings, Boolean(settings.zookeeper.storage.logs), tls);
      return { ...tlsOnly, zookeeper: { ...tlsOnly.zookeeper, "zoo.cfg": cfg } };
    };
    const start = (files: RenderedFiles) =>
      Promise.all(MEMBERS.map((member) => pods.start("zookeeper", member, files, "96m")));
    const host = (member: number) => pods.address("zookeeper", member);
    const sendWord = (member: number, word: string) => sendFourLetterWord(host(member), word);
    const leader = async (): Promise<number> => {
      for (const member of MEMBERS) if ((await sendWord(member, "srvr")).includes("Mode: leader")) return member;
      throw new Error("no member leads");
    };
    const outcome = (member: number, port: number, options: ConnectionOptions) =>
      connectionOutcome(host(member), port, {
        ca: AUTHORITY.cert,
        servername: pods.host("zookeeper", member),
        ...options,
      });

    before(async () => {
      pods = await LoopbackCluster.of(
        INPUT.kafka.version,
        "kafka",
        { secret: SECRET, certificates: CERTIFICATES },
        version,
      );
      tlsOnly = await renderedFiles(INPUT);
      await start(tlsOnly);
      await pods.start("kafka", 0, tlsOnly);
      await untilBrokersKnown(admin(), 1);
    });
    after(() => pods.close());

    it("R-TLS-02 R-USR-04 a broker connects to port 2281, and writes the initial users' passwords through that port", async () => {
      assert.match(pods.properties("kafka", 0).text, /^zookeeper\.connect=zookeeper-0[^,]*:2281,/m);
      const ids = pods.zookeeperAsBroker(0, "ls /brokers/ids", "get /config/users/kafka-admin");
      assert.match(ids, /^\[0\]$/m);
      assert.match(ids, /SCRAM-SHA-512/);
      const logs = MEMBERS.map((member) => pods.log("zookeeper", member)).join("");
      assert.match(logs, /Authenticated Id 'CN=kafka-broker' for scheme 'x509'/i);
      await withAdmin(admin(), (client) => client.createTopics({ topics: ["events"], partitions: 2, replicas: 1 }));
    });

    it("R-TLS-02 R-TLS-06 every TLS port accepts the CA's certificates over TLS 1.3 and 1.2, and rejects clients with no certificate or a foreign certificate", async () => {
      const leaderIndex = await leader();
      const ports = [
        ...MEMBERS.flatMap((member) => [[member, 2281] as const, [member, 3888] as const]),
        [leaderIndex, 2888] as const,
      ];
      for (const [member, port] of ports) {
        const where = `zookeeper-${member}:${port}`;
        for (const protocol of ["TLSv1.3", "TLSv1.2"] as const) {
          const [minVersion, maxVersion] = [protocol, protocol];
          const servername = pods.host("zookeeper", member);
          const found = await tryHandshake(host(member), port, {
            ca: AUTHORITY.cert,
            servername,
            ...NODE,
            minVersion,
            maxVersion,
          });
          assert.equal(found.protocol, protocol, `${where} ${found.refused ?? ""}`);
          const foreign = clientCertificate(FOREIGN, NODE_CERTIFICATE_COMMON_NAME, -1, 1);
          assert.match(await outcome(member, port, { minVersion, maxVersion }), REFUSED, `${where}: no certificate`);
          assert.match(
            await outcome(member, port, { ...foreign, minVersion, maxVersion }),
            REFUSED,
            `${where}: a foreign certificate`,
          );
        }
        assert.equal(await outcome(member, port, NODE), "open", where);
        assert.match(
          await outcome(member, port, { ...NODE, maxVersion: "TLSv1.1", minVersion: "TLSv1" }),
          /PROTOCOL|VERSION|ALERT/i,
        );
      }
    });

    it("R-CRD-14 R-TLS-02 the plaintext port 2181 answers only four-letter words", async () => {
      for (const member of MEMBERS) {
        assert.equal(await sendWord(member, "ruok"), "imok");
        assert.match(await sendWord(member, "mntr"), /zk_server_state\t(leader|follower)/);
      }
      const answers = pods.zookeeper("ls /brokers/ids", "get /config/users/kafka-admin", "addauth digest a:b", "ls /");
      assert.doesNotMatch(answers, /SCRAM|^\[.*\]$/m);
      for (const command of ["create /mine x", "addauth x509 CN=kafka-broker"]) {
        assert.doesNotMatch(pods.zookeeper(command), /^Created/m);
      }
      assert.doesNotMatch(pods.zookeeperAsBroker(0, "ls /"), /mine/);
    });

    // The remaining tests restart the ensemble, so they run for only one version.
    if (version !== BUNDLED_VERSION) return;

    it("R-CRD-12 elects a new leader over TLS after the leader is killed", async () => {
      const lost = await leader();
      await pods.stop("zookeeper", lost, "SIGKILL");
      for (let tries = 0; ; tries++) {
        assert.ok(tries < 60, "no new leader was elected");
        await sleep(500);
        const others = await Promise.all(
          MEMBERS.filter((member) => member !== lost).map((member) => sendWord(member, "srvr").catch(() => "")),
        );
        if (others.some((answer) => answer.includes("Mode: leader"))) break;
      }
      await pods.start("zookeeper", lost, tlsOnly, "96m");
      await withAdmin(admin(), (client) => client.createTopics({ topics: ["after"], partitions: 1, replicas: 1 }));
    });

    it("moves from TLS to plaintext and back one member at a time, and always has a leader", async () => {
      for (const state of ["speaks", "accepts", "off", "accepts", "speaks", "only"] as const) {
        // A deployment would reconfigure the broker too. Here the broker keeps using TLS whenever that port is open.
        for (const member of [...MEMBERS].reverse()) {
          await pods.stop("zookeeper", member);
          await pods.start("zookeeper", member, filesAt(state), "96m");
          assert.equal(typeof (await leader()), "number", `${state}: member ${member}`);
        }
        const followers = /zk_synced_followers\t(\d)/.exec(await sendWord(await leader(), "mntr"))?.[1];
        assert.equal(followers, "2", state);
        const plain = pods.zookeeper("ls /brokers");
        assert.equal(/^\[.*ids.*\]$/m.test(plain), state !== "only", `${state}: ${plain.slice(-300)}`);
        if (state !== "off") assert.match(pods.zookeeperAsBroker(0, "ls /brokers"), /^\[.*ids.*\]$/m, state);
      }
      await untilBrokersKnown(admin(), 1);
    });
  });
