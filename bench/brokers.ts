/**
 * Runs real KRaft brokers as plain processes on loopback, for measurements that Kubernetes would distort. The first
 * broker is also the controller.
 */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

export interface LocalBrokerOptions {
  /** The folder for data and logs. It is emptied at the start and removed by `stop`. */
  readonly folder: string;
  /** The folder that contains Kafka's jars. */
  readonly libs: string;
  /** The address on this machine that clients connect to. Defaults to loopback. */
  readonly host?: string;
  /** The number of brokers. Defaults to 1. */
  readonly count?: number;
  /** The JVM heap size of each broker. Defaults to `1g`. */
  readonly heap?: string;
  /** Additional broker properties. */
  readonly properties?: Readonly<Record<string, string>>;
  /** The rack of each broker, indexed by ordinal. By default the brokers have no racks. */
  readonly racks?: readonly string[];
  /** Additional listeners, as a map from name to security protocol. */
  readonly listeners?: Readonly<Record<string, string>>;
  /** The `metadata.version` that the storage is formatted with. Defaults to the version of the jars. */
  readonly metadataVersion?: string;
  /** The names and passwords of users that can authenticate with SCRAM-SHA-512 from the first start. */
  readonly users?: Readonly<Record<string, string>>;
}

export interface LocalBrokers {
  /** The `host:port` of each broker, indexed by ordinal. */
  readonly addresses: readonly string[];
  /** The brokers' addresses for each additional listener, keyed by listener name. */
  readonly further: Readonly<Record<string, readonly string[]>>;
  readonly processes: readonly ChildProcess[];
  /** Restarts a broker with its existing data. */
  start(ordinal: number): Promise<void>;
  /** Stops all brokers and removes their data. */
  stop(): Promise<void>;
}

const clusterId = "4L6g3nShT-eMCtK--X86sw";

/** Formats and starts the brokers, and waits until each of them accepts connections. */
export async function startLocalBrokers(options: LocalBrokerOptions): Promise<LocalBrokers> {
  const { folder, libs, host = "127.0.0.1", count = 1, heap = "1g" } = options;
  rmSync(folder, { recursive: true, force: true });
  const names = Object.keys(options.listeners ?? {});
  const [controller = 0, ...free] = await findFreePorts(1 + count * (1 + names.length));
  const ports = free.slice(0, count);
  const addresses = ports.map((port) => `${host}:${port}`);
  const further = Object.fromEntries(
    names.map((name, index) => [
      name,
      free.slice(count * (index + 1), count * (index + 2)).map((port) => `127.0.0.1:${port}`),
    ]),
  );
  const processes: ChildProcess[] = [];
  const classpath = `${libs}/*`;

  async function start(ordinal: number): Promise<void> {
    const home = join(folder, String(ordinal));
    const log = openSync(join(home, "log"), "a");
    const file = join(home, "server.properties");
    const child = spawn("java", [`-Xmx${heap}`, "-cp", classpath, "kafka.Kafka", file], {
      stdio: ["ignore", log, log],
    });
    processes[ordinal] = child;
    await waitForPort(host, ports[ordinal] ?? 0, child, join(home, "log"));
  }

  async function stop(): Promise<void> {
    for (const child of processes) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      const exited = once(child, "exit");
      child.kill("SIGKILL");
      await exited;
    }
    rmSync(folder, { recursive: true, force: true });
  }

  try {
    for (const ordinal of ports.keys()) {
      const home = join(folder, String(ordinal));
      mkdirSync(home, { recursive: true });
      const rack = options.racks?.[ordinal];
      const properties = nodeProperties(ordinal, home, addresses, controller, {
        ...listenerProperties(ordinal, addresses, controller, further, options.listeners ?? {}),
        ...(rack === undefined ? {} : { "broker.rack": rack }),
        ...options.properties,
      });
      writeFileSync(join(home, "server.properties"), properties);
      formatStorage(classpath, home, options);
    }
    await Promise.all(ports.map((_, ordinal) => start(ordinal)));
  } catch (error) {
    await stop();
    throw error;
  }
  return { addresses, further, processes, start, stop };
}

