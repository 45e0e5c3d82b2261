/**
 * Configuration of the JMX exporter's agent (prometheus.github.io/jmx_exporter), for nodes that tell their metrics by it. Names and
 * labels are those of the reporter, so that rules and dashboards read either. What the reporter has beside is
 * text, and sums of times, of which MBeans have the average.
 */

/** What nodes tell, by the names of their MBeans: of a broker with many partitions the others are by far the most. */
const INCLUDED: readonly string[] = [
  ...["ReplicaManager", "BrokerTopicMetrics", "KafkaRequestHandlerPool", "KafkaServer", "ReplicaFetcherManager"].map(
    (type) => `kafka.server:type=${type},*`,
  ),
  "kafka.server:type=SessionExpireListener,*",
  "kafka.server:type=raft-metrics",
  "kafka.server:type=broker-metadata-metrics",
  "kafka.controller:*",
  ...["TotalTimeMs", "RequestsPerSec", "ErrorsPerSec"].map(
    (name) => `kafka.network:type=RequestMetrics,name=${name},*`,
  ),
  "kafka.network:type=RequestMetrics,name=LocalTimeMs,request=FetchConsumer",
  ...["SocketServer", "RequestChannel"].map((type) => `kafka.network:type=${type},*`),
  ...["LogManager", "LogCleaner", "LogCleanerManager"].map((type) => `kafka.log:type=${type},*`),
];

interface Rule {
  readonly pattern: string;
  readonly name: string;
  readonly type: "GAUGE" | "COUNTER";
  readonly labels?: Readonly<Record<string, string>>;
}

/** Most labels that an MBean has beside type and name. */
const MOST_LABELS = 2;
const QUANTILES = { 50: "0.5", 75: "0.75", 95: "0.95", 98: "0.98", 99: "0.99", 999: "0.999" };

/** Rules for MBeans with every number of labels, those with the most first: a pattern for fewer would take the rest for a value. */
function withLabels(name: string, attribute: string, rest: Omit<Rule, "pattern">): Rule[] {
  return Array.from({ length: MOST_LABELS + 1 }, (_, index) => {
    const labels = Array.from({ length: MOST_LABELS - index }, (__, at) => [`$${4 + 2 * at}`, `$${5 + 2 * at}`]);
    const more = labels.map(() => ", ([^=]+)=([^,>]+)").join("");
    return {
      ...rest,
      pattern: `kafka\\.(\\w+)<type=([\\w-]+), name=(${name})${more}><>${attribute}:`,
      labels: { ...(Object.fromEntries(labels) as Record<string, string>), ...rest.labels },
    };
  });
}

const NAME = "kafka_$1_$2_$3";
/** Times have quantiles; what else has a count is a meter. */
const TIMES = "\\w+Ms";

const RULES: readonly Rule[] = [
  ...Object.entries(QUANTILES).flatMap(([percentile, quantile]) =>
    withLabels(TIMES, `${percentile}thPercentile`, { name: NAME, type: "GAUGE", labels: { quantile } }),
  ),
  ...withLabels(TIMES, "Mean", { name: `${NAME}_mean`, type: "GAUGE" }),
  ...withLabels(TIMES, "Count", { name: `${NAME}_count`, type: "GAUGE" }),
  ...withLabels("[\\w-]+", "Count", { name: `${NAME}_total`, type: "COUNTER" }),
  ...withLabels("[\\w-]+", "Value", { name: NAME, type: "GAUGE" }),
  {
    pattern: "kafka\\.server<type=(raft-metrics|broker-metadata-metrics)><>([\\w-]+):",
    name: "kafka_server_$1_$2",
    type: "GAUGE",
  },
];

/** @param include MBeans beside those that the platform's rules and dashboards read, as patterns of JMX */
export const jmxExporterConfig = (include: readonly string[]) => ({
  lowercaseOutputName: true,
  includeObjectNames: [...INCLUDED, ...include],
  rules: RULES,
});
