/** The port and paths on which the exporter of lag and sizes listens. */
export const EXPORTER_ENDPOINT = {
  /** This is the port of the existing Kafka exporter whose metric names this exporter shares. */
  port: 9308,
  paths: { metrics: "/metrics", topics: "/topics", topicsJson: "/topics.json", live: "/livez", ready: "/readyz" },
} as const;

/** Returns the name of the exporter's objects, given the name of the brokers' StatefulSet. */
export const exporterObjectName = (brokers: string): string => `${brokers}-exporter`;
