/** Lets clients on this machine connect to a benchmark's brokers as the stack's user. */
import { type ChildProcessByStdio, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Readable, Writable } from "node:stream";
import type { KafkaClusterClientOptions } from "../../kafka/client/connection.ts";
import { EMBEDDED_NETWORK } from "../../local/layout.ts";
import type { PlatformUnderTest } from "../../test/support/cluster/platformUnderTest.ts";

export const USER_SECRET = "kafka-client-app";

const JVM_FLAGS = ["-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dorg.apache.logging.log4j.level=INFO"];

export interface Login {
  readonly client: KafkaClusterClientOptions;
  /** The text of a `client.properties` file. */
  readonly properties: string;
}

export async function readLogin({ pods, clientNamespace: namespace }: PlatformUnderTest): Promise<Login> {
  const { data = {} } = await pods.core.readNamespacedSecret({ name: USER_SECRET, namespace });
  const text = (key: string): string => Buffer.from(data[key] ?? "", "base64").toString();
  const sasl = { mechanism: "SCRAM-SHA-512", username: text("username"), password: text("password") } as const;
  const security = { protocol: "SASL_SSL", sasl, tls: { ca: text("ca.crt") } } as const;
  return { client: { brokers: text("bootstrap.servers").split(","), security }, properties: text("client.properties") };
}

export interface JavaClientOptions {
  /** A temporary folder. */
  readonly folder: string;
  readonly kafkaHome: string;
  readonly login: Login;
}

/** Starts a program in bench/java. Its first two arguments are a `client.properties` file and the bootstrap servers. */
export function spawnJavaClient(
  { folder, kafkaHome, login }: JavaClientOptions,
  source: string,
  args: readonly (string | number)[],
): ChildProcessByStdio<Writable, Readable, null> {
  const [config, resolvConf] = [join(folder, "client.properties"), join(folder, "resolv.conf")];
  writeFileSync(config, login.properties);
  // The brokers advertise names that only the cluster's DNS server knows, so the JVM gets its own resolv.conf.
  writeFileSync(resolvConf, `nameserver ${EMBEDDED_NETWORK.node}\n`);
  const mount = ["--mount", "sh", "-c", 'mount --bind "$0" /etc/resolv.conf && exec "$@"', resolvConf];
  const program = [join(import.meta.dirname, "..", "java", source), config, login.client.brokers.join()];
  const java = ["java", ...JVM_FLAGS, "-cp", join(kafkaHome, "libs", "*"), ...program, ...args.map(String)];
  const jvm = spawn("unshare", [...mount, ...java], { stdio: ["pipe", "pipe", "inherit"] });
  jvm.stdin.on("error", () => undefined);
  return jvm;
}
