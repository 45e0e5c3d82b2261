/** The role `guard`: watches the brokers' volumes, expands those that fill, and throttles producers before one is full. */
import { setTimeout as sleep } from "node:timers/promises";
import { ClientQuotaKeys } from "@platformatic/kafka";
import { chunks } from "../../../kafka/client/chunks.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { explain, explainCode, isTransient, TransientError } from "../../../kafka/client/retry.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { readVolume, replicaBytes } from "../../rollout/reassign/volumes.ts";
import type { Claims } from "../../rollout/volumes/kubernetes.ts";
import type { GuardOrder } from "../order.ts";
import { expandedSize, isFilling, needsSizes, pause, producerRate, threshold, type Usage } from "./decision.ts";
import { Leftovers } from "./leftovers.ts";
import { exempt, guardRate, type QuotaEntry, quotaChanges } from "./quotas.ts";

/** A broker that hangs must not keep the guard from the others. */
const ANSWER_MS = 3_000;
const CLAIM_EVERY_MS = 30_000;
/** Long enough for a restart. A broker that is away for longer may have been removed, and throttling does not help it. */
const REMEMBER_MS = 300_000;
const RETRY_MS = 5_000;

export async function readQuotas(cluster: Cluster): Promise<readonly QuotaEntry[]> {
  const { errorCode, errorMessage, entries } = await cluster.call("any", "DescribeClientQuotas", [], false);
  if (errorCode !== 0) throw new TransientError(`quotas: ${explainCode(errorCode, errorMessage)}`);
  return entries ?? [];
}

/** @param rate undefined removes the guard's quotas @returns how many were changed */
export async function setRate(
  cluster: Cluster,
  found: readonly QuotaEntry[],
  rate: number | undefined,
): Promise<number> {
  const key = ClientQuotaKeys.PRODUCER_BYTE_RATE;
  const changes = quotaChanges(found, rate).map(({ entity, rate: value }) => ({
    entities: entity.map(({ entityType, entityName = null }) => ({ entityType: entityType as "user", entityName })),
    ops: [value === undefined ? { key, remove: true as const } : { key, value, remove: false as const }],
  }));
  for (const batch of chunks(changes, 1_000)) {
    const { entries } = await cluster.call("controller", "AlterClientQuotas", batch, false);
    const refused = entries.find(({ errorCode }) => errorCode !== 0);
    if (refused) throw new TransientError(`quotas: ${explainCode(refused.errorCode, refused.errorMessage)}`);
  }
  return changes.length;
}

export class DiskGuard {
  readonly #order: GuardOrder;
  readonly #claims: Claims | undefined;
  readonly #say: (line: string) => void;
  /** By broker. One that is down counts as it was last seen for a while: it may come back as full as it was. */
  readonly #volumes = new Map<number, Usage & { readonly seenAt: number }>();
  readonly #leftovers: Leftovers;
  readonly #claimAskedAt = new Map<number, number>();

  /** @param claims undefined where volumes are not expanded */
  constructor(order: GuardOrder, claims: Claims | undefined, say: (line: string) => void) {
    this.#order = order;
    this.#claims = claims;
    this.#say = say;
    this.#leftovers = new Leftovers(order.throttle);
  }

  /** Until it is stopped. Its quotas stay then: the next guard takes them over. @param connected opens the cluster by the login of now */
  async run(
    connected: (body: (cluster: Cluster) => Promise<void>) => Promise<void>,
    stopped: AbortSignal,
  ): Promise<void> {
    const wait = (ms: number) => sleep(ms, undefined, { signal: stopped }).catch(() => undefined);
    let failure: string | undefined = "";
    while (!stopped.aborted) {
      await connected(async (cluster) => {
        while (!stopped.aborted) {
          const next = await this.look(cluster);
          if (failure !== undefined)
            this.#say(`watching the volumes of brokers ${[...this.#volumes.keys()].sort((a, b) => a - b).join(", ")}`);
          failure = undefined;
          // Not waited for: a broker that hangs must not delay the quotas.
          void this.#unthrottle(cluster);
          await wait(next);
        }
      }).catch((error: unknown) => {
        if (explain(error) !== failure) this.#say(`no answer of the cluster: ${explain(error)}`);
        failure = explain(error);
        return wait(RETRY_MS);
      });
    }
  }

