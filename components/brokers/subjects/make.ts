/**
 * Makes the jars that brokers load which take tokens: `node components/brokers/subjects/make.ts`. Needs Maven and a JDK 17, and Maven
 * Central the first time. The jars are committed, so nobody needs them to deploy.
 */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fetchJars } from "../../../local/build/maven.ts";
import { run } from "../../../local/run.ts";

/** The oldest release that the settings are for: newer ones take what is made for it. */
const KAFKA = "4.1.2";
const MANIFEST = "META-INF/MANIFEST.MF";

const here = import.meta.dirname;
const work = mkdtempSync(join(tmpdir(), "subjects-"));
try {
  const jars = join(work, "jars");
  await fetchJars([["org.apache.kafka", "kafka-clients", KAFKA]], jars, join(work, "maven.log"));
  for (const name of ["Issuers", "Subjects"]) {
    const root = join(work, name);
    mkdirSync(join(root, "META-INF"), { recursive: true });
    writeFileSync(join(root, MANIFEST), `Manifest-Version: 1.0\r\nPremain-Class: ${name}\r\n\r\n`);
    await run("javac", ["--release", "17", "-g:none", "-cp", `${jars}/*`, "-d", root, join(here, `${name}.java`)]);
    // The same content gives the same bytes: names are sorted, and times are left out.
    const classes = readdirSync(root).filter((file) => file.endsWith(".class"));
    const jar = join(here, `${name.toLowerCase()}.jar`);
    const options = ["--create", "--no-manifest", "--date=1980-01-01T00:00:02Z", "--file", jar];
    await run("jar", [...options, MANIFEST, ...classes.toSorted()], { cwd: root });
    console.log(`${jar}: ${statSync(jar).size} bytes`);
  }
} finally {
  rmSync(work, { recursive: true });
}
