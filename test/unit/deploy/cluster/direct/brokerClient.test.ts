import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { PassThrough } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { createServer as createTlsServer } from "node:tls";
import { Writer } from "@platformatic/kafka";
import { credentialSecretFiles } from "../../../../../components/users/credentialFiles.ts";
import { type BrokerClientOptions, withBrokerClient } from "../../../../../deploy/cluster/direct/brokerClient.ts";
import {
  BrokerDeadlineError,
  BrokerUnreachableError,
  PortForwardError,
} from "../../../../../deploy/cluster/direct/errors.ts";
import { serveOnce } from "../../../../../deploy/cluster/direct/portForward.ts";
import { fetchApiVersions, type KafkaClusterClient } from "../../../../../kafka/client/connection.ts";
import { type FakePortForwards, kafkaPod, startFakePortForwards } from "../../../../support/fakes/fakePortForwards.ts";
import { createTestCa, serverCertificate } from "../../../../support/security/certificates.ts";
import { loadTestSettings } from "../../../../support/settings/load.ts";

const API_VERSIONS = 18;
const DOMAIN = "kafka-headless.kafka.svc.cluster.local";
const addressOf = (pod: string) => ({ host: `${pod}.${DOMAIN}`, port: 9092 });

/** Sends an ApiVersions response to every request, with the broker's id as the throttle time. */
const brokerWithId = (id: number) => (socket: Socket) =>
  socket.on("data", (request: Buffer) => {
    const response = Writer.create()
      .appendInt32(request.readInt32BE(8))
      .appendInt16(0)
      .appendArray([API_VERSIONS], (writer, key) => writer.appendInt16(key).appendInt16(3).appendInt16(3))
      .appendInt32(id)
      .appendTaggedFields();
    socket.write(response.prependLength().buffer);
  });
const idOf = async (client: KafkaClusterClient, pod?: string): Promise<number> =>
  (await fetchApiVersions(client, pod === undefined ? "any" : addressOf(pod))).throttleTimeMs;

