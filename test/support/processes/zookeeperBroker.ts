/** Runs one broker of Kafka 3 and its ZooKeeper server as plain processes on loopback. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { findFreePorts, type LocalBrokers } from "../../../bench/brokers.ts";
import { pollUntil } from "../cluster/kube.ts";

type Properties = Readonly<Record<string, string | number>>;

/** @param properties further broker properties. The only listener is named `CLIENT`. */
export async function startZooKeeperBroker(
  folder: string,
  libs: string,
  properties: Properties,
): Promise<LocalBrokers> {
  mkdirSync(folder, { recursive: true });
  const [zookeeperPort = 0, brokerPort = 0] = await findFreePorts(2);
  const address = `127.0.0.1:${brokerPort}`;
  const processes: ChildProcess[] = [];
  const launch = async (main: string, port: number, config: Properties): Promise<void> => {
    const [file, logFile] = [join(folder, `${main}.properties`), join(folder, `${main}.log`)];
    const lines = Object.entries(config).map(([key, value]) => `${key}=${value}\n`);
    writeFileSync(file, lines.join(""));
    const log = openSync(logFile, "a");
    processes.unshift(spawn("java", ["-Xmx256m", "-cp", `${libs}/*`, main, file], { stdio: ["ignore", log, log] }));
    await pollUntil(`${main} listens`, 60, async () => {
      const socket = connect(port, "127.0.0.1");
      await once(socket, "connect");
      socket.destroy();
      return true;
    }).catch((error: unknown) => {
      throw new Error(readFileSync(logFile, "utf8").slice(-2000), { cause: error });
    });
  };
  const start = (): Promise<void> =>
    launch("kafka.Kafka", brokerPort, {
      "broker.id": 0,
      "zookeeper.connect": `127.0.0.1:${zookeeperPort}`,
      listeners: `CLIENT://${address}`,
      "inter.broker.listener.name": "CLIENT",
      "log.dirs": join(folder, "kafka"),
      "offsets.topic.replication.factor": 1,
      "offsets.topic.num.partitions": 3,
      "group.initial.rebalance.delay.ms": 0,
      "auto.create.topics.enable": "false",
      ...properties,
    });
  const stop = async (): Promise<void> => {
    for (const child of processes) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      child.kill("SIGKILL");
      await once(child, "exit");
    }
  };
  try {
    await launch("org.apache.zookeeper.server.ZooKeeperServerMain", zookeeperPort, {
      dataDir: join(folder, "zookeeper"),
      clientPort: zookeeperPort,
      clientPortAddress: "127.0.0.1",
      "admin.enableServer": "false",
    });
    await start();
  } catch (error) {
    await stop();
    throw error;
  }
  return { addresses: [address], further: {}, processes, start, stop };
}
