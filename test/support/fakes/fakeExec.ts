/**
 * An API server on loopback that lists pods. Its `exec` runs the command on this machine, with the test's stand-in
 * tools first on PATH.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { platformLabels } from "../../../components/shared/labels.ts";
import { KAFKA_NODE_PATHS } from "../../../kafka/paths.ts";

interface Socket {
  send(data: Buffer): void;
  close(): void;
  on(event: "message", listener: (data: Buffer) => void): void;
}
interface Sockets {
  on(event: "connection", listener: (socket: Socket, request: { url: string }) => void): void;
}
/** The package that Kubernetes' client connects with. It has no type declarations. */
const { WebSocketServer } = createRequire(import.meta.url)("ws") as {
  WebSocketServer: new (options: object) => Sockets;
};

const LABELS = platformLabels("kafka", { system: "selfmonitor", environment: "dev" });
const [STDIN, STDOUT, STDERR, STATUS, CLOSE] = [0, 1, 2, 3, 255];

export interface FakeExec {
  readonly kubeconfig: string;
  /** The folder that replaces the pod's configuration folder. It is also first on the command's PATH. */
  readonly folder: string;
  /** Paths of the requests for `exec`. */
  readonly execs: string[];
  close(): void;
}

/** @param pods the names of ready pods by their `app` label. The pods belong to the stack `dev`. */
export async function startFakeExec(pods: Readonly<Record<string, readonly string[]>>): Promise<FakeExec> {
  const folder = mkdtempSync(join(tmpdir(), "exec-"));
  const execs: string[] = [];
  const server = createServer((request, response) => {
    const selector = new URL(request.url ?? "", "http://api").searchParams.get("labelSelector") ?? "";
    const podIPs = [{ ip: "fd00::6" }, { ip: "10.244.0.6" }];
    const status = { phase: "Running", podIP: "fd00::6", podIPs, conditions: [{ type: "Ready", status: "True" }] };
    const items = (pods[/^app=([^,]+)/.exec(selector)?.[1] ?? ""] ?? []).map((name) => ({
      metadata: { name, labels: LABELS },
      status,
    }));
    response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify({ items }));
  });
  new WebSocketServer({ server }).on("connection", (socket, request) => {
    const { pathname, searchParams } = new URL(request.url, "http://api");
    execs.push(pathname);
    const [program = "", ...args] = searchParams
      .getAll("command")
      .map((word) => word.replace(KAFKA_NODE_PATHS.config, folder));
    const child = spawn(program, args, { env: { PATH: [folder, process.env["PATH"]].join(delimiter) } });
    const send = (stream: number) => (data: Buffer) => {
      socket.send(Buffer.concat([Buffer.of(stream), data]));
    };
    child.stdout.on("data", send(STDOUT));
    child.stderr.on("data", send(STDERR));
    child.stdin.on("error", () => undefined);
    socket.on("message", (data) => {
      if (data[0] === STDIN) child.stdin.write(data.subarray(1));
      if (data[0] === CLOSE) child.stdin.end();
    });
    child.on("close", (code) => {
      const failure = { status: "Failure", details: { causes: [{ reason: "ExitCode", message: String(code) }] } };
      // If a signal has killed the command, no status is sent, which simulates a lost connection.
      if (code !== null) send(STATUS)(Buffer.from(JSON.stringify(code === 0 ? { status: "Success" } : failure)));
      socket.close();
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const kubeconfig = join(folder, "config");
  const cluster = {
    server: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    "insecure-skip-tls-verify": true,
  };
  const contexts = [{ name: "fake", context: { cluster: "fake", user: "fake" } }];
  const users = [{ name: "fake", user: {} }];
  writeFileSync(
    kubeconfig,
    JSON.stringify({ clusters: [{ name: "fake", cluster }], users, contexts, "current-context": "fake" }),
  );
  return {
    kubeconfig,
    folder,
    execs,
    close: () => {
      server.closeAllConnections();
      server.close();
      rmSync(folder, { recursive: true });
    },
  };
}
