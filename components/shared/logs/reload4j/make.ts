/**
 * Builds the jar with which Kafka 3.9 writes JSON logs. Run it with `node components/shared/logs/reload4j/make.ts`. It
 * needs Maven, JDK 25 and, on the first run, access to Maven Central. The jar is committed, so deploying needs none of
 * these. An optional argument gives another folder for the jar.
 */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { downloadMavenJars } from "../../../../local/build/maven.ts";
import { runHostCommand } from "../../../../local/run.ts";

/** The release in Kafka 3.9. */
const RELOAD4J_VERSION = "1.2.25";
const MANIFEST = "META-INF/MANIFEST.MF";

const here = import.meta.dirname;
const output = resolve(process.argv[2] ?? here, "json-logs.jar");
const work = mkdtempSync(join(tmpdir(), "json-logs-"));
try {
  const [jars, root] = [join(work, "jars"), join(work, "root")];
  await downloadMavenJars([["ch.qos.reload4j", "reload4j", RELOAD4J_VERSION]], jars, join(work, "maven.log"));
  mkdirSync(join(root, "META-INF"), { recursive: true });
  writeFileSync(join(root, MANIFEST), "Manifest-Version: 1.0\r\nPremain-Class: JsonLogs\r\n\r\n");
  // Kafka 3.9 still runs on Java 8.
  const compilerOptions = ["--release", "8", "-g:none", "-cp", `${jars}/*`, "-d", root];
  await runHostCommand("javac", [...compilerOptions, join(here, "JsonLogs.java")]);
  // Sort the names and fix the timestamps, so that the build is reproducible.
  const classes = readdirSync(root).filter((file) => file.endsWith(".class"));
  const options = ["--create", "--no-manifest", "--date=1980-01-01T00:00:02Z", "--file", output];
  await runHostCommand("jar", [...options, MANIFEST, ...classes.toSorted()], { cwd: root });
  console.log(`${output}: ${statSync(output).size} bytes`);
} finally {
  rmSync(work, { recursive: true });
}