  /** @returns milliseconds until the next look */
  async look(cluster: Cluster, now = Date.now()): Promise<number> {
    const { free: percent } = this.#order;
    const { brokers } = await cluster.call("any", "Metadata", [], false, false);
    const reads = brokers.map(async ({ nodeId: id, host, port }) => {
      const brief = await readVolume(cluster, { id, host, port }, false);
      const withSizes = brief !== undefined && percent !== null && needsSizes(brief, percent);
      const volume = withSizes ? await readVolume(cluster, { id, host, port }, true) : brief;
      if (!volume) return;
      const { total, free } = volume;
      const replicas = withSizes ? replicaBytes(volume) : total - free;
      this.#volumes.set(id, { id, total, free, replicas, seenAt: now });
    });
    const errors: unknown[] = [];
    const all = Promise.all(reads.map((read) => read.catch((error: unknown) => errors.push(error))));
    await Promise.race([all, sleep(ANSWER_MS, undefined, { ref: false })]);
    for (const { id, seenAt } of this.#volumes.values()) if (now - seenAt > REMEMBER_MS) this.#volumes.delete(id);
    const volumes = [...this.#volumes.values()];
    // Not waited for: a slow API server must not delay the quotas.
    for (const volume of volumes.filter(isFilling)) void this.#expand(volume);

    const quotas = await readQuotas(cluster);
    const before = guardRate(quotas);
    const rate = percent === null ? undefined : producerRate(volumes, percent, before);
    const changed = await setRate(cluster, quotas, rate);
    if (changed > 0 && rate !== before) this.#tell(volumes, quotas, rate);
    // Open connections outlive a revoked password, so only a broker that has restarted refuses it. `run` then reads the login anew.
    for (const error of errors) if (!isTransient(error)) throw error;
    return pause(volumes, percent ?? 0, rate !== undefined);
  }

  #tell(volumes: readonly Usage[], quotas: readonly QuotaEntry[], rate: number | undefined): void {
    if (rate === undefined) {
      this.#say("producers are no longer throttled");
      return;
    }
    const least = (volume: Usage) => threshold(volume, this.#order.free ?? 0);
    const full = volumes
      .filter((volume) => volume.free < least(volume))
      .map((one) => `broker ${one.id} has ${humanBytes(one.free)} free, expected ${humanBytes(least(one))}`);
    this.#say(
      `producers are throttled to ${humanBytes(rate)}/s: ${some(full)}. Raise kafka.storage.data, or lower retention`,
    );
    const others = exempt(quotas);
    if (others.length > 0) this.#say(`not throttled, as their client ids have quotas of their own: ${some(others)}`);
  }

  async #unthrottle(cluster: Cluster): Promise<void> {
    try {
      const brokers = await this.#leftovers.remove(cluster);
      if (brokers > 0)
        this.#say(`replication throttles removed from ${count(brokers, "broker")}: no reassignment runs`);
    } catch (error) {
      if (!isTransient(error)) this.#say(`replication throttles were not checked: ${explain(error)}`);
    }
  }

  async #expand(volume: Usage): Promise<void> {
    const { expand } = this.#order;
    const name = expand?.claims[volume.id];
    if (!this.#claims || !expand || name === undefined) return;
    if (Date.now() - (this.#claimAskedAt.get(volume.id) ?? 0) < CLAIM_EVERY_MS) return;
    this.#claimAskedAt.set(volume.id, Date.now());
    try {
      const claim = await this.#claims.read(name);
      const size = claim && expandedSize(volume, claim, expand.maxBytes);
      if (size === undefined) return;
      await this.#claims.grow(name, size % 2 ** 20 === 0 ? `${size / 2 ** 20}Mi` : String(size));
      this.#say(`${name} has ${humanBytes(volume.free)} free: expansion to ${humanBytes(size)} requested`);
    } catch (error) {
      this.#say(`${name} was not expanded: ${explain(error)}`);
    }
  }
}
