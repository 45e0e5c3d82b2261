/** The role `guard`: watches the brokers' volumes, expands those that fill, and throttles producers before one is full. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { explain, isTransient } from "../../../kafka/client/retry.ts";
import { RELEASE_FACTOR } from "../../../kafka/diskHeadroom.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { readVolume, replicaBytes } from "../../rollout/reassign/volumes.ts";
import type { Claims } from "../../rollout/volumes/kubernetes.ts";
import type { GuardOrder } from "../order.ts";
import { ClaimSizes } from "./claimSizes.ts";
import type { Connected } from "./connect.ts";
import { needsSizes, pause, threshold, type Usage } from "./decision.ts";
import { Leftovers } from "./leftovers.ts";
import { DEFAULT_PACING } from "./pacing.ts";
import { Throttle, type Throttling } from "./throttle.ts";

export { readQuotas, setRate } from "./quotaRequests.ts";

/** A broker that hangs must not keep the guard from the others. */
const ANSWER_MS = 3_000;
/** Long enough for a restart. A broker that is away for longer may have been removed, and throttling does not help it. */
const REMEMBER_MS = 300_000;
const RETRY_MS = 1_000;
const RECONNECT_MS = 5_000;
/** The pod is Ready for this long after a check that has succeeded. */
const RECENT_MS = 60_000;

interface Address {
  readonly id: number;
  readonly host: string;
  readonly port: number;
}

export class DiskGuard {
  readonly #order: GuardOrder;
  readonly #say: (line: string) => void;
  /** By broker. One that is down counts as it was last seen for a while: it may come back as full as it was. */
  readonly #volumes = new Map<number, Usage & { readonly seenAt: number }>();
  readonly #throttle: Throttle;
  readonly #claimSizes: ClaimSizes;
  readonly #leftovers: Leftovers;
  #checkedAt = Number.NEGATIVE_INFINITY;

  /** @param claims undefined where volumes are not expanded */
  constructor(order: GuardOrder, claims: Claims | undefined, say: (line: string) => void) {
    this.#order = order;
    this.#say = say;
    this.#throttle = new Throttle(order.free, order.pacing ?? DEFAULT_PACING);
    this.#claimSizes = new ClaimSizes(order, claims, say);
    this.#leftovers = new Leftovers(order.throttle);
  }

  /** Whether the guard has recently read a volume and brought the quotas up to date. */
  isWatching(now = Date.now()): boolean {
    return (
      now - this.#checkedAt < RECENT_MS && [...this.#volumes.values()].some(({ seenAt }) => now - seenAt < RECENT_MS)
    );
  }

  /** Runs until it is stopped. Its quotas stay then, and the next guard takes them over. */
  async run(connected: Connected, stopped: AbortSignal): Promise<void> {
    const wait = (ms: number) => sleep(ms, undefined, { signal: stopped }).catch(() => undefined);
    let failure: string | undefined = "";
    const report = (error: unknown): void => {
      if (explain(error) !== failure) this.#say(`no answer of the cluster: ${explain(error)}`);
      failure = explain(error);
    };
    const check = async (cluster: Cluster): Promise<number> => {
      try {
        const next = await this.look(cluster);
        if (failure !== undefined)
          this.#say(`watching the volumes of brokers ${[...this.#volumes.keys()].sort((a, b) => a - b).join(", ")}`);
        failure = undefined;
        // Not waited for: a broker that hangs must not delay the quotas.
        void this.#unthrottle(cluster);
        return next;
      } catch (error) {
        // The client is kept, because it remembers which broker has failed and asks the next one.
        if (!isTransient(error)) throw error;
        report(error);
        return RETRY_MS;
      }
    };
    while (!stopped.aborted) {
      await connected(async (cluster) => {
        while (!stopped.aborted) await wait(await check(cluster));
      }).catch((error: unknown) => {
        report(error);
        return wait(RECONNECT_MS);
      });
    }
  }

  /** @returns milliseconds until the next look */
  async look(cluster: Cluster, now = Date.now()): Promise<number> {
    const { brokers } = await cluster.call("any", "Metadata", [], false, false).catch((error: unknown) => {
      // A claim that is too small may be the reason why no broker is up, so claims are raised without Kafka too.
      void this.#claimSizes.update([], () => Promise.resolve(0), now);
      throw error;
    });
    const addresses = brokers.map(({ nodeId: id, host, port }) => ({ id, host, port }));
    const errors: unknown[] = [];
    const reads = addresses.map((one) => this.#read(cluster, one, now).catch((error: unknown) => errors.push(error)));
    await Promise.race([Promise.all(reads), sleep(ANSWER_MS, undefined, { ref: false })]);
    for (const { id, seenAt } of this.#volumes.values()) if (now - seenAt > REMEMBER_MS) this.#volumes.delete(id);
    const volumes = [...this.#volumes.values()];

    const bytesOn = async (id: number): Promise<number> => {
      const address = addresses.find((one) => one.id === id);
      const volume = address && (await readVolume(cluster, address, true).catch(() => undefined));
      return volume ? replicaBytes(volume) : 0;
    };
    // Not waited for: a slow API server must not delay the quotas.
    void this.#claimSizes.update(volumes, bytesOn, now);

    const throttling = await this.#throttle.update(cluster, volumes, now);
    if (throttling.rate !== throttling.before) this.#tell(volumes, throttling);
    this.#checkedAt = now;
    // Open connections outlive a revoked password, so only a broker that has restarted refuses it. `run` then reads the login anew.
    for (const error of errors) if (!isTransient(error)) throw error;
    return pause(volumes, this.#order.free ?? 0, throttling.rate !== undefined);
  }

  async #read(cluster: Cluster, address: Address, now: number): Promise<void> {
    const { id } = address;
    const { free: percent } = this.#order;
    const brief = await readVolume(cluster, address, false);
    if (!brief) return;
    const { total, free } = brief;
    if (percent === null || !needsSizes(brief, percent)) {
      this.#volumes.set(id, { id, total, free, replicas: total - free, seenAt: now });
      return;
    }
    // A broker may be too slow to list its replicas. Its free space still counts then, with the replicas of the last check, if any.
    const replicas = this.#volumes.get(id)?.replicas ?? total - free;
    this.#volumes.set(id, { id, total, free, replicas, seenAt: now });
    const sized = await readVolume(cluster, address, true);
    if (sized)
      this.#volumes.set(id, { id, total: sized.total, free: sized.free, replicas: replicaBytes(sized), seenAt: now });
  }

  #tell(volumes: readonly Usage[], { before, rate, exempt }: Throttling): void {
    if (rate === undefined) {
      this.#say("producers are no longer throttled");
      return;
    }
    const needed = (volume: Usage) => RELEASE_FACTOR * threshold(volume, this.#order.free ?? 0);
    const full = volumes.filter((volume) => volume.free < needed(volume));
    const brokers = full.map(
      (one) => `broker ${one.id} has ${humanBytes(one.free)} free, expected ${humanBytes(needed(one))}`,
    );
    const advice = this.#claimSizes.advice(full);
    this.#say(`producers are throttled to ${humanBytes(rate)}/s: ${some(brokers)}. ${advice}, or lower retention`);
    if (before === undefined && exempt.length > 0)
      this.#say(`not throttled, as their client ids have quotas of their own: ${some(exempt)}`);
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
}
