/** Replication throttles that a killed mover has left behind: they would hold up replicas that have to catch up after a restart. */
import { CHANGE_TIMEOUT, type Cluster } from "../../../kafka/client/connection.ts";
import { removeRates } from "../../rollout/reassign/throttle.ts";

const EVERY_MS = 60_000;
/** A mover sets its throttles just before it begins a reassignment, and may be between two of them at one look. */
const QUIET_LOOKS = 5;

export class Leftovers {
  #lookedAt = Number.NEGATIVE_INFINITY;
  #quiet = 0;

  /**
   * Removes only the brokers' rates: the lists on topics limit nothing without them, and finding those takes more heap than the guard has.
   * @returns how many brokers had one
   */
  async remove(cluster: Cluster, now = Date.now()): Promise<number> {
    if (now - this.#lookedAt < EVERY_MS) return 0;
    this.#lookedAt = now;
    const { brokers } = await cluster.call("any", "Metadata", [], false, false);
    const nodes = brokers.map(({ nodeId: id, host, port }) => ({ id, host, port }));
    const running = await cluster.call("controller", "ListPartitionReassignments", CHANGE_TIMEOUT, null);
    this.#quiet = running.errorCode === 0 && running.topics.length === 0 ? this.#quiet + 1 : 0;
    if (this.#quiet < QUIET_LOOKS) return 0;
    this.#quiet = 0;
    return removeRates(cluster, nodes);
  }
}
