/** Keeps the brokers' data claims large enough: it raises new claims to the current size, and expands volumes that fill. */
import { poolBrokerIds } from "../../../../kafka/brokers/ids.ts";
import { describeError } from "../../../../kafka/client/retry.ts";
import { expandBelowFreePercent, reservedDiskPercent } from "../../../../kafka/diskHeadroom.ts";
import { formatBytes } from "../../../../kafka/values/units.ts";
import type { VolumeClaimClient } from "../../../rollout/job/volumes/kubernetes.ts";
import { parseClaimBytes, type VolumeClaim } from "../../../shared/runtime/claims.ts";
import type { DiskGuardInput, GuardedPool } from "../input.ts";
import { expandedClaimSize, needsVolumeExpansion, type VolumeUsage } from "./decision.ts";
import { findGuardedPool, readGuardedPools } from "./pools.ts";

const [MIB, GIB] = [2 ** 20, 2 ** 30];
const CHECK_INTERVAL_MS = 30_000;
/** Claims that were created within this time of each other count as equally old. */
const SAME_AGE_MS = 60_000;
/** A claim that is older than this has received its replicas, so only its own usage decides about its size. */
const NEW_CLAIM_MS = 86_400_000;

/** Asks a broker for the total size of its replicas in bytes. It returns 0 if the broker is down. */
export type ReplicaBytesReader = (id: number) => Promise<number>;

interface BrokerClaim {
  readonly id: number;
  readonly name: string;
  readonly claim: VolumeClaim;
  readonly pool: GuardedPool;
}

const requestedBytes = (claim: VolumeClaim): number => parseClaimBytes(claim.spec?.resources?.requests?.storage ?? "0");
const createdAt = (claim: VolumeClaim): number => new Date(claim.metadata?.creationTimestamp ?? "").getTime();
const formatQuantity = (bytes: number): string =>
  bytes % GIB === 0 ? `${bytes / GIB}Gi` : bytes % MIB === 0 ? `${bytes / MIB}Mi` : String(bytes);

export class ClaimResizer {
  /** The value of `diskGuard.free`. */
  readonly #percent: number | null;
  readonly #pools: readonly GuardedPool[];
  readonly #claims: VolumeClaimClient | undefined;
  readonly #log: (line: string) => void;
  /** The requested bytes of each broker's claim, as last read or written. */
  readonly #requested = new Map<number, number>();
  /** The last failure of each claim, which is logged only once. */
  readonly #failures = new Map<string, string>();
  #lastCheck = { at: Number.NEGATIVE_INFINITY, situation: "" };
  #isRunning = false;

  constructor(input: DiskGuardInput, claims: VolumeClaimClient | undefined, log: (line: string) => void) {
    this.#percent = input.free;
    this.#pools = readGuardedPools(input);
    this.#claims = claims;
    this.#log = log;
  }

