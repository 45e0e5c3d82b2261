/**
 * Builds reporter.jar, which exposes Kafka's metrics to Prometheus. Run `node components/monitoring/reporter/make.ts`.
 * It needs Maven and JDK 25, and access to Maven Central on the first run. The jar is committed, so none of these is
 * needed to deploy. An optional argument gives another folder for the jar.
 */
import { createHash } from "node:crypto";
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { downloadMavenJars } from "../../../local/build/maven.ts";
import { runHostCommand } from "../../../local/run.ts";

/** The SHA-256 checksum of every jar that the reporter needs. */
const JAR_CHECKSUMS: Readonly<Record<string, string>> = {
  "client-metrics-reporter-0.4.0.jar": "b3402521238bb5e39726821e838b84a18292df0f52cb4519460f3335b9bd4d8c",
  "prometheus-metrics-config-1.3.6.jar": "32e6ecf39f3ab76eee94ee69102795f8ed80024d27fda0ba41d54f25ac887fad",
  "prometheus-metrics-core-1.3.6.jar": "681eb8f906dbd30e396bb69b1aeff711a652f1464e2c87b36813f895d124ac67",
  "prometheus-metrics-exporter-common-1.3.6.jar": "f2a2e0dcd101764cf2cceb57895c0cb1839f8eac17f6315112b7cb031db4e9a8",
  "prometheus-metrics-exporter-httpserver-1.3.6.jar":
    "b5db074b19cd439ad358eacdf6ca191eb744f8a14c9833f6c3c8db43ff463a0b",
  "prometheus-metrics-exposition-formats-1.3.6.jar": "527c5e21767934fa1d7fb0f4581f560254fe15fff5b86046eb3d669aec8ae000",
  "prometheus-metrics-exposition-textformats-1.3.6.jar":
    "2d9e03503c2bcd1c913f2a4f82d2ebef8b9df971c6f22de7993dfabe01d575f9",
  "prometheus-metrics-instrumentation-jvm-1.3.6.jar":
    "c063e6df55bf27c01e746bd33191b34b373b8595cc3acf9cab861e170c192508",
  "prometheus-metrics-model-1.3.6.jar": "51a8da74c037ddd5c94dd6bfc828e60b748efede0dc3fae6f188d4e0bbeadd75",
  "prometheus-metrics-tracer-common-1.3.6.jar": "f74e318a30aafe29c169488c4535f4170714625cb50fcfd56c2854c3c5f66f09",
  "prometheus-metrics-tracer-initializer-1.3.6.jar": "1d118d948670b0ee467114b6866c83d470347427134cbb201c52d8ce99806740",
  "prometheus-metrics-tracer-otel-1.3.6.jar": "fa4f5061549e1c5b1ae362160ee0ebb7d87dc86fef8bbd179e5aa0754c020b3f",
  "prometheus-metrics-tracer-otel-agent-1.3.6.jar": "5dfb4c10c0834563909c185efab8675e513541847bb8e4751a882a37cc778417",
  "server-metrics-reporter-0.4.0.jar": "c5d1539fc768ebb2346c0cb9b165dee0ca4392d82740505423aba21feeddf345",
};
/**
 * This jar is six times as large as all others together and only adds Protobuf support. Without it, the reporter uses
 * the text format.
 */
const OMITTED_JAR = "prometheus-metrics-exposition-formats-1.3.6.jar";

const NOTICE = `Holds, with their class files unchanged:
  Strimzi Metrics Reporter 0.4.0 (github.com/strimzi/metrics-reporter), Copyright Strimzi authors
  Prometheus Java client 1.3.6 (github.com/prometheus/client_java), Copyright The Prometheus Authors
All of it under the Apache License 2.0, which is beside this file.
`;

const here = import.meta.dirname;
const output = resolve(process.argv[2] ?? here, "reporter.jar");
const work = mkdtempSync(join(tmpdir(), "reporter-"));
try {
  const [jars, root] = [join(work, "jars"), join(work, "root")];
  const log = join(work, "maven.log");
  await downloadMavenJars([["io.strimzi", "server-metrics-reporter", "0.4.0"]], jars, log);
  for (const file of new Set([...Object.keys(JAR_CHECKSUMS), ...readdirSync(jars)])) assertChecksum(jars, file);

  mkdirSync(join(root, "META-INF"), { recursive: true });
  for (const file of Object.keys(JAR_CHECKSUMS).filter((name) => name !== OMITTED_JAR)) {
    await runHostCommand("jar", ["--extract", "--file", join(jars, file)], { cwd: root });
  }
  rmSync(join(root, "META-INF"), { recursive: true });
  mkdirSync(join(root, "META-INF"));
  writeFileSync(join(root, "META-INF/MANIFEST.MF"), "Manifest-Version: 1.0\r\nPremain-Class: ClassPath\r\n\r\n");
  writeFileSync(join(root, "META-INF/NOTICE"), NOTICE);
  copyFileSync(join(here, "../../../LICENSE"), join(root, "META-INF/LICENSE"));
  await runHostCommand("javac", ["--release", "11", "-g:none", "-d", root, join(here, "ClassPath.java")]);

  // The build is reproducible, because file names are sorted and timestamps are fixed.
  const files = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((file) =>
    statSync(join(root, file)).isFile(),
  );
  const options = ["--create", "--no-manifest", "--date=1980-01-01T00:00:02Z", "--file", output];
  writeFileSync(join(work, "files"), files.sort().join("\n"));
  await runHostCommand("jar", [...options, `@${join(work, "files")}`], { cwd: root });
  console.log(`reporter.jar: ${statSync(output).size} bytes`);
} finally {
  rmSync(work, { recursive: true });
}

function assertChecksum(folder: string, file: string): void {
  const found = createHash("sha256")
    .update(readFileSync(join(folder, file)))
    .digest("hex");
  if (found !== JAR_CHECKSUMS[file])
    throw new Error(`${file}: found SHA-256 ${found}, expected ${JAR_CHECKSUMS[file] ?? "no such file"}`);
}
