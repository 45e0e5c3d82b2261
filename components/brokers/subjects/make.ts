/**
 * Builds the jars that brokers load for token authentication. Run it with `node components/brokers/subjects/make.ts`.
 * It needs Maven, JDK 25 and, on the first run, access to Maven Central. The jars are committed, so deploying needs
 * none of these. An optional argument gives another folder for the jars.
 */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { downloadMavenJars } from "../../../local/build/maven.ts";
import { runHostCommand } from "../../../local/run.ts";

/** The oldest Kafka release that these settings support. Jars that are built for it also work on newer releases. */
const KAFKA_VERSION = "4.1.2";
const MANIFEST = "META-INF/MANIFEST.MF";

const here = import.meta.dirname;
const output = resolve(process.argv[2] ?? here);
const work = mkdtempSync(join(tmpdir(), "subjects-"));
try {
  const jars = join(work, "jars");
  await downloadMavenJars([["org.apache.kafka", "kafka-clients", KAFKA_VERSION]], jars, join(work, "maven.log"));
  for (const name of ["Issuers", "Subjects"]) {
    const root = join(work, name);
    mkdirSync(join(root, "META-INF"), { recursive: true });
    writeFileSync(join(root, MANIFEST), `Manifest-Version: 1.0\r\nPremain-Class: ${name}\r\n\r\n`);
    await runHostCommand("javac", [
      "--release",
      "17",
      "-g:none",
      "-cp",
      `${jars}/*`,
      "-d",
      root,
      join(here, `${name}.java`),
    ]);
    // Sort the names and fix the timestamps, so that the build is reproducible.
    const classes = readdirSync(root).filter((file) => file.endsWith(".class"));
    const jar = join(output, `${name.toLowerCase()}.jar`);
    const options = ["--create", "--no-manifest", "--date=1980-01-01T00:00:02Z", "--file", jar];
    await runHostCommand("jar", [...options, MANIFEST, ...classes.toSorted()], { cwd: root });
    console.log(`${jar}: ${statSync(jar).size} bytes`);
  }
} finally {
  rmSync(work, { recursive: true });
}
