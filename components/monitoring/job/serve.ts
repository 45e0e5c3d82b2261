/**
 * Runs the exporter until it is stopped. It polls the cluster on its own schedule, independently of Prometheus'
 * scrapes.
 */
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { type DeclaredVolume, readDeclaredVolumeBytes } from "../../balance/job/brokerVolumes.ts";
import { DiskMetrics } from "../../balance/job/metrics.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import { readTopicCatalogues } from "./catalogues.ts";
import { EXPORTER_ENDPOINT } from "./endpoint.ts";
import { KafkaMetricsExporter } from "./exporter.ts";
import { groupExclusionFilter } from "./groupFilter.ts";
import { ListenerSecretMetrics } from "./listenerSecrets.ts";
import { restoreDrillMetricFamily } from "./provenRestores.ts";
import { ServedCertificateMetrics } from "./servedCertificates.ts";
import { PROMETHEUS_CONTENT_TYPE } from "./textFormat.ts";
import { renderTopicsPage, TOPICS_PAGE_HEADERS } from "./topicsPage.ts";

export interface MetricsExporterOptions {
  readonly port: number;
  /** The time between two polls, in milliseconds. */
  readonly interval: number;
  /** How long the last poll's values are still exported while the cluster does not respond, in milliseconds. */
  readonly timeout: number;
  /** Returns the current connection settings and credentials. The exporter reconnects when they change. */
  readonly login: () => string;
  readonly stopped: AbortSignal;
  /** Regular expressions for the consumer groups that get no metrics. */
  readonly excludeGroup: readonly string[];
  /** The declared size of each data volume in bytes, if it is known. */
  readonly volumeBytes?: number | undefined;
  /** The size of each broker's data volume. Only stacks with pools have this list. */
  readonly volumes?: readonly DeclaredVolume[] | undefined;
  /** Maps each listener to the port on which the brokers serve a certificate. Defaults to none. */
  readonly servedPorts?: Readonly<Record<string, number>> | undefined;
  /** The port of the brokers' sidecars. It is set only if a listener uses an existing Secret. */
  readonly sidecarPort?: number | undefined;
  /** The folder with the times of the last successful restore drills. */
  readonly provenRestores?: string;
  /** The folder with the teams' catalogues. Defaults to none. */
  readonly catalogues?: string | undefined;
}

/** The longest wait after a failed poll. */
const RETRY_DELAY_MS = 5_000;

/**
 * Serves the metrics and polls the cluster until the signal aborts.
 * @param connected connects with the current credentials, runs the callback and closes the connection
 */
export async function runMetricsExporter(
  options: MetricsExporterOptions,
  connected: (body: (cluster: KafkaClusterClient) => Promise<void>) => Promise<void>,
  out: Reporter,
): Promise<void> {
  const { port, interval, timeout, login, stopped } = options;
  const log = (line: string): void => {
    out.line(`${new Date().toISOString()} ${line}`);
  };
  const disks = new DiskMetrics(log, readDeclaredVolumeBytes(options));
  const certificates = new ServedCertificateMetrics(log, options.servedPorts);
  const listenerSecrets = new ListenerSecretMetrics(log, options.sidecarPort);
  const extraFamilies = () => [
    restoreDrillMetricFamily(options.provenRestores),
    ...disks.families(),
    ...certificates.families(),
    ...listenerSecrets.families(),
  ];
  const catalogues = () => readTopicCatalogues(options.catalogues, log);
  const exporter = new KafkaMetricsExporter(
    timeout,
    log,
    Date.now,
    groupExclusionFilter(options.excludeGroup),
    extraFamilies,
    catalogues,
  );
  const server = createExporterServer(exporter).listen(port);
  await once(server, "listening");
  try {
    while (!stopped.aborted) {
      const activeLogin = login();
      await connected(async (cluster) => {
        while (!stopped.aborted && login() === activeLogin) {
          const answered = await exporter.look(cluster);
          if (answered) await Promise.all([disks, certificates, listenerSecrets].map((each) => each.look(cluster)));
          const pause = answered ? interval : Math.min(interval, RETRY_DELAY_MS);
          await sleep(pause, undefined, { signal: stopped }).catch(() => undefined);
        }
      });
    }
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

/** Creates the exporter's HTTP server. The caller must call `listen` on it. */
export function createExporterServer(exporter: Pick<KafkaMetricsExporter, "ready" | "text" | "topics">): Server {
  const { paths } = EXPORTER_ENDPOINT;
  return createServer((request, response) => {
    const path = request.url ?? "";
    if (path === paths.metrics)
      response.writeHead(200, { "content-type": PROMETHEUS_CONTENT_TYPE }).end(exporter.text());
    else if (path === paths.topics)
      response.writeHead(200, TOPICS_PAGE_HEADERS).end(renderTopicsPage(exporter.topics()));
    else if (path === paths.topicsJson)
      response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(exporter.topics()));
    else if (path === paths.live) response.writeHead(200).end("alive\n");
    else if (path === paths.ready && exporter.ready) response.writeHead(200).end("ready\n");
    else if (path === paths.ready) response.writeHead(503).end("the cluster has not answered yet\n");
    else response.writeHead(404).end(`expected one of ${Object.values(paths).join(", ")}\n`);
  });
}
