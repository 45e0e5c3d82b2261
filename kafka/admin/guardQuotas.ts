/**
 * The client quotas that the disk guard stores in Kafka. Kafka has no place for a note on a quota, so the guard recognises its quotas by
 * their entity and value. Nothing has to be remembered, and a guard that was killed finds them again.
 */

/**
 * The fixed rates that earlier releases set. They match the pattern of `roundToDiskGuardQuotaRate`, so the guard takes them
 * over.
 */
export const LEGACY_GUARD_RATES = [16_381, 4_093, 1_021] as const;

/** Rounds bytes per second up to 3 less than a multiple of 1,024, a value that nobody sets by hand. */
export const roundToDiskGuardQuotaRate = (rate: number): number => Math.ceil((rate + 3) / 1024) * 1024 - 3;

/** The user name and client id of the marker quotas. No client authenticates with this name. */
export const DISK_GUARD_MARKER_QUOTA_NAME = "__disk_guard";
const MARKER_RATE = 2 ** 40;
export const PRODUCER_BYTE_RATE_KEY = "producer_byte_rate";

/** An entry of a DescribeClientQuotas response. A null name stands for Kafka's `<default>`. */
export interface ClientQuotaEntry {
  readonly entity: readonly { readonly entityType: string; readonly entityName?: string | null | undefined }[];
  readonly values: readonly { readonly key: string; readonly value: number }[];
}
type Entity = ClientQuotaEntry["entity"];

export interface ProducerQuotaChange {
  readonly entity: Entity;
  /** Undefined removes the guard's quota. */
  readonly rate: number | undefined;
}

const entityNameFor = (entity: Entity, type: string): string | null | undefined => {
  const found = entity.find(({ entityType }) => entityType === type);
  return found && (found.entityName ?? null);
};
const entityKey = (entity: Entity): string =>
  JSON.stringify({ u: entityNameFor(entity, "user"), c: entityNameFor(entity, "client-id") });
const producerByteRate = ({ values }: ClientQuotaEntry): number | undefined =>
  values.find(({ key }) => key === PRODUCER_BYTE_RATE_KEY)?.value;

/** The guard throttles through entities that no stack file can declare: any user with the default client id, and the default user. */
function isGuardQuota(entry: ClientQuotaEntry): boolean {
  const [user, client, rate] = [
    entityNameFor(entry.entity, "user"),
    entityNameFor(entry.entity, "client-id"),
    producerByteRate(entry),
  ];
  const isDefault = client === undefined ? user === null : client === null && user !== undefined;
  return isDefault && rate !== undefined && rate === roundToDiskGuardQuotaRate(rate);
}

const MARKERS: readonly Entity[] = [
  [{ entityType: "user", entityName: DISK_GUARD_MARKER_QUOTA_NAME }],
  [
    { entityType: "user", entityName: DISK_GUARD_MARKER_QUOTA_NAME },
    { entityType: "client-id", entityName: DISK_GUARD_MARKER_QUOTA_NAME },
  ],
];
const isMarker = ({ entity }: ClientQuotaEntry): boolean =>
  entityNameFor(entity, "user") === DISK_GUARD_MARKER_QUOTA_NAME;

export const hasMarkerQuotas = (entries: readonly ClientQuotaEntry[]): boolean => entries.some(isMarker);

/** Filters out the guard's quotas and markers, because they are not drift and do not belong in a backup. */
export const withoutGuardQuotas = <Entry extends ClientQuotaEntry>(entries: readonly Entry[]): Entry[] =>
  entries.flatMap((entry) => {
    if (!isGuardQuota(entry) && !isMarker(entry)) return [entry];
    const values = entry.values.filter(({ key }) => key !== PRODUCER_BYTE_RATE_KEY);
    return values.length > 0 ? [{ ...entry, values }] : [];
  });

const producerQuotas = (entries: readonly ClientQuotaEntry[]): ClientQuotaEntry[] =>
  withoutGuardQuotas(entries).filter((entry) => producerByteRate(entry) !== undefined);

