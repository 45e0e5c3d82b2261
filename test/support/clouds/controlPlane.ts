/** Runs etcd, the API server, the scheduler, the controller manager and cert-manager on free loopback ports. */
import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import {
  closeSync,
  existsSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import { buildGoBinaries, goBinariesFolder } from "../../../local/build/go.ts";
import { ensureKubernetes, kubernetesFolder } from "../../../local/build/kubernetes.ts";
import { cacheFolder, withCacheLock } from "../../../local/cache.ts";
import { STRICT_API_SERVER_FLAGS } from "../../../local/cluster/admission.ts";
import { daemonPath, ensureDaemons } from "../../../local/cluster/daemons.ts";
import { runHostCommand } from "../../../local/run.ts";
import { ApiClient, type Manifest, waitUntil } from "./apiClient.ts";

/**
 * `admin` may do everything, and `tenant` only what a test grants. The control plane has its own user, because
 * OpenShift admits more from an administrator than from a controller.
 */
const GROUP_BY_USER = { admin: "system:masters", tenant: "tenants", controllers: "system:masters" } as const;
export type ClusterUser = keyof typeof GROUP_BY_USER;

const CONTROLLERS = [
  "clusterrole-aggregation",
  "deployment",
  "disruption",
  "endpoint",
  "garbagecollector",
  "job",
  "namespace",
  "persistentvolume-binder",
  "podgc",
  "pv-protection",
  "pvc-protection",
  "replicaset",
  "resourcequota",
  "root-ca-cert-publisher",
  "serviceaccount",
  "statefulset",
];

/**
 * Builds the missing programs. The cache is locked only if a program is missing, because the local cluster holds the
 * same lock while it starts.
 */
export async function ensurePrograms(cache: string): Promise<void> {
  const needed = [
    daemonPath(cache, "etcd"),
    kubernetesFolder(cache, "kubernetes"),
    goBinariesFolder(cache, "cert-manager"),
  ];
  if (needed.every((path) => existsSync(path))) return;
  await withCacheLock(cache, console.log, async () => {
    await ensureDaemons(cache, console.log);
    await ensureKubernetes(cache, "kubernetes", console.log);
    await buildGoBinaries(cache, "cert-manager", console.log);
  });
}

async function findFreePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return ports;
}

export class ControlPlane {
  /** Contains the data, the kubeconfigs and a log for each process. */
  readonly folder = mkdtempSync(join(tmpdir(), "imitated-cloud-"));
  readonly #cache = cacheFolder();
  readonly #processes = new Map<string, ChildProcess>();
  readonly #clients = new Map<ClusterUser, ApiClient>();

