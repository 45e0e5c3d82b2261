/** Exports the problems that the brokers' sidecars report with the Secrets of listeners. */
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeError } from "../../../kafka/client/retry.ts";
import { sidecarHttpGet } from "../../brokers/job/sidecar/http.ts";
import { type ListenerSecretProblem, parseListenerProblems, SIDECAR_CONTRACT } from "../../brokers/sidecarContract.ts";
import type { PrometheusMetricFamily, PrometheusSample } from "./textFormat.ts";

const TIMEOUT_MS = 5_000;

export class ListenerSecretMetrics {
  readonly #log: (line: string) => void;
  readonly #sidecarPort: number | undefined;
  #problemsByBroker = new Map<number, readonly ListenerSecretProblem[]>();
  #failures = new Set<string>();

  /** @param sidecarPort is undefined if no listener uses an existing Secret, and no sidecar is asked then */
  constructor(log: (line: string) => void, sidecarPort?: number) {
    this.#log = log;
    this.#sidecarPort = sidecarPort;
  }

  /**
   * Asks each broker's sidecar. It never throws. A sidecar that does not respond is logged once and keeps its last
   * problems, so that a slow answer does not reset a pending alert.
   */
  async look(cluster: KafkaClusterClient): Promise<void> {
    const port = this.#sidecarPort;
    if (port === undefined) return;
    const metadata = await cluster.call("any", "Metadata", [], false, false).catch(() => undefined);
    if (metadata === undefined) return;
    const failures = new Set<string>();
    const reads = metadata.brokers.map(async ({ nodeId, host }) => {
      const problems = await sidecarHttpGet({ host, port }, SIDECAR_CONTRACT.paths.state, TIMEOUT_MS).then(
        parseListenerProblems,
        (error: unknown) => {
          failures.add(`could not ask the sidecar of ${host} about its listeners: ${describeError(error)}`);
          return this.#problemsByBroker.get(nodeId);
        },
      );
      return [nodeId, problems ?? []] as const;
    });
    this.#problemsByBroker = new Map(await Promise.all(reads));
    for (const failure of failures) if (!this.#failures.has(failure)) this.#log(failure);
    this.#failures = failures;
  }

  families(): PrometheusMetricFamily[] {
    const samples = [...this.#problemsByBroker].flatMap(([broker, problems]) =>
      problems.map(
        ({ listener, secret, serves }): PrometheusSample => [
          { broker: String(broker), listener: listener.toLowerCase(), secret, serves },
          1,
        ],
      ),
    );
    const help = "1 if a broker's listener cannot use its Secret. The label serves is previous, expired or fallback.";
    return [{ name: "kafka_listener_secret_unusable", help, samples }];
  }
}