/** Returns a key for each producer quota that the guard did not set. */
export const producerQuotaKeys = (entries: readonly ClientQuotaEntry[]): Set<string> =>
  new Set(producerQuotas(entries).map(({ entity }) => entityKey(entity)));

/** The rate that the guard has set, or undefined if it throttles nobody. After an interrupted change, this is the highest rate. */
export function currentDiskGuardProducerRate(entries: readonly ClientQuotaEntry[]): number | undefined {
  const rates = entries.filter(isGuardQuota).map((entry) => producerByteRate(entry) ?? 0);
  return rates.length > 0 ? rates.reduce((highest, rate) => Math.max(highest, rate)) : undefined;
}

/**
 * The changes that create or remove the two marker quotas.
 *
 * Once any producer quota exists, a broker meters every producer, and it makes a producer wait for the metered bytes divided by the
 * quota, without a limit. If only one kind of quota exists, the broker meters everybody by user, or by user and client id, and the
 * guard's quota would land on a meter that holds seconds of unthrottled writes. With a quota of each kind, the broker meters producers
 * without a quota by client id alone (`ClientQuotaManager.quotaMetricTags`), so the guard's quotas start on empty meters. The markers
 * are needed without other quotas too, because before Kafka 4.2 a broker remembers the kinds of deleted quotas until it restarts.
 */
export function diskGuardMarkerQuotaChanges(
  entries: readonly ClientQuotaEntry[],
  isWanted: boolean,
): ProducerQuotaChange[] {
  const present = entries.filter((entry) => isMarker(entry) && producerByteRate(entry) !== undefined);
  if (!isWanted) return present.map(({ entity }) => ({ entity, rate: undefined }));
  const missing = MARKERS.filter((marker) => !present.some(({ entity }) => entityKey(entity) === entityKey(marker)));
  return missing.map((entity) => ({ entity, rate: MARKER_RATE }));
}

/**
 * Returns the changes that set the guard's quotas to a rate, or remove them. A value that somebody else has set is
 * never changed. Instead, the guard adds a quota for the user's default client id, which takes precedence over the
 * user's quota.
 */
export function guardQuotaChanges(
  entries: readonly ClientQuotaEntry[],
  rate: number | undefined,
): ProducerQuotaChange[] {
  const wanted = new Map(
    (rate === undefined ? [] : entitiesToThrottle(entries, rate)).map((entity) => [entityKey(entity), entity]),
  );
  const stale = entries.filter((entry) => isGuardQuota(entry) && !wanted.has(entityKey(entry.entity)));
  for (const entry of entries) {
    const found = producerByteRate(entry);
    if (found !== undefined && (found === rate || !isGuardQuota(entry))) wanted.delete(entityKey(entry.entity));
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

function entitiesToThrottle(entries: readonly ClientQuotaEntry[], rate: number): Entity[] {
  const user = (entityName: string | null) => ({ entityType: "user", entityName });
  const others = producerQuotas(entries);
  const withOwnRate = others.flatMap((entry) => {
    const name = entityNameFor(entry.entity, "user");
    const isFaster = (producerByteRate(entry) ?? 0) > CLIENT_IDS_PER_USER * rate;
    return entry.entity.length === 1 && typeof name === "string" && isFaster ? [name] : [];
  });
  // Only the default user's quota applies to a producer whose client id is empty. If somebody has set a quota for a user's default
  // client id, the meter of such a producer is already running, and throttling it would stop it for a long time.
  const isUserMeterRunning = others.some(
    ({ entity }) => entity.length === 2 && entityNameFor(entity, "client-id") === null,
  );
  return [
    ...(isUserMeterRunning ? [] : [[user(null)]]),
    ...[null, ...withOwnRate].map((name) => [user(name), { entityType: "client-id", entityName: null }]),
  ];
}

/** Returns the producers whose own quota takes precedence over the guard's quota, each as `user/client id`. */
export const listExemptProducers = (entries: readonly ClientQuotaEntry[]): string[] =>
  producerQuotas(entries)
    .filter(({ entity }) => entity.length === 2)
    .map(({ entity }) => ["user", "client-id"].map((type) => entityNameFor(entity, type) ?? "<default>").join("/"));
