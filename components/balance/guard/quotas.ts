/**
 * The client quotas by which the disk guard throttles producers. Kafka has no place for a note on a quota, so they are told from
 * other people's by entity and value: nothing has to be remembered, and a guard that was killed finds them again.
 */

/**
 * Bytes a second for each client id and broker, as free space runs out: just under 16, 4 and 1 KiB, which nobody sets by hand. Not less
 * at first: a request mutes its connection for its size divided by the quota, and lifting the quota takes none of that back.
 */
export const GUARD_RATES = [16_381, 4_093, 1_021] as const;
export const PRODUCER_RATE = "producer_byte_rate";

/** An entry of DescribeClientQuotas; a name of null is Kafka's `<default>`. */
export interface QuotaEntry {
  readonly entity: readonly { readonly entityType: string; readonly entityName?: string | null | undefined }[];
  readonly values: readonly { readonly key: string; readonly value: number }[];
}
type Entity = QuotaEntry["entity"];

export interface QuotaChange {
  readonly entity: Entity;
  /** Undefined removes the guard's quota. */
  readonly rate: number | undefined;
}

const nameIn = (entity: Entity, type: string): string | null | undefined => {
  const found = entity.find(({ entityType }) => entityType === type);
  return found && (found.entityName ?? null);
};
const keyOf = (entity: Entity): string => JSON.stringify({ u: nameIn(entity, "user"), c: nameIn(entity, "client-id") });
const rateOf = ({ values }: QuotaEntry): number | undefined => values.find(({ key }) => key === PRODUCER_RATE)?.value;

/** Entities that no stack file can declare: any user with the default client id, and the default user. */
function isGuards(entry: QuotaEntry): boolean {
  const [user, client] = [nameIn(entry.entity, "user"), nameIn(entry.entity, "client-id")];
  const isDefault = client === undefined ? user === null : client === null && user !== undefined;
  return isDefault && GUARD_RATES.some((rate) => rate === rateOf(entry));
}

/** What people have set. The guard's quotas are no drift, and belong in no backup. */
export const withoutGuardQuotas = <Entry extends QuotaEntry>(entries: readonly Entry[]): Entry[] =>
  entries.flatMap((entry) => {
    if (!isGuards(entry)) return [entry];
    const values = entry.values.filter(({ key }) => key !== PRODUCER_RATE);
    return values.length > 0 ? [{ ...entry, values }] : [];
  });

/** The rate that the guard has set; undefined where it throttles nobody. */
export function guardRate(entries: readonly QuotaEntry[]): number | undefined {
  const own = entries.find(isGuards);
  return own && rateOf(own);
}

/**
 * What brings the guard's quotas to a rate, or removes them. A value that somebody else has set is never changed: the quota of a user's
 * default client id takes precedence over the user's own, and so stands beside it.
 */
export function quotaChanges(entries: readonly QuotaEntry[], rate: number | undefined): QuotaChange[] {
  const wanted = new Map((rate === undefined ? [] : throttled(entries, rate)).map((one) => [keyOf(one), one]));
  const stale = entries.filter((entry) => isGuards(entry) && !wanted.has(keyOf(entry.entity)));
  for (const entry of entries) {
    const found = rateOf(entry);
    if (found !== undefined && (found === rate || !isGuards(entry))) wanted.delete(keyOf(entry.entity));
  }
  return [
    ...stale.map(({ entity }) => ({ entity, rate: undefined })),
    ...[...wanted.values()].map((entity) => ({ entity, rate })),
  ];
}

function throttled(entries: readonly QuotaEntry[], rate: number): Entity[] {
  const user = (entityName: string | null) => ({ entityType: "user", entityName });
  const withOwnRate = entries.flatMap((entry) => {
    const name = nameIn(entry.entity, "user");
    return entry.entity.length === 1 && typeof name === "string" && (rateOf(entry) ?? 0) > rate ? [name] : [];
  });
  return [
    // Quotas of client ids do not apply to a producer whose client id is empty.
    [user(null)],
    ...[null, ...withOwnRate].map((name) => [user(name), { entityType: "client-id", entityName: null }]),
  ];
}

/** Producers that keep a rate of their own, which takes precedence over the guard's: as `user/client id`. */
export const exempt = (entries: readonly QuotaEntry[]): string[] =>
  withoutGuardQuotas(entries)
    .filter((entry) => entry.entity.length === 2 && rateOf(entry) !== undefined)
    .map(({ entity }) => ["user", "client-id"].map((type) => nameIn(entity, type) ?? "<default>").join("/"));
