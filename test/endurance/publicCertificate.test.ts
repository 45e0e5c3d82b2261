/** Adds, renews and removes the external listener's certificate on a running stack. A test CA stands in for a public CA. */
import assert from "node:assert/strict";
import { CustomObjectsApi, PatchStrategy, setHeaderOptions, type V1Secret } from "@kubernetes/client-node";
import { EXPORTER_ENDPOINT } from "../../components/monitoring/job/endpoint.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { EMBEDDED_NETWORK } from "../../local/layout.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { brokerSettings } from "../support/clients/kafkaAdmin.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import { useHosts } from "../support/cluster/clusterDns.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { renewCertificate } from "../support/cluster/renewCertificate.ts";
import { createTestCa } from "../support/security/certificates.ts";
import { tryHandshake } from "../support/security/handshakes.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
const FIRST_PORT = 30_192;
const [EXTERNAL_CERTIFICATE, BROKER_CERTIFICATE] = ["kafka-outside-certificate", "kafka-certificate"];
const KEYSTORE = "listener.name.external.ssl.keystore.location";
const hostOf = (broker: number) => `b${broker}.public.test`;

const PUBLIC_ISSUER: SettingsInput = {
  externalAccess: { certificate: { issuer: { name: "public", kind: "Issuer" } } },
};
const ALLOW_CA_CHANGE = allowUntilTomorrow("the test's clients trust both", "outside-authority-changed");
const MERGE = setHeaderOptions("Content-Type", PatchStrategy.MergePatch);

