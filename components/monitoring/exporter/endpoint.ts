/** Where the exporter of lag and sizes answers. */
export const EXPORTER = {
  /** That of the exporter whose metric names it shares. */
  port: 9308,
  paths: { metrics: "/metrics", topics: "/topics", topicsJson: "/topics.json", live: "/livez", ready: "/readyz" },
} as const;

/** Name of its objects, by that of the brokers' set. */
export const exporterName = (brokers: string): string => `${brokers}-exporter`;
