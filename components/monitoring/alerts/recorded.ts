/** Series that rules make of others: by the names under which systems know them, and what several alerts read. */
import { ANSWERED } from "../../shared/alert.ts";
import type { Query } from "./alert.ts";

export interface Recorded {
  readonly record: string;
  readonly expr: string;
  readonly labels?: Readonly<Record<string, string>>;
}

export const AVAILABLE = "kafka_available";
/** 1 for a StatefulSet whose pods restart one after another with a new template. */
export const ROLLING = "kafka_nodes_rolling";

/** Seconds that a node may take beside its stop: to start, and to copy what it missed. */
const NODE_STARTS = 300;

/**
 * Sets of nodes with two revisions, for as long as pods go on being made anew: a restart that stands still is none, and a pod that was
 * lost is none either.
 */
function rolling({ of, stack }: Query): Recorded {
  const { brokers, controllers, zookeeper } = stack.names;
  const sets = `statefulset=~"${brokers}|${controllers}|${zookeeper}"`;
  const [wanted, had, done] = ["update_revision", "current_revision", "replicas_updated"].map((what) =>
    of(`kube_statefulset_status_${what}`, sets),
  );
  const bySet = "by (namespace, statefulset)";
  const goesOn = `max ${bySet} (changes(${done}[${Math.ceil(stack.kafka.terminationGrace / 1000) + NODE_STARTS}s])) > 0`;
  return {
    record: ROLLING,
    expr: `max ${bySet} (${wanted} unless on (namespace, statefulset, revision) ${had}) and on (namespace, statefulset) (${goesOn})`,
  };
}

/**
 * 1 while every partition can be read and written; 0 otherwise, and where no broker answers. It begins with the first broker that
 * answers: rules are there before the first scrape.
 */
function available({ of, stack }: Query): Recorded {
  const sumOf = (metric: string) => `(sum(${of(metric)}) or vector(0))`;
  const closed = [
    "kafka_controller_kafkacontroller_offlinepartitionscount",
    "kafka_server_replicamanager_underminisrpartitioncount",
  ].map(sumOf);
  const up = `count(${of("up", 'job="kafka"')} == 1)`;
  return {
    record: AVAILABLE,
    expr: `(${closed.join(" + ")} == bool 0) * ((${up} or vector(0)) > bool 0) and on () (${up} or last_over_time(${of(AVAILABLE)}[1d]))`,
    labels: { namespace: stack.namespace.name },
  };
}

/** What never ran has not stopped: with large images to pull, pods of a new part start long after the rules are there. */
const answered = ({ of }: Query): Recorded => ({
  record: ANSWERED,
  expr: `max by (namespace, job) (${of("up")} == 1 or last_over_time(${of(ANSWERED)}[1d]))`,
});

/** What producers wait on average, as brokers see it: from the arrival of a request to its answer, in milliseconds. */
function producerLatency({ of, range, stack }: Query): Recorded {
  const metric = (what: string) => of(`kafka_network_requestmetrics_totaltimems_${what}`, 'request="Produce"');
  const bySum = (expr: string) => `sum by (namespace, pod) (${expr})`;
  const rates = ["sum", "count"].map((what) => bySum(`rate(${metric(what)}[${range}s])`));
  // MBeans have an average since the broker's start and no sum. Their product is read in two steps, so it may fall by a request's
  // time, which a rate would take for a restart.
  const since = (expr: string) => `(${bySum(expr)} - ${bySum(expr.replaceAll("}", `} offset ${range}s`))})`;
  const differences = [`${metric("mean")} * ${metric("count")}`, metric("count")].map(since);
  return {
    record: "kafka_producer_request_latency_avg",
    expr: (stack.monitoring.nodes.exporter === "jmx" ? differences : rates).join(" / "),
  };
}

export function recorded(query: Query): Recorded[] {
  const { of, range } = query;
  const topicRate = (metric: string) =>
    `sum by (namespace, topic) (rate(${of(`kafka_server_brokertopicmetrics_${metric}persec_total`, 'topic!=""')}[${range}s]))`;
  return [
    available(query),
    rolling(query),
    answered(query),
    {
      record: "kafka_consumer_lag",
      expr: `max by (namespace, consumergroup, topic) (${of("kafka_consumergroup_lag")})`,
    },
    { record: "kafka_messages_per_sec", expr: topicRate("messagesin") },
    { record: "kafka_bytes_per_sec", expr: topicRate("bytesin"), labels: { direction: "in" } },
    { record: "kafka_bytes_per_sec", expr: topicRate("bytesout"), labels: { direction: "out" } },
    producerLatency(query),
  ];
}
