/**
 * A Java and a librdkafka application outside the cluster that write and read one topic. They resolve host names
 * through the cluster's DNS server.
 */
import { spawn } from "node:child_process";
import { createWriteStream, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { ensureKafkaHome } from "../../../bench/tools.ts";
import { formatPropertyLine } from "../../../kafka/properties.ts";
import { EMBEDDED_NETWORK } from "../../../local/layout.ts";
import { projectPath } from "../paths.ts";
import { installConfluentKafka, PYTHON } from "../processes/programs.ts";

export interface FailoverApp {
  /** The name of the application's consumer group, which is also the prefix of the values that it writes. */
  readonly name: string;
  readonly acked: readonly string[];
  readonly read: readonly string[];
  readonly failed: readonly string[];
  /** Makes the librdkafka application replace one of its clients. The Java application ignores this call. */
  restart(client: "producer" | "consumer"): void;
  stop(): void;
}

function start(name: string, folder: string, command: readonly string[], env: NodeJS.ProcessEnv = {}): FailoverApp {
  const resolv = join(folder, "resolv.conf");
  writeFileSync(resolv, `nameserver ${EMBEDDED_NETWORK.node}\n`);
  const log = createWriteStream(join(tmpdir(), `moving-app-${name}.log`));
  const script = 'mount --bind "$0" /etc/resolv.conf && exec "$@"';
  const child = spawn("unshare", ["--mount", "sh", "-c", script, resolv, ...command, name], {
    env: { ...process.env, ...env },
  });
  child.stderr.pipe(log, { end: false });
  const said = { acked: [] as string[], read: [] as string[], failed: [] as string[] };
  createInterface({ input: child.stdout }).on("line", (line) => {
    const [, kind, rest = ""] = /^(acked|read|failed) (.*)/.exec(line) ?? [];
    if (kind) said[kind as keyof typeof said].push(rest);
    log.write(`${line}\n`);
  });
  return { name, ...said, restart: (client) => child.stdin.write(`${client}\n`), stop: () => child.stdin.end() };
}

/**
 * @param secret the content of a user's Secret, by key
 * @param cas the CA certificates of both clusters
 */
export async function startFailoverApps(
  folder: string,
  topic: string,
  secret: Readonly<Record<string, string>>,
  cas: string,
): Promise<FailoverApp[]> {
  const file = (name: string, text: string) => {
    writeFileSync(join(folder, name), text, { mode: 0o600 });
    return join(folder, name);
  };
  const properties = `${secret["external.properties"]}${formatPropertyLine(["ssl.truststore.certificates", cas])}\n`;
  // These settings follow the column "librdkafka" in docs/external-access.md.
  const settings = {
    "bootstrap.servers": secret["external.bootstrap.servers"],
    "security.protocol": "SASL_SSL",
    "sasl.mechanism": "SCRAM-SHA-512",
    "sasl.username": secret["username"],
    "sasl.password": secret["password"],
    "ssl.ca.location": file("ca.crt", cas),
    "connections.max.idle.ms": 180_000,
    "metadata.recovery.strategy": "rebootstrap",
    "metadata.recovery.rebootstrap.trigger.ms": 15_000,
    "socket.connection.setup.timeout.ms": 3_000,
    "socket.timeout.ms": 10_000,
    "delivery.timeout.ms": 600_000,
  };
  const libs = join(await ensureKafkaHome(join(folder, "kafka"), console.log), "libs", "*");
  const PYTHONPATH = await installConfluentKafka();
  const java = ["java", "-Xmx128m", "-XX:TieredStopAtLevel=1", "-Dlog4j2.level=INFO", "-cp", libs];
  const source = (path: string) => projectPath("test/support", path);
  return [
    start("java", folder, [...java, source("java/MovingApp.java"), file("client.properties", properties), topic]),
    start(
      "librdkafka",
      folder,
      [PYTHON, source("python/moving_app.py"), file("settings.json", JSON.stringify(settings)), topic],
      { PYTHONPATH },
    ),
  ];
}
