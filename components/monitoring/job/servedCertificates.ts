/**
 * Exports the validity of the certificates that the brokers actually serve. cert-manager knows only what it has issued,
 * not whether a broker has loaded it.
 */
import type { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:tls";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeError } from "../../../kafka/client/retry.ts";
import type { PrometheusMetricFamily, PrometheusSample } from "./textFormat.ts";

const TIMEOUT_MS = 5_000;

interface ServedCertificate {
  readonly labels: { readonly broker: string; readonly listener: string };
  readonly certificate: X509Certificate;
}

export class ServedCertificateMetrics {
  readonly #ports: readonly (readonly [listener: string, port: number])[];
  readonly #log: (line: string) => void;
  #served: ServedCertificate[] = [];
  #failures = new Set<string>();

  /** @param ports maps each listener to its port on the brokers' pods */
  constructor(log: (line: string) => void, ports: Readonly<Record<string, number>> = {}) {
    this.#log = log;
    this.#ports = Object.entries(ports);
  }

  /** Reads each broker's certificates. It never throws, and a port that does not respond is skipped and logged once. */
  async look(cluster: KafkaClusterClient): Promise<void> {
    if (this.#ports.length === 0) return;
    const metadata = await cluster.call("any", "Metadata", [], false, false).catch(() => undefined);
    if (metadata === undefined) return;
    const failures = new Set<string>();
    const probes = metadata.brokers.flatMap(({ nodeId, host }) =>
      this.#ports.map(async ([listener, port]): Promise<ServedCertificate[]> => {
        try {
          return [
            { labels: { broker: String(nodeId), listener }, certificate: await fetchServedCertificate(host, port) },
          ];
        } catch (error) {
          failures.add(`could not read the certificate of ${host}:${port}: ${describeError(error)}`);
          return [];
        }
      }),
    );
    this.#served = (await Promise.all(probes)).flat();
    for (const failure of failures) if (!this.#failures.has(failure)) this.#log(failure);
    this.#failures = failures;
  }

  families(): PrometheusMetricFamily[] {
    const times = (key: "validFrom" | "validTo") =>
      this.#served.map(({ labels, certificate }): PrometheusSample => [labels, Date.parse(certificate[key]) / 1000]);
    return [
      {
        name: "kafka_certificate_not_before_timestamp_seconds",
        help: "Start of validity of the certificate that a broker's listener serves.",
        samples: times("validFrom"),
      },
      {
        name: "kafka_certificate_not_after_timestamp_seconds",
        help: "Expiry of the certificate that a broker's listener serves.",
        samples: times("validTo"),
      },
    ];
  }
}

async function fetchServedCertificate(host: string, port: number): Promise<X509Certificate> {
  // The certificate is not verified, because no data is sent and an expired certificate is exactly what must be seen.
  const socket = connect({ host, port, rejectUnauthorized: false });
  try {
    await once(socket, "secureConnect", { signal: AbortSignal.timeout(TIMEOUT_MS) });
    const certificate = socket.getPeerX509Certificate();
    if (certificate === undefined) throw new Error("the listener presented no certificate");
    return certificate;
  } finally {
    socket.destroy();
  }
}
