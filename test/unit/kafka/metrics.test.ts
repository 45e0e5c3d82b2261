import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import {
  brokerProperties,
  clusterWideBrokerConfig,
  controllerProperties,
  splitStaticAndDynamic,
} from "../../../components/brokers/config/serverProperties.ts";
import {
  podMonitorSpec,
  prometheusScrapeConfig,
  prometheusScrapeTargets,
} from "../../../components/monitoring/scrapeTargets.ts";
import { metricsReporterProperties, REPORTER_JAR_DIGEST } from "../../../kafka/metrics.ts";
import { flattenProperties } from "../../../kafka/properties.ts";
import { DEDICATED, INPUT, withKafka } from "../../support/nodes/serverInput.ts";
import { projectPath } from "../../support/paths.ts";

const ALLOW_LIST = "prometheus.metrics.reporter.allowlist";
const on = { monitoring: { ...INPUT.monitoring, enabled: true } };
const map = (properties: Parameters<typeof flattenProperties>[0]) => new Map(flattenProperties(properties));

describe("metrics of nodes", () => {
  it("R-BRK-24 R-MON-01 are served on port 7071 by brokers and controllers if monitoring is enabled", () => {
    for (const properties of [brokerProperties({ ...INPUT, ...on }), controllerProperties({ ...DEDICATED, ...on })]) {
      assert.equal(map(properties).get("prometheus.metrics.reporter.listener"), "http://:7071");
      assert.match(map(properties).get("metric.reporters") ?? "", /ServerKafkaMetricsReporter,.*JmxReporter$/);
    }
    const without = flattenProperties([...brokerProperties(INPUT), ...controllerProperties(DEDICATED)]);
    assert.deepEqual(
      without.filter(([key]) => /metrics?\.reporter/.test(key)),
      [],
    );
  });

  it("have an allow list that changes dynamically, whereas the reporter itself needs a restart", () => {
    const wider = {
      monitoring: { ...on.monitoring, nodes: { ...INPUT.monitoring.nodes, include: ["kafka_log_log_size"] } },
    };
    const [before, after] = [on, wider].map((change) =>
      splitStaticAndDynamic(brokerProperties({ ...INPUT, ...change }), "4.3.1"),
    );
    assert.deepEqual(before?.restart, after?.restart);
    assert.ok(before?.restart.some(([key]) => key === "metric.reporters"));
    assert.match(clusterWideBrokerConfig({ ...INPUT, ...wider })[ALLOW_LIST] ?? "", /,kafka_log_log_size$/);
  });

  it("are reported in addition to the stack's custom reporters", () => {
    const own = withKafka({ config: { "metric.reporters": "com.example.Mine" } }, on);
    assert.match(
      map(brokerProperties(own)).get("metric.reporters") ?? "",
      /^com\.example\.Mine,io\.strimzi\..*,org\.apache/,
    );
    const alone = withKafka({ config: { "metric.reporters": "com.example.Mine" } });
    assert.equal(map(brokerProperties(alone)).get("metric.reporters"), "com.example.Mine");
  });

  it("include the required broker metrics, and exclude per-partition metrics", () => {
    const [, list = ""] = metricsReporterProperties(on).entries.find(([key]) => key === ALLOW_LIST) ?? [];
    const allowed = list.split(",").map((text) => new RegExp(`^(?:${text})$`));
    const isTold = (name: string) => allowed.some((pattern) => pattern.test(name));
    for (const name of [
      "kafka_server_replicamanager_underreplicatedpartitions",
      "kafka_server_replicamanager_isrshrinkspersec_total",
      "kafka_server_brokertopicmetrics_messagesinpersec_total",
      "kafka_controller_kafkacontroller_offlinepartitionscount",
      "kafka_controller_controllerstats_uncleanleaderelectionspersec_total",
      "kafka_network_requestmetrics_totaltimems",
      "kafka_network_requestmetrics_localtimems",
      "kafka_network_requestchannel_requestqueuesize",
      "kafka_log_logmanager_offlinelogdirectorycount",
    ])
      assert.ok(isTold(name), name);
    for (const name of [
      "kafka_log_log_size",
      "kafka_cluster_partition_insyncreplicascount",
      "kafka_network_requestmetrics_remotetimems",
    ])
      assert.ok(!isTold(name), name);
  });

  it("come from a reporter JAR that fits into a ConfigMap and matches the digest that rolls the nodes", () => {
    const jar = readFileSync(projectPath("components/monitoring/reporter/reporter.jar"));
    assert.ok(jar.toString("base64").length < 600_000);
    assert.equal(createHash("sha256").update(jar).digest("hex").slice(0, 8), REPORTER_JAR_DIGEST);
  });
});

describe("the Prometheus scrape configuration", () => {
  const exporter = {
    app: "kafka-exporter",
    ports: [{ port: 9308, from: ["prometheus"], why: "" }],
  };
  const zookeeper = { ...DEDICATED, ...on, coordination: { mode: "zookeeper", phase: "zookeeper" } } as const;
  const apps = (input: Parameters<typeof prometheusScrapeTargets>[0]) =>
    prometheusScrapeTargets(input, [exporter]).map(({ app }) => app);

  it("R-MON-05 covers Kafka nodes, ZooKeeper and the components that admit Prometheus", () => {
    assert.deepEqual(apps({ ...DEDICATED, ...on, coordination: { mode: "kraft", phase: "kraft" } }).sort(), [
      "kafka",
      "kafka-controller",
      "kafka-exporter",
    ]);
    assert.deepEqual(apps(zookeeper).sort(), ["kafka", "kafka-exporter", "zookeeper"]);
  });

  it("has the same labels and names with the operator and without it", () => {
    const target = prometheusScrapeTargets(zookeeper, []).find(({ app }) => app === "zookeeper");
    assert.ok(target);
    const [endpoint] = podMonitorSpec(target, 30_000).podMetricsEndpoints;
    assert.deepEqual([endpoint?.port, endpoint?.interval, endpoint?.scrapeTimeout], ["http-metrics", "30s", "24s"]);
    const [job] = prometheusScrapeConfig([target], "kafka", 30_000).scrape_configs;
    const renamed = job?.metric_relabel_configs?.map(({ regex, replacement }) => [regex, replacement]);
    assert.deepEqual(
      renamed,
      endpoint?.metricRelabelings?.map(({ regex, replacement }) => [regex, replacement]),
    );
    assert.deepEqual(renamed?.[0], ["(.+)", "zookeeper_$1"]);
  });

  it("drops the local request times that no alert uses", () => {
    const target = prometheusScrapeTargets(zookeeper, []).find(({ app }) => app === "kafka");
    assert.ok(target);
    const [job] = prometheusScrapeConfig([target], "kafka", 30_000).scrape_configs;
    const [drop] = job?.metric_relabel_configs ?? [];
    assert.deepEqual([drop?.source_labels, drop?.action], [["__name__", "request"], "drop"]);
    const isDropped = (name: string, request: string) =>
      new RegExp(`^(?:${drop?.regex ?? ""})$`).test(`kafka_network_requestmetrics_${name};${request}`);
    for (const request of ["Produce", "Fetch", "FetchFollower", "FetchSnapshot", "FindCoordinator"]) {
      assert.ok(isDropped("localtimems", request) && isDropped("localtimems_count", request), request);
      assert.ok(!isDropped("totaltimems", request), request);
    }
    assert.ok(!isDropped("localtimems", "FetchConsumer"));
  });
});
