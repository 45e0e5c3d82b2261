/**
 * Finds peers by their names, and once none of them has one any more, where they were found last: whoever deletes a whole stack
 * deletes the Service that names its pods before these have stopped, and each would wait for others that it cannot ask.
 */
import dns, { type LookupAddress } from "node:dns";
import type { LookupFunction } from "node:net";

export interface Names {
  /** For connections to peers. */
  readonly lookup: LookupFunction;
  /** Says who the peers are, and has one of them looked up: the next one each time, as their pods come and go. */
  note(hosts: readonly string[]): void;
  /** Whether a name exists or did: only a DNS server that knows none of it says no. */
  exists(host: string): Promise<boolean>;
}

interface Peer {
  /** Where it was found last; empty before the first time. */
  readonly addresses: readonly LookupAddress[];
  readonly isNamed: boolean;
}

type Found = (error: NodeJS.ErrnoException | null, addresses: LookupAddress[]) => void;

const UNKNOWN: Peer = { addresses: [], isNamed: true };

/**
 * A pod's name is whole. Without the dot, one that is gone would be looked for in each search domain as well, of which the machine's own
 * may have a DNS server that does not answer.
 */
const asItIs = (host: string): string => (/\.svc\.\w/.test(host) ? `${host}.` : host);

export function rememberNames(): Names {
  let peers = new Map<string, Peer>();
  let turn = 0;
  let isLooking = false;

  const lastAddresses = (host: string) => peers.get(host)?.addresses ?? [];
  const find = (host: string, options: dns.LookupOptions, done: Found) => {
    // The node's own name is in its hosts file, without the dot.
    dns.lookup(peers.has(host) ? asItIs(host) : host, { ...options, all: true }, (error, found) => {
      const isNamed = error?.code !== "ENOTFOUND";
      if (peers.has(host)) peers.set(host, { addresses: error ? lastAddresses(host) : found, isNamed });
      // A single pod that has no name is away, and its address may be another pod's by now.
      const areNamed = isNamed || [...peers.values()].some((peer) => peer.isNamed);
      const last = areNamed ? [] : lastAddresses(host);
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
      peers = new Map(hosts.map((host) => [host, peers.get(host) ?? UNKNOWN]));
      const next = hosts[turn % hosts.length];
      // A DNS server that does not answer must not keep all threads that look names up.
      if (next === undefined || isLooking) return;
      turn += 1;
      isLooking = true;
      find(next, {}, () => {
        isLooking = false;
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
