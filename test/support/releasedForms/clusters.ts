/** API servers on loopback that each seem to run a platform, and record the Jobs and the commands that they are given. */
import { once } from "node:events";
import { createServer, type Server } from "node:https";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { V1Job } from "@kubernetes/client-node";
import { stringify } from "yaml";

export const CLUSTER_NAMES = ["current", "second", "other", "local"] as const;
export type ClusterName = (typeof CLUSTER_NAMES)[number];

export interface ClusterScenario {
  /** The exit code of each Job's pod, and of Kafka's tools. */
  readonly podExitCode?: number;
  /** The report that each Job prints, instead of the report of a success. */
  readonly report?: object;
  /** The log of a deployment's reconcile Job, or the status with which the request for it fails. */
  readonly reconcileLog?: string | number;
  /** The environment in the brokers' labels. Defaults to dev. */
  readonly environment?: string;
}

interface Socket {
  send(data: Buffer): void;
  close(): void;
}
/** The package that Kubernetes' client connects with has no types. */
const { WebSocketServer } = createRequire(import.meta.url)("ws") as {
  WebSocketServer: new (
    options: object,
  ) => { on(event: "connection", listener: (socket: Socket, request: { url: string }) => void): void };
};
const [STDOUT_CHANNEL, STATUS_CHANNEL] = [1, 3];

const agentPod = (name: string, ...args: string[]) => ({
  template: { spec: { containers: [{ name, command: ["node", "agent.mjs", name, ...args] }] } },
});
const CRON_JOBS = ["backup", "archive", "drill", "restore", "dr-status", "dr-switch"].map((name) => ({
  spec: { jobTemplate: { spec: agentPod(name) } },
}));
const DEPLOYED_JOBS = Object.entries({ "kafka-topics-init-1": "reconcile", "kafka-verify-1": "verify" }).map(
  ([name, command]) => ({ metadata: { name }, spec: agentPod(command) }),
);
const READY = { phase: "Running", conditions: [{ type: "Ready", status: "True" }] };

export const BACKUP_ID = "2026-01-31T02-00-00Z-0a1b";
export const GROUP_LAG = { group: "shop.app", state: "Empty", members: 0, topics: [{ topic: "orders", lag: 5 }] };
export const OFFSET_RESET = { topic: "orders", partition: 0, from: 9, to: 2, readTwice: 7, skipped: 0, lag: 12 };

const REPORTS_BY_COMMAND: readonly (readonly [RegExp, object])[] = [
  [/^groups .*"list"/, { outcome: "listed", groups: [GROUP_LAG, { ...GROUP_LAG, group: "audit" }] }],
  [/^groups .*"plan"/, { outcome: "planned", partitions: [OFFSET_RESET] }],
  [/^groups .*"reset"/, { outcome: "reset" }],
  [/^balance .*"plan"/, { outcome: "planned" }],
  [/^balance /, { outcome: "done" }],
];

const OUTPUTS_BY_TOOL: readonly (readonly [RegExp, string])[] = [
  [/^cat /, "sl local_address\n 0: 00000000:2384 00000000:0000 0A \n 1: 0100007F:2384 0200007F:C000 01 \n"],
  [/kafka-consumer-groups/, "app orders 0 4 9 5 - - -\n"],
  [/kafka-acls/, "(principal=User:app, host=*, operation=READ, permissionType=ALLOW)\n"],
  [/kafka-topics/, "orders\n"],
];

export class RecordingClusters {
  scenario: ClusterScenario = {};
  private readonly servers = new Map<ClusterName, Server>();
  private readonly commandsByJob = new Map<string, string>();
  private readonly keyPair: { readonly key: string; readonly cert: string };
  private readonly record: (effect: string) => void;

  /** @param keyPair a self-signed certificate for 127.0.0.1 */
  constructor(keyPair: RecordingClusters["keyPair"], record: (effect: string) => void) {
    this.keyPair = keyPair;
    this.record = record;
  }

  async open(): Promise<void> {
    for (const cluster of CLUSTER_NAMES) {
      const server = createServer(this.keyPair, (request, response) => {
        void text(request).then((body) => {
          const answer = this.respond(cluster, request.method ?? "", new URL(request.url ?? "", "https://api"), body);
          const isText = typeof answer === "string";
          response.writeHead(typeof answer === "number" ? answer : 200, {
            "content-type": isText ? "text/plain" : "application/json",
          });
          response.end(
            isText ? answer : JSON.stringify(typeof answer === "number" ? { kind: "Status", code: answer } : answer),
          );
        });
      });
      // Earlier releases needed no port-forward, so the account may not use one.
      const verifyClient = ({ req }: { req: { url: string } }, done: (isAllowed: boolean, status: number) => void) => {
        done(req.url.includes("/exec?"), 403);
      };
      new WebSocketServer({ server, verifyClient }).on("connection", (socket, { url }) => {
        this.exec(cluster, socket, new URL(url, "https://api"));
      });
      await once(server.listen(0, "127.0.0.1"), "listening");
      this.servers.set(cluster, server);
    }
  }