describe("a certificate for external clients", function () {
  this.timeout(900_000);
  const root = createTestCa("a public root");
  let platform: PlatformUnderTest;
  let restoreHosts: () => void;

  const certManager = (plural: string) => {
    const { kubeconfig, namespace } = platform.stack;
    return [
      kubeconfig.makeApiClient(CustomObjectsApi),
      { group: "cert-manager.io", version: "v1", namespace, plural },
    ] as const;
  };
  const clusterCa = () => String(platform.outputs["ca"]);
  /** Returns the result of a handshake by an external client that trusts only this CA. */
  const externalHandshake = (broker: number, ca: string) =>
    tryHandshake(EMBEDDED_NETWORK.node, FIRST_PORT + broker, { servername: hostOf(broker), ca });
  const loadTrusting = async (ca: string) =>
    startLoad({
      ...(await platform.login("kafka-client-app")),
      brokers: [`${hostOf(0)}:${FIRST_PORT}`],
      tls: { ca },
      topic: TOPIC,
      ratePerSecond: 40,
    });
  const starts = async () => {
    const { metadata, status } = await platform.pods.get("kafka-0");
    return [metadata?.uid, ...(status?.containerStatuses ?? []).map(({ restartCount }) => restartCount)];
  };
  /** Runs `cause`, and waits until each port serves a new certificate. */
  const untilRenewed = async (
    ports: readonly (() => ReturnType<typeof tryHandshake>)[],
    cause: () => Promise<unknown>,
  ) => {
    const serials = async () => (await Promise.all(ports.map((port) => port()))).map(({ serial }) => serial);
    const before = await serials();
    assert.ok(!before.includes(undefined));
    await cause();
    await pollUntil("each port serves a new certificate", 180, async () => {
      // Changing a pod makes the kubelet update the pod's mounted files immediately.
      const body = { metadata: { annotations: { "test/looked": String(Math.floor(Date.now() / 5_000)) } } };
      for (const name of ["kafka-0", "kafka-controller-0"])
        await platform.pods.core.patchNamespacedPod({ name, namespace: platform.stack.namespace, body }, MERGE);
      return (await serials()).every((serial, index) => serial !== undefined && serial !== before[index]);
    });
  };

  before(async () => {
    restoreHosts = useHosts(new Map([0, 1].map((broker) => [hostOf(broker), EMBEDDED_NETWORK.node])));
    platform = await PlatformUnderTest.open("public", {
      ...SELFMONITOR_STAGING,
      security: { mode: "scram-tls" },
      controllers: { ...SELFMONITOR_STAGING.controllers, replicas: 1 },
      kafka: {
        replicas: 1,
        replicationFactor: 1,
        minInSyncReplicas: 1,
        // A starting broker uses the configs of its last snapshot until it has read the later records.
        config: { "metadata.log.max.snapshot.interval.ms": "5000" },
      },
      externalAccess: {
        enabled: true,
        type: "nodePort",
        hostTemplate: "b{id}.public.test",
        nodePorts: { first: FIRST_PORT },
      },
      // The local cluster has no Prometheus Operator.
      monitoring: { enabled: true, operator: false },
      users: { items: { app: { roles: loadRoles(TOPIC) } } },
    });
    await platform.up();
    const [api, issuers] = certManager("issuers");
    const metadata = { name: "public" };
    const keys: unknown = { metadata, stringData: { "tls.crt": root.cert, "tls.key": root.key } };
    await platform.pods.core.createNamespacedSecret({ namespace: issuers.namespace, body: keys as V1Secret });
    const body = { apiVersion: "cert-manager.io/v1", kind: "Issuer", metadata, spec: { ca: { secretName: "public" } } };
    await api.createNamespacedCustomObject({ ...issuers, body });
  });
  after(async () => {
    await platform.close();
    restoreHosts();
  });

  it("R-TLS-04 is served as soon as the deployment ends, even by a broker whose dynamic config refers to the internal key store", async () => {
    // The sidecar of earlier releases stored this config.
    const stored = `${KEYSTORE}=/run/secrets/kafka-platform/certificates/tls-combined.pem`;
    await kafkaTool(platform, "kafka-configs.sh", "--alter", "--broker", "0", "--add-config", stored);
    await assert.rejects(platform.preview(PUBLIC_ISSUER), /outside-authority-changed/);
    await platform.up({ ...PUBLIC_ISSUER, ...ALLOW_CA_CHANGE });
    assert.equal((await externalHandshake(0, root.cert)).refused, undefined);
    assert.match((await externalHandshake(0, clusterCa())).refused ?? "", /UNABLE_TO_VERIFY_LEAF_SIGNATURE/);
    const inside = await platform.login("kafka-admin", platform.stack.namespace);
    assert.match((await brokerSettings(inside, 0, [KEYSTORE]))[KEYSTORE] ?? "", /outside\.pem$/);
  });

  it("R-TLS-03 is renewed together with the internal certificates and then with a new subject, while clients that trust only its root keep writing", async () => {
    const startsBefore = await starts();
    const outside = () => externalHandshake(0, root.cert);
    const inside = (pod: string, port: number) => async () =>
      tryHandshake((await platform.pods.get(pod)).status?.podIP ?? "", port, {
        servername: "localhost",
        ca: clusterCa(),
      });
    const load = await loadTrusting(root.cert);
    await untilRenewed([outside, inside("kafka-0", 9092), inside("kafka-controller-0", 9093)], async () => {
      for (const name of [EXTERNAL_CERTIFICATE, BROKER_CERTIFICATE, "kafka-controller-certificate"])
        await renewCertificate(platform.stack, name);
    });
    await load.more(100);
    const [api, certificates] = certManager("certificates");
    const body = { spec: { subject: { organizations: ["another subject"] } } };
    await untilRenewed([outside], () =>
      api.patchNamespacedCustomObject({ ...certificates, name: EXTERNAL_CERTIFICATE, body }, MERGE),
    );
    await load.more(100);
    assertIntactDelivery(await load.stop(), 200, "The public certificate of the external listener is renewed");
    assert.deepEqual(await starts(), startsBefore);
  });

  it("R-TLS-10 is monitored by the exporter, which reports the expiry of the served certificate", async () => {
    const [api, certificates] = certManager("certificates");
    const { status } = (await api.getNamespacedCustomObject({ ...certificates, name: EXTERNAL_CERTIFICATE })) as {
      status: { notAfter: string };
    };
    const line = `not_after_timestamp_seconds{broker="0",listener="external"} ${Date.parse(status.notAfter) / 1000}\n`;
    await pollUntil(line, 60, async () => {
      const [exporter] = await platform.pods.untilReady("kafka-exporter", 1);
      const answer = await fetch(
        `http://${exporter?.status?.podIP ?? ""}:${EXPORTER_ENDPOINT.port}${EXPORTER_ENDPOINT.paths.metrics}`,
      );
      return (await answer.text()).includes(line);
    });
  });

  it("R-OPS-02 includes the host name of a new broker before partitions move to that broker", async () => {
    const startsBefore = await starts();
    const load = await loadTrusting(root.cert);
    await platform.up({ ...PUBLIC_ISSUER, kafka: { replicas: 2 } });
    assert.equal((await externalHandshake(1, root.cert)).refused, undefined);
    await load.more(100);
    assertIntactDelivery(await load.stop(), 100);
    assert.deepEqual(await starts(), startsBefore);
  });

  it("R-TLS-04 can be removed, after which the brokers start without its file and serve the internal certificate", async () => {
    await platform.up({ kafka: { replicas: 2 }, ...ALLOW_CA_CHANGE });
    for (const broker of [0, 1]) assert.equal((await externalHandshake(broker, clusterCa())).refused, undefined);
    const load = await loadTrusting(clusterCa());
    await load.more(100);
    assertIntactDelivery(await load.stop(), 100);
  });
});
