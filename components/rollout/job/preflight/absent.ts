/**
 * Detects brokers that are not worth waiting for. A connection attempt tells three cases apart. A starting broker
 * refuses the connection, an unscheduled pod has no address, and a broker on a dead host does not answer at all.
 */
import { type ConnectionProbeResult, probeConnection } from "./reachability.ts";

/** In most rolling restarts, a pod gets its address, or a machine reboots, in less time than this. */
const ABSENCE_LIMIT_MS = 90_000;

const PROBE_EXPLANATIONS: Readonly<Partial<Record<ConnectionProbeResult, string>>> = {
  nameless: "has no address: its pod is not scheduled, or its volume is missing",
  silent: "neither accepts nor refuses connections: its Kubernetes node may be down",
};

/**
 * Creates a function that tracks how long brokers have been unreachable.
 * @param addresses the `host:port` of each broker, by id
 * @param limit how long a broker must be unreachable before it is reported, in milliseconds
 * @returns a function that takes the ids of the brokers that are down, and returns a message for each broker that has
 * reached the limit
 */
export function createAbsentBrokerTracker(
  addresses: Readonly<Record<number, string>>,
  limit = ABSENCE_LIMIT_MS,
): (downIds: readonly number[]) => Promise<string[]> {
  let since = new Map<number, number>();
  return async (downIds) => {
    const probes = downIds.map(async (id): Promise<[number, string][]> => {
      const address = addresses[id];
      const meaning = address === undefined ? undefined : PROBE_EXPLANATIONS[await probeConnection(address)];
      return meaning === undefined ? [] : [[id, `broker ${id} at ${address} ${meaning}`]];
    });
    const absent = (await Promise.all(probes)).flat();
    since = new Map(absent.map(([id]) => [id, since.get(id) ?? Date.now()]));
    return absent.filter(([id]) => Date.now() - (since.get(id) ?? Date.now()) >= limit).map(([, line]) => line);
  };
}
