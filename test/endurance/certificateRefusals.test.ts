/** Listeners with `clientCa` admit only their own CA, and no certificate becomes a platform user or another user. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { defaultKafkaImage, defaultKafkaVersion } from "../../kafka/versions.ts";
import { ensureLocalCluster } from "../../local/index.ts";
import { CertificateProducers, type RunningProducer } from "../support/clients/certificateProducers.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { clientCertificate, createTestCa, type SignedCertificate } from "../support/security/certificates.ts";
import { connectionOutcome } from "../support/security/handshakes.ts";

const OLDEST_VERSION = "4.0.2";
const POD = "kafka-0";
const TOPIC = "orders";
const PORTS = { replication: 9091, controller: 9093, apps: 9096, partners: 9097, vendors: 9098 };
type Listener = keyof typeof PORTS;

const [NO_ERROR, TOPIC_AUTHORIZATION_FAILED] = [0, 29];

const issue = (ca: SignedCertificate, commonName: string) => clientCertificate(ca, commonName, -1, 1);

for (const version of [defaultKafkaVersion("kraft"), OLDEST_VERSION])
  describe(`client certificates on Kafka ${version}`, function () {
    this.timeout(400_000);
    const [companyCa, retiredCa, vendorCa] = [createTestCa("company"), createTestCa("retired"), createTestCa("vendor")];
    let platform: PlatformUnderTest;
    /** The test signs with the key of the platform's CA, to get subjects that the platform would never request. */
    let platformCa: SignedCertificate;

    const withListeners = (company: string): SettingsInput => ({
      certificates: { clients: { companyCas: { company, vendor: vendorCa.cert } } },
      listeners: {
        additional: {
          apps: { type: "internal", port: PORTS.apps, clientCa: "platform" },
          partners: { type: "internal", port: PORTS.partners, clientCa: "company" },
          vendors: {
            type: "loadBalancer",
            port: PORTS.vendors,
            hostTemplate: "b{id}.vendors.test",
            addressTimeout: null,
            clientCa: "vendor",
          },
        },
      },
      users: {
        items: {
          orders: { certificate: true },
          billing: { roles: loadRoles(TOPIC), password: false, certificateSubjects: { company: ["CN=billing"] } },
        },
      },
    });

    const podHost = () => `${POD}.kafka-headless.${platform.stack.namespace}.svc.cluster.local`;
    const nodesCa = () => String(platform.outputs["ca"]);
    const logOf = (container: string) =>
      platform.pods.core.readNamespacedPodLog({ name: POD, namespace: platform.stack.namespace, container });

    async function readKeyPair(name: string): Promise<SignedCertificate> {
      const { data = {} } = await platform.pods.core.readNamespacedSecret({
        name,
        namespace: platform.stack.namespace,
      });
      const text = (key: string) => Buffer.from(data[key] ?? "", "base64").toString();
      return { cert: text("tls.crt"), key: text("tls.key") };
    }

    /** Returns whether a connection stays open with TLS 1.2 and with TLS 1.3. */
    async function staysOpen(listener: Listener, certificate?: SignedCertificate): Promise<boolean[]> {
      const address = (await platform.pods.get(POD)).status?.podIP ?? "";
      const options = { ca: nodesCa(), servername: podHost(), ...certificate };
      const outcomes = (["TLSv1.2", "TLSv1.3"] as const).map((maxVersion) =>
        connectionOutcome(address, PORTS[listener], { ...options, maxVersion }),
      );
      return (await Promise.all(outcomes)).map((outcome) => outcome === "open");
    }

    /** Returns the error codes for describing the topic, which every role allows, and for creating another topic. */
    async function errorCodes(listener: Listener, certificate: SignedCertificate): Promise<unknown[]> {
      const client = createKafkaClusterClient({
        brokers: [`${podHost()}:${PORTS[listener]}`],
        security: { protocol: "SSL", tls: { ca: nodesCa(), ...certificate } },
        requestTimeout: 15_000,
      });
      const topic = { name: "another", numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
      try {
        const described = await client.call("any", "Metadata", [TOPIC], false, false);
        const created = await client.call("any", "CreateTopics", [topic], 10_000, true);
        return [described.topics[0]?.errorCode, created.topics[0]?.errorCode];
      } finally {
        await client.close();
      }
    }

    function itKeepsCertificatesApart(when: string): void {
      it(`stores no TLS settings of the additional listeners in the dynamic broker config ${when}`, async () => {
        await pollUntil("the sidecar has reloaded the listeners", 60, async () => {
          const log = await logOf("sidecar");
          return ["APPS", "PARTNERS", "VENDORS"].every((name) => log.includes(`EXTRA_${name} serves the mounted`));
        });
        const stored = await kafkaTool(platform, "kafka-configs.sh", "--describe", "--broker", "0");
        assert.match(stored, /listener\.name\.client_tls\.ssl\.truststore\.location/);
        assert.doesNotMatch(stored, /listener\.name\.extra_\w+\.ssl\./);
      });

      it(`lets users write and read with their certificates ${when}`, async () => {
        const users = [
          ["apps", issue(platformCa, "orders:1")],
          ["partners", issue(companyCa, "billing")],
        ] as const;
        for (const [listener, certificate] of users) {
          assert.deepEqual(await errorCodes(listener, certificate), [NO_ERROR, TOPIC_AUTHORIZATION_FAILED], listener);
          const load = await startLoad({
            brokers: [`${podHost()}:${PORTS[listener]}`],
            tls: { ca: nodesCa(), ...certificate },
            tlsServerName: true,
            topic: TOPIC,
            maxRecords: 100,
          });
          assertIntactDelivery(await load.stop(), 1);
        }
      });

      it(`gives no rights to a certificate with the name of a platform user or another user ${when}`, async () => {
        const names = ["kafka-admin", "kafka-broker", "orders", "x\nkafka-admin"];
        const impostors = [
          ["apps", platformCa, [...names, "billing", "orders:2", "orders:1\n", "kafka-admin:1"]],
          ["partners", companyCa, [...names, "orders:1", "cert:orders:1", "billing\n", "this is me"]],
          ["vendors", vendorCa, ["billing"]],
        ] as const;
        for (const [listener, ca, commonNames] of impostors)
          for (const name of commonNames) {
            const denied = [TOPIC_AUTHORIZATION_FAILED, TOPIC_AUTHORIZATION_FAILED];
            assert.deepEqual(await errorCodes(listener, issue(ca, name)), denied, `${listener}: ${name}`);
          }
        const principals = ["cert:unknown", "cert:orders:2", "dn:company:CN=this is me", "dn:vendor:CN=billing"];
        for (const principal of principals)
          await pollUntil(`the audit log has a denial of ${principal}`, 10, async () =>
            (await logOf("kafka")).includes(`Principal = User:${principal} is Denied`),
          );
        assert.doesNotMatch(await logOf("kafka"), /Failed to map name/);
      });

      it(`rejects the TLS handshake on each port if the certificate is from any other CA ${when}`, async () => {
        const certificates = {
          node: await readKeyPair("kafka-certificate"),
          platform: issue(platformCa, "kafka-broker"),
          company: issue(companyCa, "kafka-broker"),
          vendor: issue(vendorCa, "kafka-broker"),
          anchor: await readKeyPair("kafka-clients-ca-anchor"),
          none: undefined,
        };
        const admitted: Record<Listener, keyof typeof certificates> = {
          replication: "node",
          controller: "node",
          apps: "platform",
          partners: "company",
          vendors: "vendor",
        };
        for (const [listener, expected] of Object.entries(admitted))
          for (const [name, certificate] of Object.entries(certificates)) {
            const isOpen = name === expected;
            assert.deepEqual(
              await staysOpen(listener as Listener, certificate),
              [isOpen, isOpen],
              `${name} at ${listener}`,
            );
          }
      });
    }

    before(async () => {
      // The local cluster has only the default versions until a stack asks for another.
      await ensureLocalCluster(() => undefined, { images: [defaultKafkaImage("apache", version)], certManager: true });
      platform = await PlatformUnderTest.open("certificate-refusals", {
        preset: "none",
        deletionProtection: false,
        monitoring: { enabled: false },
        security: { mode: "scram-tls" },
        kafka: { version, replicas: 1 },
        controllers: { mode: "combined" },
        topics: { items: { [TOPIC]: { partitions: 1 } } },
        users: { items: { orders: { roles: loadRoles(TOPIC) } } },
      });
      await platform.up();
    });
    after(() => platform.close());

    it("adds the listeners under load, and loses no acknowledged record", async () => {
      const load = await startLoad({
        ...(await platform.login("kafka-client-orders")),
        topic: TOPIC,
        ratePerSecond: 20,
      });
      let report;
      try {
        await platform.up(withListeners(companyCa.cert + retiredCa.cert));
        await load.more(20);
      } finally {
        report = await load.stop();
      }
      // The only broker is down during its restart, so some sends may fail.
      assert.deepEqual([report.lost, report.duplicates], [[], []]);
      platformCa = await readKeyPair("kafka-clients-ca");
    });

    itKeepsCertificatesApart("after the sidecar's first reload");

    describe("when a certificate of a company's CA is dropped", () => {
      const retired = issue(retiredCa, "billing");
      let java: CertificateProducers;
      let running: RunningProducer;
      let previousPod: string | undefined;

      before(async () => {
        java = await CertificateProducers.open(`${podHost()}:${PORTS.partners}`, nodesCa(), TOPIC);
        java.writeKeyFile(retired);
        running = java.start();
        await pollUntil("the Java client writes", 90, () => Promise.resolve(running.acknowledged() > 0));
        java.writeKeyFile(issue(companyCa, "billing"));
        assert.deepEqual(await staysOpen("partners", retired), [true, true]);
        previousPod = (await platform.pods.get(POD)).metadata?.uid;
        await platform.up(withListeners(companyCa.cert));
      });
      after(() => {
        java.close();
      });

      // A reload of the trust store would refuse new connections, but let an open connection go on writing.
      it("restarts the broker, and then refuses that CA", async () => {
        assert.notEqual((await platform.pods.get(POD)).metadata?.uid, previousPod);
        assert.deepEqual(await staysOpen("partners", retired), [false, false]);
      });

      it("cuts off a running Java client although its key file was replaced, and admits a new client", async () => {
        const acknowledged = running.acknowledged();
        await pollUntil("the running client is refused", 60, () =>
          Promise.resolve(running.log().includes("failed authentication")),
        );
        const restarted = java.start();
        await pollUntil("the new client writes", 90, () => Promise.resolve(restarted.acknowledged() > 0));
        assert.equal(running.acknowledged(), acknowledged);
      });
    });

    // Mocha runs the tests of a suite before its inner suites, so these tests need a suite to come after the restart.
    describe("with the restarted broker", () => {
      itKeepsCertificatesApart("after a restart");
    });
  });
