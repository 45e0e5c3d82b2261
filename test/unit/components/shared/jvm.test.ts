import assert from "node:assert/strict";
import {
  initContainerEnvironment,
  jvmFlags,
  jvmHeapFlags,
  kafkaServerEnvironment,
} from "../../../../components/shared/jvm.ts";
import { nodeLoggingConfig } from "../../../../components/shared/logging.ts";
import { renderZooKeeperJavaEnv } from "../../../../components/zookeeper/zookeeper.ts";
import { KAFKA_VERSION_LINES } from "../../../../kafka/versions.ts";

const input = { version: "4.3.1", heap: "4g", jvmOptions: ["-XX:MaxGCPauseMillis=50"], logVolume: false };

describe("JVM", () => {
  it("R-BRK-05 has the same initial and maximum heap size", () => {
    assert.equal(jvmHeapFlags("8g"), "-Xms8g -Xmx8g");
    assert.equal(new Map(kafkaServerEnvironment(input)).get("KAFKA_HEAP_OPTS"), "-Xms4g -Xmx4g");
  });

  it("R-BRK-06 tunes G1, with the stack's own flags last", () => {
    const flags = jvmFlags(input);
    for (const flag of ["-XX:+UseG1GC", "-XX:InitiatingHeapOccupancyPercent=35", "-XX:G1HeapRegionSize=16M"])
      assert.ok(flags.includes(flag), flag);
    assert.equal(flags.at(-1), "-XX:MaxGCPauseMillis=50");
    assert.ok(!jvmFlags({ ...input, heap: "512m" }).some((flag) => flag.startsWith("-XX:G1HeapRegionSize")));
  });

  it("omits G1 and its tuning if the stack selects another collector", () => {
    const flags = jvmFlags({ ...input, jvmOptions: ["-XX:+UseZGC"] });
    assert.deepEqual(
      flags.filter((flag) => /G1|GC$|PauseMillis|OccupancyPercent/.test(flag)),
      ["-XX:+UseZGC"],
    );
  });

  it("exits if it runs out of memory", () => {
    assert.ok(jvmFlags(input).includes("-XX:+ExitOnOutOfMemoryError"));
  });

  it("caches DNS results for one second, so that it soon finds peers at new addresses", () => {
    assert.ok(jvmFlags(input).includes("-Dsun.net.inetaddr.ttl=1"));
    assert.match(renderZooKeeperJavaEnv("1g"), / -Dsun\.net\.inetaddr\.ttl=1/);
  });

  it("writes its GC log to a file only if there is a log volume", () => {
    const environment = new Map(kafkaServerEnvironment(input));
    assert.match(environment.get("KAFKA_JVM_PERFORMANCE_OPTS") ?? "", /-Xlog:gc:stdout/);
    assert.equal(environment.get("EXTRA_ARGS"), "-name kafkaServer");
    assert.equal(environment.get("LOG_DIR"), "/var/log/kafka");
    assert.ok(jvmFlags({ ...input, logVolume: true }).some((flag) => flag.startsWith("-Xlog:gc:file=/var/log/kafka/")));
  });

  it("gives the formatter a small heap and the same logging", () => {
    const init = new Map(initContainerEnvironment(input));
    assert.match(init.get("KAFKA_HEAP_OPTS") ?? "", /-Xmx128m/);
    assert.equal(init.get("KAFKA_LOG4J_OPTS"), new Map(kafkaServerEnvironment(input)).get("KAFKA_LOG4J_OPTS"));
  });
});

describe("logging", () => {
  it("uses the log4j format of the Kafka version, and points the JVM at the file", () => {
    for (const line of KAFKA_VERSION_LINES) {
      const { file, text, option } = nodeLoggingConfig({ version: `${line}.0`, logVolume: false });
      const old = line === "3.9";
      assert.equal(file, old ? "log4j.properties" : "log4j2.properties");
      assert.ok(option.endsWith(`/run/kafka-platform/${file}`));
      assert.match(
        text,
        old ? /^log4j\.rootLogger=INFO, console$/m : /^rootLogger\.appenderRef\.console\.ref=console$/m,
      );
    }
  });

  it("R-BRK-31 writes size-limited files only if there is a log volume", () => {
    for (const version of ["3.9.2", "4.3.1"]) {
      const bounded = nodeLoggingConfig({ version, logVolume: true }).text;
      assert.match(bounded, /\/var\/log\/kafka\/server\.log$/m);
      assert.match(bounded, /100MB/);
      assert.doesNotMatch(nodeLoggingConfig({ version, logVolume: false }).text, /server\.log/);
    }
  });

  it("sets each key once", () => {
    for (const version of ["3.9.2", "4.3.1"]) {
      const lines = nodeLoggingConfig({ version, logVolume: true }).text.trimEnd().split("\n");
      const keys = lines.map((line) => line.slice(0, line.indexOf("=")));
      assert.equal(new Set(keys).size, keys.length);
    }
  });
});
