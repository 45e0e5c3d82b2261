/** An API server on loopback that accepts Jobs. Each Job has one pod, whose status the test controls. */
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";

interface FakeJob {
  readonly metadata: { readonly name: string; readonly labels: Readonly<Record<string, string>> };
  readonly spec: { readonly template: { readonly spec: { containers: { name: string; command: string[] }[] } } };
  status: { conditions?: { type: string; status: string; reason?: string }[] };
}

interface FakePodStatus {
  readonly phase: string;
  readonly reason?: string;
  readonly conditions?: readonly object[];
  readonly initContainerStatuses?: readonly object[];
  readonly containerStatuses?: readonly object[];
}

interface FakeNamespace {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
}

interface FakePod {
  readonly metadata?: { readonly name?: string; readonly labels?: Readonly<Record<string, string>> };
  readonly spec?: { readonly containers?: readonly object[] };
}

export interface FakeJobs {
  readonly kubeconfig: string;
  readonly jobs: FakeJob[];
  /** The namespaces that were created. */
  readonly namespaces: FakeNamespace[];
  /** The pod specs of the CronJobs. */
  readonly scheduled: object[];
  /** Returns the status of a Job's pod, or undefined if the pod no longer exists. */
  pod: (job: string) => FakePodStatus | undefined;
  /** The pods that do not belong to a Job. */
  readonly others: object[];
  /** Nodes by name. */
  readonly nodes: Map<string, object>;
  log: string;
  /** Returns the log of a container's current or previous run. By default it returns `log`. */
  readLog: (container: string, previous: boolean) => string;
  /** The data of each Secret, by name. */
  readonly secrets: Map<string, Readonly<Record<string, string>>>;
  readonly configMaps: Map<string, object>;
  /** The existing `statefulsets`, `services` and `persistentvolumeclaims`, by resource name. */
  readonly objects: Map<string, readonly object[]>;
  /** Returns an HTTP status to respond with, or `reset` to drop the connection. The request still takes effect. */
  disturb: (call: string) => number | "reset" | undefined;
  close(): void;
}

