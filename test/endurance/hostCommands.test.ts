/** Tests the commands that add, break and remove hosts, with one small web server on each host and no Kafka. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { KubeConfig, KubernetesObjectApi } from "@kubernetes/client-node";
import { cacheFolder } from "../../local/cache.ts";
import { cgroupFolders } from "../../local/cluster/cgroups.ts";
import { HOSTS_CGROUP_NAME } from "../../local/cluster/hosts/paths.ts";
import { embeddedClusterPaths, HOST_LABEL } from "../../local/layout.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../local/versions.ts";
import { ON_HOSTS, runLocal } from "../support/cluster/hosts.ts";
import { Pods, pollUntil } from "../support/cluster/kube.ts";

const NAMESPACE = "test-host-commands";
const PORT = 8080;
const LABELS = { app: "web" };
/** Longer than the 3 s after which a failed ARP request is reported as "host unreachable". */
const SILENCE_MS = 6000;

/** Responds with one "x" for each time that it has started on its volume. */
const SERVER = `
fs.appendFileSync("/data/starts", "x");
http.createServer((_, response) => response.end(fs.readFileSync("/data/starts"))).listen(${PORT});`;

const NAMESPACE_OBJECT = { apiVersion: "v1", kind: "Namespace", metadata: { name: NAMESPACE } };

const WEB_SERVICE = {
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "web", namespace: NAMESPACE },
  spec: { selector: LABELS, ports: [{ port: PORT }] },
};

const WEB_SERVERS = {
  apiVersion: "apps/v1",
  kind: "StatefulSet",
  metadata: { name: "web", namespace: NAMESPACE },
  spec: {
    replicas: 3,
    podManagementPolicy: "Parallel",
    selector: { matchLabels: LABELS },
    template: {
      metadata: { labels: LABELS },
      spec: {
        ...ON_HOSTS,
        terminationGracePeriodSeconds: 1,
        affinity: {
          podAntiAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              { labelSelector: { matchLabels: LABELS }, topologyKey: "kubernetes.io/hostname" },
            ],
          },
        },
        containers: [
          {
            name: "web",
            image: EMBEDDED_IMAGE_NAMES.node,
            command: ["node", "-e", SERVER],
            readinessProbe: { tcpSocket: { port: PORT }, periodSeconds: 1 },
            volumeMounts: [{ name: "data", mountPath: "/data" }],
          },
        ],
      },
    },
    volumeClaimTemplates: [
      {
        metadata: { name: "data" },
        spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Mi" } } },
      },
    ],
  },
};

/** Returns what a socket reports next: `connect`, `end`, the code of an error, or `silence`. */
const nextEvent = (socket: Socket): Promise<string> =>
  Promise.race([
    ...["connect", "end"].map((event) => once(socket, event).then(() => event)),
    sleep(SILENCE_MS, "silence"),
  ]).catch((error: unknown) => (error as NodeJS.ErrnoException).code ?? "error");

async function tryToConnect(address: string): Promise<string> {
  const socket = connect(PORT, address);
  return await nextEvent(socket).finally(() => socket.destroy());
}

async function runTwice(command: string): Promise<void> {
  await runLocal(command);
  await runLocal(command);
}

const hostRows = async (): Promise<string[]> =>
  (await runLocal("status")).split("\n").filter((line) => line.startsWith("host "));
const hostRow = async (name: string): Promise<string> =>
  (await hostRows()).find((line) => line.startsWith(`host ${name} `)) ?? "";

