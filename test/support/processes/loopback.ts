/**
 * Runs the pods of a rendered stack as plain processes on loopback. They use the ConfigMaps that the Pulumi program
 * creates, and each pod has its own address in 127.0.0.0/8. This shows, without Kubernetes, that Kafka and ZooKeeper
 * accept the rendered configuration.
 */
import assert from "node:assert/strict";
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { extractKafkaFromImage, extractZooKeeperFromImage } from "../../../bench/tools.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { nodeLoggingConfig } from "../../../components/shared/logging.ts";
import { KAFKA_NODE_PATHS } from "../../../kafka/paths.ts";
import { kafkaInstallationFiles } from "../../../local/build/launchers.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { useHosts } from "../cluster/clusterDns.ts";
import { recordProgram } from "../mocks/record.ts";
import { STUB_PROGRAMS } from "../mocks/stacks.ts";
import { inputAt, resourceKind } from "../mocks/world.ts";
import { loadTestSettings } from "../settings/load.ts";

const GRACE_PERIOD_MS = 60_000;

/**
 * The server of each StatefulSet, with its main class, its config file, the port that shows that it is up, and the last
 * byte of its first pod's address.
 */
const PROGRAMS = {
  zookeeper: { main: "org.apache.zookeeper.server.quorum.QuorumPeerMain", file: "zoo.cfg", port: 2181, from: 31 },
  "kafka-controller": { main: "kafka.Kafka", file: "server.properties", port: 9093, from: 21 },
  kafka: { main: "kafka.Kafka", file: "server.properties", port: 9092, from: 11 },
} as const;
export type NodeSetName = keyof typeof PROGRAMS;

export type RenderedFiles = Readonly<Record<NodeSetName, Readonly<Record<string, string>>>>;

/** The cluster id of every loopback cluster. */
export const LOOPBACK_CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";
const SECRETS = KAFKA_NODE_PATHS.secrets.slice(1);
const CERTIFICATES = KAFKA_NODE_PATHS.certificates.slice(1);
const RENDERED = KAFKA_NODE_PATHS.rendered.slice(1);
const TOKEN_KEYS = KAFKA_NODE_PATHS.tokenKeys.slice(1);
const PATHS = [
  ...["data", "datalog", "etc/kafka-platform", RENDERED, "var/lib/kafka/data", "var/log/kafka"],
  SECRETS,
  CERTIFICATES,
  TOKEN_KEYS,
];

/** Returns the files in each StatefulSet's ConfigMap, as the Pulumi program renders them for these settings. */
export async function renderedFiles(input: SettingsInput): Promise<RenderedFiles> {
  const { settings } = loadTestSettings(input);
  const { resources } = await recordProgram(
    () => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS),
    { stack: "dev" },
  );
  const files = (set: NodeSetName): Record<string, string> => {
    const map = resources.find(
      (resource) => resourceKind(resource) === "ConfigMap" && inputAt(resource, "metadata.name") === `${set}-config`,
    );
    return (map ? inputAt(map, "data") : {}) as Record<string, string>;
  };
  return { zookeeper: files("zookeeper"), "kafka-controller": files("kafka-controller"), kafka: files("kafka") };
}

/** The files that pods mount in addition to their ConfigMap, as content by file name. */
export interface MountedFiles {
  /** The files of the nodes' Secret. */
  readonly secret?: Readonly<Record<string, string>>;
  /** The files of a certificate that all pods share, including the trusted CA. */
  readonly certificates?: Readonly<Record<string, string>>;
}

export class LoopbackCluster {
  readonly folder: string;
  readonly #processes = new Map<string, ChildProcess>();
  readonly #namespace: string;
  readonly #restore: () => void;

  readonly #version: string;
  readonly #mounted: MountedFiles;
  /** The folder of the jars that the ZooKeeper members run, or undefined to use the jars that come with Kafka. */
  readonly #ensemble: string | undefined;

  /**
   * Prepares a cluster whose pods run a Kafka version in a namespace. The jars come from the local cluster's image.
   * @param zookeeper the ZooKeeper release. Defaults to the release that comes with Kafka.
   */
  static async of(
    version: string,
    namespace: string,
    mounted: MountedFiles = {},
    zookeeper?: string,
  ): Promise<LoopbackCluster> {
    const folder = mkdtempSync(join(tmpdir(), "rendered-"));
    const kafka = await extractKafkaFromImage(join(folder, "image"), version, console.log);
    const image = join(folder, "zookeeper");
    const ensemble =
      zookeeper === undefined ? undefined : join(await extractZooKeeperFromImage(image, zookeeper, console.log), "lib");
    return new LoopbackCluster(folder, { kafka: join(kafka, "libs"), ensemble }, version, namespace, mounted);
  }

