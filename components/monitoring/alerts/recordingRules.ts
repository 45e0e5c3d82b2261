/**
 * Defines the recording rules. They publish series under names that other systems expect, and compute values that
 * several alerts share.
 */
import { hasPools } from "../../../kafka/brokers/ids.ts";
import { JOB_EVER_SCRAPED_METRIC } from "../../shared/alert.ts";
import type { MonitoringQueryContext } from "./alert.ts";
import { nodeStatefulSetsPattern } from "./brokerSets.ts";

export interface PrometheusRecordingRule {
  readonly record: string;
  readonly expr: string;
  readonly labels?: Readonly<Record<string, string>>;
}

export const AVAILABILITY_METRIC = "kafka_available";
/** This metric is 1 for a StatefulSet that is in a rolling restart. */
export const ROLLING_RESTART_METRIC = "kafka_nodes_rolling";

/** The time allowed for a Kafka node to start and catch up, in addition to its shutdown time. */
const NODE_START_SECONDS = 300;

/** Matches the Jobs that restart nodes for a deployment, for the command `restart` and for rendered manifests. */
const RESTART_JOBS = 'job_name=~"kafka-(restart|manual-restart|rollout)-.+"';

/**
 * Records the StatefulSets whose pods a restart Job is replacing. A stalled restart, a lost pod and outdated pods that
 * keep running do not count as a rolling restart.
 */
function rollingRestartRule({ of, stack }: MonitoringQueryContext): PrometheusRecordingRule {
  const sets = `statefulset=~"${nodeStatefulSetsPattern(stack)}"`;
  const status = (what: string): string => of(`kube_statefulset_status_${what}`, sets);
  const [updateRevision, currentRevision] = ["update_revision", "current_revision"].map(status);
  const bySet = "by (namespace, statefulset)";
  const seconds = Math.ceil(stack.kafka.terminationGrace / 1000) + NODE_START_SECONDS;
  // A pool may have a single broker. If its pod is replaced between two scrapes, the number of updated pods never
  // seems to change, so the start of the update counts as progress too.
  const isProgressing = ["replicas_updated", ...(hasPools(stack) ? ["observed_generation"] : [])]
    .map((what) => `max ${bySet} (changes(${status(what)}[${seconds}s])) > 0`)
    .join(" or ");
  const jobs = of("kube_job_status_active", RESTART_JOBS);
  const byJob = `${updateRevision} and on (namespace) (${jobs} > 0)`;
  // Kubernetes restarts the pods of standalone components, which have no such Jobs. Two revisions mean nothing in other
  // stacks, because Kubernetes does not advance the current revision with the strategy `OnDelete`.
  const byKubernetes = `(${updateRevision} unless on (namespace, statefulset, revision) ${currentRevision}) unless on (namespace) ${jobs}`;
  return {
    record: ROLLING_RESTART_METRIC,
    expr: `max ${bySet} ((${byJob}) or (${byKubernetes})) and on (namespace, statefulset) (${isProgressing})`,
  };
}

/**
 * Records 1 while every partition is readable and writable, and 0 if not or if no broker is up. The series starts only
 * when the first broker is up, because the rules are loaded before the first scrape.
 */
function availabilityRule({ of, stack }: MonitoringQueryContext): PrometheusRecordingRule {
  const sumOrZero = (metric: string) => `(sum(${of(metric)}) or vector(0))`;
  const closed = [
    "kafka_controller_kafkacontroller_offlinepartitionscount",
    "kafka_server_replicamanager_underminisrpartitioncount",
  ].map(sumOrZero);
  const up = `count(${of("up", 'job="kafka"')} == 1)`;
  return {
    record: AVAILABILITY_METRIC,
    expr: `(${closed.join(" + ")} == bool 0) * ((${up} or vector(0)) > bool 0) and on () (${up} or last_over_time(${of(AVAILABILITY_METRIC)}[1d]))`,
    labels: { namespace: stack.namespace.name },
  };
}

/**
 * Records the jobs that have been up before. A job that never ran does not count as down, because large images can
 * delay a new component's pods long after the rules are loaded.
 */
const jobAnsweredRule = ({ of }: MonitoringQueryContext): PrometheusRecordingRule => ({
  record: JOB_EVER_SCRAPED_METRIC,
  expr: `max by (namespace, job) (${of("up")} == 1 or last_over_time(${of(JOB_EVER_SCRAPED_METRIC)}[1d]))`,
});

/** Records the average time in milliseconds that a broker takes from receiving a produce request to answering it. */
function producerLatencyRule({ of, range, stack }: MonitoringQueryContext): PrometheusRecordingRule {
  const metric = (what: string) => of(`kafka_network_requestmetrics_totaltimems_${what}`, 'request="Produce"');
  const bySum = (expr: string) => `sum by (namespace, pod) (${expr})`;
  const rates = ["sum", "count"].map((what) => bySum(`rate(${metric(what)}[${range}s])`));
  // MBeans provide a mean since the broker's start instead of a sum. The mean and the count are read separately, so
  // their product can dip by one request's time, which `rate` would mistake for a counter reset.
  const since = (expr: string) => `(${bySum(expr)} - ${bySum(expr.replaceAll("}", `} offset ${range}s`))})`;
  const differences = [`${metric("mean")} * ${metric("count")}`, metric("count")].map(since);
  return {
    record: "kafka_producer_request_latency_avg",
    expr: (stack.monitoring.nodes.exporter === "jmx" ? differences : rates).join(" / "),
  };
}

export function prometheusRecordingRules(query: MonitoringQueryContext): PrometheusRecordingRule[] {
  const { of, range } = query;
  const topicRate = (metric: string) =>
    `sum by (namespace, topic) (rate(${of(`kafka_server_brokertopicmetrics_${metric}persec_total`, 'topic!=""')}[${range}s]))`;
  return [
    availabilityRule(query),
    rollingRestartRule(query),
    jobAnsweredRule(query),
    {
      record: "kafka_consumer_lag",
      expr: `max by (namespace, consumergroup, topic) (${of("kafka_consumergroup_lag")})`,
    },
    { record: "kafka_messages_per_sec", expr: topicRate("messagesin") },
    { record: "kafka_bytes_per_sec", expr: topicRate("bytesin"), labels: { direction: "in" } },
    { record: "kafka_bytes_per_sec", expr: topicRate("bytesout"), labels: { direction: "out" } },
    producerLatencyRule(query),
  ];
}