export async function startFakeJobs(): Promise<FakeJobs> {
  const folder = mkdtempSync(join(tmpdir(), "jobs-"));
  const answers: readonly [RegExp, (found: RegExpExecArray, body: string, query: URLSearchParams) => unknown][] = [
    [
      /^POST .*\/jobs$/,
      (_, body) => {
        const job = { ...(JSON.parse(body) as FakeJob), status: {} };
        if (fake.jobs.some(({ metadata }) => metadata.name === job.metadata.name)) return 409;
        fake.jobs.push(job);
        return job;
      },
    ],
    [/^GET .*\/jobs$/, () => ({ items: fake.jobs })],
    [/^GET .*\/jobs\/([^/]+)$/, ([, name]) => fake.jobs.find(({ metadata }) => metadata.name === name) ?? 404],
    [/^GET .*\/cronjobs$/, () => ({ items: fake.scheduled.map((spec) => ({ spec: { jobTemplate: inJob(spec) } })) })],
    [
      /^GET .*\/cronjobs\/kafka-([^/]+)$/,
      ([, name]) => {
        const spec = (fake.scheduled as FakeJob["spec"]["template"]["spec"][]).find(
          ({ containers }) => containers[0]?.name === name,
        );
        return spec ? { spec: { jobTemplate: inJob(spec) } } : 404;
      },
    ],
    [
      /^GET .*\/pods\/([^/]*)\/log$/,
      ([, name], _body, query) => {
        const job: Partial<FakeJob> | undefined = fake.jobs.find(({ metadata }) => metadata.name === name);
        const spec =
          job?.spec?.template.spec ?? (fake.others as FakePod[]).find((pod) => pod.metadata?.name === name)?.spec;
        const container = query.get("container") ?? "";
        // The real API server chooses the container only if the pod has exactly one.
        if (container === "" && (spec?.containers?.length ?? 1) > 1) return 400;
        return fake.readLog(container, query.get("previous") === "true");
      },
    ],
    [
      /^GET .*\/(statefulsets|persistentvolumeclaims|services)$/,
      ([, plural = ""]) => ({ items: fake.objects.get(plural) ?? [] }),
    ],
    [
      /^POST .*\/namespaces$/,
      (_, body) => {
        const namespace = JSON.parse(body) as FakeNamespace;
        fake.namespaces.push(namespace);
        return namespace;
      },
    ],
    [
      /^POST .*\/secrets$/,
      (_, body) => {
        const { metadata, stringData } = JSON.parse(body) as {
          metadata: { name: string };
          stringData: Record<string, string>;
        };
        fake.secrets.set(metadata.name, stringData);
        return {};
      },
    ],
    [/^GET .*\/configmaps\/([^/]+)$/, ([, name = ""]) => fake.configMaps.get(name) ?? 404],
    [/^DELETE .*\/configmaps\/([^/]+)$/, ([, name = ""]) => (fake.configMaps.delete(name) ? {} : 404)],
    [
      /^PUT .*\/configmaps\/([^/]+)$/,
      ([, name = ""], body) => {
        if (!fake.configMaps.has(name)) return 404;
        fake.configMaps.set(name, JSON.parse(body) as object);
        return {};
      },
    ],
    [
      /^POST .*\/configmaps$/,
      (_, body) => {
        const made = JSON.parse(body) as { metadata: { name: string } };
        fake.configMaps.set(made.metadata.name, made);
        return made;
      },
    ],
    [
      /^GET .*\/secrets\/([^/]+)$/,
      ([, name = ""]) => {
        const data = fake.secrets.get(name);
        return data ? { data } : 404;
      },
    ],
    [
      /^GET .*\/pods$/,
      (_, _body, query) => {
        const selector = query.get("labelSelector");
        const app = /(?:^|,)app=([^,]+)/.exec(selector ?? "")?.[1];
        const ofApp = (fake.others as FakePod[]).filter(({ metadata }) => metadata?.labels?.["app"] === app);
        if (app !== undefined && app !== "kafka-agent") return { items: ofApp };
        const ofJobs = fake.jobs.flatMap(({ metadata: { name } }) => {
          const status = fake.pod(name);
          return status ? [{ metadata: { name, namespace: "kafka" }, status }] : [];
        });
        return { items: selector === null ? [...ofJobs, ...fake.others] : ofJobs };
      },
    ],
    [/^GET .*\/nodes$/, () => ({ items: [...fake.nodes.values()] })],
    [/^GET .*\/nodes\/([^/]+)$/, ([, name = ""]) => fake.nodes.get(name) ?? 404],
  ];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      const { pathname, searchParams } = new URL(request.url ?? "", "http://api");
      const call = `${request.method ?? ""} ${pathname}`;
      const disturbed = fake.disturb(call);
      const [pattern, answer] = answers.find(([one]) => one.test(call)) ?? [];
      const found = pattern?.exec(call);
      const done = found && answer ? answer(found, body, searchParams) : 404;
      if (disturbed === "reset") {
        request.socket.destroy();
        return;
      }
      const status = disturbed ?? (typeof done === "number" ? done : 200);
      const content = status === 200 ? done : { kind: "Status", code: status, message: `not for "you"` };
      const isText = typeof content === "string";
      response.writeHead(status, { "content-type": isText ? "text/plain" : "application/json" });
      response.end(isText ? content : JSON.stringify(content));
    });
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const kubeconfig = join(folder, "config");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const named = (kind: string, value: object) => [{ name: "fake", [kind]: value }];
  writeFileSync(
    kubeconfig,
    JSON.stringify({
      clusters: named("cluster", { server: address, "insecure-skip-tls-verify": true }),
      users: named("user", {}),
      contexts: named("context", { cluster: "fake", user: "fake" }),
      "current-context": "fake",
    }),
  );
  const fake: FakeJobs = {
    kubeconfig,
    jobs: [],
    namespaces: [],
    scheduled: [],
    pod: () => ({ phase: "Succeeded" }),
    others: [],
    nodes: new Map(),
    log: "done",
    readLog: () => fake.log,
    secrets: new Map(),
    configMaps: new Map(),
    objects: new Map(),
    disturb: () => undefined,
    close: () => {
      server.closeAllConnections();
      server.close();
      rmSync(folder, { recursive: true });
    },
  };
  return fake;
}

const inJob = (spec: object) => ({ spec: { template: { spec } } });
