/** A running stack gets internal and load balancer listeners under load, and clients connect to each with their Secret. */
import assert from "node:assert/strict";
import { CustomObjectsApi, type V1Secret } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { formatPropertyLine } from "../../kafka/properties.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import { useHosts } from "../support/cluster/clusterDns.ts";
import { scriptPod } from "../support/cluster/kube.ts";
import { assignLoadBalancerAddresses } from "../support/cluster/loadBalancers.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { createTestCa } from "../support/security/certificates.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "orders";
const USER_SECRET = "kafka-client-app";
const BROKER_IDS = [0, 1, 2];

const SETTINGS: SettingsInput = {
  preset: "none",
  environment: "dev",
  deletionProtection: false,
  monitoring: { enabled: false },
  security: { mode: "scram-tls" },
  kafka: {
    replicas: 3,
    replicationFactor: 3,
    minInSyncReplicas: 2,
    heap: "384m",
    resources: { requests: { cpu: "100m", memory: "768Mi" }, limits: { memory: "1Gi" } },
  },
  controllers: { ...SELFMONITOR_STAGING.controllers, replicas: 1 },
  topics: { items: { [TOPIC]: { partitions: 3 } } },
  users: { items: { app: { roles: loadRoles(TOPIC) } } },
};

const WITH_LISTENERS: SettingsInput = {
  listeners: {
    additional: {
      apps: { type: "internal", port: 9096 },
      corp: { type: "internal", port: 9097, certificate: { issuer: { name: "company", kind: "Issuer" } } },
      office: {
        type: "loadBalancer",
        port: 9095,
        advertisedPort: 9443,
        hostTemplate: "b{id}.office.test",
        bootstrapHost: "kafka.office.test",
      },
    },
  },
};

describe("additional listeners on pods", function () {
  this.timeout(600_000);
  const companyCa = createTestCa("a company's root");
  let platform: PlatformUnderTest;
  /** The address of each load balancer, by its host. */
  const addressByHost = new Map<string, string>();
  let restoreHosts: () => void;

  const podAddresses = (port: number) =>
    BROKER_IDS.map((id) => `kafka-${id}.kafka-headless.${platform.stack.namespace}.svc.cluster.local:${port}`);
  const expectedBrokers = () => ({
    apps: podAddresses(9096),
    corp: podAddresses(9097),
    office: BROKER_IDS.map((id) => `b${id}.office.test:9443`),
  });

  async function createCompanyIssuer(): Promise<void> {
    const { kubeconfig, namespace } = platform.stack;
    const metadata = { name: "company" };
    const keys: unknown = { metadata, stringData: { "tls.crt": companyCa.cert, "tls.key": companyCa.key } };
    await platform.pods.core.createNamespacedSecret({ namespace, body: keys as V1Secret });
    await kubeconfig.makeApiClient(CustomObjectsApi).createNamespacedCustomObject({
      group: "cert-manager.io",
      version: "v1",
      namespace,
      plural: "issuers",
      body: { apiVersion: "cert-manager.io/v1", kind: "Issuer", metadata, spec: { ca: { secretName: "company" } } },
    });
  }

  async function provideLoadBalancers(): Promise<void> {
    const addresses = await assignLoadBalancerAddresses(platform.pods.core, platform.stack.namespace);
    addressByHost.set("kafka.office.test", addresses.get("kafka-external-office") ?? "");
    for (const id of BROKER_IDS)
      addressByHost.set(`b${id}.office.test`, addresses.get(`kafka-${id}-external-office`) ?? "");
  }

  before(async () => {
    restoreHosts = useHosts(addressByHost);
    platform = await PlatformUnderTest.open("listeners", SETTINGS);
    await platform.up();
    await createCompanyIssuer();
  });
  after(async () => {
    await platform.close();
    restoreHosts();
  });

  it("adds the listeners in a rolling restart that loses no acknowledged record", async () => {
    const load = await startLoad({ ...(await platform.login(USER_SECRET)), topic: TOPIC, ratePerSecond: 40 });
    let report;
    try {
      await platform.up(WITH_LISTENERS);
      await provideLoadBalancers();
      await load.more(100);
    } finally {
      report = await load.stop();
    }
    assertIntactDelivery(report, 100);
    const listed = Object.entries(expectedBrokers()).map(([name, brokers]) => [name, brokers.join(",")]);
    assert.deepEqual(platform.outputs["listenerBrokers"], Object.fromEntries(listed));
  });

  it("lets a Java client reach every broker with each listener's file from the user's Secret", async () => {
    const trustCompany = [
      formatPropertyLine(["ssl.truststore.type", "PEM"]),
      formatPropertyLine(["ssl.truststore.certificates", companyCa.cert]),
    ];
    const script = [
      "cp /etc/kafka-client/*.properties /tmp",
      `cat >> /tmp/corp.properties <<'END'\n${trustCompany.join("\n")}\nEND`,
      "for name in apps corp office; do",
      '  /opt/kafka/bin/kafka-broker-api-versions.sh --command-config "/tmp/$name.properties" \\',
      '    --bootstrap-server "$(cat "/etc/kafka-client/$name.bootstrap.servers")" | grep -e "->" | sort',
      "done",
    ].join("\n");
    const image = (await platform.pods.get("kafka-0")).spec?.containers[0]?.image ?? "";
    const hostAliases = [...addressByHost].map(([host, ip]) => ({ ip, hostnames: [host] }));
    const pod = Object.assign(scriptPod(image, script, { files: USER_SECRET }), { hostAliases });
    const { log } = await platform.runPod("java-client", pod, platform.clientNamespace);
    const answered = [...log.matchAll(/^(\S+) \(id: .*\) -> \($/gm)].map(([, address]) => address);
    assert.deepEqual(answered, Object.values(expectedBrokers()).flat(), log);
  });

  it("writes and reads records through the load balancers, and through the bootstrap Service's new port", async () => {
    const login = await platform.login(USER_SECRET);
    const internal = `kafka.${platform.stack.namespace}.svc.cluster.local:9096`;
    for (const bootstrap of ["kafka.office.test:9443", internal]) {
      const load = await startLoad({ ...login, brokers: [bootstrap], topic: TOPIC, maxRecords: 200 });
      await load.more(100);
      assertIntactDelivery(await load.stop(), 100);
    }
  });

  it("changes nothing in a second deployment", async () => {
    await platform.up(WITH_LISTENERS, { expectNoChanges: true });
  });
});
