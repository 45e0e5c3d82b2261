/**
 * The client quotas that the disk guard stores in Kafka. Kafka has no place for a note on a quota, so the guard recognises its quotas by
 * their entity and value. Nothing has to be remembered, and a guard that was killed finds them again.
 */

/** The fixed rates that earlier releases set. They have the form of `recognisableRate`, so the guard takes them over. */
export const GUARD_RATES = [16_381, 4_093, 1_021] as const;

/** Rounds bytes per second up to 3 less than a multiple of 1,024, a value that nobody sets by hand. */
export const recognisableRate = (rate: number): number => Math.ceil((rate + 3) / 1024) * 1024 - 3;

/** The user and client id of the marker quotas. Nobody logs in with this name. */
export const MARKER = "__disk_guard";
const MARKER_RATE = 2 ** 40;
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

/** The guard throttles through entities that no stack file can declare: any user with the default client id, and the default user. */
function isGuards(entry: QuotaEntry): boolean {
  const [user, client, rate] = [nameIn(entry.entity, "user"), nameIn(entry.entity, "client-id"), rateOf(entry)];
  const isDefault = client === undefined ? user === null : client === null && user !== undefined;
  return isDefault && rate !== undefined && rate === recognisableRate(rate);
}

const MARKERS: readonly Entity[] = [
  [{ entityType: "user", entityName: MARKER }],
  [
    { entityType: "user", entityName: MARKER },
    { entityType: "client-id", entityName: MARKER },
  ],
];
const isMarker = ({ entity }: QuotaEntry): boolean => nameIn(entity, "user") === MARKER;

/** The quotas that people have set. The guard's quotas and markers are no drift, and belong in no backup. */
export const withoutGuardQuotas = <Entry extends QuotaEntry>(entries: readonly Entry[]): Entry[] =>
  entries.flatMap((entry) => {
    if (!isGuards(entry) && !isMarker(entry)) return [entry];
    const values = entry.values.filter(({ key }) => key !== PRODUCER_RATE);
    return values.length > 0 ? [{ ...entry, values }] : [];
  });

const producerQuotas = (entries: readonly QuotaEntry[]): QuotaEntry[] =>
  withoutGuardQuotas(entries).filter((entry) => rateOf(entry) !== undefined);

/** Identifies each producer quota that people have set. */
export const producerQuotaKeys = (entries: readonly QuotaEntry[]): Set<string> =>
  new Set(producerQuotas(entries).map(({ entity }) => keyOf(entity)));

/** The rate that the guard has set, or undefined if it throttles nobody. After an interrupted change, this is the highest rate. */
export function guardRate(entries: readonly QuotaEntry[]): number | undefined {
  const rates = entries.filter(isGuards).map((entry) => rateOf(entry) ?? 0);
  return rates.length > 0 ? rates.reduce((highest, rate) => Math.max(highest, rate)) : undefined;
}

/**
 * The changes that create or remove the two marker quotas.
 *
 * Once any producer quota exists, a broker meters every producer, and it makes a producer wait for the metered bytes divided by the
 * quota, without a limit. If only one kind of quota exists, the broker meters everybody by user, or by user and client id, and the
 * guard's quota would land on a meter that holds seconds of unthrottled writes. With a quota of each kind, the broker meters producers
 * without a quota by client id alone (`ClientQuotaManager.quotaMetricTags`), so the guard's quotas start on empty meters. The markers
 * are needed without other quotas too, because Kafka 3.9 remembers the kinds of deleted quotas until it restarts.
 */
export function markerChanges(entries: readonly QuotaEntry[], isWanted: boolean): QuotaChange[] {
  const present = entries.filter((entry) => isMarker(entry) && rateOf(entry) !== undefined);
  if (!isWanted) return present.map(({ entity }) => ({ entity, rate: undefined }));
  const missing = MARKERS.filter((marker) => !present.some(({ entity }) => keyOf(entity) === keyOf(marker)));
  return missing.map((entity) => ({ entity, rate: MARKER_RATE }));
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

/**
 * A user's own rate limits all of its producers together, but the guard's rate replaces it with a limit for each client id. A user whose
 * rate is not this many times the guard's rate keeps it, so that throttling does not let a user with several client ids write more.
 */
const CLIENT_IDS_PER_USER = 10;

function throttled(entries: readonly QuotaEntry[], rate: number): Entity[] {
  const user = (entityName: string | null) => ({ entityType: "user", entityName });
  const others = producerQuotas(entries);
  const withOwnRate = others.flatMap((entry) => {
    const name = nameIn(entry.entity, "user");
    const isFaster = (rateOf(entry) ?? 0) > CLIENT_IDS_PER_USER * rate;
    return entry.entity.length === 1 && typeof name === "string" && isFaster ? [name] : [];
  });
  // Only the default user's quota applies to a producer whose client id is empty. If somebody has set a quota for a user's default
  // client id, the meter of such a producer is already running, and throttling it would stop it for a long time.
  const isUserMeterRunning = others.some(({ entity }) => entity.length === 2 && nameIn(entity, "client-id") === null);
  return [
    ...(isUserMeterRunning ? [] : [[user(null)]]),
    ...[null, ...withOwnRate].map((name) => [user(name), { entityType: "client-id", entityName: null }]),
  ];
}

/** Producers that keep a rate of their own, which takes precedence over the guard's: as `user/client id`. */
export const exempt = (entries: readonly QuotaEntry[]): string[] =>
  producerQuotas(entries)
    .filter(({ entity }) => entity.length === 2)
    .map(({ entity }) => ["user", "client-id"].map((type) => nameIn(entity, type) ?? "<default>").join("/"));