function nodeProperties(
  ordinal: number,
  home: string,
  addresses: readonly string[],
  controller: number,
  overrides: Readonly<Record<string, string>>,
): string {
  const combined = ordinal === 0;
  const client = `CLIENT://${addresses[ordinal] ?? ""}`;
  const factor = String(Math.min(3, addresses.length));
  const properties: Record<string, string> = {
    "process.roles": combined ? "broker,controller" : "broker",
    "node.id": String(ordinal),
    "controller.quorum.voters": `0@127.0.0.1:${controller}`,
    listeners: combined ? `${client},CONTROLLER://127.0.0.1:${controller}` : client,
    "advertised.listeners": client,
    "inter.broker.listener.name": "CLIENT",
    "controller.listener.names": "CONTROLLER",
    "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,CLIENT:PLAINTEXT",
    "log.dirs": join(home, "data"),
    "offsets.topic.replication.factor": factor,
    "offsets.topic.num.partitions": "3",
    "transaction.state.log.replication.factor": factor,
    "transaction.state.log.num.partitions": "3",
    "transaction.state.log.min.isr": String(Math.max(1, Number(factor) - 1)),
    "group.initial.rebalance.delay.ms": "0",
    "auto.create.topics.enable": "false",
    ...overrides,
  };
  return Object.entries(properties)
    .map(([key, value]) => `${key}=${value}\n`)
    .join("");
}

/** Returns the listener properties if there are additional listeners, and otherwise an empty object. */
function listenerProperties(
  ordinal: number,
  addresses: readonly string[],
  controller: number,
  extraAddresses: LocalBrokers["further"],
  protocols: Readonly<Record<string, string>>,
): Record<string, string> {
  if (Object.keys(extraAddresses).length === 0) return {};
  const advertised = Object.entries({ CLIENT: addresses, ...extraAddresses }).map(
    ([name, all]) => `${name}://${all[ordinal] ?? ""}`,
  );
  const map = Object.entries({ CONTROLLER: "PLAINTEXT", CLIENT: "PLAINTEXT", ...protocols });
  return {
    listeners: [...advertised, ...(ordinal === 0 ? [`CONTROLLER://127.0.0.1:${controller}`] : [])].join(","),
    "advertised.listeners": advertised.join(","),
    "listener.security.protocol.map": map.map((entry) => entry.join(":")).join(","),
  };
}

function formatStorage(classpath: string, home: string, { metadataVersion, users = {} }: LocalBrokerOptions): void {
  const release = metadataVersion === undefined ? [] : ["--release-version", metadataVersion];
  const scram = Object.entries(users).flatMap(([name, password]) => [
    "--add-scram",
    `SCRAM-SHA-512=[name=${name},password=${password}]`,
  ]);
  const args = ["format", "-t", clusterId, "-c", join(home, "server.properties"), ...release, ...scram];
  const { status, stdout, stderr } = spawnSync("java", ["-cp", classpath, "kafka.tools.StorageTool", ...args], {
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(`Kafka's StorageTool could not format ${home}: ${stdout}${stderr}`);
}

async function waitForPort(host: string, port: number, child: ChildProcess, log: string): Promise<void> {
  const deadline = Date.now() + 60_000;
  while (Date.now() < deadline) {
    if (child.exitCode !== null) break;
    const socket = connect(port, host);
    const open = await Promise.race([
      once(socket, "connect").then(() => true),
      once(socket, "error").then(() => false),
    ]).catch(() => false);
    socket.destroy();
    if (open) return;
    await sleep(100);
  }
  throw new Error(`no broker on ${host}:${port}; the end of its log:\n${readFileSync(log, "utf8").slice(-2000)}`);
}

export async function findFreePorts(count: number): Promise<number[]> {
  const servers = await Promise.all(
    Array.from({ length: count }, async () => {
      const server = createServer().listen(0, "127.0.0.1");
      await once(server, "listening");
      return server;
    }),
  );
  const ports = servers.map((server) => (server.address() as { port: number }).port);
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return ports;
}
