/** The certificates that brokers serve. cert-manager knows only what it has issued, not whether a broker has loaded it. */
import type { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:tls";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { explain } from "../../../kafka/client/retry.ts";
import type { Family, Sample } from "./text.ts";

const TIMEOUT_MS = 5_000;

interface Served {
  readonly labels: { readonly broker: string; readonly listener: string };
  readonly certificate: X509Certificate;
}

export class ServedCertificates {
  readonly #ports: readonly (readonly [listener: string, port: number])[];
  readonly #say: (line: string) => void;
  #served: Served[] = [];
  #failures = new Set<string>();

  /** @param ports listener → its port in each broker's pod */
  constructor(say: (line: string) => void, ports: Readonly<Record<string, number>> = {}) {
    this.#say = say;
    this.#ports = Object.entries(ports);
  }

  /** Never throws: a port that does not answer is left out, and said once. */
  async look(cluster: Cluster): Promise<void> {
    if (this.#ports.length === 0) return;
    const metadata = await cluster.call("any", "Metadata", [], false, false).catch(() => undefined);
    if (metadata === undefined) return;
    const failures = new Set<string>();
    const asked = metadata.brokers.flatMap(({ nodeId, host }) =>
      this.#ports.map(async ([listener, port]): Promise<Served[]> => {
        try {
          return [{ labels: { broker: String(nodeId), listener }, certificate: await servedAt(host, port) }];
        } catch (error) {
          failures.add(`no certificate of ${host}:${port}: ${explain(error)}`);
          return [];
        }
      }),
    );
    this.#served = (await Promise.all(asked)).flat();
    for (const failure of failures) if (!this.#failures.has(failure)) this.#say(failure);
    this.#failures = failures;
  }

  families(): Family[] {
    const times = (key: "validFrom" | "validTo") =>
      this.#served.map(({ labels, certificate }): Sample => [labels, Date.parse(certificate[key]) / 1000]);
    return [
      {
        name: "kafka_certificate_not_before_timestamp_seconds",
        help: "Start of the certificate that a broker's listener serves.",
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

async function servedAt(host: string, port: number): Promise<X509Certificate> {
  // Not verified: nothing is sent, and an expired certificate is the one that matters most.
  const socket = connect({ host, port, rejectUnauthorized: false });
  try {
    await once(socket, "secureConnect", { signal: AbortSignal.timeout(TIMEOUT_MS) });
    const certificate = socket.getPeerX509Certificate();
    if (certificate === undefined) throw new Error("it has shown none");
    return certificate;
  } finally {
    socket.destroy();
  }
}
