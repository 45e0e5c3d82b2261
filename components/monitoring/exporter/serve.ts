/** Runs the exporter until it is told to stop: looks at the cluster at its own pace, and answers Prometheus at any. */
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { DiskMetrics } from "../../balance/metrics.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { readCatalogues } from "./catalogues.ts";
import { EXPORTER } from "./endpoint.ts";
import { Exporter } from "./exporter.ts";
import { excluded } from "./groupChoice.ts";
import { provenRestores } from "./provenRestores.ts";
import { ServedCertificates } from "./servedCertificates.ts";
import { CONTENT_TYPE } from "./text.ts";
import { PAGE_HEADERS, topicsPage } from "./topicsPage.ts";

export interface ServeOptions {
  readonly port: number;
  /** Milliseconds between two looks. */
  readonly interval: number;
  /** Milliseconds for which the last look is told while the cluster does not answer. */
  readonly timeout: number;
  /** Text by which it connects and logs in: with another one it connects anew. */
  readonly login: () => string;
  readonly stopped: AbortSignal;
  /** Consumer groups that nothing is told of: regular expressions of their names. */
  readonly excludeGroup: readonly string[];
  /** Bytes that the stack declares for each data volume; default unknown. */
  readonly volumeBytes?: number | undefined;
  /** Listener → port at which each broker serves a certificate; default none. */
  readonly servedPorts?: Readonly<Record<string, number>> | undefined;
  /** Folder that says when restores were last proven. */
  readonly provenRestores?: string;
  /** Folder with the catalogues of teams; default none. */
  readonly catalogues?: string | undefined;
}

/** Most that it waits after a look that failed. */
const TRY_AGAIN = 5_000;

/** @param connected opens the cluster by the login of now, and closes it again */
export async function serve(
  options: ServeOptions,
  connected: (body: (cluster: Cluster) => Promise<void>) => Promise<void>,
  out: Output,
): Promise<void> {
  const { port, interval, timeout, login, stopped } = options;
  const say = (line: string): void => {
    out.line(`${new Date().toISOString()} ${line}`);
  };
  const disks = new DiskMetrics(say, options.volumeBytes);
  const certificates = new ServedCertificates(say, options.servedPorts);
  const further = () => [provenRestores(options.provenRestores), ...disks.families(), ...certificates.families()];
  const catalogues = () => readCatalogues(options.catalogues, say);
  const exporter = new Exporter(timeout, say, Date.now, excluded(options.excludeGroup), further, catalogues);
  const server = exporterServer(exporter).listen(port);
  await once(server, "listening");
  try {
    while (!stopped.aborted) {
      const used = login();
      await connected(async (cluster) => {
        while (!stopped.aborted && login() === used) {
          const answered = await exporter.look(cluster);
          if (answered) await Promise.all([disks.look(cluster), certificates.look(cluster)]);
          const pause = answered ? interval : Math.min(interval, TRY_AGAIN);
          await sleep(pause, undefined, { signal: stopped }).catch(() => undefined);
        }
      });
    }
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

/** Not listening yet. */
export function exporterServer(exporter: Pick<Exporter, "ready" | "text" | "topics">): Server {
  const { paths } = EXPORTER;
  return createServer((request, response) => {
    const path = request.url ?? "";
    if (path === paths.metrics) response.writeHead(200, { "content-type": CONTENT_TYPE }).end(exporter.text());
    else if (path === paths.topics) response.writeHead(200, PAGE_HEADERS).end(topicsPage(exporter.topics()));
    else if (path === paths.topicsJson)
      response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(exporter.topics()));
    else if (path === paths.live) response.writeHead(200).end("alive\n");
    else if (path === paths.ready && exporter.ready) response.writeHead(200).end("ready\n");
    else if (path === paths.ready) response.writeHead(503).end("the cluster has not answered yet\n");
    else response.writeHead(404).end(`expected one of ${Object.values(paths).join(", ")}\n`);
  });
}