describe("the hosts of the local cluster", function () {
  this.timeout(600_000);
  const paths = embeddedClusterPaths(cacheFolder());
  let pods: Pods;

  const podOn = async (host: string): Promise<{ name: string; address: string }> => {
    const pod = (await pods.list("web")).find(({ spec }) => spec?.nodeName === host);
    return { name: pod?.metadata?.name ?? "", address: pod?.status?.podIP ?? "" };
  };
  const canReach = async (host: string, address: string, port = PORT): Promise<boolean> => {
    const script = `net.connect(${port}, "${address}", () => process.exit(0)); setTimeout(() => process.exit(1), 3000)`;
    return (await pods.exec((await podOn(host)).name, ["node", "-e", script])).code === 0;
  };
  const untilStarts = (host: string, starts: string): Promise<boolean> =>
    pollUntil(`the server on ${host} responds with ${starts}`, 120, async () => {
      const url = `http://${(await podOn(host)).address}:${PORT}`;
      return (await (await fetch(url, { signal: AbortSignal.timeout(2000) })).text()) === starts;
    });

  before(async () => {
    await runLocal("up --nodes 3");
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile(paths.kubeconfig);
    pods = new Pods(kubeconfig, NAMESPACE);
    const api = KubernetesObjectApi.makeApiClient(kubeconfig);
    await pods.core.deleteNamespace({ name: NAMESPACE }).catch(() => undefined);
    await pollUntil("a new namespace", 120, () => api.create(NAMESPACE_OBJECT));
    await api.create(WEB_SERVICE);
    await api.create(WEB_SERVERS);
    await pods.untilReady("web", 3);
  });
  after(async () => {
    await runLocal("up --nodes 1");
    await pods.core.deleteNamespace({ name: NAMESPACE });
  });

  it("are in three zones, are tainted, and keep running when they are added again", async () => {
    const { items } = await pods.core.listNode({ labelSelector: HOST_LABEL });
    assert.deepEqual(
      items.map(({ metadata, spec }) => [metadata?.labels?.["topology.kubernetes.io/zone"], spec?.taints?.[0]?.key]),
      ["zone-a", "zone-b", "zone-c"].map((zone) => [zone, HOST_LABEL]),
    );
    const rows = await hostRows();
    assert.match(rows.join("\n"), /^(host [abc] \(zone-[abc]\) +\d+ +running\n?){3}$/);
    await runLocal("up --nodes 3");
    assert.deepEqual(await hostRows(), rows);
  });

  it("have pods that other pods and this machine can reach, also through a Service", async () => {
    assert.ok(await canReach("a", (await podOn("b")).address));
    assert.ok(await canReach("c", `web.${NAMESPACE}.svc.cluster.local`));
    const { spec } = await pods.core.readNamespacedService({ namespace: NAMESPACE, name: "web" });
    assert.equal(await tryToConnect(spec?.clusterIP ?? ""), "connect");
  });

  it("are silent after `kill`, on open connections and new ones, and keep their volumes until `start`", async () => {
    const { address } = await podOn("b");
    const open = connect(PORT, address).resume();
    await once(open, "connect");
    const events: string[] = [];
    open.on("end", () => events.push("end")).on("error", ({ message }) => events.push(message));
    await runTwice("host kill b");
    assert.equal(await tryToConnect(address), "silence");
    assert.deepEqual(events, []);
    open.destroy();
    await runLocal("up");
    assert.match(await hostRow("b"), / down$/);
    await runTwice("host start b");
    await untilStarts("b", "xx");
  });

  it("lose exactly the connections that `cut` specifies, until `heal`", async () => {
    const [a, b] = [await podOn("a"), await podOn("b")];
    await runTwice("host cut a");
    assert.equal(await tryToConnect(a.address), "silence");
    await runLocal("host cut a --from peers");
    assert.match(await hostRow("a"), / running, cut off from peers$/);
    assert.equal(await tryToConnect(a.address), "connect");
    assert.deepEqual([await canReach("a", b.address), await canReach("b", a.address)], [false, false]);
    await runLocal("host cut a --from api");
    assert.ok(await canReach("b", a.address));
    await assert.rejects(fetchKubeletHealth("a"));
    await runTwice("host heal a");
    assert.equal(await fetchKubeletHealth("a"), "ok");
    assert.ok(await canReach("a", b.address));
  });

  /** Asks a kubelet for its health through the API server. */
  const fetchKubeletHealth = (name: string): Promise<string> =>
    Promise.race([
      pods.core.connectGetNodeProxyWithPath({ name, path: "healthz" }),
      sleep(SILENCE_MS).then(() => assert.fail("no response")),
    ]);

  it("have no pods after `drain`, until `heal`", async () => {
    await runTwice("host drain c");
    assert.equal((await podOn("c")).name, "");
    assert.match(await hostRow("c"), / running, drained$/);
    await runTwice("host heal c");
    await untilStarts("c", "xx");
  });

  it("must be started before they can be broken, if they are spares", async () => {
    await assert.rejects(runLocal("host kill a2"), /has no host a2, only a, b, c\. Add it with/);
    await runLocal("host start a2");
    assert.match(await hostRow("a2"), /\(zone-a\) +\d+ +running$/);
  });

  it("cannot be broken through another cache folder", async () => {
    const cache = mkdtempSync(join(tmpdir(), "other-cache-"));
    try {
      mkdirSync(join(embeddedClusterPaths(cache).hosts, "a"), { recursive: true });
      await assert.rejects(runLocal("host cut a", { KAFKA_PLATFORM_CACHE: cache }), /Another local cluster/);
      assert.match(await hostRow("a"), / running$/);
    } finally {
      rmSync(cache, { recursive: true });
    }
  });

  it("leave nothing behind after `up --nodes 1`, even if one has crashed and one is cut off", async () => {
    process.kill(Number(/ (\d+) /.exec(await hostRow("a"))?.[1]), "SIGKILL");
    await runLocal("host cut b");
    await runTwice("up --nodes 1");
    const network = execFileSync("sh", ["-c", "ip link; ip route; ip neighbour; nft list tables"], {
      encoding: "utf8",
    });
    assert.doesNotMatch(network, /kafkahost|kafka-platform-cut|10\.244\.[1-6]\./);
    assert.deepEqual([paths.hosts, ...cgroupFolders(HOSTS_CGROUP_NAME)].filter(existsSync), []);
    assert.deepEqual((await pods.core.listNode({ labelSelector: HOST_LABEL })).items, []);
    assert.deepEqual(
      (await pods.list("web")).flatMap(({ spec }) => spec?.nodeName ?? []),
      [],
    );
    await assert.rejects(
      runLocal("host start a"),
      /has no hosts\. Add them with `npx kafka-platform local up --nodes 3`/,
    );
  });
});