  close(): void {
    for (const server of this.servers.values()) server.close().closeAllConnections();
  }

  /** Returns a kubeconfig with one context for each cluster. The first is the current context. */
  kubeconfig(...names: readonly ClusterName[]): string {
    const [cert, key] = [btoa(this.keyPair.cert), btoa(this.keyPair.key)];
    const serverOf = (name: ClusterName): string =>
      `https://127.0.0.1:${(this.servers.get(name)?.address() as AddressInfo | undefined)?.port}`;
    return stringify({
      clusters: names.map((name) => ({
        name,
        cluster: { server: serverOf(name), "certificate-authority-data": cert },
      })),
      users: [{ name: "admin", user: { "client-certificate-data": cert, "client-key-data": key } }],
      contexts: names.map((name) => ({ name, context: { cluster: name, user: "admin" } })),
      "current-context": names[0],
    });
  }

  private respond(cluster: ClusterName, method: string, url: URL, body: string): object | string | number {
    const [, namespace, path = url.pathname] = /\/namespaces\/([^/]+)\/(.*)/.exec(url.pathname) ?? [];
    const selector = url.searchParams.get("labelSelector") ?? "";
    if (method === "POST" && path === "jobs") {
      const { metadata, spec } = JSON.parse(body) as V1Job;
      const command = spec?.template.spec?.containers[0]?.command?.slice(2).join(" ") ?? "";
      this.commandsByJob.set(metadata?.name ?? "", command);
      this.record(`${cluster}/${namespace}: ${command}`);
    }
    if (method !== "GET" || path.startsWith("jobs/")) return {};
    if (path === "/readyz") return "ok";
    if (path === "/api/v1/nodes") return { items: [{ metadata: { name: "node" }, status: READY }] };
    if (path === "jobs") return { items: selector === "" ? DEPLOYED_JOBS : [] };
    if (path === "cronjobs") return { items: CRON_JOBS };
    if (path.startsWith("cronjobs/")) return { spec: { jobTemplate: { spec: agentPod("balance", "{}") } } };
    if (path === "pods") return { items: this.listPods(selector, namespace) };
    if (path.endsWith("/log")) return this.scenario.reconcileLog ?? this.readLog(path.split("/")[1] ?? "");
    if (path.startsWith("secrets/")) return 403;
    return /\/[a-z]+s$/.test(url.pathname) ? { items: [] } : 404;
  }

  private listPods(selector: string, namespace: string | undefined): object[] {
    const { podExitCode: exitCode = 0, environment = "dev" } = this.scenario;
    const [, job] = /(?:kafka-platform\/run|job-name)=([^,]+)/.exec(selector) ?? [];
    if (job !== undefined) {
      const containerStatuses = [{ state: { terminated: { exitCode } } }];
      const status = { phase: exitCode === 0 ? "Succeeded" : "Failed", containerStatuses };
      return [{ metadata: { name: job, namespace }, status }];
    }
    if (!/(?:^|,)app=kafka(?:,|$)/.test(selector)) return [];
    const labels = { app: "kafka", "kafka-platform/environment": environment };
    const spec = { containers: [{ name: "kafka", ports: [{ name: "tcp-client", containerPort: 9092 }] }] };
    return ["kafka-0", "kafka-1"].map((name) => ({ metadata: { name, namespace, labels }, spec, status: READY }));
  }

  private readLog(job: string): string {
    const command = this.commandsByJob.get(job) ?? "";
    const report = this.scenario.report ?? REPORTS_BY_COMMAND.find(([pattern]) => pattern.test(command))?.[1];
    return report ? JSON.stringify(report, null, 2) : `${BACKUP_ID}  the log of ${command.split(" ")[0]}`;
  }

  private exec(cluster: ClusterName, socket: Socket, { pathname, searchParams }: URL): void {
    const [, namespace, pod] = /namespaces\/([^/]+)\/pods\/([^/]+)/.exec(pathname) ?? [];
    const words = searchParams.getAll("command");
    // The words before the bootstrap flag are the script that adds the credentials.
    const start = words.findIndex((word) => word.startsWith("--bootstrap-"));
    const command = words.slice(Math.max(0, start)).filter(Boolean).join(" ");
    this.record(`${cluster}/${namespace}/${pod}: ${command}`);
    const { podExitCode = 0 } = this.scenario;
    const failure = { status: "Failure", details: { causes: [{ reason: "ExitCode", message: String(podExitCode) }] } };
    const send = (channel: number, content: string): void => {
      socket.send(Buffer.concat([Buffer.of(channel), Buffer.from(content)]));
    };
    send(STDOUT_CHANNEL, OUTPUTS_BY_TOOL.find(([pattern]) => pattern.test(command))?.[1] ?? "");
    send(STATUS_CHANNEL, JSON.stringify(podExitCode === 0 ? { status: "Success" } : failure));
    socket.close();
  }
}
