/**
 * Moves external access from load balancers to a real gateway with the settings of docs/external-access.md, and then
 * makes further changes, while two external applications write and read.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { KubernetesObjectApi, PatchStrategy, setHeaderOptions } from "@kubernetes/client-node";
import { parse } from "yaml";
import type { SettingsInput } from "../../components/schema.ts";
import type { DeployEvent } from "../../deploy/index.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";
import {
  type ExternalClientsReport,
  type RunningExternalClients,
  startExternalClients,
} from "../support/clients/externalClients.ts";
import { loadRoles } from "../support/clients/load.ts";
import { type GatewayListener, type RunningGateway, startGateway } from "../support/cluster/gateway.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { renewCertificate } from "../support/cluster/renewCertificate.ts";
import { findSectionBlocks } from "../support/pages/codeBlocks.ts";
import { recordEvent } from "../support/reporting/reliability.ts";
import { createTestCa } from "../support/security/certificates.ts";
import { tryHandshake } from "../support/security/handshakes.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const PAGE = readFileSync(join(import.meta.dirname, "../../docs/external-access.md"), "utf8");
const [ofGateway = "", ofListeners = ""] = findSectionBlocks(PAGE, "Through a gateway", "yaml");
const [ofBalancers = ""] = findSectionBlocks(PAGE, "Through load balancers", "yaml");
const settingsIn = (block: string) => parse(block.replaceAll("kafka-platform:", "")) as SettingsInput;
const listenersFor = (namespace: string) =>
  (
    parse(ofListeners.replace("metadata.name: kafka", `metadata.name: ${namespace}`)) as {
      listeners: GatewayListener[];
    }
  ).listeners;
const [THROUGH_GATEWAY, THROUGH_BALANCERS] = [settingsIn(ofGateway), settingsIn(ofBalancers)];

const TOPIC = "orders";
const NAMESPACE = "test-gateway";
const EDGE = { name: "edge", namespace: "gateways" };
const [ADDRESS, PORT] = ["127.0.0.21", 443];
const hostOf = (name: string) => `${name}.kafka.example.com`;
const HOSTS = ["bootstrap", "b0", "b1", "b2"].map(hostOf);
const balancerAddress = (index: number) => `127.0.0.${31 + index}`;
const GATEWAY_API = "gateway.networking.k8s.io/v1";

/**
 * Simulates a cloud load balancer.
 * @returns a function that deletes the load balancer and cuts its connections
 */
function loadBalancer(address: string, service: string): () => void {
  const open = new Set<Socket>();
  const server = createServer((client) => {
    const pair = [client, connect(PORT, service)] as const;
    for (const socket of pair) {
      open.add(socket);
      socket.on("error", () => undefined).on("close", () => pair.map((one) => one.destroy()));
    }
    client.pipe(pair[1]).pipe(client);
  }).listen(PORT, address);
  return () => {
    server.close();
    for (const socket of open) socket.resetAndDestroy();
    open.clear();
  };
}