  /** Checks the claims every 30 s, and at once if a volume appears, changes its size or starts to fill. It never throws. */
  async update(volumes: readonly VolumeUsage[], replicaBytes: ReplicaBytesReader, now: number): Promise<void> {
    const situation = volumes
      .map((volume) => [volume.id, volume.total, needsVolumeExpansion(volume, this.#percent)])
      .join();
    if (this.#isRunning || (situation === this.#lastCheck.situation && now - this.#lastCheck.at < CHECK_INTERVAL_MS))
      return;
    this.#isRunning = true;
    this.#lastCheck = { at: now, situation };
    const all = await this.#read(volumes);
    for (const brokerClaim of all) {
      const volume = volumes.find(({ id }) => id === brokerClaim.id);
      const isNew = now - createdAt(brokerClaim.claim) < NEW_CLAIM_MS;
      // Pools may differ in size on purpose, so a claim follows only the claims of its own pool.
      const others = isNew ? all.filter(({ pool }) => pool === brokerClaim.pool) : [];
      await this.#resize(brokerClaim, others, volume, replicaBytes).catch((error: unknown) => {
        this.#report(brokerClaim.name, error);
      });
    }
    this.#isRunning = false;
  }

  /**
   * Returns advice on which settings to raise so that these volumes have enough room. `storage.data` has no effect
   * below the size that a claim has already reached.
   */
  advice(full: readonly VolumeUsage[]): string {
    const byPool = Map.groupBy(full, ({ id }) => findGuardedPool(this.#pools, id));
    return `Raise ${[...byPool].map(([pool, volumes]) => this.#adviceForPool(pool, volumes)).join(", and ")}`;
  }

  #adviceForPool(pool: GuardedPool | undefined, full: readonly VolumeUsage[]): string {
    const sizes = full.map(({ id, total, free }) => {
      const current = Math.max(total, this.#requested.get(id) ?? 0, pool?.bytes ?? 0);
      // A file system takes up to a fifth of a volume for itself.
      return Math.max(1.5 * current, (total - free) / (1 - reservedDiskPercent(this.#percent) / 100) / 0.8);
    });
    const size = Math.ceil(Math.max(...sizes) / GIB) * GIB;
    if (pool === undefined)
      return `storage.data of broker ${full.map(({ id }) => id).join(", ")} to ${formatQuantity(size)}`;
    const keys = pool.maxBytes !== null && pool.maxBytes < size ? ["data", "max"] : ["data"];
    return `${keys.map((key) => `${pool.path}.storage.${key}`).join(" and ")} to ${formatQuantity(size)}`;
  }

  /**
   * Reads the claims that can be resized. It skips the claims of removed brokers, and claims that are not bound yet or
   * are being deleted.
   */
  async #read(volumes: readonly VolumeUsage[]): Promise<BrokerClaim[]> {
    const ids = new Set([...this.#pools.flatMap(poolBrokerIds), ...volumes.map(({ id }) => id)]);
    const reads = [...ids].map(async (id): Promise<BrokerClaim[]> => {
      const pool = findGuardedPool(this.#pools, id);
      const name = pool?.claims[id - pool.firstId];
      if (pool === undefined || name === undefined) return [];
      const claim = await this.#claims?.read(name).catch((error: unknown) => {
        this.#report(name, error);
      });
      if (claim?.status?.phase !== "Bound" || claim.metadata?.deletionTimestamp !== undefined) return [];
      this.#requested.set(id, requestedBytes(claim));
      return [{ id, name, claim, pool }];
    });
    return (await Promise.all(reads)).flat();
  }

  async #resize(
    brokerClaim: BrokerClaim,
    all: readonly BrokerClaim[],
    volume: VolumeUsage | undefined,
    replicaBytes: ReplicaBytesReader,
  ): Promise<void> {
    const { path, bytes, maxBytes } = brokerClaim.pool;
    const expanded =
      volume &&
      maxBytes !== null &&
      needsVolumeExpansion(volume, this.#percent) &&
      expandedClaimSize(volume, brokerClaim.claim, maxBytes);
    // The largest size is requested right away, because cloud providers allow a volume to be resized only every few
    // hours.
    const { size, reason } = [
      { size: bytes, reason: `is smaller than ${path}.storage.data` },
      {
        size: await this.#sizeOfOlderClaims(brokerClaim, all, replicaBytes),
        reason: "is smaller than the older claims",
      },
      { size: expanded || 0, reason: `has ${formatBytes(volume?.free ?? 0)} free` },
    ].reduce((largest, candidate) => (candidate.size > largest.size ? candidate : largest));
    if (size > requestedBytes(brokerClaim.claim)) {
      await this.#claims?.grow(brokerClaim.name, formatQuantity(size));
      this.#requested.set(brokerClaim.id, size);
      this.#log(`${brokerClaim.name} ${reason}: requested an expansion to ${formatBytes(size)}`);
    }
    this.#failures.delete(brokerClaim.name);
  }

  /**
   * Returns the size that all older claims have grown to, or 0 if this claim does not need that size. It is not needed
   * if the other brokers' data would fit, which keeps the guard from undoing a deliberate move to smaller volumes.
   */
  async #sizeOfOlderClaims(
    brokerClaim: BrokerClaim,
    all: readonly BrokerClaim[],
    replicaBytes: ReplicaBytesReader,
  ): Promise<number> {
    const { bytes, maxBytes } = brokerClaim.pool;
    const older = all.filter(({ claim }) => createdAt(brokerClaim.claim) - createdAt(claim) > SAME_AGE_MS);
    if (maxBytes === null || older.length === 0) return 0;
    const size = Math.min(maxBytes, ...older.map(({ claim }) => requestedBytes(claim)));
    const current = Math.max(requestedBytes(brokerClaim.claim), bytes);
    if (size <= current) return 0;
    // Ask one broker at a time, because each response lists all of the broker's replicas.
    for (const { id } of older)
      if ((await replicaBytes(id)) > (1 - expandBelowFreePercent(this.#percent) / 100) * current) return size;
    return 0;
  }

  #report(name: string, error: unknown): void {
    if (this.#failures.get(name) !== describeError(error))
      this.#log(`${name} was not expanded: ${describeError(error)}`);
    this.#failures.set(name, describeError(error));
  }
}
