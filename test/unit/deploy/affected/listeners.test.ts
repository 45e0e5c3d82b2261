import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import type { SettingsInput } from "../../../../components/schema.ts";
import { findRiskyChanges } from "../../../../deploy/affected/changes.ts";
import { lookUpListenerClients } from "../../../../deploy/affected/listeners.ts";
import { createOwnerLookup } from "../../../../deploy/affected/owners.ts";
import { kafkaPod } from "../../../support/fakes/fakePortForwards.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

interface WebSocket {
  send(data: Buffer): void;
  close(): void;
}
/** The package that Kubernetes' client connects with. It has no type declarations. */
const { WebSocketServer } = createRequire(import.meta.url)("ws") as {
  WebSocketServer: new (
    options: object,
  ) => { handleUpgrade(request: object, socket: Duplex, head: Buffer, done: (socket: WebSocket) => void): void };
};

/** 10.244.0.7 and 10.244.0.8 are connected to port 9094, and 10.244.0.9 to port 9092. */
const TCP_TABLE = `  sl  local_address rem_address   st
   0: 00000000:2386 00000000:0000 0A 0
   1: 00000000:2384 00000000:0000 0A 0
   2: 0500F40A:2386 0700F40A:C350 01 0
   3: 0500F40A:2386 0800F40A:C350 01 0
   4: 0500F40A:2384 0900F40A:C350 01 0
`;
const CLIENT_POD = { metadata: { namespace: "billing", name: "api-0" }, status: { podIP: "10.244.0.7" } };

describe("the clients of a listener that closes", function () {
  this.timeout(30_000);
  let apiServer: Server;
  let execs: Record<string, "stall" | "forbid">;
  let stalled: Duplex[];

  beforeEach(async () => {
    [execs, stalled] = [{}, []];
    const sockets = new WebSocketServer({ noServer: true });
    apiServer = createServer(({ url = "" }, response) => {
      const items = url.includes("/namespaces/") ? [kafkaPod("kafka-0"), kafkaPod("kafka-1")] : [CLIENT_POD];
      response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify({ items }));
    }).on("upgrade", (request, socket, head) => {
      const behaviour = execs[/pods\/([^/]+)/.exec(request.url ?? "")?.[1] ?? ""];
      if (behaviour === "stall") stalled.push(socket.resume());
      else if (behaviour === "forbid") socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
      else
        sockets.handleUpgrade(request, socket, head, (exec) => {
          exec.send(Buffer.from(`\u0001${TCP_TABLE}`));
          exec.send(Buffer.from('\u0003{"status":"Success"}'));
          exec.close();
        });
    });
    await once(apiServer.listen(0, "127.0.0.1"), "listening");
  });
  afterEach(() => {
    for (const socket of stalled) socket.destroy();
    apiServer.closeAllConnections();
    apiServer.close();
  });

  async function lookUp(
    timeoutMs: number,
    before: SettingsInput = { externalAccess: { enabled: true, hostTemplate: "k{id}.test" } },
    after: SettingsInput = {},
  ) {
    const server = `http://127.0.0.1:${(apiServer.address() as AddressInfo).port}`;
    const kubeconfig = JSON.stringify({
      clusters: [{ name: "test", cluster: { server, "insecure-skip-tls-verify": true } }],
      users: [{ name: "test", user: {} }],
      contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
      "current-context": "test",
    });
    const base = { preset: "none", teams: { items: { billing: { contact: "#billing" } } } } as const;
    const running = uncheckedSettings({ ...base, ...before });
    const planned = uncheckedSettings({ ...base, ...after });
    const { found, notes } = await lookUpListenerClients(findRiskyChanges([running], planned), {
      stack: { access: { kubeconfig }, settings: running },
      running,
      planned,
      ownerOf: createOwnerLookup(running, planned),
      timeoutMs,
      signal: new AbortController().signal,
      command: String,
    });
    const [{ clients, isComplete } = assert.fail("no change")] = found.values();
    return { clients: clients.map(({ name, effect, contact }) => [name, effect, contact]), isComplete, notes };
  }

  it("are the pods and addresses on that port, with their contacts", async () => {
    const { clients, isComplete, notes } = await lookUp(20_000);
    assert.deepEqual(clients, [
      ["10.244.0.8", "2 open connections", null],
      ["billing/api-0", "2 open connections", "#billing"],
    ]);
    assert.equal(isComplete, true);
    assert.match(notes.join(), /An IP address in this list belongs to an external client/);
  });

  it("leave out the namespaces that the listener still admits", async () => {
    const admitting = (...namespaces: string[]): SettingsInput => ({
      security: { mode: "scram-tls", networkPolicies: true },
      listeners: { additional: { apps: { type: "internal", port: 9094, namespaces } } },
    });
    const namesWith = async (namespace: string) =>
      (await lookUp(20_000, admitting("billing", "bill"), admitting(namespace))).clients.map(([name]) => name);
    assert.deepEqual(await namesWith("billing"), ["10.244.0.8"]);
    assert.deepEqual(await namesWith("bill"), ["10.244.0.8", "billing/api-0"]);
  });

  it("come from the other brokers if one cannot be reached, and no handshake stays open", async () => {
    execs = { "kafka-1": "stall" };
    const { clients, isComplete, notes } = await lookUp(2_500);
    assert.deepEqual([clients[1], isComplete], [["billing/api-0", "1 open connection", "#billing"], false]);
    assert.match(notes[0] ?? "", /kafka-1 did not answer within 1\.5 s/);
    const [handshake = assert.fail("no handshake")] = stalled;
    if (!handshake.readableEnded) await once(handshake, "end");
  });

  it("are unknown to an account that may not run commands in pods", async () => {
    execs = { "kafka-0": "forbid", "kafka-1": "forbid" };
    await assert.rejects(lookUp(20_000), /permission to get and create pods\/exec/);
  });
});
