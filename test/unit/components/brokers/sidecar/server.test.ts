/** Tests the sidecar's HTTP responses, and when the sidecar exits. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, type Server } from "node:net";
import { mock } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { createSidecarClusterReader } from "../../../../../components/brokers/job/sidecar/clusterView.ts";
import { createSafeShutdownGate } from "../../../../../components/brokers/job/sidecar/gate.ts";
import type { LocalKafkaNode } from "../../../../../components/brokers/job/sidecar/node.ts";
import { ResponseTimeoutError } from "../../../../../components/brokers/job/sidecar/protocol/kafkaConnection.ts";
import {
  createShutdownGateServer,
  createStatusServer,
  type SidecarState,
} from "../../../../../components/brokers/job/sidecar/server.ts";
import { waitForServerExit } from "../../../../../components/brokers/job/sidecar/shutdown.ts";

describe("the sidecar", () => {
  describe("exits", () => {
    const looks = async (answers: (boolean | undefined)[], asked: () => boolean) => {
      let seen = 0;
      const serving = () => {
        const answer = answers[seen++];
        return seen > answers.length
          ? Promise.resolve(false)
          : answer === undefined
            ? silent()
            : Promise.resolve(answer);
      };
      const silent = () => Promise.reject(new ResponseTimeoutError(1_000));
      await waitForServerExit(serving, asked, () => Promise.resolve());
      return seen;
    };

    it("once its server has stayed down, but not after a single timeout of a busy server", async () => {
      assert.equal(await looks([true, false, undefined, false, false, true], () => true), 6 + 3);
    });

    it("only after the preStop hook has had time to call the gate, even if no server is running", async () => {
      assert.equal(await looks([], () => false), 25);
      let looked = 0;
      assert.equal(await looks([], () => ++looked > 10), 11 + 2);
    });
  });

  describe("has HTTP endpoints that", () => {
    const node: LocalKafkaNode = {
      id: 0,
      broker: { host: "127.0.0.1", port: 1 },
      controller: undefined,
      kraft: true,
      voters: new Map(),
    };
    const gate = createSafeShutdownGate(createSidecarClusterReader(node), { budget: 1_000, log: () => undefined });
    const readiness: { reasons: string[] } = { reasons: [] };
    let serving = () => Promise.resolve(true);
    let leaving = false;
    const sidecar = {
      readiness,
      gate,
      serving: () => serving(),
      leaving: () => leaving,
      isQuorumGone: () => Promise.resolve(true),
    };
    let prepared = false;
    const current = (): SidecarState | undefined => (prepared ? sidecar : undefined);
    const servers: readonly Server[] = [createStatusServer(current), createShutdownGateServer(current)];
    const portOf = (index: number) => (servers[index]?.address() as AddressInfo).port;
    let port = 0;
    before(async () => {
      for (const http of servers) {
        http.listen(0, "127.0.0.1");
        await once(http, "listening");
      }
      port = portOf(0);
    });
    after(() => {
      for (const http of servers) http.close();
    });
    const ask = async (where: number, path: string) => {
      const response = await fetch(`http://127.0.0.1:${where}${path}`);
      return [response.status, await response.text()];
    };
    const get = (path: string) => ask(port, path);
    const getInside = (path: string) => ask(portOf(1), path);

    it("report it as alive and not ready, and allow a stop, before the node is prepared", async () => {
      assert.deepEqual(await get("/livez"), [200, "alive\n"]);
      assert.deepEqual(await get("/readyz"), [503, "the node is not prepared yet\n"]);
      assert.deepEqual(await getInside("/gate"), [200, "the Kafka server has not started yet\n"]);
      assert.deepEqual([...(await createSidecarClusterReader(node, port).peers(new Map([[0, "127.0.0.1"]])))], []);
      prepared = true;
      assert.deepEqual(await get("/livez"), [200, "alive\n"]);
    });

    it("R-BRK-22 report whether the node is ready, and why not", async () => {
      assert.deepEqual(await get("/readyz"), [200, "ready\n"]);
      readiness.reasons = ["broker 0 is not registered or is fenced", "another"];
      assert.deepEqual(await get("/readyz"), [503, "broker 0 is not registered or is fenced\nanother\n"]);
    });

    it("report the node's state to peers, which ignore a missing response or another node's id", async () => {
      const state = { id: 0, choosing: false, number: 0, stopping: false, passed: false, seen: [], serving: true };
      const asked = await createSidecarClusterReader(node, port).peers(new Map([0, 7].map((id) => [id, "127.0.0.1"])));
      assert.deepEqual([...asked], [[0, state]]);
      serving = () => Promise.reject(new ResponseTimeoutError(1_000));
      const busy = await createSidecarClusterReader(node, port).peers(new Map([[0, "127.0.0.1"]]));
      assert.deepEqual([...busy], [[0, { ...state, serving: false }]], "it is not to be relied on");
      assert.deepEqual([...(await createSidecarClusterReader(node, 1).peers(new Map([[0, "127.0.0.1"]])))], []);
    });

    it("report the node as stopping if its pod is terminating and no server is running", async () => {
      const stopping = async () =>
        (await createSidecarClusterReader(node, port).peers(new Map([[0, "127.0.0.1"]]))).get(0)?.stopping;
      leaving = true;
      serving = () => Promise.resolve(true);
      const asked = [await stopping()];
      serving = () => Promise.resolve(false);
      asked.push(await stopping());
      leaving = false;
      assert.deepEqual([...asked, await stopping()], [false, true, false]);
    });

    it("do not expose the shutdown gate on the port that peers can reach", async () => {
      for (const method of ["GET", "POST", "PUT"]) {
        assert.equal((await fetch(`http://127.0.0.1:${port}/gate`, { method })).status, 404);
      }
      assert.equal(gate.stopping, false);
    });

    it("do not respond to /gate until the gate opens", async () => {
      let open: (reason: string) => void = () => undefined;
      const opened = new Promise<string>((resolve) => (open = resolve));
      const enter = mock.method(gate, "enter", () => opened);
      try {
        const response = getInside("/gate");
        assert.equal(await Promise.race([response, sleep(300, "pending")]), "pending");
        open("the node may stop");
        assert.deepEqual(await response, [200, "the node may stop\n"]);
      } finally {
        enter.mock.restore();
      }
    });

    it("respond to /gate with the reason why the node may stop", async () => {
      assert.deepEqual(await getInside("/gate"), [200, "the Kafka server is already down\n"]);
      assert.equal(gate.state().passed, true);
    });

    it("accept a fragmented request, and drop an oversized one", async () => {
      const said = async (...pieces: string[]) => {
        const socket = connect({ host: "127.0.0.1", port });
        let text = "";
        socket.on("data", (chunk) => (text += chunk.toString()));
        const closed = once(socket, "close");
        for (const piece of pieces) {
          socket.write(piece);
          await sleep(20);
        }
        await closed;
        return text.split("\r\n")[0];
      };
      assert.equal(await said("GET /li", "vez HTTP/1.1\r\nHost: a\r", "\n\r\n"), "HTTP/1.1 200 OK");
      assert.equal(await said("x".repeat(20_000)), "");
      assert.equal(await said("\r\n\r\n"), "HTTP/1.1 404 Not Found");
    });

    it("list the valid paths in a 404 response", async () => {
      assert.deepEqual(await get("/"), [404, "expected one of /livez, /readyz, /state\n"]);
      assert.deepEqual(await getInside("/state"), [404, "expected one of /gate, /quorum-gone\n"]);
    });
  });
});