describe("withBrokerClient", () => {
  const { settings } = loadTestSettings({ preset: "none", environment: "dev", namespace: { name: "kafka" } });
  let api: FakePortForwards;
  let servers: Server[];
  const run = <T>(work: (client: KafkaClusterClient) => Promise<T>, options?: BrokerClientOptions): Promise<T> =>
    withBrokerClient({ access: api.access, settings }, (client) => work(client), options);
  const serve = async (target: string, server: Server): Promise<void> => {
    servers.push(server.on("connection", (socket: Socket) => socket.on("error", () => undefined)));
    await once(server.listen(0, "127.0.0.1"), "listening");
    api.ports.set(target, (server.address() as AddressInfo).port);
  };
  const storeAdminSecret = (port: number, ca?: string): void => {
    const brokers = `kafka-0.${DOMAIN}:${port}`;
    const protocol = ca === undefined ? "SASL_PLAINTEXT" : "SASL_SSL";
    const files = credentialSecretFiles({ username: "kafka-admin", password: "secret", brokers, protocol, ca });
    const data = Object.entries(files).map(([key, text]) => [key, Buffer.from(text as string).toString("base64")]);
    const secret = { metadata: { name: "kafka-admin" }, data: Object.fromEntries(data) as object };
    api.objects["secrets"] = [secret];
  };

  beforeEach(async () => {
    servers = [];
    api = await startFakePortForwards();
    api.objects["pods"] = ["kafka-0", "kafka-1", "kafka-2"].map((name) => kafkaPod(name));
  });
  afterEach(async () => {
    for (let round = 0; round < 200 && api.open.size > 0; round += 1) await sleep(10);
    const stillOpen = api.open.size;
    api.close();
    for (const server of servers) server.close();
    assert.equal(stillOpen, 0, "a port-forward is still open");
  });

  it("sends each request to the pod that the broker advertises, and needs no Secret in plaintext", async () => {
    for (const id of [0, 1, 2]) await serve(`kafka-${id}:9092`, createServer(brokerWithId(id)));
    api.forbidden.add("secrets");
    const ids = await run((client) => Promise.all(["kafka-2", "kafka-0", "kafka-1"].map((pod) => idOf(client, pod))));
    assert.deepEqual(ids, [2, 0, 1]);
  });

  it("does not wait for a broker that hangs or is down, and fails only the requests to that broker", async () => {
    await serve(
      "kafka-0:9092",
      createServer((socket) => socket.resume()),
    );
    await serve("kafka-2:9092", createServer(brokerWithId(2)));
    const work = async (client: KafkaClusterClient): Promise<number> => {
      await assert.rejects(idOf(client, "kafka-1"), /Broker kafka-1 is unreachable: nothing listens on port 9092\./);
      await assert.rejects(idOf(client, "kafka-7"), /Pod kafka-7 is not running\./);
      return idOf(client);
    };
    assert.equal(await run(work, { connectTimeoutMs: 60_000 }), 2);
  });

  it("gives up when all brokers hang", async () => {
    for (const id of [0, 1, 2])
      await serve(
        `kafka-${id}:9092`,
        createServer((socket) => socket.resume()),
      );
    await assert.rejects(run(idOf, { connectTimeoutMs: 500 }), BrokerUnreachableError);
  });

  it("abandons a port-forward that the API server does not open", async () => {
    for (const id of [0, 1, 2]) api.ports.set(`kafka-${id}:9092`, "stall");
    await assert.rejects(run(idOf, { connectTimeoutMs: 200 }), PortForwardError);
  });

  it("stops the work at the deadline", async () => {
    await serve("kafka-0:9092", createServer(brokerWithId(0)));
    const forever = (): Promise<never> => new Promise(() => undefined);
    await assert.rejects(run(forever, { timeoutMs: 300 }), BrokerDeadlineError);
  });

  for (const [resource, permission] of [
    ["pods", "list pods"],
    ["secrets", "get the Secret kafka-admin"],
    ["portforward", "get and create pods/portforward"],
  ] as const) {
    it(`reports the missing permission to ${permission}`, async () => {
      api.objects["pods"] = [kafkaPod("kafka-0", { sasl: true })];
      storeAdminSecret(9092);
      api.forbidden.add(resource);
      const message = `Your Kubernetes account needs the permission to ${permission} in namespace kafka.`;
      await assert.rejects(run(idOf), { message });
    });
  }

  it("uses the plaintext listener while the new SASL listener does not work yet", async () => {
    api.objects["pods"] = [kafkaPod("kafka-0", { sasl: true, otherPort: 9192 })];
    storeAdminSecret(9192);
    await serve("kafka-0:9092", createServer(brokerWithId(0)));
    assert.equal(await run(idOf), 0);
  });

  it("sends requests only if the broker's certificate is from the platform's CA and matches the pod's name", async () => {
    const [ca, otherCa] = [createTestCa("platform"), createTestCa("other")];
    api.objects["pods"] = [kafkaPod("kafka-0", { sasl: true })];
    storeAdminSecret(9092, ca.cert);
    let requests = 0;
    const attempt = async (signer: typeof ca, pod: string): Promise<number> => {
      const certificate = serverCertificate(signer, "kafka", [addressOf(pod).host]);
      const count = (socket: Socket) =>
        socket.on("data", () => {
          requests += 1;
          socket.destroy();
        });
      await serve("kafka-0:9092", createTlsServer(certificate, count));
      return run(idOf);
    };
    await assert.rejects(attempt(otherCa, "kafka-0"), /Could not log in to broker kafka-0: unable to verify/);
    await assert.rejects(attempt(ca, "kafka-1"), /Could not log in to broker kafka-0: Hostname\/IP does not match/);
    assert.equal(requests, 0);
    await assert.rejects(attempt(ca, "kafka-0"), BrokerUnreachableError);
    assert.equal(requests, 1);
  });
});

describe("serveOnce", () => {
  it("rejects other programs, and stops listening after the expected connection", async () => {
    const echo = new PassThrough();
    let own: Socket | undefined = undefined;
    const port = await serveOnce(echo, ({ remotePort }) => remotePort === own?.localPort);
    await once(connect(port, "127.0.0.1").resume(), "close");
    own = connect(port, "127.0.0.1");
    own.write("hello");
    assert.equal(String(await once(own, "data")), "hello");
    await assert.rejects(once(connect(port, "127.0.0.1"), "connect"), { code: "ECONNREFUSED" });
    own.destroy();
  });
});
