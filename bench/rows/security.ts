/**
 * Measures the cost of authentication and encryption for producing, consuming and connecting, compared with plaintext
 * on the same broker.
 */
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Admin } from "@platformatic/kafka";
import { formatJaasConfig } from "../../kafka/access/jaas.ts";
import { formatPropertyLine, type KafkaProperty } from "../../kafka/properties.ts";
import { TLS_FILES, tlsProperties } from "../../kafka/security/tls.ts";
import { startLocalBrokers } from "../brokers.ts";
import { type BenchMeasurement, type BenchScenario, median } from "../row.ts";
import { ensureKafkaHome, runKafkaJavaTool, withTemporaryFolder } from "../tools.ts";

const ROUNDS = 3;
const RECORDS = 400_000;
const RECORD_BYTES = 1024;
const CONNECTIONS = 30;
const [USER, PASSWORD, MECHANISM] = ["bench", "a-password-of-the-bench", "SCRAM-SHA-512"] as const;

/** The security protocol of each listener. */
const LISTENER_PROTOCOLS = { CLIENT: "PLAINTEXT", LOGIN: "SASL_PLAINTEXT", TLS: "SASL_SSL" } as const;
type ListenerName = keyof typeof LISTENER_PROTOCOLS;
const LISTENER_LABELS: Readonly<Record<ListenerName, string>> = {
  CLIENT: "plaintext",
  LOGIN: "SCRAM",
  TLS: "SCRAM over TLS",
};

interface Figures {
  /** The throughput in MB/s. */
  readonly written: number;
  readonly read: number;
  /** The milliseconds from creating a client until its first response. */
  readonly connected: number;
}

export const securityOverheadBenchmark: BenchScenario = {
  name: "security",
  run: (log) => withTemporaryFolder((folder) => measure(folder, log)),
};

async function measure(folder: string, log: (line: string) => void): Promise<BenchMeasurement[]> {
  const home = await ensureKafkaHome(join(folder, "kafka"), log);
  const ca = createCertificate(folder);
  const brokers = await startLocalBrokers({
    folder: join(folder, "broker"),
    libs: join(home, "libs"),
    listeners: { LOGIN: LISTENER_PROTOCOLS.LOGIN, TLS: LISTENER_PROTOCOLS.TLS },
    users: { [USER]: PASSWORD },
    properties: {
      ...Object.fromEntries(tlsProperties({ certificates: folder })),
      ...Object.fromEntries(["login", "tls"].flatMap(scramProperties)),
      "log.retention.bytes": "1073741824",
    },
  });
  try {
    const addresses = { CLIENT: brokers.addresses, ...brokers.further } as Readonly<
      Record<ListenerName, readonly string[]>
    >;
    const figures: Record<ListenerName, Figures[]> = { CLIENT: [], LOGIN: [], TLS: [] };
    for (let round = 0; round <= ROUNDS; round += 1) {
      const listeners = Object.keys(LISTENER_PROTOCOLS) as ListenerName[];
      for (const listener of round % 2 === 0 ? listeners : listeners.toReversed()) {
        const found = await measureListener(listener, {
          folder,
          home,
          ca,
          address: addresses[listener][0] ?? "",
          round,
        });
        log(`${LISTENER_LABELS[listener]}: ${JSON.stringify(found)}`);
        // The first round only warms up the broker's JVM.
        if (round > 0) figures[listener].push(found);
      }
    }
    return rows(figures);
  } finally {
    await brokers.stop();
  }
}

const scramProperties = (listener: string): [string, string][] => [
  [`listener.name.${listener}.sasl.enabled.mechanisms`, MECHANISM],
  [`listener.name.${listener}.scram-sha-512.sasl.jaas.config`, formatJaasConfig(MECHANISM, {})],
];

interface RoundContext {
  readonly folder: string;
  readonly home: string;
  readonly ca: string;
  readonly address: string;
  readonly round: number;
}

