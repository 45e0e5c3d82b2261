/** An API server that lists the objects of the namespace `kafka`, and forwards the ports of its pods to local servers. */
import { once } from "node:events";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { type AddressInfo, connect } from "node:net";
import type { Duplex } from "node:stream";
import type { V1Pod } from "@kubernetes/client-node";
import { platformLabels } from "../../../components/shared/labels.ts";
import type { KubeconfigSource } from "../../../stacks/apiServer/kubeconfig.ts";

interface WebSocket {
  send(data: Buffer): void;
  close(): void;
  on(event: "message" | "close", listener: (data: Buffer) => void): void;
}
interface WebSockets {
  handleUpgrade(request: object, socket: Duplex, head: Buffer, done: (socket: WebSocket) => void): void;
}
/** The package that Kubernetes' client connects with. It has no type declarations. */
const { WebSocketServer } = createRequire(import.meta.url)("ws") as {
  WebSocketServer: new (options: object) => WebSockets;
};

const [DATA, ERROR] = [0, 1];

interface NamedObject {
  readonly metadata?: { readonly name?: string; readonly labels?: Readonly<Record<string, string>> };
}

export interface FakePortForwards {
  readonly access: KubeconfigSource;
  /** The objects by resource, such as `pods`. */
  readonly objects: Record<string, readonly NamedObject[]>;
  /** The resources that respond with 403, such as `secrets` or `portforward`. */
  readonly forbidden: Set<string>;
  /** The local port for each `pod:port`. With `stall`, the API server never completes the handshake. */
  readonly ports: Map<string, number | "stall">;
  /** The connections that have asked for a port-forward and are still open. */
  readonly open: Set<Duplex>;
  close(): void;
}

export const labelsOf = (app: string): Record<string, string> =>
  platformLabels(app, { system: "kafka", environment: "dev" });

/** Returns a running pod of a broker or controller. */
export function kafkaPod(name: string, { ready = true, sasl = false, otherPort = 9091 } = {}): V1Pod {
  const running = { image: "kafka", imageID: "", ready, started: true, restartCount: 0, state: { running: {} } };
  const pod: unknown = {
    metadata: { name, labels: labelsOf(name.replace(/-\d+$/, "")) },
    spec: {
      containers: [
        { name: "kafka", ports: [{ name: "tcp-client", containerPort: 9092 }, { containerPort: otherPort }] },
      ],
      volumes: sasl ? [{ name: "secrets", secret: { secretName: "kafka-nodes" } }] : [],
    },
    status: {
      phase: "Running",
      conditions: [{ type: "Ready", status: ready ? "True" : "False" }],
      containerStatuses: ["kafka", "sidecar"].map((container) => ({ name: container, ...running })),
    },
  };
  return pod as V1Pod;
}

export async function startFakePortForwards(): Promise<FakePortForwards> {
  const objects: FakePortForwards["objects"] = {};
  const [forbidden, open] = [new Set<string>(), new Set<Duplex>()];
  const ports: FakePortForwards["ports"] = new Map();
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://api");
    const [, resource = "", name] = /\/v1(?:\/namespaces\/kafka)?\/(\w+)(?:\/(.+))?$/.exec(pathname) ?? [];
    const app = /^app=([^,]+)/.exec(searchParams.get("labelSelector") ?? "")?.[1];
    const items = (objects[resource] ?? []).filter(({ metadata }) => !app || metadata?.labels?.["app"] === app);
    const found = name === undefined ? { items } : items.find(({ metadata }) => metadata?.name === name);
    const status = forbidden.has(resource) ? 403 : found ? 200 : 404;
    response.writeHead(status, { "content-type": "application/json" });
    response.end(JSON.stringify(status === 200 ? found : { kind: "Status" }));
  });
  const webSockets = new WebSocketServer({ noServer: true });
  server.on("upgrade", (request, socket, head) => {
    const [, pod, port] = /pods\/(.+)\/portforward\?ports=(\d+)/.exec(request.url ?? "") ?? [];
    const target = ports.get(`${pod}:${port}`);
    open.add(socket);
    for (const event of ["end", "close", "error"]) socket.on(event, () => open.delete(socket));
    if (forbidden.has("portforward")) socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
    else if (target === "stall") socket.resume();
    else
      webSockets.handleUpgrade(request, socket, head, (webSocket) => {
        forward(webSocket, target);
      });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const kubeconfig = JSON.stringify({
    clusters: [{ name: "fake", cluster: { server: address, "insecure-skip-tls-verify": true } }],
    users: [{ name: "fake", user: {} }],
    contexts: [{ name: "fake", context: { cluster: "fake", user: "fake" } }],
    "current-context": "fake",
  });
  const close = (): void => {
    for (const socket of open) socket.destroy();
    server.closeAllConnections();
    server.close();
  };
  return { access: { kubeconfig }, objects, forbidden, ports, open, close };
}

/** Speaks the kubelet's protocol, in which each message begins with its channel, and each channel with the port. */
function forward(webSocket: WebSocket, port: number | undefined): void {
  const send = (channel: number, data: Buffer): void => {
    webSocket.send(Buffer.concat([Buffer.of(channel), data]));
  };
  for (const channel of [DATA, ERROR]) send(channel, Buffer.alloc(2));
  if (port === undefined) {
    send(ERROR, Buffer.from("error forwarding port: dial tcp4: connect: connection refused"));
    webSocket.close();
    return;
  }
  const socket = connect(port, "127.0.0.1").on("error", () => undefined);
  socket.on("data", (data: Buffer) => {
    send(DATA, data);
  });
  socket.on("close", () => {
    webSocket.close();
  });
  webSocket.on("message", (data) => socket.write(data.subarray(1)));
  webSocket.on("close", () => socket.destroy());
}
