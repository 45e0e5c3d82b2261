/** Keeps the brokers' data claims large enough: it raises new claims to the current size, and expands volumes that fill. */
import { describeError } from "../../../../kafka/client/retry.ts";
import { expandBelowFreePercent, reservedDiskPercent } from "../../../../kafka/diskHeadroom.ts";
import { formatBytes } from "../../../../kafka/values/units.ts";
import { parseClaimBytes, type VolumeClaim } from "../../../rollout/job/volumes/claims.ts";
import type { VolumeClaimClient } from "../../../rollout/job/volumes/kubernetes.ts";
import type { DiskGuardInput } from "../input.ts";
import { expandedClaimSize, needsVolumeExpansion, type VolumeUsage } from "./decision.ts";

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
}

const requestedBytes = (claim: VolumeClaim): number => parseClaimBytes(claim.spec?.resources?.requests?.storage ?? "0");
const createdAt = (claim: VolumeClaim): number => new Date(claim.metadata?.creationTimestamp ?? "").getTime();
const formatQuantity = (bytes: number): string =>
  bytes % GIB === 0 ? `${bytes / GIB}Gi` : bytes % MIB === 0 ? `${bytes / MIB}Mi` : String(bytes);

export class ClaimResizer {
  readonly #input: DiskGuardInput;
  readonly #claims: VolumeClaimClient | undefined;
  readonly #log: (line: string) => void;
  /** The requested bytes of each broker's claim, as last read or written. */
  readonly #requested = new Map<number, number>();
  /** The last failure of each claim, which is logged only once. */
  readonly #failures = new Map<string, string>();
  #lastCheck = { at: Number.NEGATIVE_INFINITY, situation: "" };
  #isRunning = false;

  constructor(input: DiskGuardInput, claims: VolumeClaimClient | undefined, log: (line: string) => void) {
    this.#input = input;
    this.#claims = claims;
    this.#log = log;
  }

  /** Checks the claims every 30 s, and at once if a volume appears, changes its size or starts to fill. It never throws. */
  async update(volumes: readonly VolumeUsage[], replicaBytes: ReplicaBytesReader, now: number): Promise<void> {
    const situation = volumes
      .map((volume) => [volume.id, volume.total, needsVolumeExpansion(volume, this.#input.free)])
      .join();
    if (this.#isRunning || (situation === this.#lastCheck.situation && now - this.#lastCheck.at < CHECK_INTERVAL_MS))
      return;
    this.#isRunning = true;
    this.#lastCheck = { at: now, situation };
    const all = await this.#read(volumes);
    for (const brokerClaim of all) {
      const volume = volumes.find(({ id }) => id === brokerClaim.id);
      const others = now - createdAt(brokerClaim.claim) < NEW_CLAIM_MS ? all : [];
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
    const { free: percent, declared, expand } = this.#input;
    const sizes = full.map(({ id, total, free }) => {
      const current = Math.max(total, this.#requested.get(id) ?? 0, declared?.bytes ?? 0);
      // A file system takes up to a fifth of a volume for itself.
      return Math.max(1.5 * current, (total - free) / (1 - reservedDiskPercent(percent) / 100) / 0.8);
    });
    const size = Math.ceil(Math.max(...sizes) / GIB) * GIB;
    const keys = expand && expand.maxBytes < size ? "kafka.storage.data and kafka.storage.max" : "kafka.storage.data";
    return `Raise ${keys} to ${formatQuantity(size)}`;
  }

  /**
   * Reads the claims that can be resized. It skips the claims of removed brokers, and claims that are not bound yet or
   * are being deleted.
   */
  async #read(volumes: readonly VolumeUsage[]): Promise<BrokerClaim[]> {
    const { declared, expand } = this.#input;
    const ids = new Set([...(declared?.claims.keys() ?? []), ...volumes.map(({ id }) => id)]);
    const reads = [...ids].map(async (id): Promise<BrokerClaim[]> => {
      const name = declared?.claims[id] ?? expand?.claims[id];
      if (name === undefined) return [];
      const claim = await this.#claims?.read(name).catch((error: unknown) => {
        this.#report(name, error);
      });
      if (claim?.status?.phase !== "Bound" || claim.metadata?.deletionTimestamp !== undefined) return [];
      this.#requested.set(id, requestedBytes(claim));
      return [{ id, name, claim }];
    });
    return (await Promise.all(reads)).flat();
  }

  async #resize(
    brokerClaim: BrokerClaim,
    all: readonly BrokerClaim[],
    volume: VolumeUsage | undefined,
    replicaBytes: ReplicaBytesReader,
  ): Promise<void> {
    const { free: percent, declared, expand } = this.#input;
    const expanded =
      volume &&
      expand &&
      needsVolumeExpansion(volume, percent) &&
      expandedClaimSize(volume, brokerClaim.claim, expand.maxBytes);
    // The largest size is requested right away, because cloud providers allow a volume to be resized only every few
    // hours.
    const { size, reason } = [
      { size: declared?.bytes ?? 0, reason: "is smaller than kafka.storage.data" },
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
    const { free: percent, declared, expand } = this.#input;
    const older = all.filter(({ claim }) => createdAt(brokerClaim.claim) - createdAt(claim) > SAME_AGE_MS);
    if (!expand || older.length === 0) return 0;
    const size = Math.min(expand.maxBytes, ...older.map(({ claim }) => requestedBytes(claim)));
    const current = Math.max(requestedBytes(brokerClaim.claim), declared?.bytes ?? 0);
    if (size <= current) return 0;
    // Ask one broker at a time, because each response lists all of the broker's replicas.
    for (const { id } of older)
      if ((await replicaBytes(id)) > (1 - expandBelowFreePercent(percent) / 100) * current) return size;
    return 0;
  }

  #report(name: string, error: unknown): void {
    if (this.#failures.get(name) !== describeError(error))
      this.#log(`${name} was not expanded: ${describeError(error)}`);
    this.#failures.set(name, describeError(error));
  }
}
