import assert from "node:assert/strict";
import { findWrongLoggerMoves } from "../../../kafka/catalogue/checkLoggerMoves.ts";
import { findRetiredLogger } from "../../../kafka/loggerMoves.ts";
import { settingsProblems } from "../../support/settings/load.ts";

const STORAGE = "org.apache.kafka.storage.internals.log";

describe("a logger that Kafka has retired", () => {
  const replacement = (logger: string, version: string) => findRetiredLogger(logger, version, "kraft")?.replacement;

  it("is in use until the line that moves it", () => {
    assert.equal(findRetiredLogger("kafka.log.LogCleaner", "4.0.2", "kraft"), undefined);
    assert.equal(replacement("kafka.log.LogCleaner", "4.1.0"), `${STORAGE}.LogCleaner`);
  });

  it("includes the classes of a package and the nested classes of a class, but no longer name", () => {
    assert.equal(replacement("kafka.controller.KafkaController", "4.3.2"), "org.apache.kafka.controller");
    assert.equal(replacement("kafka.log.UnifiedLog$", "4.3.2"), `${STORAGE}.UnifiedLog`);
    assert.equal(findRetiredLogger("kafka.log.LogManager", "4.3.2", "kraft"), undefined);
  });

  it("gets the name of its class rather than that of its package", () => {
    assert.equal(replacement("kafka.log.LogCleaner", "4.4.0"), `${STORAGE}.LogCleaner`);
  });

  it("is followed through several moves", () => {
    assert.equal(replacement("kafka.log.Log", "3.9.2"), "kafka.log.UnifiedLog");
    assert.equal(replacement("kafka.log.Log", "4.3.2"), `${STORAGE}.UnifiedLog`);
  });

  it("depends on the coordination mode in Kafka 3.9", () => {
    assert.equal(findRetiredLogger("org.apache.zookeeper", "3.9.2", "zookeeper"), undefined);
    assert.deepEqual(findRetiredLogger("org.apache.zookeeper", "3.9.2", "kraft"), {
      reason: "only brokers with ZooKeeper use this logger",
      replacement: undefined,
    });
  });

  it("is not recommended in place of a variable", () => {
    const value = "kafka.controller=WARN,kafka.producer.async.DefaultEventHandler=WARN";
    const problems = settingsProblems({ additions: { kafka: { env: [{ name: "KAFKA_LOG4J_LOGGERS", value }] } } });
    assert.match(
      problems[0]?.remedy ?? "",
      /^remove it, and set kafka\.logLevels\.org\.apache\.kafka\.controller=warn/,
    );
  });

  it("is reported to the maintainer if the jars contradict the table", () => {
    const wrong = findWrongLoggerMoves(new Map([["4.1", ["kafka.zk.KafkaZkClient$"]]]));
    assert.ok(wrong.includes("kafka.zk is still in 4.1"));
    assert.ok(wrong.includes("kafka.zk is not in 3.9"));
    assert.ok(wrong.includes(`${STORAGE}.Cleaner is not in 4.1`));
  });
});
