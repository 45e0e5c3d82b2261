/** Writes and reads records with Kafka's Java clients, in a local JVM. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { projectPath } from "../paths.ts";

/**
 * @param libs the folder of Kafka's jars
 * @param args the arguments of test/support/java/Records.java
 * @returns the lines of the program's standard output
 */
export async function javaRecords(libs: string, ...args: readonly string[]): Promise<string[]> {
  const source = projectPath("test/support/java/Records.java");
  const child = spawn("java", ["-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", join(libs, "*"), source, ...args], {
    stdio: ["ignore", "pipe", "pipe"],
  });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
  if (child.exitCode !== 0) throw new Error(`java ended with ${String(child.exitCode)}:\n${stderr.slice(-2000)}`);
  return stdout.split("\n").filter((line) => line !== "");
}
