/** Tests how the sidecar reads its node's properties, sends requests to Kafka and reports readiness. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { createServer as createSecureServer } from "node:tls";
import { brokerProperties, controllerProperties } from "../../../../../components/brokers/config/serverProperties.ts";
import { createSidecarClusterReader } from "../../../../../components/brokers/job/sidecar/clusterView.ts";
import { createSafeShutdownGate } from "../../../../../components/brokers/job/sidecar/gate.ts";
import { type LocalKafkaNode, parseLocalKafkaNode } from "../../../../../components/brokers/job/sidecar/node.ts";
import { isResponseTimeout } from "../../../../../components/brokers/job/sidecar/protocol/kafkaConnection.ts";
import { describeQuorumRequest } from "../../../../../components/brokers/job/sidecar/protocol/quorumRequests.ts";
import { minIsrRequest } from "../../../../../components/brokers/job/sidecar/protocol/requests.ts";
import { encodeInt32, KafkaResponseReader } from "../../../../../components/brokers/job/sidecar/protocol/wire.ts";
import { findUnreadyReasons, watchReadiness } from "../../../../../components/brokers/job/sidecar/readiness.ts";
import { isNodeListening, sendSidecarRequest } from "../../../../../components/brokers/job/sidecar/sendRequest.ts";
import { POD_CONFIG_PLACEHOLDERS } from "../../../../../kafka/listeners.ts";
import { renderProperties } from "../../../../../kafka/properties.ts";
import { withUnresponsivePort } from "../../../../support/fakes/unresponsivePort.ts";
import { itOnLinux } from "../../../../support/linuxOnly.ts";
import { testCluster } from "../../../../support/mocks/fixtures.ts";
import { createTestCa, serverCertificate } from "../../../../support/security/certificates.ts";

describe("the sidecar's", () => {
  describe("node configuration", () => {
    const rendered = (text: string, id: number) => text.replaceAll(POD_CONFIG_PLACEHOLDERS.nodeId, String(id));
    const dedicated = testCluster({ controllers: { mode: "dedicated" } });

    it("is read from the properties that the init script renders", () => {
      const combined = parseLocalKafkaNode("f", rendered(renderProperties(brokerProperties(testCluster())), 1));
      assert.deepEqual(
        [combined.id, combined.kraft, combined.broker?.port, combined.controller?.port],
        [1, true, 9091, 9093],
      );
      assert.equal(combined.broker?.host, "localhost");
      assert.deepEqual(combined.voters.get(2), { host: "kafka-2.kafka-headless.kafka.svc.cluster.local", port: 9093 });
      const broker = parseLocalKafkaNode("f", rendered(renderProperties(brokerProperties(dedicated)), 0));
      assert.deepEqual([broker.broker?.port, broker.controller, broker.voters.size], [9091, undefined, 3]);
      const controller = parseLocalKafkaNode("f", rendered(renderProperties(controllerProperties(dedicated)), 100));
      assert.deepEqual([controller.id, controller.broker, controller.controller?.port], [100, undefined, 9093]);
    });

    it("describes a broker in ZooKeeper mode, reached through the inter-broker listener of any name", () => {
      const node = parseLocalKafkaNode(
        "f",
        "broker.id=3\nlisteners=CLIENT://127.0.0.1:9092\ninter.broker.listener.name=CLIENT\n",
      );
      assert.deepEqual(node.broker, { host: "127.0.0.1", port: 9092 });
      assert.deepEqual([node.id, node.kraft, node.voters.size], [3, false, 0]);
    });

    it("is rejected with the name of the invalid key", () => {
      assert.throws(
        () => parseLocalKafkaNode("f", `node.id=${POD_CONFIG_PLACEHOLDERS.nodeId}\n`),
        /f: found node.id @NODE_ID@, expected a number/,
      );
      assert.throws(
        () => parseLocalKafkaNode("f", "node.id=0\nlisteners=X://:1\n"),
        /f: found inter.broker.listener.name nowhere, expected one of listeners/,
      );
      const secured =
        "node.id=0\nlisteners=A://:1\ninter.broker.listener.name=A\nlistener.security.protocol.map=A:SASL_SSL\n";
      assert.throws(
        () => parseLocalKafkaNode("f", secured),
        /f: expected sasl.mechanism.inter.broker.protocol, and a username and password in .*/,
      );
    });
  });

  describe("requests", () => {
    const answering = async <T>(react: (socket: Socket) => void, work: (port: number) => Promise<T>): Promise<T> => {
      const listener = createServer(react).listen(0, "127.0.0.1");
      await once(listener, "listening");
      try {
        return await work((listener.address() as AddressInfo).port);
      } finally {
        listener.close();
      }
    };
    const to = (port: number) => sendSidecarRequest({ host: "127.0.0.1", port }, describeQuorumRequest(), 200);
    // The fields are the length, the correlation id, tags, error 0 without a message, no topics, no nodes and tags.
    const answer = Buffer.from([0, 0, 0, 11, 0, 0, 0, 0, 0, 0, 0, 0, 1, 1, 0]);

    it("handle a response that arrives in fragments", async () => {
      const pieces = [answer.subarray(0, 2), answer.subarray(2, 7), answer.subarray(7)];
      const view = await answering((socket) => {
        for (const [index, piece] of pieces.entries()) setTimeout(() => socket.write(piece), 20 * index);
      }, to);
      assert.deepEqual(view, { leader: -1, lag: new Map(), replicas: [], endpoints: new Map(), observers: new Map() });
    });

    it("fail on a timeout, a closed or refused connection, a truncated response or an error code", async () => {
      await assert.rejects(
        answering(() => undefined, to),
        /DescribeQuorum of 127\.0\.0\.1:\d+: no answer within 200 ms/,
      );
      await assert.rejects(
        answering((socket) => socket.end(), to),
        /closed without an answer/,
      );
      await assert.rejects(
        answering((socket) => socket.write(Buffer.from([0, 0, 0, 5, 0, 0, 0, 0, 0])), to),
        /ends after 9/,
      );
      const refused = Buffer.from(answer);
      refused[10] = 41;
      await assert.rejects(
        answering((socket) => socket.write(refused), to),
        /DescribeQuorum: error 41/,
      );
      await assert.rejects(to(1), /DescribeQuorum of 127\.0\.0\.1:1: .*ECONNREFUSED/);
    });

    it("fail if the connection closes while the SCRAM password is being hashed", async () => {
      const frame = (body: Buffer) => Buffer.concat([encodeInt32(body.length), body]);
      const logsIn = (socket: Socket) => {
        socket.once("data", () => {
          socket.write(frame(Buffer.alloc(10)));
          socket.once("data", (first) => {
            const nonce = /r=([^\0]*)/.exec(first.toString("latin1"))?.[1] ?? "";
            const challenge = Buffer.from(`r=${nonce}x,s=c2FsdA==,i=200000`);
            const length = Buffer.from([challenge.length + 1]);
            socket.end(frame(Buffer.concat([Buffer.alloc(8), length, challenge, Buffer.alloc(9)])));
          });
        });
      };
      const login = { mechanism: "SCRAM-SHA-512", username: "kafka", password: "x" } as const;
      await assert.rejects(
        answering(logsIn, (port) =>
          sendSidecarRequest({ host: "127.0.0.1", port, login }, describeQuorumRequest(), 5_000),
        ),
        /closed without an answer/,
      );
    });

    it("fail instead of assuming min.insync.replicas=1 if the broker returns an error", () => {
      const topic = (code: number) =>
        Buffer.concat([
          encodeInt32(0),
          Buffer.from([2, code >> 8, code, 0, 2, 7]),
          Buffer.from("orders"),
          Buffer.from([1, 0, 0]),
        ]);
      const read = (code: number) => minIsrRequest(["orders"]).parse(new KafkaResponseReader(topic(code)));
      assert.throws(() => read(-1), /DescribeConfigs: error -1/);
      assert.deepEqual([...read(3)], [], "a topic that is gone");
    });

    it("accept an expired certificate from the local server, but not from a peer", async () => {
      const authority = createTestCa("test");
      const ended = serverCertificate(authority, "kafka", ["localhost", "kafka-1"], [-3, -1]);
      const server = createSecureServer({ cert: ended.cert, key: ended.key }, (socket) => socket.write(answer));
      server.listen(0);
      await once(server, "listening");
      const { port } = server.address() as AddressInfo;
      const at = (host: string) =>
        sendSidecarRequest({ host, port, tls: () => ({ ca: authority.cert }) }, describeQuorumRequest(), 2_000);
      try {
        assert.equal((await at("localhost")).leader, -1);
        await assert.rejects(at("127.0.0.1"), /expired/);
      } finally {
        server.close();
      }
    });

    it("list all voters as members even if no voter responds", async () => {
      const voters = new Map([100, 101, 102].map((id) => [id, { host: "127.0.0.1", port: 1 }]));
      const node = { id: 100, broker: undefined, controller: { host: "127.0.0.1", port: 1 }, kraft: true, voters };
      const { all, active, hosts } = await createSidecarClusterReader(node).members();
      assert.deepEqual(
        [[...all], [...active], [...hosts.keys()]],
        [
          [101, 102],
          [100, 101, 102],
          [101, 102],
        ],
      );
    });

    it("are not needed to check whether a port is open", async () => {
      assert.equal(
        await answering(
          () => undefined,
          (port) => isNodeListening({ host: "127.0.0.1", port }),
        ),
        true,
      );
      assert.equal(await isNodeListening({ host: "127.0.0.1", port: 1 }), false);
      assert.equal(await isNodeListening({ host: "localhost", port: 1 }), false);
    });

    itOnLinux("do not treat an unresponsive port as closed, because its backlog may be full", async () => {
      await assert.rejects(
        withUnresponsivePort((port) => isNodeListening({ host: "127.0.0.1", port }, 300)),
        (error) => isResponseTimeout(error) && /no answer within 300 ms/.test(String(error)),
      );
    });
  });

  describe("readiness", () => {
    const node: LocalKafkaNode = {
      id: 0,
      broker: { host: "127.0.0.1", port: 1 },
      controller: { host: "127.0.0.1", port: 2 },
      kraft: true,
      voters: new Map(),
    };
    const quorumOf = (lag: number) =>
      Promise.resolve({
        leader: 1,
        lag: new Map([[0, lag]]),
        replicas: [],
        endpoints: new Map(),
        observers: new Map(),
      });
    const brokers = new Map([[0, { host: "127.0.0.1", port: 1 }]]);
    const behind = { topic: "orders", partition: 0, leader: 1, replicas: [0, 1], isr: [1] };
    const whole = { ...createSidecarClusterReader(node), quorum: () => quorumOf(0) };

    it("requires both the broker and the controller of a combined node to be ready", async () => {
      const metadata = { brokers, controller: 0, held: [behind] };
      const all = {
        ...whole,
        metadata: () => Promise.resolve(metadata),
        added: () => Promise.resolve(new Set<string>()),
        quorum: () => quorumOf(9_000),
      };
      assert.deepEqual(await findUnreadyReasons(all), [
        "broker 0 is not in the ISR of orders-0",
        "controller 0 is behind the leader, 1, by 9000 ms",
      ]);
      const added = { ...all, added: () => Promise.resolve(new Set(["orders-0"])), quorum: () => quorumOf(0) };
      assert.deepEqual(await findUnreadyReasons(added), []);
    });

    it("is checked repeatedly until the node is ready, and each change is logged once", async () => {
      let looks = 0;
      const metadata = () => {
        looks += 1;
        return looks < 3
          ? Promise.reject(new Error("ECONNREFUSED"))
          : Promise.resolve({ brokers, controller: 0, held: [] });
      };
      const lines: string[] = [];
      const clusterView = { ...whole, metadata };
      const gate = createSafeShutdownGate(clusterView, { budget: 1_000, log: () => undefined });
      const readiness = watchReadiness(clusterView, gate, (line) => lines.push(line));
      assert.deepEqual(readiness.reasons, ["not checked yet"]);
      const start = Date.now();
      while (readiness.reasons.length > 0 && Date.now() < start + 8_000) await sleep(50);
      assert.deepEqual(lines, ["not ready: ECONNREFUSED", "ready"]);
      assert.ok(Date.now() - start >= 450, "two pauses of a quarter of a second");
    });
  });
});
