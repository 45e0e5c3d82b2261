/**
 * Brokers that the preflight need not wait for. The network tells a broker that starts, whose host
 * refuses connections, from one that no node has taken, whose pod has no address, and from one whose host is dead, which is silent.
 */
import { type Answer, answerOf } from "./reach.ts";

/** Milliseconds; longer than a pod is without an address, or a machine restarts, in most rolls. */
const LIMIT = 90_000;

const MEANS: Readonly<Partial<Record<Answer, string>>> = {
  nameless: "has no address: no node has taken its pod, or its volume is not there",
  silent: "does not answer, nor refuse to: its host may be down",
};

/**
 * @param addresses `host:port` of each broker, by its id
 * @param limit milliseconds for which a broker has to be absent
 * @returns tells of brokers that are away which of them have been absent for that long, a line each
 */
export function absentBrokers(
  addresses: readonly string[],
  limit = LIMIT,
): (away: readonly number[]) => Promise<string[]> {
  let since = new Map<number, number>();
  return async (away) => {
    const asked = away.map(async (id): Promise<[number, string][]> => {
      const address = addresses[id];
      const meaning = address === undefined ? undefined : MEANS[await answerOf(address)];
      return meaning === undefined ? [] : [[id, `broker ${id} at ${address} ${meaning}`]];
    });
    const absent = (await Promise.all(asked)).flat();
    since = new Map(absent.map(([id]) => [id, since.get(id) ?? Date.now()]));
    return absent.filter(([id]) => Date.now() - (since.get(id) ?? Date.now()) >= limit).map(([, line]) => line);
  };
}
