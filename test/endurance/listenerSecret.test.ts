/** Listeners serve certificates from existing Secrets, which are created late, renewed, broken and deleted. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { copyFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { PatchStrategy, setHeaderOptions, type V1Secret } from "@kubernetes/client-node";
import { EXPORTER_ENDPOINT } from "../../components/monitoring/job/endpoint.ts";
import { cacheFolder } from "../../local/cache.ts";
import { ensurePulumiEngine } from "../../local/index.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { renewCertificate } from "../support/cluster/renewCertificate.ts";
import { STACK_PASSPHRASE } from "../support/engine/stackUnderTest.ts";
import {
  createTestCa,
  RSA_KEY_OPTIONS,
  type SignedCertificate,
  serverCertificate,
} from "../support/security/certificates.ts";
import { tryHandshake } from "../support/security/handshakes.ts";

const POD = "kafka-0";
const TOPIC = "orders";
const PORTS = { client: 9092, external: 9094, office: 9095, apps: 9096, plain: 9097 };
const [CORP_SECRET, PUBLIC_SECRET] = ["corp-tls", "public-tls"];
const [OFFICE_HOST, PUBLIC_HOST] = ["b0.corp.test", "b0.public.test"];
const MERGE = setHeaderOptions("Content-Type", PatchStrategy.MergePatch);

const serialOf = ({ cert }: SignedCertificate) => new X509Certificate(cert).serialNumber;

describe("listeners with certificates from existing Secrets", function () {
  this.timeout(600_000);
  const root = createTestCa("the company's root");
  let platform: PlatformUnderTest;
  /** The certificates that the listeners must serve. */
  let corp: SignedCertificate;
  let external: SignedCertificate;

  const podHost = () => `${POD}.kafka-headless.${platform.stack.namespace}.svc.cluster.local`;
  const issueCorp = (subject: string, days?: readonly [number, number], keyOptions?: readonly string[]) =>
    serverCertificate(root, subject, ["*.corp.test", podHost()], days, keyOptions);
  const storeSecret = async (name: string, { key, cert }: SignedCertificate) => {
    const { core } = platform.pods;
    const { namespace } = platform.stack;
    const secret: unknown = {
      metadata: { name },
      type: "kubernetes.io/tls",
      stringData: { "tls.crt": cert + root.cert, "tls.key": key },
    };
    const body = secret as V1Secret;
    await core
      .createNamespacedSecret({ namespace, body })
      .catch(() => core.replaceNamespacedSecret({ name, namespace, body }));
  };
  const logOf = (container: string) =>
    platform.pods.core
      .readNamespacedPodLog({ name: POD, namespace: platform.stack.namespace, container })
      .catch(() => "");
  /** Polls while it changes the pod, which makes the kubelet update the pod's files at once. */
  const untilUpdated = (what: string, check: () => Promise<boolean>) =>
    pollUntil(what, 120, async () => {
      const body = { metadata: { annotations: { "test/looked": String(Math.floor(Date.now() / 3_000)) } } };
      await platform.pods.core.patchNamespacedPod({ name: POD, namespace: platform.stack.namespace, body }, MERGE);
      return check();
    });
  /** Returns the serial number that a TLS 1.2 client sees, or why its handshake failed. */
  const served = async (port: number, servername: string, ca = root.cert) => {
    const address = (await platform.pods.get(POD)).status?.podIP ?? "";
    const { serial, refused } = await tryHandshake(address, port, { servername, ca, maxVersion: "TLSv1.2" });
    return serial ?? `refused: ${refused ?? ""}`;
  };
  const servedFromSecrets = () =>
    Promise.all([
      served(PORTS.office, OFFICE_HOST),
      served(PORTS.apps, podHost()),
      served(PORTS.external, PUBLIC_HOST),
    ]);
  const expectedSerials = () => [corp, corp, external].map(serialOf);
  const untilServedFromSecrets = () =>
    untilUpdated("the Secrets are served", async () => String(await servedFromSecrets()) === String(expectedSerials()));
  const starts = async () => {
    const { metadata, status } = await platform.pods.get(POD);
    return [metadata?.uid, ...(status?.containerStatuses ?? []).map(({ restartCount }) => restartCount)];
  };
  const readMetrics = async () => {
    const [exporter] = await platform.pods.untilReady("kafka-exporter", 1);
    const url = `http://${exporter?.status?.podIP ?? ""}:${EXPORTER_ENDPOINT.port}${EXPORTER_ENDPOINT.paths.metrics}`;
    return (await fetch(url, { signal: AbortSignal.timeout(10_000) })).text();
  };
  /** Waits until the exporter reports `count` listeners with an unusable Secret, each with this value of `serves`. */
  const untilExported = (count: number, serves = "") =>
    pollUntil(`${count} unusable Secrets ${serves}`, 90, async () => {
      const samples = (await readMetrics()).match(/^kafka_listener_secret_unusable\{.*/gm) ?? [];
      return samples.length === count && samples.every((sample) => sample.includes(`serves="${serves}"`));
    });
  /** Runs `restart` for the broker. The command reads stack files only from the project's folder. */
  const runRestartCommand = async () => {
    const { name, configFile } = platform.stack;
    const env = {
      ...process.env,
      ...(await ensurePulumiEngine({ progress: () => undefined })).env,
      KUBECONFIG: embeddedClusterPaths(cacheFolder()).kubeconfig,
      PULUMI_BACKEND_URL: `file://${join(dirname(configFile), "backend")}`,
      PULUMI_CONFIG_PASSPHRASE: STACK_PASSPHRASE,
    };
    const copy = join(PROJECT_ROOT, `Pulumi.${name}.yaml`);
    copyFileSync(configFile, copy);
    try {
      const args = ["deploy/command.mjs", "restart", name, POD, "--yes"];
      return await promisify(execFile)(process.execPath, args, { cwd: PROJECT_ROOT, env });
    } finally {
      rmSync(copy);
    }
  };
  const writeAndRead = async (port: number, ca: string) => {
    const client = { ...(await platform.login("kafka-client-app")), brokers: [`${podHost()}:${port}`], tls: { ca } };
    const load = await startLoad({ ...client, topic: TOPIC, ratePerSecond: 40, maxRecords: 400 });
    const written = await load.more(20).then(
      () => undefined,
      (error: unknown) => error,
    );
    const { lost, missed } = await load.stop();
    assert.deepEqual({ written, lost, missed }, { written: undefined, lost: [], missed: 0 });
  };

  before(async () => {
    const certificate = { secret: CORP_SECRET };
    platform = await PlatformUnderTest.open("listener-secret", {
      preset: "none",
      deletionProtection: false,
      security: { mode: "scram-tls" },
      kafka: { replicas: 1 },
      externalAccess: {
        enabled: true,
        hostTemplate: "b{id}.public.test",
        addressTimeout: null,
        certificate: { secret: PUBLIC_SECRET },
      },
      listeners: {
        additional: {
          office: {
            type: "loadBalancer",
            port: PORTS.office,
            hostTemplate: "b{id}.corp.test",
            addressTimeout: null,
            certificate,
          },
          apps: { type: "internal", port: PORTS.apps, certificate },
          plain: { type: "internal", port: PORTS.plain },
        },
      },
      // The local cluster has no Prometheus Operator.
      monitoring: { enabled: true, operator: false },
      topics: { items: { [TOPIC]: { partitions: 1 } } },
      users: { items: { app: { roles: loadRoles(TOPIC) } } },
    });
  });
  after(() => platform.close());

  it("start without the Secrets, with a warning, and then serve a PKCS #1 RSA key to TLS 1.2 clients", async () => {
    const rsa = issueCorp("kafka", undefined, RSA_KEY_OPTIONS);
    corp = { ...rsa, key: createPrivateKey(rsa.key).export({ type: "pkcs1", format: "pem" }) };
    external = serverCertificate(root, "kafka", [PUBLIC_HOST], undefined, RSA_KEY_OPTIONS);
    const { warnings } = await platform.up();
    assert.match(JSON.stringify(warnings), /listener \w+ of kafka-0 cannot use Secret [\w-]+: it does not exist/);
    await storeSecret(CORP_SECRET, corp);
    await storeSecret(PUBLIC_SECRET, external);
    await untilServedFromSecrets();
  });

  it("serve a renewed certificate with another subject and key type without a restart, while a client writes", async () => {
    const running = await starts();
    const load = await startLoad({
      ...(await platform.login("kafka-client-app")),
      brokers: [`${podHost()}:${PORTS.apps}`],
      tls: { ca: root.cert },
      topic: TOPIC,
      ratePerSecond: 40,
    });
    try {
      corp = issueCorp("another subject");
      await storeSecret(CORP_SECRET, corp);
      await untilServedFromSecrets();
      await load.more(50);
    } finally {
      assertIntactDelivery(await load.stop(), 50, "A listener's certificate is replaced in an existing Secret");
    }
    assert.deepEqual(await starts(), running);
  });

  it("keep their certificates if the Secrets are expired or deleted, while the nodes' certificate is still renewed", async () => {
    const running = await starts();
    await storeSecret(CORP_SECRET, issueCorp("kafka", [-2, -1]));
    await platform.pods.core.deleteNamespacedSecret({ name: PUBLIC_SECRET, namespace: platform.stack.namespace });
    await untilUpdated("the sidecar reports both Secrets", async () => {
      const log = await logOf("sidecar");
      return [
        /corp-tls: the certificate expired .* keeps its previous/,
        /public-tls: it does not exist .* keeps its previous/,
      ].every((line) => line.test(log));
    });
    const servedByNodes = () =>
      Promise.all([PORTS.client, PORTS.plain].map((port) => served(port, podHost(), String(platform.outputs["ca"]))));
    const [previous] = await servedByNodes();
    await renewCertificate(platform.stack, "kafka-certificate");
    await untilUpdated("the nodes' certificate is renewed", async () =>
      (await servedByNodes()).every((serial) => serial !== previous && !serial.startsWith("refused")),
    );
    assert.deepEqual(await servedFromSecrets(), expectedSerials());
    assert.deepEqual(await starts(), running);
    await platform.pods.untilReady("kafka", 1, 10);
  });

  it("have no TLS settings in the dynamic broker config if they are additional listeners", async () => {
    const stored = await kafkaTool(platform, "kafka-configs.sh", "--describe", "--broker", "0");
    assert.match(stored, /listener\.name\.client_tls\.ssl\.truststore\.location/);
    assert.doesNotMatch(stored, /listener\.name\.extra_\w+\.ssl\./);
  });

  it("are monitored by the exporter, which reports the expiry of the served certificate", async () => {
    const expiry = Date.parse(new X509Certificate(corp.cert).validTo) / 1000;
    const line = `not_after_timestamp_seconds{broker="0",listener="extra_office"} ${expiry}\n`;
    await pollUntil(line, 60, async () => (await readMetrics()).includes(line));
    await untilExported(3, "previous");
  });

  it("keep `restart` from stopping a broker that would lose their certificates", async () => {
    const running = await starts();
    await assert.rejects(runRestartCommand(), ({ stdout, stderr }: { stdout: string; stderr: string }) => {
      const output = `${stdout}${stderr}`.replaceAll(/\s+/g, " ");
      assert.match(output, /kafka-0 must keep running, because listener \w+ of kafka-0 cannot use Secret/);
      return true;
    });
    assert.deepEqual(await starts(), running);
  });

  it("let a deleted pod come back and serve its other listeners while the Secrets are unusable", async () => {
    const [uid] = await starts();
    await platform.pods.remove(POD);
    await pollUntil("a new pod is Ready", 240, async () => {
      const pod = await platform.pods.get(POD);
      return pod.metadata?.uid !== uid && isPodReady(pod);
    });
    const platformCa = String(platform.outputs["ca"]);
    const ofNodes = await served(PORTS.plain, podHost(), platformCa);
    assert.doesNotMatch(ofNodes, /^refused/);
    assert.equal(await served(PORTS.office, podHost(), platformCa), ofNodes);
    for (const result of await servedFromSecrets()) assert.match(result, /^refused/);
    await untilExported(3, "fallback");
    await writeAndRead(PORTS.plain, platformCa);
    const { problems } = await platform.stack.status();
    assert.match(
      JSON.stringify(problems),
      /Listener EXTRA_OFFICE of kafka-0 cannot use Secret corp-tls: the certificate expired/,
    );
  });

  it("replace the fallback without a restart once the Secrets are repaired", async () => {
    const running = await starts();
    corp = issueCorp("repaired", undefined, RSA_KEY_OPTIONS);
    await storeSecret(CORP_SECRET, corp);
    await storeSecret(PUBLIC_SECRET, external);
    await untilServedFromSecrets();
    await writeAndRead(PORTS.apps, root.cert);
    await untilExported(0);
    assert.deepEqual(await starts(), running);
  });
});
