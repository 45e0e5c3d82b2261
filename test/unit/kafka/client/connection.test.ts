import assert from "node:assert/strict";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { mock } from "node:test";
import { setImmediate } from "node:timers/promises";
import {
  ADMIN_OPERATION_TIMEOUT_MS,
  createKafkaClusterClient,
  fetchApiVersions,
  type KafkaClusterClient,
} from "../../../../kafka/client/connection.ts";
import { isTransientError } from "../../../../kafka/client/retry.ts";

// The response has error 0, one API (ApiVersions, versions 0 to 3), no throttle time and no tags.
const VERSIONS = Buffer.from([0, 0, 2, 0, 18, 0, 0, 0, 3, 0, 0, 0, 0, 0, 0]);

/** Sends the ApiVersions response to every request. */
function answer(socket: Socket): void {
  socket.on("data", (request: Buffer) => {
    const size = Buffer.from([0, 0, 0, 4 + VERSIONS.length]);
    socket.write(Buffer.concat([size, request.subarray(8, 12), VERSIONS]));
  });
}

describe("connection", () => {
  const servers: Server[] = [];
  let cluster: KafkaClusterClient | undefined;
  const listen = async (react: (socket: Socket) => void) => {
    const server = createServer(react).listen(0, "127.0.0.1");
    servers.push(server);
    await once(server, "listening");
    return { server, address: `127.0.0.1:${(server.address() as AddressInfo).port}` };
  };
  const open = (...brokers: string[]) =>
    (cluster = createKafkaClusterClient({ brokers, security: { protocol: "PLAINTEXT" } }));

  afterEach(async () => {
    mock.timers.reset();
    await cluster?.close();
    for (const server of servers.splice(0)) server.close();
  });

  it("moves to the next broker if one accepts the connection but never responds", async () => {
    const silent = await listen(() => undefined);
    const healthy = await listen(answer);
    const client = open(silent.address, healthy.address);
    mock.timers.enable({ apis: ["setTimeout"] });
    const first = assert.rejects(fetchApiVersions(client), { message: "Request timed out" });
    const [socket] = (await once(silent.server, "connection")) as [Socket];
    await once(socket, "data");
    mock.timers.tick(2 * ADMIN_OPERATION_TIMEOUT_MS);
    await first;
    await once(socket, "close");
    assert.equal((await fetchApiVersions(client)).errorCode, 0);
  });

  it("reports a transient error, and does not crash, if a broker resets the connection during authentication", async () => {
    const dying = await listen((socket) => {
      socket.on("data", () => socket.resetAndDestroy());
    });
    const sasl = { mechanism: "SCRAM-SHA-512", username: "app", password: "secret" } as const;
    cluster = createKafkaClusterClient({ brokers: [dying.address], security: { protocol: "SASL_PLAINTEXT", sasl } });
    await assert.rejects(fetchApiVersions(cluster), isTransientError);
    // Wait for any error that the library emits afterwards, because an unhandled error would crash the process.
    await setImmediate();
  });

  it("keeps using the broker that responds, instead of retrying an unreachable broker for every request", async () => {
    const down = await listen(() => undefined);
    down.server.close();
    const healthy = await listen(answer);
    const client = open(down.address, healthy.address);
    let dialled = 0;
    const count = () => (dialled += 1);
    subscribe("net.client.socket", count);
    try {
      for (let asked = 0; asked < 3; asked += 1) await fetchApiVersions(client);
    } finally {
      unsubscribe("net.client.socket", count);
    }
    assert.equal(dialled, 2);
  });
});
