/**
 * Orders nodes that want to stop at the same time, without a lock, using Lamport's bakery algorithm (CACM 17(8), 1974).
 * Each node writes only its own ticket and reads the tickets of its peers. A peer that does not respond is ignored.
 */
import type { PeerStatesById } from "./rules.ts";

/** A place in the queue. Number 0 means that the node has no ticket. */
export interface ShutdownQueueTicket {
  choosing: boolean;
  number: number;
}

/** Takes a ticket with a higher number than that of any peer. */
export async function takeShutdownQueueTicket(
  ticket: ShutdownQueueTicket,
  readPeers: () => Promise<PeerStatesById>,
): Promise<void> {
  ticket.choosing = true;
  try {
    const peers = await readPeers();
    ticket.number = 1 + Math.max(0, ...[...peers.values()].map(({ number }) => number));
  } finally {
    ticket.choosing = false;
  }
}

/**
 * Returns the peers that go first because they have a lower number, have the same number and a lower id, or are still
 * choosing.
 */
export function peersAheadInShutdownQueue(id: number, ticket: ShutdownQueueTicket, peers: PeerStatesById): number[] {
  const ahead = [...peers.values()].filter(
    (peer) =>
      peer.choosing ||
      (peer.number > 0 && (peer.number < ticket.number || (peer.number === ticket.number && peer.id < id))),
  );
  return ahead.map((peer) => peer.id);
}