  readonly #cleanUp = (): void => {
    for (const client of this.#clients.values()) client.close();
    for (const child of this.#processes.values()) child.kill("SIGKILL");
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  };

  kubeconfigPath(user: ClusterUser): string {
    return join(this.folder, `${user}.kubeconfig`);
  }

  client(user: ClusterUser): ApiClient {
    const client = this.#clients.get(user);
    if (!client) throw new Error("The control plane has not been started.");
    return client;
  }

  async start(): Promise<void> {
    process.once("exit", this.#cleanUp);
    await ensurePrograms(this.#cache);
    const [apiPort = 0, etcdPort = 0, peerPort = 0] = await findFreePorts(3);
    await this.#createCredentials(apiPort);
    const api = this.client("admin");
    this.#startApiServer(apiPort, etcdPort, peerPort);
    await this.waitUntil("the API server", () => api.exists("/readyz").catch(() => false));

    const common = [`--kubeconfig=${this.kubeconfigPath("controllers")}`, "--secure-port=0", "--leader-elect=false"];
    this.#spawn("scheduler", this.#kubernetesProgram("kube-scheduler"), common);
    await this.#installCertManagerCrds();
    this.#spawn("controller-manager", this.#kubernetesProgram("kube-controller-manager"), [
      ...common,
      `--controllers=${CONTROLLERS.join(",")}`,
      `--flex-volume-plugin-dir=${join(this.folder, "flex")}`,
      "--pvclaimbinder-sync-period=2s",
      "--kube-api-qps=200",
      "--kube-api-burst=400",
    ]);
    this.#spawn("cert-manager", join(goBinariesFolder(this.#cache, "cert-manager"), "cert-manager"), [
      this.kubeconfigPath("controllers"),
    ]);
    for (const namespace of ["default", "kube-system"]) {
      await this.waitUntil("the controllers", () =>
        api.exists(`/api/v1/namespaces/${namespace}/serviceaccounts/default`),
      );
    }
  }

  async stop(): Promise<void> {
    for (const client of this.#clients.values()) client.close();
    const running = [...this.#processes.values()].filter((child) => child.exitCode === null && !child.signalCode);
    await Promise.all(running.map((child) => (child.kill("SIGKILL") ? once(child, "exit") : Promise.resolve())));
    process.off("exit", this.#cleanUp);
    this.#cleanUp();
  }

  async #installCertManagerCrds(): Promise<void> {
    const api = this.client("admin");
    const folder = join(goBinariesFolder(this.#cache, "cert-manager"), "../crds");
    for (const file of readdirSync(folder).filter((name) => name.endsWith(".yaml"))) {
      const definition = parse(readFileSync(join(folder, file), "utf8")) as Manifest;
      await api.send("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition);
    }
    for (const plural of ["certificates", "certificaterequests", "issuers", "clusterissuers"]) {
      await this.waitUntil(`cert-manager's ${plural}`, () => api.exists(`/apis/cert-manager.io/v1/${plural}`));
    }
  }

  /** Waits for a condition, and fails at once with the end of its log if a process has exited. */
  waitUntil(what: string, isDone: () => Promise<boolean>): Promise<void> {
    return waitUntil(what, () => {
      for (const [name, child] of this.#processes) {
        if (child.exitCode === null && child.signalCode === null) continue;
        throw new Error(`${name} has exited:\n${readFileSync(join(this.folder, `${name}.log`), "utf8").slice(-2000)}`);
      }
      return isDone();
    });
  }

  async #createCredentials(port: number): Promise<void> {
    const subject = ["-subj", "/CN=imitated-cloud", "-addext", "subjectAltName=IP:127.0.0.1"];
    const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", "tls.key"];
    await runHostCommand("openssl", ["req", "-x509", "-days", "2", ...subject, ...key, "-out", "tls.crt"], {
      cwd: this.folder,
    });
    const ca = readFileSync(join(this.folder, "tls.crt"), "utf8");
    const tokens = { admin: randomUUID(), tenant: randomUUID(), controllers: randomUUID() };
    const users = Object.keys(tokens) as ClusterUser[];
    const lines = users.map((user) => `${tokens[user]},${user},${user},${GROUP_BY_USER[user]}\n`);
    writeFileSync(join(this.folder, "tokens.csv"), lines.join(""));
    for (const user of users) {
      const name = "imitated-cloud";
      const kubeconfig = {
        apiVersion: "v1",
        kind: "Config",
        clusters: [{ name, cluster: { server: `https://127.0.0.1:${port}`, "certificate-authority-data": btoa(ca) } }],
        users: [{ name: user, user: { token: tokens[user] } }],
        contexts: [{ name, context: { cluster: name, user } }],
        "current-context": name,
      };
      writeFileSync(this.kubeconfigPath(user), JSON.stringify(kubeconfig));
      this.#clients.set(user, ApiClient.fromKubeconfig(this.kubeconfigPath(user)));
    }
  }

  #startApiServer(apiPort: number, etcdPort: number, peerPort: number): void {
    const etcd = `http://127.0.0.1:${etcdPort}`;
    const peer = `http://127.0.0.1:${peerPort}`;
    this.#spawn("etcd", daemonPath(this.#cache, "etcd"), [
      "--data-dir=etcd",
      `--listen-client-urls=${etcd}`,
      `--advertise-client-urls=${etcd}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=default=${peer}`,
      "--unsafe-no-fsync",
    ]);
    this.#spawn("api-server", this.#kubernetesProgram("kube-apiserver"), [
      `--etcd-servers=${etcd}`,
      "--bind-address=127.0.0.1",
      "--advertise-address=127.0.0.1",
      `--secure-port=${apiPort}`,
      "--endpoint-reconciler-type=none",
      // This range is reserved for documentation, and nothing connects to it.
      "--service-cluster-ip-range=192.0.2.0/24",
      "--tls-cert-file=tls.crt",
      "--tls-private-key-file=tls.key",
      "--token-auth-file=tokens.csv",
      "--authorization-mode=RBAC",
      ...STRICT_API_SERVER_FLAGS,
      "--service-account-issuer=https://kubernetes.default.svc",
      "--service-account-key-file=tls.crt",
      "--service-account-signing-key-file=tls.key",
      // No controller removes the taint that this plugin gives to a new node.
      "--disable-admission-plugins=TaintNodesByCondition",
      "--enable-priority-and-fairness=false",
      "--runtime-config=admissionregistration.k8s.io/v1beta1=true",
      // local/cluster/controlPlane.ts explains the two gates that are switched off.
      "--feature-gates=SizeBasedListCostEstimate=false,WatchList=false,MutatingAdmissionPolicy=true",
      // Newer releases of Kubernetes add this default to the update strategy of every StatefulSet.
      "--feature-gates=MaxUnavailableStatefulSet=true",
    ]);
  }

  #kubernetesProgram(name: string): string {
    return join(kubernetesFolder(this.#cache, "kubernetes"), name);
  }

  #spawn(name: string, command: string, args: readonly string[]): void {
    const log = openSync(join(this.folder, `${name}.log`), "a");
    // With setpriv, the kernel ends the process when the test ends, even if the test is killed.
    const child = spawn("setpriv", ["--pdeathsig", "KILL", command, ...args], {
      cwd: this.folder,
      // Collecting garbage less often saves a good part of the CPU time of these short-lived processes.
      env: { PATH: process.env["PATH"], GOGC: "300" },
      stdio: ["ignore", log, log],
    });
    closeSync(log);
    this.#processes.set(name, child);
  }
}
