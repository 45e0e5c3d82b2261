/**
 * The configuration of the JMX exporter's Java agent (prometheus.github.io/jmx_exporter). Metric names and labels match
 * those of the platform's reporter, so alert rules and dashboards work with either. Only the reporter provides text
 * values and sums of times, for which MBeans have just the average.
 */

/**
 * The MBeans to export. The list is restricted, because other MBeans far outnumber these on a broker with many
 * partitions.
 */
const INCLUDED_MBEANS: readonly string[] = [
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

interface ExporterRule {
  readonly pattern: string;
  readonly name: string;
  readonly type: "GAUGE" | "COUNTER";
  readonly labels?: Readonly<Record<string, string>>;
}

/** The maximum number of labels that an MBean has in addition to its type and name. */
const MAX_LABELS = 2;
const QUANTILES = { 50: "0.5", 75: "0.75", 95: "0.95", 98: "0.98", 99: "0.99", 999: "0.999" };

/**
 * Returns a rule for each possible number of labels. The longest comes first, because a shorter pattern would read the
 * remaining labels as part of a value.
 */
function withLabels(name: string, attribute: string, rest: Omit<ExporterRule, "pattern">): ExporterRule[] {
  return Array.from({ length: MAX_LABELS + 1 }, (_, index) => {
    const labels = Array.from({ length: MAX_LABELS - index }, (__, at) => [`$${4 + 2 * at}`, `$${5 + 2 * at}`]);
    const more = labels.map(() => ", ([^=]+)=([^,>]+)").join("");
    return {
      ...rest,
      pattern: `kafka\\.(\\w+)<type=([\\w-]+), name=(${name})${more}><>${attribute}:`,
      labels: { ...(Object.fromEntries(labels) as Record<string, string>), ...rest.labels },
    };
  });
}

const METRIC_NAME = "kafka_$1_$2_$3";
/** Timers have quantiles. Any other MBean with a count is a meter. */
const TIMER_NAME_PATTERN = "\\w+Ms";

const RULES: readonly ExporterRule[] = [
  ...Object.entries(QUANTILES).flatMap(([percentile, quantile]) =>
    withLabels(TIMER_NAME_PATTERN, `${percentile}thPercentile`, {
      name: METRIC_NAME,
      type: "GAUGE",
      labels: { quantile },
    }),
  ),
  ...withLabels(TIMER_NAME_PATTERN, "Mean", { name: `${METRIC_NAME}_mean`, type: "GAUGE" }),
  ...withLabels(TIMER_NAME_PATTERN, "Count", { name: `${METRIC_NAME}_count`, type: "GAUGE" }),
  ...withLabels("[\\w-]+", "Count", { name: `${METRIC_NAME}_total`, type: "COUNTER" }),
  ...withLabels("[\\w-]+", "Value", { name: METRIC_NAME, type: "GAUGE" }),
  {
    pattern: "kafka\\.server<type=(raft-metrics|broker-metadata-metrics)><>([\\w-]+):",
    name: "kafka_server_$1_$2",
    type: "GAUGE",
  },
];

/**
 * @param include JMX patterns of MBeans to export in addition to those that the platform's alerts and dashboards use
 */
export const jmxExporterConfig = (include: readonly string[]) => ({
  lowercaseOutputName: true,
  includeObjectNames: [...INCLUDED_MBEANS, ...include],
  rules: RULES,
});
