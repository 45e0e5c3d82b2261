/** Decides which consumer groups get metrics. Abandoned groups and groups that the stack excludes get none. */

/**
 * Matches group ids that are known to be generated at each start. Other ids that contain a UUID may belong to an
 * application.
 */
const GENERATED_GROUP_ID = /^(?:schema-registry-)?[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$|^console-consumer-\d+$/i;

/**
 * Whether no client will ever join the group again. Its lag would otherwise grow until Kafka expires its offsets after
 * a week.
 */
export const isAbandonedGroup = (id: string, members: number | undefined): boolean =>
  members === 0 && GENERATED_GROUP_ID.test(id);

/**
 * Returns a predicate for the excluded groups.
 * @param patterns regular expressions that must match the whole group id
 */
export function groupExclusionFilter(patterns: readonly string[]): (id: string) => boolean {
  const expressions = patterns.map((pattern) => new RegExp(`^(?:${pattern})$`));
  return (id) => expressions.some((expression) => expression.test(id));
}
