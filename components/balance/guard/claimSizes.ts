/** Keeps the brokers' data claims large enough: it raises new claims to the current size, and expands volumes that fill. */
import { explain } from "../../../kafka/client/retry.ts";
import { expandAtPercent, reservedPercent } from "../../../kafka/diskHeadroom.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { type Claim, claimBytes } from "../../rollout/volumes/claims.ts";
import type { Claims } from "../../rollout/volumes/kubernetes.ts";
import type { GuardOrder } from "../order.ts";
import { expandedSize, isFilling, type Usage } from "./decision.ts";

const [MIB, GIB] = [2 ** 20, 2 ** 30];
const EVERY_MS = 30_000;
/** Claims that were created within this time of each other count as equally old. */
const SAME_AGE_MS = 60_000;
/** A claim that is older than this has received its replicas, so only its own usage decides about its size. */
const NEW_CLAIM_MS = 86_400_000;

/** Asks a broker for the bytes of its replicas; 0 if the broker is down. */
export type ReplicaBytes = (id: number) => Promise<number>;

interface BrokerClaim {
  readonly id: number;
  readonly name: string;
  readonly claim: Claim;
}

const requested = (claim: Claim): number => claimBytes(claim.spec?.resources?.requests?.storage ?? "0");
const createdAt = (claim: Claim): number => new Date(claim.metadata?.creationTimestamp ?? "").getTime();
const quantity = (bytes: number): string =>
  bytes % GIB === 0 ? `${bytes / GIB}Gi` : bytes % MIB === 0 ? `${bytes / MIB}Mi` : String(bytes);

export class ClaimSizes {
  readonly #order: GuardOrder;
  readonly #claims: Claims | undefined;
  readonly #say: (line: string) => void;
  /** Requested bytes by broker id, as last read or written. */
  readonly #requested = new Map<number, number>();
  /** The last failure of each claim, which is logged only once. */
  readonly #failures = new Map<string, string>();
  #last = { at: Number.NEGATIVE_INFINITY, situation: "" };
  #isRunning = false;

  constructor(order: GuardOrder, claims: Claims | undefined, say: (line: string) => void) {
    this.#order = order;
    this.#claims = claims;
    this.#say = say;
  }

  /** Checks the claims every 30 s, and at once if a volume appears, changes its size or starts to fill. It never throws. */
  async update(volumes: readonly Usage[], replicaBytes: ReplicaBytes, now: number): Promise<void> {
    const situation = volumes.map((one) => [one.id, one.total, isFilling(one, this.#order.free)]).join();
    if (this.#isRunning || (situation === this.#last.situation && now - this.#last.at < EVERY_MS)) return;
    this.#isRunning = true;
    this.#last = { at: now, situation };
    const all = await this.#read(volumes);
    for (const own of all) {
      const volume = volumes.find(({ id }) => id === own.id);
      const others = now - createdAt(own.claim) < NEW_CLAIM_MS ? all : [];
      await this.#resize(own, others, volume, replicaBytes).catch((error: unknown) => {
        this.#report(own.name, error);
      });
    }
    this.#isRunning = false;
  }

  /** The settings that give these volumes enough room. `storage.data` has no effect below the size that a claim has already reached. */
  advice(full: readonly Usage[]): string {
    const { free: percent, declared, expand } = this.#order;
    const sizes = full.map(({ id, total, free }) => {
      const current = Math.max(total, this.#requested.get(id) ?? 0, declared?.bytes ?? 0);
      // A file system takes up to a fifth of a volume for itself.
      return Math.max(1.5 * current, (total - free) / (1 - reservedPercent(percent) / 100) / 0.8);
    });
    const size = Math.ceil(Math.max(...sizes) / GIB) * GIB;
    const keys = expand && expand.maxBytes < size ? "kafka.storage.data and kafka.storage.max" : "kafka.storage.data";
    return `Raise ${keys} to ${quantity(size)}`;
  }

  /** Claims of removed brokers are left alone, and so are those that cannot be expanded yet or are being deleted. */
  async #read(volumes: readonly Usage[]): Promise<BrokerClaim[]> {
    const { declared, expand } = this.#order;
    const ids = new Set([...(declared?.claims.keys() ?? []), ...volumes.map(({ id }) => id)]);
    const reads = [...ids].map(async (id): Promise<BrokerClaim[]> => {
      const name = declared?.claims[id] ?? expand?.claims[id];
      if (name === undefined) return [];
      const claim = await this.#claims?.read(name).catch((error: unknown) => {
        this.#report(name, error);
      });
      if (claim?.status?.phase !== "Bound" || claim.metadata?.deletionTimestamp !== undefined) return [];
      this.#requested.set(id, requested(claim));
      return [{ id, name, claim }];
    });
    return (await Promise.all(reads)).flat();
  }

  async #resize(
    own: BrokerClaim,
    all: readonly BrokerClaim[],
    volume: Usage | undefined,
    replicaBytes: ReplicaBytes,
  ): Promise<void> {
    const { free: percent, declared, expand } = this.#order;
    const expanded = volume && expand && isFilling(volume, percent) && expandedSize(volume, own.claim, expand.maxBytes);
    // The largest size is requested at once, because clouds change a volume only every few hours.
    const { size, reason } = [
      { size: declared?.bytes ?? 0, reason: "is smaller than kafka.storage.data" },
      { size: await this.#sizeOfOlderClaims(own, all, replicaBytes), reason: "is smaller than the older claims" },
      { size: expanded || 0, reason: `has ${humanBytes(volume?.free ?? 0)} free` },
    ].reduce((largest, one) => (one.size > largest.size ? one : largest));
    if (size > requested(own.claim)) {
      await this.#claims?.grow(own.name, quantity(size));
      this.#requested.set(own.id, size);
      this.#say(`${own.name} ${reason}: expansion to ${humanBytes(size)} requested`);
    }
    this.#failures.delete(own.name);
  }

  /**
   * The size that the claims which existed before this one have all grown to, or 0 if this claim doesn't need that size. It doesn't if
   * the other brokers' data would fit, which keeps the guard from undoing a deliberate move to smaller volumes.
   */
  async #sizeOfOlderClaims(own: BrokerClaim, all: readonly BrokerClaim[], replicaBytes: ReplicaBytes): Promise<number> {
    const { free: percent, declared, expand } = this.#order;
    const older = all.filter(({ claim }) => createdAt(own.claim) - createdAt(claim) > SAME_AGE_MS);
    if (!expand || older.length === 0) return 0;
    const size = Math.min(expand.maxBytes, ...older.map(({ claim }) => requested(claim)));
    const current = Math.max(requested(own.claim), declared?.bytes ?? 0);
    if (size <= current) return 0;
    // One broker at a time, because each answer lists all of its replicas.
    for (const { id } of older)
      if ((await replicaBytes(id)) > (1 - expandAtPercent(percent) / 100) * current) return size;
    return 0;
  }

  #report(name: string, error: unknown): void {
    if (this.#failures.get(name) !== explain(error)) this.#say(`${name} was not expanded: ${explain(error)}`);
    this.#failures.set(name, explain(error));
  }
}
