/** Imports log levels from Strimzi's resources and from Bitnami's values. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { readClusterFromBitnami } from "../../../../cli/import/bitnami/index.ts";
import type { SourceCluster } from "../../../../cli/import/source.ts";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { importedFile } from "./importedFile.ts";
import { cluster, inFolder, specs } from "./strimziFixtures.ts";

function imported(source: SourceCluster): { levels: unknown; report: string } {
  const { at, report, errors } = importedFile(source);
  assert.deepEqual(errors, []);
  return { levels: at("kafka.logLevels"), report };
}

describe("import --strimzi: logging", () => {
  function fromLogging(logging: object, version?: string) {
    const text = cluster({ Kafka: { kafka: { ...specs().Kafka.kafka, version, logging } } });
    return imported(inFolder({ "all.yaml": text }, (folder) => readClusterFromStrimzi(folder)));
  }
  const inline = (loggers: object, version?: string) => fromLogging({ type: "inline", loggers }, version);

  it("reads the keys of log4j 1", () => {
    const { levels, report } = inline({
      "kafka.root.logger.level": "INFO",
      "log4j.logger.kafka.server.ReplicaManager": "DEBUG, CONSOLE",
      "log4j.logger.kafka.network": "OFF",
      "log4j.logger.kafka.log": "${kafka.root.logger.level}",
    });
    assert.deepEqual(levels, { "kafka.server.ReplicaManager": "debug", "kafka.network": "fatal", "kafka.log": "info" });
    assert.match(report, /network\] is OFF, but the quietest level of a stack is fatal/);
  });

  it("renames the loggers that have moved, and leaves out those that no longer exist", () => {
    const loggers = { "log4j.logger.kafka.controller": "DEBUG", "log4j.logger.org.apache.zookeeper": "WARN" };
    const { levels, report } = inline(loggers, "3.9.0");
    assert.deepEqual(levels, { "org.apache.kafka.controller": "debug" });
    assert.match(report, /kafka.controller\] becomes org.apache.kafka.controller, because Kafka .* no longer has/);
    assert.match(report, /zookeeper\]: Kafka .* no longer has this logger/);
  });

  it("keeps the level of a logger's new name if both names have one", () => {
    const loggers = { "log4j.logger.org.apache.kafka.controller": "WARN", "log4j.logger.kafka.controller": "DEBUG" };
    const { levels, report } = inline(loggers, "3.9.0");
    assert.deepEqual(levels, { "org.apache.kafka.controller": "warn" });
    assert.match(report, /org.apache.kafka.controller already has a level/);
  });

  it("reads the keys of log4j 2, including the ids of Strimzi's own loggers", () => {
    const { levels, report } = inline({
      "logger.raft.level": "TRACE",
      "logger.raft.name": "org.apache.kafka.raft",
      "logger.controller.level": "DEBUG",
    });
    assert.deepEqual(levels, { "org.apache.kafka.raft": "trace", "org.apache.kafka.controller": "debug" });
    assert.doesNotMatch(report, /logging/);
  });

  it("keeps Kafka's packages at info under a quiet root, as Strimzi does", () => {
    const { levels } = inline({ "rootLogger.level": "ERROR", "logger.kafka.level": "WARN" });
    assert.deepEqual(levels, { root: "error", kafka: "warn", "org.apache.kafka": "info" });
  });

  it("ignores the format that the source's Kafka version ignores", () => {
    const loggers = { "log4j.logger.kafka.log": "WARN", "logger.kafka.level": "ERROR" };
    assert.deepEqual(inline(loggers, "3.9.0").levels, { "kafka.log": "warn" });
    const { levels, report } = inline(loggers, "4.0.0");
    assert.deepEqual(levels, { kafka: "error" });
    assert.match(report, /loggers\[log4j.logger.kafka.log\]: .* in Kafka 4.0.0/);
  });

  it("reports each key that it leaves out, with the reason", () => {
    const reasons = {
      "logger.authorizer.level": ["WARN", "log-level-protected"],
      "logger.kafka.level": ["TRACE", "log-level-prints-credentials"],
      "rootLogger.level": ["DEBUG", "log-level-outside-kafka"],
      "log4j.logger.kafka.*": ["WARN", "invalid-value"],
      "logger.logcleaner.level": ["LOUD", "not a log level"],
      "logger.nameless.level": ["WARN", "only levels are imported"],
    } as const;
    const { levels, report } = inline(
      Object.fromEntries(Object.entries(reasons).map(([key, [level]]) => [key, level])),
    );
    assert.equal(levels, undefined);
    for (const [key, [, why]] of Object.entries(reasons))
      assert.ok(
        report.split("\n").some((line) => line.includes(`loggers[${key}]`) && line.includes(why)),
        `${key} in ${report}`,
      );
  });

  it("points to the setting if the levels are in a ConfigMap", () => {
    const { report } = fromLogging({ type: "external", valueFrom: { configMapKeyRef: { name: "a", key: "b" } } });
    assert.match(report, /kafka.logging: write the levels that you need in kafka.logLevels/);
  });
});

describe("import --bitnami: logging", () => {
  const fromValues = (values: object) =>
    imported(
      inFolder({ "values.yaml": JSON.stringify(values) }, (folder) =>
        readClusterFromBitnami([join(folder, "values.yaml")]),
      ),
    );
  const log4j = `log4j.rootLogger=WARN, out
    #log4j.logger.kafka.server=DEBUG
    log4j.logger.kafka.log = DEBUG
    log4j.logger.state.change.logger=TRACE, own
    log4j.additivity.state.change.logger=false`;
  const log4j2 = `Configuration:
    Loggers:
      Root: { level: WARN }
      Logger: [{ name: kafka.log, level: DEBUG }, { name: state.change.logger, level: TRACE, additivity: false }]`;

  for (const [key, text] of Object.entries({ log4j, log4j2 }))
    it(`reads ${key}, except for loggers with their own appenders`, () => {
      const { levels, report } = fromValues({ [key]: text });
      assert.deepEqual(levels, { root: "warn", "kafka.log": "debug" });
      assert.match(report, /\[state.change.logger\]: these loggers have their own appenders/);
    });

  it("renames a logger only if it has moved in the stack's Kafka version", () => {
    const levelsIn = (tag: string) =>
      fromValues({ image: { tag }, log4j: "log4j.logger.kafka.log.LogCleaner=WARN" }).levels;
    assert.deepEqual(levelsIn("3.9.0"), { "kafka.log.LogCleaner": "warn" });
    assert.deepEqual(levelsIn("4.1.0"), { "org.apache.kafka.storage.internals.log.LogCleaner": "warn" });
  });

  it("reports a file that it cannot read, or that the brokers may not use", () => {
    for (const values of [
      { log4j, existingLog4jConfigMap: "own" },
      { log4j: `${log4j}\n{{ .Values.more }}` },
      { log4j2: "a: [" },
      { log4j2: "Configuration: *missing" },
    ]) {
      const { levels, report } = fromValues(values);
      assert.equal(levels, undefined);
      assert.match(report, /^log4j.*: write the levels that you need in kafka.logLevels/m);
    }
  });
});
