/** Runs the Java client example in the way that the documentation describes. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { projectPath } from "../paths.ts";

/**
 * @param libs the folder of Kafka's jars
 * @param options the options of the JVM
 * @param args the folder, the topic and the group
 * @returns the standard output. If the example fails, the promise rejects with an error that contains standard error.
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