async function measureListener(
  listener: ListenerName,
  { folder, home, ca, address, round }: RoundContext,
): Promise<Figures> {
  const client = join(folder, `${listener}.properties`);
  const entries = clientProperties(listener, join(folder, TLS_FILES.ca));
  writeFileSync(client, entries.map((entry) => `${formatPropertyLine(entry)}\n`).join(""));
  const topic = `${listener.toLowerCase()}-${round}`;
  const access = {
    ...(listener === "CLIENT" ? {} : { sasl: { mechanism: MECHANISM, username: USER, password: PASSWORD } }),
    ...(listener === "TLS" ? { tls: { ca } } : {}),
  };
  const admin = () => new Admin({ clientId: "bench", bootstrapBrokers: [address], ...access });
  const first = admin();
  await first.createTopics({ topics: [topic], partitions: 6, replicas: 1 });
  await first.close();
  const written = await runKafkaJavaTool(home, [
    "org.apache.kafka.tools.ProducerPerformance",
    ...[
      "--topic",
      topic,
      "--num-records",
      String(RECORDS),
      "--record-size",
      String(RECORD_BYTES),
      "--throughput",
      "-1",
    ],
    ...["--command-config", client, "--command-property", `bootstrap.servers=${address}`, "acks=all", "linger.ms=5"],
  ]);
  const read = await runKafkaJavaTool(home, [
    "org.apache.kafka.tools.ConsumerPerformance",
    ...["--bootstrap-server", address, "--topic", topic, "--num-records", String(RECORDS), "--command-config", client],
    ...["--hide-header", "--timeout", "60000"],
  ]);
  const times: number[] = [];
  for (let count = 0; count < CONNECTIONS; count += 1) {
    const start = performance.now();
    const connection = admin();
    await connection.metadata({ topics: [] });
    times.push(performance.now() - start);
    await connection.close();
  }
  return { written: producerRate(written.stdout), read: consumerRate(read.stdout), connected: median(times) };
}

/** Parses the rate from the final summary, such as `400000 records sent, 98765.4 records/sec (96.45 MB/sec), …`. */
function producerRate(stdout: string): number {
  const [, rate] = [...stdout.matchAll(/records sent, [\d.]+ records\/sec \(([\d.]+) MB\/sec\)/g)].at(-1) ?? [];
  return asNumber(rate, stdout);
}

/**
 * Parses the fetch rate from the tool's output line (start, end, MB, MB/s, …, fetch MB/s, …). The overall rate is not
 * used because it includes the wait to join the group.
 */
const consumerRate = (stdout: string): number => asNumber(stdout.trim().split("\n").at(-1)?.split(", ")[8], stdout);

function asNumber(text: string | undefined, stdout: string): number {
  const value = Number(text);
  if (text === undefined || !(value > 0)) throw new Error(`expected a rate, found:\n${stdout.slice(-1000)}`);
  return value;
}

function clientProperties(listener: ListenerName, ca: string): KafkaProperty[] {
  return [
    ["security.protocol", LISTENER_PROTOCOLS[listener]],
    ...(listener === "CLIENT"
      ? []
      : ([
          ["sasl.mechanism", MECHANISM],
          ["sasl.jaas.config", formatJaasConfig(MECHANISM, { username: USER, password: PASSWORD })],
        ] as const)),
    ...(listener === "TLS"
      ? ([
          ["ssl.truststore.type", "PEM"],
          ["ssl.truststore.location", ca],
        ] as const)
      : []),
  ];
}

/**
 * Creates a self-signed certificate for this machine in the files that brokers read, and returns it in PEM format for
 * clients to trust.
 */
function createCertificate(folder: string): string {
  const [key, ca] = [join(folder, "key"), join(folder, TLS_FILES.ca)];
  const args = ["req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2"];
  const names = ["-subj", "/CN=bench", "-addext", "subjectAltName=IP:127.0.0.1"];
  const { status, stderr } = spawnSync("openssl", [...args, ...names, "-keyout", key, "-out", ca], {
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(`openssl: ${stderr}`);
  const pem = readFileSync(ca, "utf8");
  writeFileSync(join(folder, TLS_FILES.keystore), `${readFileSync(key, "utf8")}${pem}`);
  return pem;
}

function rows(figures: Readonly<Record<ListenerName, readonly Figures[]>>): BenchMeasurement[] {
  const medianOf = (listener: ListenerName, what: keyof Figures) =>
    median(figures[listener].map((found) => found[what]));
  const rate = (what: "written" | "read") => (listener: ListenerName) =>
    `${LISTENER_LABELS[listener]} ${(medianOf(listener, what) / medianOf("CLIENT", what)).toFixed(2)}× (${medianOf(listener, what).toFixed(0)} MB/s)`;
  const time = (listener: ListenerName) =>
    `${LISTENER_LABELS[listener]} ${medianOf(listener, "connected").toFixed(0)} ms`;
  const listeners = Object.keys(LISTENER_PROTOCOLS) as ListenerName[];
  const how =
    "One KRaft broker has one listener for each of the three security modes, and shares its cores with one client. " +
    `Each result is the median of ${ROUNDS} alternating rounds, after one warm-up round. Kafka's own performance tools write and read ` +
    `${RECORDS.toLocaleString("en")} records of 1 KiB, with six partitions and \`acks=all\`. In each round, the agent's client also opens ` +
    `${CONNECTIONS} connections one after another, and the median connection time is recorded.`;
  return [
    { what: "Write throughput", figure: listeners.map(rate("written")).join(", "), how },
    { what: "Read throughput", figure: listeners.map(rate("read")).join(", "), how },
    { what: "Time from connecting to the first response", figure: listeners.map(time).join(", "), how },
  ];
}
