/** Defines the dashboards by listing the panels in each of their rows. */
import type { DASHBOARD_PANELS } from "./panels.ts";

export interface DashboardLayout {
  readonly title: string;
  /** Maps the title of each row to its panels. */
  readonly rows: Readonly<Record<string, readonly (keyof typeof DASHBOARD_PANELS)[]>>;
  /**
   * The numeric variables that a viewer can enter at the top of the page, as a map from name to label. Each defaults to
   * 0.
   */
  readonly numbers?: Readonly<Record<string, string>>;
}

export const DASHBOARD_LAYOUTS = {
  overview: {
    title: "Kafka Overview",
    rows: {
      "Cluster health": [
        "availability",
        "brokersUp",
        "activeController",
        "offlinePartitions",
        "underReplicated",
        "underMinIsr",
      ],
      Throughput: ["messages", "bytes"],
      Topics: ["topics", "partitions", "topicPartitions", "retained"],
    },
  },
  consumers: {
    title: "Consumer Monitoring",
    rows: {
      Lag: ["lag", "lagSeconds"],
      Throughput: ["groupThroughput"],
      "Group status": ["groupStates", "groupMembers"],
    },
  },
  brokers: {
    title: "Broker Performance",
    rows: { "CPU and memory": ["cpu", "memory"], Disk: ["disk"], Network: ["network", "networkIdle"] },
  },
  topics: {
    title: "Topic Analysis",
    rows: {
      "Message rates": ["messages", "topicBytes"],
      Retention: ["retained"],
      "Partition distribution": ["topicPartitions", "leaders", "replicas"],
    },
  },
  cluster: {
    title: "Kafka Cluster and Brokers",
    rows: {
      Health: ["availability", "brokersUp", "activeController", "offlinePartitions", "underReplicated", "underMinIsr"],
      Traffic: ["messages", "bytes"],
      Requests: ["requestTimes", "queues"],
      Log: ["retained", "disk"],
      "Disks and balance": ["diskFull", "overAverage", "guardRate"],
    },
  },
  lag: {
    title: "Kafka Consumer Lag",
    rows: { Lag: ["lag", "lagSeconds"], Groups: ["groupThroughput", "groupMembers"] },
  },
  runtime: {
    title: "Kafka JVM and ZooKeeper",
    rows: { JVM: ["heap", "garbage"], ZooKeeper: ["zookeeperLatency", "zookeeperConnections"] },
  },
  connect: {
    title: "Kafka Connect and MirrorMaker",
    rows: {
      Connectors: ["connectorTasks", "connectorsFailed", "recordErrors"],
      "Copies to other clusters": ["copyLag", "copyRate"],
    },
  },
  teams: {
    title: "Kafka Teams",
    rows: { Use: ["teamPartitions", "teamShare", "teamBytes"], Cost: ["teamCost"] },
    numbers: { partitionPrice: "Price of a partition", gibPrice: "Price of a GiB" },
  },
  watch: {
    title: "Kafka Watch Points",
    rows: {
      Now: ["availability", "brokersUp", "offlinePartitions", "underReplicated"],
      "Over time": ["lag", "lagSeconds", "producerLatency", "disk", "isrShrinks", "leaders"],
    },
  },
} as const satisfies Readonly<Record<string, DashboardLayout>>;

export type DashboardKey = keyof typeof DASHBOARD_LAYOUTS;

/** Returns the dashboards that the stack selects, plus the teams dashboard if the stack has teams. */
export const enabledDashboards = (stack: {
  readonly monitoring: { readonly dashboards: readonly DashboardKey[] };
  readonly teams?: unknown;
}): ReadonlySet<DashboardKey> =>
  new Set([...stack.monitoring.dashboards, ...(stack.teams === undefined ? [] : ["teams" as const])]);
export const DASHBOARD_KEYS = Object.keys(DASHBOARD_LAYOUTS) as DashboardKey[];
