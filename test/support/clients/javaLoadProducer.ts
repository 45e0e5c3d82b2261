/**
 * Kafka's Java producer as the producer of a load, on a plaintext listener. Use it where a broker falls silent. The default
 * producers always try the first broker for metadata, which lengthens their pauses while that broker is silent.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { EMBEDDED_NETWORK } from "../../../local/layout.ts";
import { projectPath } from "../paths.ts";
import type { SentRecord } from "./deliveryCheck.ts";
import type { LoadPlan, LoadProducers } from "./load.ts";

const JVM_FLAGS = ["-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dsun.net.inetaddr.ttl=1"];

/** @param libs a temporary folder with Kafka's jars */
export function startJavaProducer(libs: string, plan: LoadPlan): LoadProducers {
  const { client, topic, run, partitions, keys, ratePerSecond, maxRecords, maxSeconds } = plan;
  const limit = Math.min(maxRecords, maxSeconds * ratePerSecond);
  const { brokers, requestTimeout = 30_000 } = client;
  const args = [brokers.join(), requestTimeout, topic, run, partitions, keys, ratePerSecond, limit].map(String);
  const source = projectPath("test/support/java/LoadProducer.java");
  const java = ["java", ...JVM_FLAGS, "-cp", join(libs, "*"), source, ...args];
  // The brokers advertise names that only the cluster's DNS server knows, so the JVM gets its own resolv.conf.
  const resolvConf = join(libs, "resolv.conf");
  writeFileSync(resolvConf, `nameserver ${EMBEDDED_NETWORK.node}\n`);
  const mount = ["--mount", "sh", "-c", 'mount --bind "$0" /etc/resolv.conf && exec "$@"', resolvConf];
  const jvm = spawn("unshare", [...mount, ...java], {
    stdio: ["pipe", "pipe", "ignore"],
  });
  const closed = once(jvm, "close");
  // The JVM may have reached its limit before it is told to stop.
  jvm.stdin.on("error", () => undefined);
  const sent: SentRecord[] = [];
  const sendErrors: string[] = [];
  const lastWrites = new Map<string, number>();
  let longestGapMs = 0;
  let attempted: number | undefined;
  createInterface({ input: jvm.stdout }).on("line", (line) => {
    const [kind, number = "", time, key = "", value = ""] = line.split(" ");
    if (kind === "attempted") attempted = Number(number);
    if (kind === "failed") sendErrors.push(`${new Date().toISOString()} ${line}`);
    if (kind !== "written") return;
    sent.push({ key, value });
    longestGapMs = Math.max(longestGapMs, Number(time) - (lastWrites.get(number) ?? Number(time)));
    lastWrites.set(number, Number(time));
  });
  return {
    sent,
    hasEnded: () => jvm.exitCode !== null,
    stop: async () => {
      jvm.stdin.end("stop\n");
      await closed;
      if (attempted === undefined) throw new Error(`The Java producer failed with exit code ${jvm.exitCode}.`);
      return { unacknowledged: attempted - sent.length, longestGapMs, sendErrors };
    },
  };
}
