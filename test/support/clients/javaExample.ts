/** The example for Java, run as its page says. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { projectPath } from "../paths.ts";

/**
 * @param libs folder of Kafka's jars
 * @param options of the JVM
 * @param args folder, topic and group
 * @returns what it wrote; rejects with the rest where it fails
 */
export async function javaExample(
  libs: string,
  options: readonly string[],
  ...args: readonly string[]
): Promise<string> {
  const source = projectPath("examples/clients/Java.java");
  const all = ["-Xmx128m", ...options, "-cp", join(libs, "*"), source, ...args];
  return (await promisify(execFile)("java", all, { timeout: 90_000 })).stdout;
}
