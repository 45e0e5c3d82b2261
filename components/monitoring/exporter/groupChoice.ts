/** Which consumer groups are told of: not those that nobody goes on with, and none that the stack leaves out. */

/** Names that are known to be new at each start; another one with a UUID in it may be an application's own. */
const MADE_UP = /^(?:schema-registry-)?[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$|^console-consumer-\d+$/i;

/** What is committed in a group that no program will join again grows old until Kafka forgets it, after a week. */
export const isLeft = (id: string, members: number | undefined): boolean => members === 0 && MADE_UP.test(id);

/** @param patterns regular expressions of whole names */
export function excluded(patterns: readonly string[]): (id: string) => boolean {
  const each = patterns.map((pattern) => new RegExp(`^(?:${pattern})$`));
  return (id) => each.some((one) => one.test(id));
}
