/** Downloads jars and their runtime dependencies from Maven Central. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createTaskQueue } from "../concurrency.ts";
import { runHostCommand } from "../run.ts";

export type MavenArtifact = readonly [group: string, name: string, version: string];

/** Maven exits before the optimising compiler would pay off. */
const JVM_FLAGS = "-XX:TieredStopAtLevel=1";

/** Maven 3.8 does not lock its local repository, so its runs must not overlap. */
const enqueue = createTaskQueue();

async function runMaven(args: readonly string[], log: string): Promise<void> {
  const env = { ...process.env, MAVEN_OPTS: `${process.env["MAVEN_OPTS"] ?? ""} ${JVM_FLAGS}` };
  await enqueue(() => runHostCommand("mvn", ["-q", "-B", ...args], { env, log }));
}

/** Copies artifacts and their run-time dependencies into a folder. */
export async function downloadMavenJars(
  artifacts: readonly MavenArtifact[],
  folder: string,
  log: string,
): Promise<void> {
  const dependencies = artifacts.map(
    ([group, name, version]) =>
      `<dependency><groupId>${group}</groupId><artifactId>${name}</artifactId><version>${version}</version></dependency>`,
  );
  const work = mkdtempSync(join(tmpdir(), "kafka-platform-maven-"));
  try {
    writeFileSync(
      join(work, "pom.xml"),
      `<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion><groupId>local</groupId>
<artifactId>image</artifactId><version>1</version><packaging>pom</packaging>
<dependencies>${dependencies.join("\n")}</dependencies></project>`,
    );
    const goal = ["dependency:copy-dependencies", `-DoutputDirectory=${folder}`, "-DincludeScope=runtime"];
    await runMaven(["-f", join(work, "pom.xml"), ...goal], log);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/**
 * Downloads a single file without its dependencies.
 * @param kind the file's type and optional classifier, such as `tar.gz:all`
 * @returns the path of the downloaded file
 */
export async function downloadMavenArchive(
  artifact: string,
  version: string,
  kind: string,
  folder: string,
  log: string,
): Promise<string> {
  const [type = "", classifier = ""] = kind.split(":");
  const artifactFlag = `-Dartifact=${artifact}:${version}:${kind}`;
  await runMaven(["dependency:copy", artifactFlag, `-DoutputDirectory=${folder}`], log);
  const suffix = classifier === "" ? "" : `-${classifier}`;
  return join(folder, `${artifact.split(":")[1] ?? ""}-${version}${suffix}.${type}`);
}
