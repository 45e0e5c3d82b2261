/** Tests how `verify` and `status` check the brokers' certificates, with TLS servers on loopback as brokers. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer as createTcpServer, type Server } from "node:net";
import { createServer } from "node:tls";
import type { V1Pod } from "@kubernetes/client-node";
import { SIDECAR_CONTRACT } from "../../../../components/brokers/sidecarContract.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { checkListenerCertificates } from "../../../../deploy/cluster/network/listenerChecks.ts";
import { createStatusContext } from "../../../../deploy/status/context.ts";
import { collectStatus } from "../../../../deploy/status/status.ts";
import { createKubernetesClient } from "../../../../stacks/apiServer/client.ts";
import { type FakePortForwards, kafkaPod, startFakePortForwards } from "../../../support/fakes/fakePortForwards.ts";
import { createTestCa, serverCertificate, type TestCa } from "../../../support/security/certificates.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const PORT = 9095;
const HOSTS = {
  hostTemplate: "b{id}.corp.test",
  bootstrapHost: "kafka.corp.test",
  certificate: { secret: "corp-tls" },
};
const OFFICE: SettingsInput = { listeners: { additional: { office: { type: "loadBalancer", port: PORT, ...HOSTS } } } };
const EXPIRED = [-2, -1] as const;

const settingsWith = (input: SettingsInput) =>
  uncheckedSettings({
    preset: "none",
    namespace: { name: "kafka" },
    kafka: { replicas: 2 },
    security: { mode: "scram-tls" },
    ...input,
  });

function brokerPod(name: string, portName: string, ready = true): V1Pod {
  const containers = [{ name: "kafka", ports: [{ name: portName, containerPort: PORT }] }];
  return Object.assign(kafkaPod(name, { ready }), { spec: { containers } });
}

describe("the certificates that listeners present", function () {
  this.timeout(30_000);
  let api: FakePortForwards;
  let servers: Server[];
  let ca: TestCa;

  const usePortName = (portName: string): void => {
    api.objects["pods"] = ["kafka-0", "kafka-1"].map((name) => brokerPod(name, portName));
  };
  async function listen(server: Server, pods: readonly string[]): Promise<void> {
    servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    for (const pod of pods) api.ports.set(`${pod}:${PORT}`, (server.address() as AddressInfo).port);
  }
  const present = (names: readonly string[], days?: readonly [number, number], pods = ["kafka-0", "kafka-1"]) =>
    listen(createServer(serverCertificate(ca, "broker", names, days)), pods);
  async function verify(input = OFFICE, timeoutMs?: number): Promise<string> {
    const results = await checkListenerCertificates(createKubernetesClient(api.access), settingsWith(input), timeoutMs);
    return results.map(({ state, title, detail }) => `${state} ${title}: ${detail}`).join("\n");
  }
  function status() {
    const context = createStatusContext({
      stack: "shop",
      access: api.access,
      settings: settingsWith(OFFICE),
      timeoutMs: 5_000,
    });
    return collectStatus(
      { ...context, withBrokers: () => Promise.reject(new Error("no Kafka")) },
      Promise.resolve(undefined),
    );
  }

  before(() => {
    ca = createTestCa("corp");
  });
  beforeEach(async () => {
    api = await startFakePortForwards();
    servers = [];
    usePortName("tcp-x-office");
  });
  afterEach(() => {
    api.close();
    for (const server of servers) server.close();
  });

  it("pass if they cover each broker's host and the bootstrap host", async () => {
    await present(["*.corp.test"]);
    assert.equal(await verify(), "ok listener office presents a valid certificate: 2 brokers");
  });

  it("fail if they lack the bootstrap host or a broker's host", async () => {
    await present(["b0.corp.test", "b1.corp.test"]);
    assert.match(
      await verify(),
      /^FAIL .*: kafka-0, kafka-1: the certificate does not cover kafka\.corp\.test\. .*Secret corp-tls/,
    );
    await present(["b0.corp.test", "kafka.corp.test"]);
    assert.match(await verify(), /^FAIL .*certificate: kafka-1: the certificate does not cover b1\.corp\.test\./);
  });

  it("must cover the host of a broker's id, which differs from its ordinal in a pool", async () => {
    api.objects["pods"] = [brokerPod("kafka-a-1", "tcp-x-office")];
    Object.assign(api.objects["pods"][0]?.metadata?.labels ?? {}, { app: "kafka" });
    await present(["b1.corp.test", "kafka.corp.test"], undefined, ["kafka-a-1"]);
    const kafka = { replicas: 0, pools: { a: { firstId: 10, replicas: 2 } } };
    assert.match(await verify({ ...OFFICE, kafka }), /^FAIL .*: kafka-a-1: .* does not cover b11\.corp\.test\./);
  });

  it("can be read from a listener that requires a client certificate", async () => {
    const server = { ...serverCertificate(ca, "broker", ["*.corp.test"]), ca: ca.cert };
    await listen(createServer({ ...server, requestCert: true, rejectUnauthorized: true }), ["kafka-0", "kafka-1"]);
    assert.match(await verify(), /^ok .*: 2 brokers$/);
  });

  it("must cover the pod names on an internal listener", async () => {
    const internal: SettingsInput = { listeners: { additional: { office: { type: "internal", port: PORT } } } };
    await present(["*.corp.test"]);
    assert.match(
      await verify(internal),
      /^FAIL .*cover kafka-0\.kafka-headless\.kafka\.svc\.cluster\.local\. Run `up`/,
    );
    await present(["*.kafka-headless.kafka.svc.cluster.local"]);
    assert.match(await verify(internal), /^ok /);
  });

  it("are checked for externalAccess only if they come from an existing Secret", async () => {
    usePortName("tcp-external");
    await present(["*.corp.test"], EXPIRED);
    const externalAccess = { enabled: true, port: PORT, ...HOSTS };
    assert.match(await verify({ externalAccess }), /^FAIL external listener .*: the certificate expired at /);
    assert.equal(await verify({ externalAccess: { ...externalAccess, certificate: null } }), "");
  });

  it("fail if a ready broker does not listen, or does not answer", async () => {
    await listen(
      createTcpServer((socket) => socket.resume()),
      ["kafka-0"],
    );
    assert.match(
      await verify(OFFICE, 1_500),
      /^FAIL .*: kafka-0: no TLS handshake within 1\.5 s; kafka-1: nothing listens on port 9095$/,
    );
  });

  it("are skipped for brokers that are not ready, before the listener is deployed, and without permission", async () => {
    await present(["*.corp.test"], undefined, ["kafka-0"]);
    api.objects["pods"] = [brokerPod("kafka-0", "tcp-x-office"), brokerPod("kafka-1", "tcp-x-office", false)];
    assert.match(await verify(), /^ok .*: 1 broker$/);
    api.forbidden.add("portforward");
    assert.match(await verify(), /^skip .*permission to get and create pods\/portforward/);
    usePortName("tcp-x-other");
    assert.match(await verify(), /^skip .*no ready broker has this listener$/);
  });

  it("make the status report a problem if one broker still presents an expired certificate", async () => {
    const expiryProblems = async () => (await status()).problems.filter(({ message }) => message.includes("expired"));
    await present(["*.corp.test"]);
    assert.deepEqual(
      (await status()).certificates.map(({ name, source }) => [name, source]),
      [["corp-tls", "secret"]],
    );
    assert.deepEqual(await expiryProblems(), []);
    await present(["*.corp.test"], EXPIRED, ["kafka-1"]);
    assert.match(
      (await expiryProblems())[0]?.message ?? "",
      /^Brokers present an expired certificate from Secret corp-tls\./,
    );
  });

  it("make the status warn about an unusable Secret, and report a problem for a broker with the fallback", async () => {
    const names = ["kafka-0", "kafka-1", "kafka-2"];
    const containers = [{ name: "sidecar", env: [{ name: SIDECAR_CONTRACT.listenerSecrets }] }];
    api.objects["pods"] = names.map((name) => Object.assign(kafkaPod(name), { spec: { containers } }));
    // The sidecar of the third broker belongs to an earlier release.
    for (const [index, serves] of ["previous", "fallback", undefined].entries()) {
      const problem = { listener: "EXTRA_OFFICE", secret: "corp-tls", reason: "it is damaged", serves };
      const response = `HTTP/1.1 200 OK\r\n\r\n${JSON.stringify({ listenerProblems: serves && [problem] })}`;
      const server = createTcpServer((socket) => socket.once("data", () => socket.end(response)));
      await listen(server, []);
      api.ports.set(`kafka-${index}:${SIDECAR_CONTRACT.port}`, (server.address() as AddressInfo).port);
    }
    const { warnings, problems } = await status();
    assert.deepEqual(
      [warnings, problems].map((findings) =>
        findings.map(({ message }) => message).filter((text) => text.startsWith("Listener")),
      ),
      ["kafka-0", "kafka-1"].map((pod) => [
        `Listener EXTRA_OFFICE of ${pod} cannot use Secret corp-tls: it is damaged.`,
      ]),
    );
  });

  it("are listed as unseen in the status without permission", async () => {
    api.forbidden.add("portforward");
    const { certificates, unseen } = await status();
    assert.deepEqual(certificates, []);
    assert.match(unseen.find(({ what }) => what.includes("Secret corp-tls"))?.reason ?? "", /pods\/portforward/);
  });
});
