/** Runs AwkwardLogs.java under the wrapper for JSON logs, with the platform's configuration for one logging library. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loggingJars, nodeLoggingConfig } from "../../../components/shared/logging.ts";
import type { LogEvent } from "../../../components/shared/logs/events.ts";
import { withLogWrapper } from "../../../components/shared/logs/wrapper.ts";
import { ZOOKEEPER_JSON_LOGBACK_XML } from "../../../components/zookeeper/zookeeper.ts";
import { KAFKA_NODE_PATHS } from "../../../kafka/paths.ts";
import { downloadMavenJars, type MavenArtifact } from "../../../local/build/maven.ts";
import { projectPath } from "../paths.ts";
import { parseJsonLog } from "./jsonLog.ts";

export interface LoggingLibrary {
  /** The Kafka release whose configuration is used. Logback ignores it, and reads ZooKeeper's configuration. */
  readonly version: string;
  readonly jars: readonly MavenArtifact[];
}

const log4j2 = (release: string): MavenArtifact[] =>
  ["log4j-core", "log4j-slf4j-impl"].map((name) => ["org.apache.logging.log4j", name, release]);

/** Each library gets only jars that the official images contain, so that a layout cannot depend on any other jar. */
export const LOGGING_LIBRARIES: Readonly<Record<string, LoggingLibrary>> = {
  "log4j 2.24": { version: "4.0.2", jars: log4j2("2.24.3") },
  "log4j 2.25": { version: "4.3.2", jars: log4j2("2.25.4") },
  reload4j: { version: "3.9.2", jars: [["org.slf4j", "slf4j-reload4j", "1.7.36"]] },
  "Logback 1.2": { version: "3.9.2", jars: [["ch.qos.logback", "logback-classic", "1.2.13"]] },
  "Logback 1.3": { version: "3.9.2", jars: [["ch.qos.logback", "logback-classic", "1.3.15"]] },
};

async function runAwkwardLogs({ version, jars }: LoggingLibrary): Promise<LogEvent[]> {
  const folder = mkdtempSync(join(tmpdir(), "awkward-logs-"));
  try {
    await downloadMavenJars([...jars], join(folder, "jars"), join(folder, "maven.log"));
    const paths = { ...KAFKA_NODE_PATHS, rendered: folder };
    const input = { version, logVolume: false, audit: true, tokens: true, logFormat: "json", paths } as const;
    const { file, text, option } = nodeLoggingConfig(input);
    writeFileSync(join(folder, file), text);
    writeFileSync(join(folder, "logback.xml"), ZOOKEEPER_JSON_LOGBACK_XML);
    for (const [name, jar] of Object.entries(loggingJars(input))) writeFileSync(join(folder, name), jar, "base64");
    const java = ["java", "-Xmx128m", "-Xlog:gc", ...option.split(" "), "-cp", `${folder}:${folder}/jars/*`];
    const [program = "", ...args] = withLogWrapper(
      [...java, projectPath("test/support/java/AwkwardLogs.java")],
      "json",
    );
    const { status, stdout, stderr } = spawnSync(program, args, { encoding: "utf8", maxBuffer: 2 ** 26 });
    assert.equal(status, 1, stderr);
    return [...parseJsonLog(stdout), ...parseJsonLog(stderr)];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Asserts that every line is an event, and that no text has changed on the way. */
export async function assertAwkwardLogsSurvive(library: LoggingLibrary): Promise<void> {
  const events = await runAwkwardLogs(library);
  const find = (start: string) => events.find(({ message }) => message.startsWith(start));
  assert.partialDeepStrictEqual(find("quote"), {
    message: `quote " backslash \\ lines \r\n tab \t \${env:HOME} $0 %n ä😀`,
    "process.thread.name": 'a "quoted" thread',
  });
  assert.ok(["bell \u0007", "bell \ufffd"].includes(find("bell")?.message ?? ""));
  assert.equal(find("bell")?.["error.stack_trace"], undefined);
  const stackTrace = find("with a cause")?.["error.stack_trace"] ?? "";
  assert.match(stackTrace, /^java\.lang\.IllegalStateException: outer "x"\n\tat [^]*\nCaused by: .*inner\nline/);
  assert.equal(events.filter(({ message }) => message.endsWith('"x'.repeat(100_000))).length, 40);
  assert.ok(find('printed "directly"'));
  assert.equal(find("WARNING: from java.util.logging")?.["log.level"], "WARN");
  assert.match(find("Exception in thread")?.["error.stack_trace"] ?? "", /\nCaused by: .*its cause/);
  // Only Kafka 4 accepts tokens.
  if (library.version.startsWith("4.")) assert.doesNotMatch(JSON.stringify(find("rejected") ?? "eyJ"), /eyJ/);
}
