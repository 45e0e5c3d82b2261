import assert from "node:assert/strict";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer as createNetServer } from "node:net";
import { createServer, type Server } from "node:tls";
import { parseLocalKafkaNode, type TlsListener } from "../../../../../components/brokers/job/sidecar/node.ts";
import { buildFallbackKeystore } from "../../../../../components/brokers/job/sidecar/pemKeystore.ts";
import { ResponseTimeoutError } from "../../../../../components/brokers/job/sidecar/protocol/kafkaConnection.ts";
import { reloadCertificatesRequest } from "../../../../../components/brokers/job/sidecar/protocol/requests.ts";
import { KafkaResponseReader } from "../../../../../components/brokers/job/sidecar/protocol/wire.ts";
import {
  ensureCertificateLoaded,
  watchCertificateRenewals,
} from "../../../../../components/brokers/job/sidecar/renewal.ts";
import { pollUntil } from "../../../../support/cluster/kube.ts";
import { createTestCa, type SignedCertificate, serverCertificate } from "../../../../support/security/certificates.ts";

const PROPERTIES = `node.id=3
process.roles=broker
listeners=CLIENT://:9092,REPLICATION://:9091,EXTERNAL://:9094
advertised.listeners=CLIENT://k-3:9092,REPLICATION://k-3:9091,EXTERNAL://b3.corp.test:443
listener.security.protocol.map=CLIENT:PLAINTEXT,REPLICATION:SSL,CONTROLLER:SSL,EXTERNAL:SASL_SSL
inter.broker.listener.name=REPLICATION
controller.listener.names=CONTROLLER
controller.quorum.voters=100@c-0.headless:9093
ssl.keystore.location=/tls/tls-combined.pem
ssl.truststore.location=/tls/ca.crt
listener.name.external.ssl.keystore.location=/tls/outside.pem
`;
const HOST = "b3.corp.test";

