/** The dashboard panels of Connect, MirrorMaker 2 and ZooKeeper. */

import { CONNECT_WORKERS_MATCHER, isMirrorMakerEnabled, runsConnectors } from "../../connect/alerts.ts";
import { runsZooKeeper } from "../alerts/infrastructure.ts";
import { aggregateBy, type DashboardPanelSpec, perPod, rate, series } from "./panelSpec.ts";

export const COMPONENT_PANELS = {
  connectorTasks: {
    title: "Tasks that run",
    about: "Running tasks of each connector. A worker that restarts hands its tasks to the others.",
    unit: "short",
    queries: {
      [aggregateBy(
        "connector",
        series("kafka_connect_connect_worker_metrics_connector_running_task_count", CONNECT_WORKERS_MATCHER),
      )]: "{{connector}}",
    },
    when: runsConnectors,
  },
  connectorsFailed: {
    title: "Tasks that failed",
    about: "Failed tasks of each connector. They stay failed until someone restarts them.",
    unit: "short",
    queries: {
      [aggregateBy(
        "connector",
        series("kafka_connect_connect_worker_metrics_connector_failed_task_count", CONNECT_WORKERS_MATCHER),
      )]: "{{connector}}",
    },
    when: runsConnectors,
    alerts: ["KafkaConnectorFailed"],
  },
  recordErrors: {
    title: "Records with errors",
    about: "Records that a connector could not read, transform or write since its tasks started.",
    unit: "short",
    queries: {
      [aggregateBy(
        "connector",
        series("kafka_connect_task_error_metrics_total_record_errors", CONNECT_WORKERS_MATCHER),
      )]: "{{connector}}",
    },
    when: runsConnectors,
  },
  copyLag: {
    title: "Replication latency",
    about: "Time from when a record is written until it arrives in the other cluster.",
    unit: "s",
    queries: {
      [`${aggregateBy("target, topic", series("kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_avg"), "max")} / 1000`]:
        "{{target}} {{topic}}",
    },
    when: isMirrorMakerEnabled,
    alerts: ["KafkaMirrorMakerLagHigh"],
  },
  copyRate: {
    title: "Records replicated",
    about: "Records per second that arrive at the other cluster.",
    unit: "recps",
    queries: {
      [aggregateBy("target, topic", series("kafka_connect_mirror_mirrorsourceconnector_record_rate"))]:
        "{{target}} {{topic}}",
    },
    when: isMirrorMakerEnabled,
  },
  zookeeperLatency: {
    title: "ZooKeeper: request latency",
    about: "Mean time that a server takes for a request.",
    unit: "ms",
    queries: {
      [aggregateBy("pod", `${rate("zookeeper_updatelatency_sum")} / ${rate("zookeeper_updatelatency_count")}`, "max")]:
        "{{pod}}",
    },
    when: runsZooKeeper,
    alerts: ["ZookeeperLatencyHigh"],
  },
  zookeeperConnections: {
    title: "ZooKeeper: connections",
    about: "Connections of each server.",
    unit: "short",
    queries: perPod("zookeeper_num_alive_connections"),
    when: runsZooKeeper,
    alerts: ["ZookeeperConnectionsHigh"],
  },
} as const satisfies Readonly<Record<string, DashboardPanelSpec>>;
