/** Compares the verdicts on JVM flags with a real JVM. Set JAVA_HOME to choose its release. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileOfFlag, splitJavaVariable } from "../../kafka/java/arguments.ts";
import { checkJavaArguments } from "../../kafka/java/checkFlags.ts";
import { selectedCollectors } from "../../kafka/java/collectors.ts";
import { JAVA_RELEASES } from "../../kafka/java/flagTable.ts";
import { findJavaHome } from "../support/processes/jdk.ts";
import {
  ACCEPTED_JAVA_FLAGS,
  REJECTED_JAVA_FLAGS,
  RELEASE_DEPENDENT_JAVA_FLAGS,
} from "../support/settings/javaFlagSamples.ts";

describe("the checks of JVM flags", function () {
  this.timeout(300_000);
  let java: string;
  let release: number;
  const run = (flags: readonly string[], env = {}) =>
    spawnSync(java, ["-Xmx64m", ...flags, "-version"], { env, cwd: tmpdir(), encoding: "utf8" });
  const isAccepted = (variable: string, value: string): boolean => {
    const args = splitJavaVariable(variable, value);
    return args !== undefined && checkJavaArguments(release, args).every((fault) => fault === undefined);
  };

  before(async () => {
    java = join(await findJavaHome(JAVA_RELEASES), "bin/java");
    release = Number(/version "(\d+)/.exec(run([]).stderr)?.[1]);
  });

  it("agree with Java on command-line flags", () => {
    // The samples include a flag that only x86-64 has.
    const lines = [...ACCEPTED_JAVA_FLAGS, ...Object.keys(REJECTED_JAVA_FLAGS), ...RELEASE_DEPENDENT_JAVA_FLAGS].filter(
      (line) => process.arch === "x64" || !line.includes("UseAVX"),
    );
    const wrong = lines.filter((line) => isAccepted("KAFKA_OPTS", line) !== (run(line.split(" ")).status === 0));
    assert.deepEqual(wrong, []);
  });

  it("agree with Java on the environment variables that the JVM reads itself", () => {
    const values = ["--add-opens java.base/java.nio=ALL-UNNAMED", "--add-opens=java.base/java.nio=ALL-UNNAMED"];
    for (const variable of ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"])
      for (const value of [...values, "-server", "-noverify", "-Da='b c'", "-Da='b", "-Da=b c", '"-Da=b"'])
        assert.equal(isAccepted(variable, value), run([], { [variable]: value }).status === 0, `${variable}=${value}`);
  });

  it("agree with Java on combinations of garbage collectors", () => {
    const lines = ["+UseG1GC +UseZGC", "+UseG1GC -UseG1GC +UseZGC", "+UseG1GC +UseG1GC", "+UseSerialGC +UseParallelGC"];
    for (const line of lines) {
      const flags = line.split(" ").map((flag) => `-XX:${flag}`);
      assert.equal(selectedCollectors(flags).length === 1, run(flags).status === 0, line);
    }
  });

  it("agree with Java on flags that refer to a file in a missing folder", () => {
    const options = [
      ...["-javaagent:", "-agentpath:", "-XX:Flags=", "-XX:VMOptionsFile=", "-Xloggc:", "-Xlog:gc:", "-Xlog:gc:file="],
      ...["-XX:StartFlightRecording=filename=", "-XX:HeapDumpPath=", "-XX:ErrorFile=", "-XX:SharedArchiveFile="],
    ];
    for (const flag of options.map((option) => `${option}/no/such/file`))
      assert.equal(fileOfFlag(flag) === undefined, run([flag]).status === 0, flag);
  });

  it("suggest remedies that Java accepts", () => {
    const suggested = Object.keys(REJECTED_JAVA_FLAGS)
      .flatMap((line) => checkJavaArguments(release, splitJavaVariable("KAFKA_OPTS", line) ?? []))
      // A remedy with a placeholder such as <value> cannot be typed as it is.
      .flatMap((fault) => /^(?:write|did you mean) (-[^?<]+)\??$/.exec(fault?.remedy ?? "")?.[1] ?? []);
    assert.notDeepEqual(suggested, []);
    assert.equal(run(suggested).status, 0, suggested.join(" "));
  });
});
