/**
 * Predicts the size of the volumes of new brokers. Such a volume starts with the size that its StatefulSet was created
 * with. The deployment then expands it to the declared size, and the disk guard to the size of the others in its pool.
 */

import type { BrokerVolume } from "../../../../kafka/admin/logDirs.ts";
import type { BrokerCapacity } from "../../../../kafka/admin/placement.ts";
import { brokerPoolPath, declaredBytesById, type RemainingBrokers } from "./remaining.ts";

/** Volumes of the same requested size can report slightly different sizes. */
const SAME_SIZE_RATIO = 0.95;

/** Returns the brokers in the same pool that are not new. */
const establishedPeers = <Broker extends { readonly id: number }>(
  brokers: readonly Broker[],
  id: number,
  joined: readonly number[],
  remaining: RemainingBrokers,
): Broker[] =>
  brokers.filter(
    (other) => !joined.includes(other.id) && brokerPoolPath(remaining, other.id) === brokerPoolPath(remaining, id),
  );

/** Gives each new broker the capacity that it will have once its volume has been expanded. */
export function withExpandedCapacity(
  brokers: readonly BrokerCapacity[],
  joined: readonly number[],
  remaining: RemainingBrokers,
): BrokerCapacity[] {
  const declared = declaredBytesById(remaining);
  return brokers.map((broker) => {
    if (!joined.includes(broker.id)) return broker;
    const peers = establishedPeers(brokers, broker.id, joined, remaining);
    const expected =
      peers.length > 0
        ? Math.min(...peers.map(({ capacity }) => capacity))
        : SAME_SIZE_RATIO * (declared?.get(broker.id) ?? 0);
    return { ...broker, capacity: Math.max(broker.capacity, expected) };
  });
}

/** Returns the first new broker whose volume is still smaller than the others in its pool, and their size. */
export function findPendingExpansion(
  volumes: readonly BrokerVolume[],
  joined: readonly number[],
  remaining: RemainingBrokers,
): { readonly id: number; readonly size: number } | undefined {
  for (const { id, total } of volumes.filter((volume) => joined.includes(volume.id))) {
    const peers = establishedPeers(volumes, id, joined, remaining);
    const size = Math.min(...peers.map((peer) => peer.total));
    if (peers.length > 0 && total < SAME_SIZE_RATIO * size) return { id, size };
  }
  return undefined;
}
