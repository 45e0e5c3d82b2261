/** Replication throttles that a killed mover has left behind: they would hold up replicas that have to catch up after a restart. */
import { CHANGE_TIMEOUT, type Cluster } from "../../../kafka/client/connection.ts";
import { isThrottledTo, removeRates } from "../../rollout/reassign/throttle.ts";

const EVERY_MS = 60_000;
/** Looks in a row that find rates and no reassignment: a mover sets its rates first, and may be between two reassignments. */
const QUIET_LOOKS = 5;

export class Leftovers {
  readonly #rate: number | null;
  #lookedAt = Number.NEGATIVE_INFINITY;
  #quiet = 0;

  /** @param rate what the stack's own movers set, null for none; any other rate is somebody else's, and stays */
  constructor(rate: number | null) {
    this.#rate = rate;
  }

  /**
   * Removes only the brokers' rates: the lists on topics limit nothing without them, and finding those takes more heap than the guard has.
   * @returns how many brokers had one
   */
  async remove(cluster: Cluster, now = Date.now()): Promise<number> {
    const rate = this.#rate;
    if (rate === null || now - this.#lookedAt < EVERY_MS) return 0;
    this.#lookedAt = now;
    const { brokers } = await cluster.call("any", "Metadata", [], false, false);
    const nodes = brokers.map(({ nodeId: id, host, port }) => ({ id, host, port }));
    const found = await Promise.all(nodes.map((node) => isThrottledTo(cluster, node, rate)));
    const throttled = nodes.filter((_, at) => found[at]);
    this.#quiet = throttled.length > 0 && (await nothingMoves(cluster)) ? this.#quiet + 1 : 0;
    if (this.#quiet < QUIET_LOOKS) return 0;
    this.#quiet = 0;
    return removeRates(cluster, throttled);
  }
}

async function nothingMoves(cluster: Cluster): Promise<boolean> {
  const { errorCode, topics } = await cluster.call("controller", "ListPartitionReassignments", CHANGE_TIMEOUT, null);
  return errorCode === 0 && topics.length === 0;
}
