/**
 * Checks whether a broker is cut off from the cluster. The broker cannot tell by itself, because its metadata is only
 * as recent as its last contact with a controller. The check queries other brokers rather than the quorum, because a
 * leaderless quorum fences nobody and brokers keep serving.
 */
import type { SidecarClusterReader } from "./clusterView.ts";
import type { BrokerMetadataView } from "./protocol/requests.ts";
import { brokerIsolationReasons } from "./rules.ts";

/**
 * Returns the reasons why the broker is cut off, or an empty list.
 * @param wasReady if true, confirmation from one random broker is enough, and the others are queried only if that fails
 */
export async function checkBrokerIsolation(
  clusterView: SidecarClusterReader,
  { brokers }: BrokerMetadataView,
  wasReady: boolean,
): Promise<string[]> {
  const { id } = clusterView.node;
  const others = [...brokers].filter(([peerId]) => peerId !== id);
  const randomPeer = others[Math.floor(Math.random() * others.length)];
  if (!randomPeer) return [];
  if (wasReady && (await clusterView.countedOn(new Map([randomPeer]))).get(randomPeer[0]) === true) return [];
  const listsThisBroker = await clusterView.countedOn(new Map(others));
  // A busy or starting broker does not respond, but its sidecar does.
  const unresponsive = others
    .filter(([peerId]) => !listsThisBroker.has(peerId))
    .map(([peerId, { host }]) => [peerId, host] as const);
  const reached = unresponsive.length === 0 ? new Map() : await clusterView.peers(new Map(unresponsive));
  return brokerIsolationReasons(
    id,
    others.filter(([peerId]) => listsThisBroker.get(peerId) === false).map(([peerId]) => peerId),
    unresponsive.filter(([peerId]) => !reached.has(peerId)).map(([peerId]) => peerId),
    others.length,
  );
}
