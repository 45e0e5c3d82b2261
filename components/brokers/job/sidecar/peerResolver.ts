/**
 * Resolves peers through DNS, and falls back to their last known addresses once no peer resolves. Deleting a stack
 * deletes the headless Service before its pods stop, so each pod would otherwise wait for peers that it cannot reach.
 */
import dns, { type LookupAddress } from "node:dns";
import type { LookupFunction } from "node:net";

export interface PeerResolver {
  /** The DNS lookup function for connections to peers. */
  readonly lookup: LookupFunction;
  /** Sets the list of peers and refreshes the address of the next peer in turn, because pods come and go. */
  note(hosts: readonly string[]): void;
  /** Returns whether a name resolves or used to resolve. Only a definite "not found" from DNS counts as no. */
  exists(host: string): Promise<boolean>;
}

interface Peer {
  /** The last known addresses, or an empty list before the first lookup. */
  readonly addresses: readonly LookupAddress[];
  readonly isNamed: boolean;
}

type LookupCallback = (error: NodeJS.ErrnoException | null, addresses: LookupAddress[]) => void;

const UNRESOLVED_PEER: Peer = { addresses: [], isNamed: true };

/**
 * Appends a dot to a fully qualified pod name. Without the dot, a missing name would also be tried in every search
 * domain, and the host's domains may have a DNS server that does not respond.
 */
const toAbsoluteName = (host: string): string => (/\.svc\.\w/.test(host) ? `${host}.` : host);

export function createPeerResolver(): PeerResolver {
  let peers = new Map<string, Peer>();
  let turn = 0;
  let isResolving = false;

  const lastAddresses = (host: string) => peers.get(host)?.addresses ?? [];
  const find = (host: string, options: dns.LookupOptions, done: LookupCallback) => {
    // The local node's name is in the hosts file without the dot.
    dns.lookup(peers.has(host) ? toAbsoluteName(host) : host, { ...options, all: true }, (error, found) => {
      const isNamed = error?.code !== "ENOTFOUND";
      if (peers.has(host)) peers.set(host, { addresses: error ? lastAddresses(host) : found, isNamed });
      // If only one pod's name is missing, that pod is down, and its address may now belong to another pod.
      const anyResolves = isNamed || [...peers.values()].some((peer) => peer.isNamed);
      const last = anyResolves ? [] : lastAddresses(host);
      if (last.length > 0) done(null, [...last]);
      else done(error, found);
    });
  };

  return {
    lookup: (host, options, done) => {
      find(host, options, (error, found) => {
        const [first] = error ? [] : found;
        if (options.all === true || first === undefined) done(error, found);
        else done(null, first.address, first.family);
      });
    },
    note: (hosts) => {
      peers = new Map(hosts.map((host) => [host, peers.get(host) ?? UNRESOLVED_PEER]));
      const next = hosts[turn % hosts.length];
      // Run one lookup at a time, so that an unresponsive DNS server cannot block all resolver threads.
      if (next === undefined || isResolving) return;
      turn += 1;
      isResolving = true;
      find(next, {}, () => {
        isResolving = false;
      });
    },
    exists: (host) =>
      new Promise((resolve) => {
        find(host, {}, (error) => {
          resolve(error?.code !== "ENOTFOUND" || lastAddresses(host).length > 0);
        });
      }),
  };
}