describe("external access through a gateway", function () {
  this.timeout(900_000);
  const root = createTestCa("a public root");
  // The local cluster's cert-manager reads the Secrets of ClusterIssuers from the `cert-manager` namespace.
  const rootSecret = { apiVersion: "v1", kind: "Secret", metadata: { name: NAMESPACE, namespace: "cert-manager" } };
  const issuer = { apiVersion: "cert-manager.io/v1", kind: "ClusterIssuer", metadata: { name: NAMESPACE } };
  let platform: PlatformUnderTest;
  let api: KubernetesObjectApi;
  let gateway: RunningGateway | undefined;
  let clients: RunningExternalClients | undefined;
  let balancers: (() => void)[] = [];

  const removeIssuer = () => Promise.allSettled([api.delete(issuer), api.delete(rootSecret)]);
  const admit = (namespace: string) => {
    const body = {
      apiVersion: GATEWAY_API,
      kind: "Gateway",
      metadata: EDGE,
      spec: { listeners: listenersFor(namespace) },
    };
    return api.patch(body, undefined, undefined, undefined, undefined, PatchStrategy.MergePatch);
  };
  const routes = async () =>
    (await api.list(GATEWAY_API, "TLSRoute", NAMESPACE)).items.map(({ metadata }) => metadata?.name);
  const uids = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);
  const shown = (name: string) => tryHandshake(ADDRESS, PORT, { servername: hostOf(name), ca: root.cert });
  const assertUnharmed = (reports: readonly ExternalClientsReport[] = []) => {
    assert.equal(reports.length, 2);
    for (const { client, acknowledged, longestGapMs, failed, ...findings } of reports) {
      console.log(`      ${client}: ${acknowledged} records so far, longest gap ${longestGapMs} ms`);
      assert.deepEqual(
        { client, failed: failed.slice(0, 3), ...findings },
        { client, failed: [], lost: [], duplicates: [], outOfOrder: [] },
      );
    }
  };
  const clientsGoOn = async () => {
    assertUnharmed(await clients?.more(30));
  };

  before(async () => {
    platform = await PlatformUnderTest.open("gateway", {
      ...SELFMONITOR_STAGING,
      preset: "none",
      security: { mode: "scram-tls" },
      controllers: { ...SELFMONITOR_STAGING.controllers, mode: "dedicated", replicas: 1 },
      kafka: { replicas: 2, replicationFactor: 2, minInSyncReplicas: 1, config: { "offsets.topic.num.partitions": 6 } },
      topics: { items: { [TOPIC]: { partitions: 6 } } },
      // Only the last deployment enables verification, which saves a Job in each of the other deployments.
      verify: { enabled: false },
      externalAccess: { certificate: { issuer: { name: NAMESPACE, kind: "ClusterIssuer" }, wildcard: true } },
      users: { items: { app: { roles: loadRoles(TOPIC) } } },
    });
    api = KubernetesObjectApi.makeApiClient(platform.stack.kubeconfig);
    await removeIssuer();
    await api
      .create({ apiVersion: "v1", kind: "Namespace", metadata: { name: "cert-manager" } })
      .catch(ignoreStatus(409));
    await api.create({ ...rootSecret, stringData: { "tls.crt": root.cert, "tls.key": root.key } });
    await api.create({ ...issuer, spec: { ca: { secretName: NAMESPACE } } });
    gateway = await startGateway({
      ...EDGE,
      address: ADDRESS,
      listeners: listenersFor("another"),
      watches: [NAMESPACE],
    });
    await platform.up(THROUGH_BALANCERS);

    const { core } = platform.pods;
    const services = ["kafka", "kafka-0", "kafka-1"].map((of) =>
      core.readNamespacedService({ namespace: NAMESPACE, name: `${of}-external` }),
    );
    balancers = (await Promise.all(services)).map(({ spec }, index) =>
      loadBalancer(balancerAddress(index), spec?.clusterIP ?? ""),
    );
    const { data = {} } = await core.readNamespacedSecret({
      namespace: platform.clientNamespace,
      name: "kafka-client-app",
    });
    const hosts = new Map(HOSTS.map((host, index) => [host, balancerAddress(index)]));
    clients = await startExternalClients({ secret: data, topic: TOPIC, roots: root.cert, hosts });
    await clientsGoOn();
  });
  after(async () => {
    await clients?.close();
    for (const remove of balancers) remove();
    await Promise.all([gateway?.close(), removeIssuer(), platform.close()]);
  });

  it("adds routes while keeping the load balancers, and reports why the gateway rejects them until it allows the namespace", async () => {
    let admitted: Promise<unknown> | undefined;
    const onEvent = (event: DeployEvent) => {
      if (event.kind === "message" && /refuses TLSRoute .*: NotAllowedByListeners/.test(event.message.text))
        admitted ??= admit(NAMESPACE);
    };
    const running = await uids();
    const beside = { ...THROUGH_BALANCERS.externalAccess, gateway: THROUGH_GATEWAY.externalAccess?.gateway ?? null };
    await platform.up({ externalAccess: beside }, { onEvent });
    assert.ok(await admitted, "the up has waited for its routes");
    assert.deepEqual(await uids(), running);
    assert.equal((await shown("b1")).refused, undefined);
    await clientsGoOn();
  });

  it("changes the type to gateway without a restart, once DNS points to the gateway", async () => {
    clients?.resolve(new Map(HOSTS.map((host) => [host, ADDRESS])));
    const running = await uids();
    await platform.up(THROUGH_GATEWAY);
    const { items } = await platform.pods.core.listNamespacedService({ namespace: NAMESPACE });
    assert.deepEqual(new Set(items.map(({ spec }) => spec?.type)), new Set(["ClusterIP"]));
    for (const remove of balancers.splice(0)) remove();
    assert.deepEqual(await uids(), running);
    await clientsGoOn();
  });

  it("R-OPS-02 has the route of a new broker accepted before the StatefulSet is scaled up", async () => {
    const from = platform.events.length;
    await platform.up({ ...THROUGH_GATEWAY, kafka: { replicas: 3 } });
    const at = (kind: string, end: string) =>
      platform.events
        .slice(from)
        .findIndex((event) => event.kind === kind && "step" in event && event.step.urn.endsWith(end));
    const [accepted, scaled] = [at("done", "brokers-external-broker-2-route"), at("started", "brokers-nodes")];
    assert.ok(accepted >= 0 && accepted < scaled, `events ${accepted} and ${scaled}`);
    assert.equal((await shown("b2")).refused, undefined);
    await clientsGoOn();
  });

  it("R-OPS-02 keeps the route of a removed broker, so that its host name does not serve an unrelated certificate", async () => {
    await platform.up(THROUGH_GATEWAY);
    assert.equal((await uids()).length, 2);
    assert.ok((await routes()).includes("kafka-2-external"));
    assert.equal((await shown("b2")).refused, "ECONNRESET");
    await clientsGoOn();
  });

  it("R-TLS-03 serves a renewed public certificate without a restart", async () => {
    const serials = async () => (await Promise.all(["b0", "b1"].map(shown))).map(({ serial }) => serial);
    const [running, before] = [await uids(), await serials()];
    await renewCertificate(platform.stack, "kafka-outside-certificate");
    await pollUntil("both brokers serve a new certificate", 180, async () => {
      // Changing a pod makes the kubelet update the pod's mounted files immediately.
      const body = { metadata: { annotations: { "test/looked": String(Math.floor(Date.now() / 5_000)) } } };
      const merge = setHeaderOptions("Content-Type", PatchStrategy.MergePatch);
      for (const name of ["kafka-0", "kafka-1"])
        await platform.pods.core.patchNamespacedPod({ name, namespace: NAMESPACE, body }, merge);
      return (await serials()).every((serial) => serial !== undefined && !before.includes(serial));
    });
    assert.deepEqual(await uids(), running);
    await clientsGoOn();
  });

  it("deletes the removed broker's route after the next rolling restart", async () => {
    const running = await uids();
    await platform.up({ ...THROUGH_GATEWAY, kafka: { heap: "240m" }, verify: { enabled: true } });
    assert.ok((await uids()).every((uid) => !running.includes(uid)));
    assert.deepEqual(await routes(), ["kafka-0-external", "kafka-1-external", "kafka-external"]);
    await clientsGoOn();
  });

  it("has every acknowledged record in the topic, once and in order", async () => {
    const reports = (await clients?.stop()) ?? [];
    assertUnharmed(reports);
    for (const report of reports)
      recordEvent(
        `A ${report.client === "load-java" ? "Java" : "librdkafka"} client moves to a gateway, followed by scaling, a certificate renewal and a rolling restart`,
        report,
      );
  });

  it("fails the verification and shows the reason if the gateway rejects the routes later", async () => {
    await admit("another");
    const { healthy, lines } = await platform.stack.verify();
    assert.equal(healthy, false);
    assert.match(
      lines.join("\n"),
      /Gateway gateways\/edge refuses TLSRoute test-gateway\/kafka-0-external: NotAllowedByListeners/,
    );
  });
});