  private constructor(
    folder: string,
    libs: { readonly kafka: string; readonly ensemble: string | undefined },
    version: string,
    namespace: string,
    mounted: MountedFiles,
  ) {
    this.#ensemble = libs.ensemble;
    this.#mounted = mounted;
    this.#version = version;
    this.folder = folder;
    this.#namespace = namespace;
    for (const [file, content] of Object.entries(kafkaInstallationFiles(version))) {
      const path = join(folder, "opt/kafka", file);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, content);
      chmodSync(path, 0o755);
    }
    symlinkSync(libs.kafka, join(folder, "opt/kafka/libs"));
    const names = (Object.keys(PROGRAMS) as NodeSetName[]).flatMap((set) =>
      Array.from({ length: 9 }, (_, ordinal) => `${this.address(set, ordinal)} ${this.host(set, ordinal)}\n`),
    );
    // All connections come from 127.0.0.1, and the ZooKeeper members do a reverse lookup of that address.
    writeFileSync(join(folder, "hosts"), [...names, "127.0.0.1 localhost\n"].join(""));
    this.#restore = useHosts(new Map(names.map((line) => line.trim().split(" ").reverse() as [string, string])));
  }

  address(set: NodeSetName, ordinal: number): string {
    return `127.0.0.${PROGRAMS[set].from + ordinal}`;
  }

  host(set: NodeSetName, ordinal: number): string {
    return `${set}-${ordinal}.${set === "zookeeper" ? set : `${set}-headless`}.${this.#namespace}.svc.cluster.local`;
  }

  /** Returns the client address of every broker. */
  brokers(count: number): string[] {
    return Array.from({ length: count }, (_, ordinal) => `${this.host("kafka", ordinal)}:9092`);
  }

  /** Runs the pod's init script and starts the server. Resolves when the server's port responds. */
  async start(set: NodeSetName, ordinal: number, files: RenderedFiles, heap = "256m"): Promise<string> {
    const { main, file, port } = PROGRAMS[set];
    const home = join(this.folder, `${set}-${ordinal}`);
    // A new pod starts without the rendered configuration of the previous pod.
    rmSync(join(home, RENDERED), { recursive: true, force: true });
    for (const path of [...PATHS, "opt"]) mkdirSync(dirname(join(home, path)), { recursive: true });
    for (const path of PATHS) mkdirSync(join(home, path), { recursive: true });
    for (const [name, text] of Object.entries(files[set])) {
      writeFileSync(join(home, "etc/kafka-platform", name), this.#moved(text, home, this.address(set, ordinal)));
    }
    const { secret = {}, certificates = {} } = this.#mounted;
    for (const [name, text] of Object.entries(secret)) writeFileSync(join(home, SECRETS, name), text);
    for (const [name, text] of Object.entries(certificates)) writeFileSync(join(home, CERTIFICATES, name), text);
    const prepared = spawnSync("sh", [join(home, "etc/kafka-platform/init.sh")], {
      encoding: "utf8",
      env: {
        PATH: process.env["PATH"],
        HOSTNAME: `${set}-${ordinal}`,
        CLUSTER_ID: LOOPBACK_CLUSTER_ID,
        REVISION: files[set]["revision"] ?? "",
        TERMINATION_LOG: join(home, "why"),
        KAFKA_OPTS: this.#hosts,
        LOG_DIR: join(home, "var/log/kafka"),
      },
    });
    assert.equal(prepared.status, 0, `${set}-${ordinal}: ${prepared.stdout}${prepared.stderr}`);
    const log = openSync(join(home, "log"), "a");
    const rendered = join(home, RENDERED);
    const paths = { ...KAFKA_NODE_PATHS, rendered };
    const logging = nodeLoggingConfig({ version: this.#version, logVolume: false, paths }).option;
    const own = set === "zookeeper" ? this.#ensemble : undefined;
    const classpath = own === undefined ? `${join(this.folder, "opt/kafka/libs")}/*` : `${rendered}:${own}/*`;
    const args = [
      `-Xmx${heap}`,
      logging,
      this.#hosts,
      "-XX:+UseSerialGC",
      "-cp",
      classpath,
      main,
      join(rendered, file),
    ];
    const child = spawn("nice", ["java", ...args], { stdio: ["ignore", log, log] });
    this.#processes.set(`${set}-${ordinal}`, child);
    await answers(this.address(set, ordinal), port, child, join(home, "log"));
    return prepared.stdout;
  }

  /** Stops a pod as Kubernetes does, with SIGTERM and a grace period, or at once with SIGKILL. */
  async stop(set: NodeSetName, ordinal: number, signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<void> {
    const child = this.#processes.get(`${set}-${ordinal}`);
    if (!child) return;
    this.#processes.delete(`${set}-${ordinal}`);
    if (child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, "exit");
    child.kill(signal);
    // For example, a controller of Kafka 3.9 never stops if its request to ZooKeeper hangs during the migration.
    const timer = setTimeout(() => child.kill("SIGKILL"), GRACE_PERIOD_MS);
    await ended;
    clearTimeout(timer);
  }

  /** Returns the folder from which a pod reads the keys that verify tokens. */
  tokenKeys(set: NodeSetName, ordinal: number): string {
    const folder = join(this.folder, `${set}-${ordinal}`, TOKEN_KEYS);
    mkdirSync(folder, { recursive: true });
    return folder;
  }

  /** Returns the pod's output so far. */
  log(set: NodeSetName, ordinal: number): string {
    return readFileSync(join(this.folder, `${set}-${ordinal}`, "log"), "utf8");
  }

  /** Returns the current content of a file in the pod's log folder. */
  logFile(set: NodeSetName, ordinal: number, name: string): string {
    return readFileSync(join(this.folder, `${set}-${ordinal}${KAFKA_NODE_PATHS.logs}`, name), "utf8");
  }

  /** Returns the path and the content of the config file with which a pod runs. */
  properties(set: NodeSetName, ordinal: number): { readonly file: string; readonly text: string } {
    const file = join(this.folder, `${set}-${ordinal}`, RENDERED, PROGRAMS[set].file);
    return { file, text: readFileSync(file, "utf8") };
  }

  /** Runs commands in the ZooKeeper shell, and returns its output. */
  zookeeper(...commands: string[]): string {
    return this.#zookeeper([`${this.host("zookeeper", 0)}:2181`], commands);
  }

  /** Runs commands in the ZooKeeper shell with a broker's TLS settings, and returns its output. */
  zookeeperAsBroker(ordinal: number, ...commands: string[]): string {
    const { file } = this.properties("kafka", ordinal);
    return this.#zookeeper([`${this.host("zookeeper", 0)}:2281`, "-zk-tls-config-file", file], commands);
  }

  #zookeeper(args: readonly string[], commands: readonly string[]): string {
    const shell = join(this.folder, "opt/kafka/bin/zookeeper-shell.sh");
    const { stdout } = spawnSync(shell, args, {
      timeout: 60_000,
      encoding: "utf8",
      input: `${[...commands, "quit"].join("\n")}\n`,
      env: { PATH: process.env["PATH"], KAFKA_OPTS: this.#hosts },
    });
    return stdout;
  }

  /** Kills the remaining processes, and deletes their files unless `KEEP_LOOPBACK` is set. */
  async close(): Promise<void> {
    this.#restore();
    for (const name of [...this.#processes.keys()]) {
      const [, set = "", ordinal = ""] = /^(.*)-(\d+)$/.exec(name) ?? [];
      await this.stop(set as NodeSetName, Number(ordinal), "SIGKILL");
    }
    if (process.env["KEEP_LOOPBACK"] === undefined) rmSync(this.folder, { recursive: true, force: true });
  }

  get #hosts(): string {
    return `-Djdk.net.hosts.file=${join(this.folder, "hosts")}`;
  }

  /**
   * Rewrites a file for loopback. It replaces the image's paths with the pod's folders, and makes the server listen on
   * the pod's address instead of on all addresses.
   */
  #moved(text: string, home: string, address: string): string {
    const inside = new RegExp(`(^|file://|[=' ":])/(${PATHS.join("|")})(?=[/' ":]|$)`, "gm");
    return text
      .replace(inside, `$1${home}/$2`)
      .replaceAll("'/opt/kafka/", `'${this.folder}/opt/kafka/`)
      .replace(/^listeners=.*$/m, (line) => line.replaceAll("://:", `://${address}:`))
      .replace("quorumListenOnAllIPs=true", `clientPortAddress=${address}`)
      .replace(/^secureClientPort=/m, `secureClientPortAddress=${address}\nsecureClientPort=`)
      .replace(/^metricsProvider\.(className|httpPort|export).*\n/gm, "");
  }
}

async function serves(socket: Socket): Promise<boolean> {
  socket.end("srvr");
  return (await text(socket)).includes("Mode: ");
}

async function answers(address: string, port: number, child: ChildProcess, log: string): Promise<void> {
  const limit = Date.now() + 90_000;
  while (Date.now() < limit && child.exitCode === null) {
    const socket = connect(port, address);
    // ZooKeeper opens its port before it serves requests.
    const ready = await once(socket, "connect")
      .then(() => (port === PROGRAMS.zookeeper.port ? serves(socket) : true))
      .catch(() => false);
    socket.destroy();
    if (ready) return;
    await sleep(100);
  }
  const written = existsSync(log) ? readFileSync(log, "utf8") : "";
  throw new Error(`nothing answers on ${address}:${port}; the end of the log:\n${written.slice(-3000)}`);
}
