/**
 * A Java and a librdkafka application outside the cluster, configured from a user's Secret. Each writes ten records a
 * second, reads the topic in a consumer group, and prints a line for each record (`written`, `read` or `failed`). They
 * resolve host names through a dedicated hosts file.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdtempSync, openSync, rmSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { extractKafkaFromImage } from "../../../bench/tools.ts";
import { defaultKafkaVersion } from "../../../kafka/versions.ts";
import { runHostCommand } from "../../../local/run.ts";
import { pollUntil } from "../cluster/kube.ts";
import { projectPath } from "../paths.ts";
import { installConfluentKafka, PYTHON } from "../processes/programs.ts";
import { checkDelivery, type DeliveryFindings, type SentRecord } from "./deliveryCheck.ts";
import type { LogRecord } from "./topicReader.ts";

/** The limit for each application, which takes half an hour to reach. */
const MOST_RECORDS = "18000";

export interface ExternalClientsReport extends DeliveryFindings {
  readonly client: string;
  readonly acknowledged: number;
  /** The errors that the application has received since the last report. */
  readonly failed: readonly string[];
  /** Longest time without an acknowledgement. */
  readonly longestGapMs: number;
}

export interface RunningExternalClients {
  /** Replaces the DNS records with these addresses by host name. */
  resolve(hosts: ReadonlyMap<string, string>): void;
  /** Waits until each application has written this many more records, and has read back everything it had written. */
  more(records: number): Promise<ExternalClientsReport[]>;
  /** Stops writing, and waits for the last records. */
  stop(): Promise<ExternalClientsReport[]>;
  close(): Promise<void>;
}

export interface ExternalClientsArgs {
  /** The `data` of the user's Secret. The user must have access to the groups that begin with `load-`. */
  readonly secret: Readonly<Record<string, string>>;
  readonly topic: string;
  /** The PEM certificates that the applications use in place of the system's root certificates. */
  readonly roots: string;
  readonly hosts: ReadonlyMap<string, string>;
  /** Set it to leave out the Java application. */
  readonly onlyLibrdkafka?: boolean;
}

export async function startExternalClients({
  secret,
  topic,
  roots,
  hosts,
  onlyLibrdkafka = false,
}: ExternalClientsArgs): Promise<RunningExternalClients> {
  const folder = mkdtempSync(join(tmpdir(), "outside-"));
  const file = (name: string) => join(folder, name);
  for (const [key, value] of Object.entries(secret)) writeFileSync(file(key), Buffer.from(value, "base64"));
  writeFileSync(file("roots.pem"), roots);
  // The addresses are padded to a fixed width and the file is overwritten in place, so a lookup never finds it empty.
  const resolve = (now: ExternalClientsArgs["hosts"], flag = "r+") => {
    const lines = [...now].map(([host, address]) => `${address.padEnd(15)} ${host}\n`);
    writeFileSync(file("hosts"), `127.0.0.1 localhost ${hostname()}\n${lines.join("")}`, { flag });
  };
  resolve(hosts, "w");
  const [kafka, librdkafka] = await Promise.all([
    extractKafkaFromImage(file("image"), defaultKafkaVersion("kraft"), console.log),
    installConfluentKafka(),
    runHostCommand("keytool", [
      "-importcert",
      "-noprompt",
      "-file",
      file("roots.pem"),
      "-keystore",
      file("roots.p12"),
      "-storepass",
      "public",
    ]),
  ]);
  const java = [
    ...["java", "-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dsun.net.inetaddr.ttl=1"],
    ...[`-Djavax.net.ssl.trustStore=${file("roots.p12")}`, "-Djavax.net.ssl.trustStorePassword=public"],
    ...["-cp", join(kafka, "libs/*"), projectPath("test/support/java/OutsideLoad.java")],
  ];
  const python = ["env", `PYTHONPATH=${librdkafka}`, PYTHON, projectPath("test/support/python/outside_load.py")];
  const all = [
    ...(onlyLibrdkafka ? [] : [application("load-java", java, folder, topic)]),
    application("load-librdkafka", python, folder, topic),
  ];
  return {
    resolve,
    more: (records) => Promise.all(all.map((one) => one.after(one.more(records)))),
    stop: () => {
      writeFileSync(file("stop"), "");
      return Promise.all(all.map((one) => one.after(one.isFlushed)));
    },
    close: async () => {
      await Promise.all(all.map((one) => one.kill()));
      rmSync(folder, { recursive: true });
    },
  };
}

function application(client: string, command: readonly string[], folder: string, topic: string) {
  const log = join(tmpdir(), `${client}.log`);
  const errors = openSync(log, "w");
  const ownHosts = ["--mount", "sh", "-c", 'mount --bind "$0" /etc/hosts && exec "$@"', join(folder, "hosts")];
  const child = spawn("unshare", [...ownHosts, ...command, folder, topic, client, MOST_RECORDS], {
    stdio: ["ignore", "pipe", errors],
  });
  closeSync(errors);
  const written: SentRecord[] = [];
  const failed: string[] = [];
  /**
   * The consumed records by partition and offset, so that a redelivery after a rebalance does not count as a duplicate.
   */
  const read = new Map<string, LogRecord>();
  let [isFlushed, last, longestGapMs] = [false, 0, 0];
  const ended = once(child, "exit").then(() => failed.push(`it has ended, see ${log}`));
  createInterface({ input: child.stdout ?? process.stdin }).on("line", (line) => {
    const [what, key = "", value = "", partition, offset] = line.split(" ");
    if (what === "failed") failed.push(line);
    if (what === "flushed") isFlushed = true;
    if (what === "read" && key.startsWith(client))
      read.set(`${partition} ${offset}`, { key, value, partition: Number(partition), offset: Number(offset) });
    if (what !== "written") return;
    written.push({ key, value });
    if (last > 0) longestGapMs = Math.max(longestGapMs, Date.now() - last);
    last = Date.now();
  });
  const waitFor = (what: string, is: () => boolean) =>
    pollUntil(`${client} ${what}, see ${log}`, 150, () => Promise.resolve(failed.length > 0 || is()));
  return {
    isFlushed: () => isFlushed,
    more: (records: number) => {
      const goal = written.length + records;
      return () => written.length >= goal;
    },
    after: async (hasWritten: () => boolean): Promise<ExternalClientsReport> => {
      await waitFor("has written", hasWritten);
      const acknowledged = [...written];
      const findings = () => checkDelivery(acknowledged, [...read.values()]);
      await waitFor("has read all", () => findings().lost.length === 0);
      return { client, acknowledged: acknowledged.length, failed: failed.splice(0), longestGapMs, ...findings() };
    },
    kill: async () => {
      child.kill("SIGKILL");
      await ended;
    },
  };
}
