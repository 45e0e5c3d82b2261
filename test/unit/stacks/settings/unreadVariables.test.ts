/** Variables in the style of well-known images get a warning with the setting to use, unless something reads them. */
import assert from "node:assert/strict";
import { parseSetOverrides } from "../../../../cli/commands/settingsFlags.ts";
import type { JsonObject } from "../../../../components/shared/settings/path.ts";
import { findUnreadVariables } from "../../../../stacks/settings/mistakes/variables/index.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

type Variable = { name: string; value: string };

/** Only the check runs on the variables, which is much faster than loading a stack for each of them. */
function remedies(app: string, env: Variable[], stack: JsonObject = {}): string[] {
  const { settings } = loadTestSettings(stack);
  return findUnreadVariables({ ...settings, additions: { [app]: { env } } }).map(({ remedy }) => remedy);
}

const toVariable = (text: string): Variable => ({
  name: text.slice(0, text.indexOf("=")),
  value: text.slice(text.indexOf("=") + 1),
});

const CONFLUENT_REGISTRY = { schemaRegistry: { enabled: true, distribution: "confluent" } };
const AKHQ = { ui: { enabled: true, product: "akhq" } };

describe("the check for unused environment variables", () => {
  const SETTINGS: readonly (readonly [app: string, variable: string, setting: string])[] = [
    ["kafka", "KAFKA_LOG_RETENTION_HOURS=720", "kafka.retention=30d"],
    ["kafka", "KAFKA_CFG_LOG_RETENTION_MS=-1", "kafka.retention=unlimited"],
    ["kafka", "KAFKA_LOG_RETENTION_BYTES=-1", "kafka.retentionBytes=unlimited"],
    ["kafka", "KAFKA_CFG_MESSAGE_MAX_BYTES=2000000", 'kafka.config["message.max.bytes"]=2000000'],
    ["kafka", "KAFKA_MAX_MESSAGE_BYTES=2000000", 'kafka.config["message.max.bytes"]=2000000'],
    ["kafka", "KAFKA_AUTO_CREATE_TOPICS_ENABLE=TRUE", "kafka.autoCreateTopics=true"],
    ["kafka", "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=A:PLAINTEXT,B:SASL_SSL", "security.mode=scram-tls"],
    ["kafka", "KAFKA_RSM_CONFIG_A__B___C=1", 'kafka.config["rsm.config.a_b-c"]=1'],
    ["kafka-controller", "HEAP_OPTS=-Xms256m -Xmx256m", "controllers.heap=256m"],
    ["zookeeper", "ZOO_HEAP_SIZE=256", "zookeeper.heap=256m"],
    ["zookeeper", "KAFKA_HEAP_OPTS=-Xmx256m", "zookeeper.heap=256m"],
    ["kafka-connect", "SHUTDOWN_TIMEOUT=9000", 'connect.config["task.shutdown.graceful.timeout.ms"]=9000'],
    ["schema-registry", "REGISTRY_RULES_GLOBAL_COMPATIBILITY=FULL", "schemaRegistry.compatibility=FULL"],
    ["kafka-connect", "CONNECT_PRODUCER_LINGER_MS=5", 'connect.config["producer.linger.ms"]=5'],
    ["kafka-connect", "OFFSET_FLUSH_INTERVAL_MS=5000", 'connect.config["offset.flush.interval.ms"]=5000'],
    ["kafka-mirror-maker", "MM2_OFFSET_LAG_MAX=10", 'mirrorMaker.config["offset.lag.max"]=10'],
    ["schema-registry", "SCHEMA_REGISTRY_SCHEMA_COMPATIBILITY_LEVEL=full", "schemaRegistry.compatibility=FULL"],
  ];
  for (const [app, variable, setting] of SETTINGS)
    it(`suggests ${setting} for ${variable} on ${app}`, () => {
      assert.deepEqual(remedies(app, [toVariable(variable)]), [`remove it, and set ${setting}`]);
      if (/^(?:kafka|controllers)\.(?!config\["rsm)/.test(setting))
        loadTestSettings({}, Object.fromEntries(parseSetOverrides([setting])));
    });

  const ADVICE: readonly (readonly [app: string, variable: string, remedy: RegExp, stack?: JsonObject])[] = [
    ["kafka", "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1", /^remove it, because .* follow kafka\.replicationFactor$/],
    ["kafka", "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:9092", /externalAccess/],
    ["kafka", "KAFKA_ADVERTISED_HOST_NAME=localhost", /externalAccess/],
    ["kafka", "KAFKA_LISTENERS=PLAINTEXT://:9092", /^remove it, because security\.mode /],
    ["kafka", "KAFKA_MESAGE_MAX_BYTES=1", /did you mean message\.max\.bytes/],
    ["kafka-connect", "KAFKA_PRODUCER_LINGER_MS=5", /connect\.config\["producer\.linger\.ms"\]=5$/],
    ["kafka-connect", "KAFKA_MESSAGE_MAX_BYTES=1", /kafka\.config$/],
    ["kafka", "KAFKA_CREATE_TOPICS=orders:1:1", /topics\.items/],
    ["kafka", "KAFKA_CLIENT_USERS=shop", /users\.items/],
    ["kafka", "ALLOW_PLAINTEXT_LISTENER=yes", /security\.mode/],
    ["kafka", "KAFKA_CFG_MAX_REQUEST_SIZE=1", /clients\.producer/],
    ["kafka", "KAFKA_CFG_MESAGE_MAX_BYTES=1", /did you mean message\.max\.bytes/],
    ["kafka", "KAFKA_NUM_PARTITIONS=many", /kafka\.defaultPartitions=<value>$/],
    ["kafka", "KAFKA_RSM_CONFIG_STORAGE_PASSWORD=hunter2", /=<value>$/],
    ["kafka", "KAFKA_LOG4J_ROOT_LOGLEVEL=WARN", /set kafka\.logLevels\.root=warn$/],
    [
      "kafka-controller",
      "KAFKA_LOG4J_LOGGERS=kafka.authorizer.logger=INFO, a=OFF,b.C=INFO",
      /write logLevels: \{ ?a: fatal, b\.C: info ?\} under kafka$/,
    ],
    ["kafka", "KAFKA_TOOLS_LOG4J_LOGLEVEL=ERROR", /write the levels in kafka\.logLevels/],
    ["kafka", "BITNAMI_DEBUG=true", /write the levels in kafka\.logLevels/],
    ["kafka", "KAFKA_CONFLUENT_LICENSE_TOPIC_REPLICATION_FACTOR=1", /only Confluent Server/],
    ["kafka", "KAFKA_KAFKA_REST_BOOTSTRAP_SERVERS=a:9092", /only Confluent Server/],
    ["kafka", "KAFKA_METRIC_REPORTERS=io.confluent.metrics.reporter.ConfluentMetricsReporter", /monitoring\.enabled/],
    ["kafka", "KAFKA_CLIENT_SASL_MECHANISM=PLAIN", /only with SCRAM-SHA-512/],
    ["kafka", "KAFKA_INTER_BROKER_PASSWORD_FILE=/mnt/a", /generates the credentials/],
    ["kafka", "KAFKA_INITIAL_CONTROLLERS=0@a:9093:b", /controllers\.replicas/],
    ["kafka", "JMXPORT=9999", /monitoring\.enabled/],
    ["kafka-connect", "KAFKA_JMX_PORT=9999", /monitoring\.enabled/],
    ["kafka-connect", "ENABLE_OTEL=true", /connect\.jvmOptions/],
    ["kafka-connect", "ADVERTISED_HOST_NAME=connect", /^remove it, because the Service/],
    ["kafka-connect", "OFFSET_STORAGE_REPLICATION_FACTOR=1", /creates their topics/],
    ["kafka-connect", "KAFKA_CONNECT_CONFIGURATION=a=b", /^write worker properties in connect\.config/],
    ["kafka-connect", "CONNECT_VALUE_CONVERTER=io.confluent.connect.avro.AvroConverter", /connect\.plugins/],
    ["kafka-connect", "CONNECT_PRODUCER_INTERCEPTOR_CLASSES=io.confluent.monitoring.A", /Control Center/],
    ["kafka-connect", "CONNECT_CONSUMER_CONFLUENT_MONITORING_INTERCEPTOR_SASL_MECHANISM=PLAIN", /Control Center/],
    ["zookeeper", "KAFKA_OPTS=-Da=b", /JAVA_TOOL_OPTIONS/],
    ["ksqldb", "KAFKA_OPTS=-Da=b", /JAVA_TOOL_OPTIONS/],
    ["ksqldb", "KSQL_KSQL_CONNECT_URL=http://connect:8083", /connect\.enabled=true$/],
    ["schema-registry", "REGISTRY_AUTH_ANONYMOUS_READ_ACCESS_ENABLED=true", /Apicurio 3/],
    ["kafka-connect", "CONNECT_LOG4J_LOGGERS=a=WARN", /set connect\.logLevels\.a=warn$/],
    ["kafka-mirror-maker", "LOG_LEVEL=ERROR", /set mirrorMaker\.logLevels\.root=error$/],
    ["ksqldb", "KSQL_LOG4J_ROOT_LOGLEVEL=WARN", /only Kafka, Connect and MirrorMaker 2 have/],
    ["kafka-connect", "CONNECT_PLUGIN_PATH=/plugins", /connect\.plugins/],
    ["zookeeper", "ZOOKEEPER_TICK_TIME=2000", /no setting/],
    ["ksqldb", "KSQL_KSQL_STREAMS_NUM_STREAM_THREADS=2", /no setting/],
    ["schema-registry", "QUARKUS_LOG_LEVEL=WARN", /Confluent's/, CONFLUENT_REGISTRY],
    ["kafka-ui", "AKHQ_CONFIGURATION=x", /ui\.product=akhq/],
    ["kafka-ui", "KAFKA_CLUSTERS_0_READONLY=true", /ui\.product=kafbat/, AKHQ],
  ];
  for (const [app, variable, remedy, stack] of ADVICE)
    it(`reports ${variable} on ${app}`, () => {
      assert.match(remedies(app, [toVariable(variable)], stack).join(), remedy);
    });

  const READ: readonly (readonly [app: string, names: string[], stack?: JsonObject])[] = [
    ["kafka", ["TZ", "KAFKA_JMX_OPTS", "KAFKA_DEBUG", "JMX_PORT", "KAFKA_AUDIT_SINK", "KAFKA_BOOTSTRAP_SERVERS"]],
    ["kafka", ["KAFKA_AUDIT_TOPIC_REPLICATION_FACTOR", "KAFKA_PLUGIN_OAUTHBEARER_EXPECTED_ISSUER"]],
    ["kafka-connect", ["KAFKA_JVM_PERFORMANCE_OPTS", "KAFKA_LOG4J_OPTS", "AWS_REGION", "KAFKA_SASL_MECHANISM"]],
    ["zookeeper", ["ZOO_LOG_DIR", "JVMFLAGS"]],
    ["ksqldb", ["KSQL_JVM_PERFORMANCE_OPTS", "KSQL_CLASSPATH", "KSQL_LOG4J_OPTS"]],
    ["schema-registry", ["APICURIO_REST_DELETION_ARTIFACT_ENABLED", "QUARKUS_LOG_LEVEL"]],
    ["schema-registry", ["SCHEMA_REGISTRY_LOG4J_ROOT_LOGLEVEL", "SCHEMA_REGISTRY_DEBUG"], CONFLUENT_REGISTRY],
    ["kafka-ui", ["KAFKA_CLUSTERS_0_READONLY", "LOGGING_LEVEL_ROOT"]],
    ["kafka-exporter", ["KAFKA_LOG_RETENTION_HOURS"]],
  ];
  for (const [app, names, stack] of READ)
    it(`accepts ${names.join(", ")} on ${app}`, () => {
      assert.deepEqual(
        remedies(
          app,
          names.map((name) => ({ name, value: "1" })),
          stack,
        ),
        [],
      );
    });

  it("accepts a variable that another value refers to", () => {
    for (const reference of ["$(KAFKA_BROKER_RACK)", "${env:KAFKA_BROKER_RACK}"])
      assert.deepEqual(remedies("kafka", ["KAFKA_BROKER_RACK=a", `TAGS=rack:${reference}`].map(toVariable)), []);
  });
});