describe("renewed certificates", () => {
  let [first, second, ofAnotherHost]: SignedCertificate[] = [];
  const servers: Server[] = [];
  before(() => {
    const authority = createTestCa("test");
    [first, second, ofAnotherHost] = ["*.corp.test", HOST, "b2.corp.test"].map((host) =>
      serverCertificate(authority, "kafka", [host]),
    );
  });
  after(() => {
    for (const server of servers) server.close();
  });

  /**
   * Opens a TLS port that serves `first`, and the mounted certificate after a reload. If `fails` is set, the reload
   * fails silently, as it can in Kafka.
   */
  async function port(name: string, certifiedHost?: string) {
    const server = createServer({ ...first }).listen(0, "localhost");
    servers.push(server);
    await once(server, "listening");
    const state = { mounted: first, ca: "", fails: false, reloads: 0 };
    const listener: TlsListener = {
      name,
      host: "localhost",
      port: (server.address() as AddressInfo).port,
      truststore: "/tls/ca.crt",
      certifiedHost,
      tls: () => {
        const pair = `${state.mounted?.key ?? ""}${state.mounted?.cert ?? ""}`;
        return { ca: state.ca, key: pair, cert: pair };
      },
    };
    const reload = () => {
      state.reloads += 1;
      if (!state.fails) server.setSecureContext({ ...state.mounted });
      return Promise.resolve();
    };
    return { state, listener, reload };
  }

  it("R-TLS-03 are read from the key store that the node's properties specify for each TLS listener", () => {
    const files: Record<string, string> = { "/tls/tls-combined.pem": "PAIR", "/tls/ca.crt": "CA" };
    const node = parseLocalKafkaNode("f", PROPERTIES, (path) => files[path] ?? path);
    assert.deepEqual(
      node.encrypted?.map(({ name, port, tls, certifiedHost }) => [name, port, tls().cert, certifiedHost]),
      [
        ["REPLICATION", 9091, "PAIR", undefined],
        ["EXTERNAL", 9094, "/tls/outside.pem", HOST],
      ],
    );
    const shown = { ca: "CA", key: "PAIR", cert: "PAIR" };
    assert.deepEqual([node.broker?.tls?.(), node.voters.get(100)?.tls?.()], [shown, shown]);
    files["/tls/tls-combined.pem"] = "NEXT";
    assert.deepEqual(node.broker?.tls?.().cert, "NEXT", "read anew for each connection");
    assert.deepEqual(
      parseLocalKafkaNode("f", "node.id=0\nlisteners=A://:1\ninter.broker.listener.name=A\n").encrypted,
      [],
    );
  });

  it("R-TLS-03 include a listener's own trust store, with or without its own key store", () => {
    const own = ["external", "replication"].map(
      (name) => `listener.name.${name}.ssl.truststore.location=/${name}.pem\n`,
    );
    const node = parseLocalKafkaNode("f", PROPERTIES + own.join(""), (path) => `text of ${path}`);
    assert.deepEqual(
      node.encrypted?.map(({ truststore, tls }) => [truststore, tls().ca, tls().cert]),
      [
        ["/replication.pem", "text of /replication.pem", "text of /tls/tls-combined.pem"],
        ["/external.pem", "text of /external.pem", "text of /tls/outside.pem"],
      ],
    );
  });

  function reloadedConfigs(name: string) {
    const reader = new KafkaResponseReader(reloadCertificatesRequest(3, { name, truststore: "/tls/ca.crt" }).body);
    const [resource] = reader.list(() => {
      reader.skip(1);
      const id = reader.text();
      const configs = reader.list(() => {
        const config = [reader.text(), reader.int8() === 1 ? "delete" : "set", reader.text()];
        reader.tags();
        return config.join(" ").trim();
      });
      return [id, ...configs];
    });
    return resource;
  }

  it("R-TLS-03 are reloaded on an additional listener by a request that stores neither path", () => {
    assert.deepEqual(reloadedConfigs("EXTRA_OFFICE"), [
      "3",
      "listener.name.extra_office.ssl.keystore.location delete",
      "listener.name.extra_office.ssl.truststore.location delete",
    ]);
  });

  it("R-TLS-03 are reloaded by a request that leaves no key store path in the cluster metadata", () => {
    assert.deepEqual(reloadedConfigs("EXTERNAL"), [
      "3",
      "listener.name.external.ssl.keystore.location delete",
      "listener.name.external.ssl.truststore.location set /tls/ca.crt",
    ]);
  });

  it("R-TLS-03 are reloaded once, and again only when the key store or the trust store changes", async () => {
    const { state, listener, reload } = await port("CLIENT");
    const loaded = await ensureCertificateLoaded(listener, undefined, reload);
    assert.deepEqual([await ensureCertificateLoaded(listener, loaded, reload), state.reloads], [loaded, 1]);
    state.mounted = second;
    const renewed = await ensureCertificateLoaded(listener, loaded, reload);
    state.ca = createTestCa("next").cert;
    await ensureCertificateLoaded(listener, renewed, reload);
    assert.equal(state.reloads, 3);
  });

  it("R-TLS-03 count as loaded only if the port serves them and they match the advertised host", async () => {
    const { state, listener, reload } = await port("EXTERNAL", HOST);
    Object.assign(state, { mounted: second, fails: true });
    await assert.rejects(
      ensureCertificateLoaded(listener, undefined, reload, 1_000),
      /serves serial [0-9A-F]+, expected [0-9A-F]+/,
    );
    Object.assign(state, { mounted: ofAnotherHost, fails: false });
    await assert.rejects(
      ensureCertificateLoaded(listener, undefined, reload),
      /for DNS:b2\.corp\.test, expected the advertised host b3\./,
    );
  });

  it("need not match the advertised host if they are the fallback, so that the broker becomes ready", async () => {
    const { state, listener, reload } = await port("EXTERNAL", HOST);
    Object.assign(state, { mounted: { ...ofAnotherHost, key: buildFallbackKeystore(ofAnotherHost?.key ?? "") } });
    assert.equal(await ensureCertificateLoaded(listener, undefined, reload), listener.tls().cert);
  });

  it("have a failure while the server rejects them, which ends if the previous files come back", async () => {
    const { state, listener, reload } = await port("EXTERNAL", HOST);
    const renewals = watchCertificateRenewals([listener], reload, () => undefined, {
      period: 20,
      starting: 20,
      reload: 500,
    });
    const loadState = () => renewals.loadState("EXTERNAL");
    const loaded = await pollUntil("the first load", 10, () => Promise.resolve(loadState().loaded));
    Object.assign(state, { mounted: second, fails: true });
    assert.match(await pollUntil("the failure", 10, () => Promise.resolve(loadState().failure)), /serves serial/);
    assert.equal(loadState().loaded, loaded);
    state.mounted = first;
    await pollUntil("the end of the failure", 10, () => Promise.resolve(loadState().failure === undefined));
  }).timeout(40_000);

  it("are reloaded as soon as a starting server answers, and not only after a whole period", async () => {
    const { listener, reload } = await port("CLIENT");
    const lines: string[] = [];
    let attempts = 0;
    const reloadOnceUp = () => ((attempts += 1) < 3 ? Promise.reject(new Error("refused")) : reload());
    const times = { period: 600_000, starting: 10, reload: 5_000 };
    watchCertificateRenewals([listener], reloadOnceUp, (line) => lines.push(line), times);
    await pollUntil("the first reload", 10, () => Promise.resolve(lines.length === 2));
    assert.deepEqual(lines, ["certificate of CLIENT: refused", "CLIENT serves the mounted certificate"]);
  });

  it("are requested less and less often from a server that does not answer in time", async () => {
    const { listener, reload } = await port("CLIENT");
    const requests: number[] = [];
    const slowAtFirst = () => (requests.push(Date.now()) < 5 ? Promise.reject(new ResponseTimeoutError(1)) : reload());
    const lines: string[] = [];
    const times = { period: 600_000, starting: 20, reload: 5_000 };
    watchCertificateRenewals([listener], slowAtFirst, (line) => lines.push(line), times);
    await pollUntil("the reload", 10, () => Promise.resolve(lines.length === 2));
    const lastPause = (requests[4] ?? 0) - (requests[3] ?? 0);
    assert.ok(lastPause >= 300, `${lastPause} ms`);
  });

  it("are not reloaded again if only the handshake after the reload times out", async () => {
    const { listener } = await port("CLIENT");
    let [handshakes, reloads] = [0, 0];
    const silent = createNetServer(() => (handshakes += 1)).unref();
    await once(silent.listen(0, "127.0.0.1"), "listening");
    const slow = { ...listener, port: (silent.address() as { port: number }).port };
    const reload = () => Promise.resolve(void (reloads += 1));
    watchCertificateRenewals([slow], reload, () => undefined, { period: 10, starting: 10, reload: 50 });
    await pollUntil("three handshakes", 10, () => Promise.resolve(handshakes >= 3));
    const reloadsWhileSlow = reloads;
    // The watch cannot be stopped, so it gets a port that serves the certificate.
    slow.port = listener.port;
    silent.close();
    assert.equal(reloadsWhileSlow, 1);
  });

  it("do not keep a broker unready if clients have filled a listener up to its limit", async () => {
    const { listener } = await port("EXTERNAL", HOST);
    const full = createNetServer(() => undefined).unref();
    await once(full.listen(0, "127.0.0.1"), "listening");
    const silent = { ...listener, port: (full.address() as { port: number }).port };
    const listeners = [
      { ...silent, isLimited: true as const },
      { ...silent, name: "EXTRA_FREE" },
    ];
    const lines: string[] = [];
    const times = { period: 10, starting: 10, reload: 50 };
    const readiness = watchCertificateRenewals(
      listeners,
      () => Promise.resolve(),
      (line) => lines.push(line),
      times,
    );
    await pollUntil("both timeouts", 10, () => Promise.resolve(lines.length >= 2));
    const { reasons } = readiness;
    // The watch cannot be stopped, so it gets a port that serves the certificate.
    for (const one of listeners) one.port = listener.port;
    full.close();
    assert.deepEqual(reasons, ["certificate of EXTRA_FREE: no answer within 50 ms"]);
  });

  it("R-TLS-03 keep a broker unready until the external listener first serves one, without delaying other listeners", async () => {
    const [outside, inside] = [await port("EXTERNAL", HOST), await port("CLIENT")];
    Object.assign(outside.state, { mounted: second, fails: true });
    const lines: string[] = [];
    const said = (line: RegExp, times = 1) =>
      pollUntil(String(line), 20, () => Promise.resolve(lines.filter((one) => line.test(one)).length >= times));
    const reload = (listener: TlsListener) => (listener === outside.listener ? outside : inside).reload();
    const times = { period: 50, starting: 50, reload: 500 };
    const readiness = watchCertificateRenewals(
      [outside.listener, inside.listener],
      reload,
      (line) => lines.push(line),
      times,
    );
    assert.deepEqual(readiness.reasons, ["certificate of EXTERNAL: not checked yet"]);
    await said(/CLIENT serves the mounted/);
    assert.match(readiness.reasons.join(), /^certificate of EXTERNAL: /);
    outside.state.fails = false;
    await said(/EXTERNAL serves the mounted/);
    assert.deepEqual(readiness.reasons, []);

    lines.length = 0;
    Object.assign(outside.state, { mounted: first, fails: true });
    await said(/certificate of EXTERNAL: /);
    assert.deepEqual(readiness.reasons, [], "the former certificate is still valid");
    outside.state.fails = false;
    await said(/EXTERNAL serves the renewed/);
  }).timeout(90_000);
});
