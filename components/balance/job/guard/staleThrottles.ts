/**
 * Removes the replication throttles that a killed Job has left behind, because they would slow down replicas that have
 * to catch up after a restart.
 *
 * The guard does not use the Lease, because its holder may be a restart Job that waits for exactly those replicas.
 */

import { hasThrottleRate, removeThrottleRates } from "../../../../kafka/admin/throttle.ts";
import { ADMIN_OPERATION_TIMEOUT_MS, type KafkaClusterClient } from "../../../../kafka/client/connection.ts";

const CHECK_INTERVAL_MS = 60_000;
/**
 * The number of consecutive checks that must find a throttle but no reassignment. One check is not enough, because a
 * Job sets its rates first and may be between two reassignments.
 */
const REQUIRED_IDLE_CHECKS = 5;

export class StaleThrottleCleaner {
  readonly #rate: number | null;
  #checkedAt = Number.NEGATIVE_INFINITY;
  #idleChecks = 0;

  /**
   * @param rate the rate that the stack's Jobs set, or null if they set none. Any other rate is somebody else's and is
   * left alone.
   */
  constructor(rate: number | null) {
    this.#rate = rate;
  }

  /**
   * Removes only the brokers' rates. The lists on the topics have no effect without them, and finding those lists needs
   * more heap than the guard has.
   * @returns the number of brokers that had a rate
   */
  async remove(cluster: KafkaClusterClient, now = Date.now()): Promise<number> {
    const rate = this.#rate;
    if (rate === null || now - this.#checkedAt < CHECK_INTERVAL_MS) return 0;
    this.#checkedAt = now;
    const { brokers } = await cluster.call("any", "Metadata", [], false, false);
    const nodes = brokers.map(({ nodeId: id, host, port }) => ({ id, host, port }));
    const found = await Promise.all(nodes.map((node) => hasThrottleRate(cluster, node, rate)));
    const throttled = nodes.filter((_, at) => found[at]);
    this.#idleChecks = throttled.length > 0 && (await hasNoReassignments(cluster)) ? this.#idleChecks + 1 : 0;
    if (this.#idleChecks < REQUIRED_IDLE_CHECKS) return 0;
    this.#idleChecks = 0;
    return removeThrottleRates(cluster, throttled);
  }
}

async function hasNoReassignments(cluster: KafkaClusterClient): Promise<boolean> {
  const { errorCode, topics } = await cluster.call(
    "controller",
    "ListPartitionReassignments",
    ADMIN_OPERATION_TIMEOUT_MS,
    null,
  );
  return errorCode === 0 && topics.length === 0;
}
