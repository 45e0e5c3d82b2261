/**
 * The `guard` agent command. It watches the brokers' volumes, expands volumes that are filling up, and throttles
 * producers before a volume is full.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { readBrokerVolume, totalReplicaBytes } from "../../../../kafka/admin/logDirs.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeError, isTransientError } from "../../../../kafka/client/retry.ts";
import { DISK_GUARD_RELEASE_FACTOR } from "../../../../kafka/diskHeadroom.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../../kafka/values/units.ts";
import type { VolumeClaimClient } from "../../../rollout/job/volumes/kubernetes.ts";
import type { DiskGuardInput } from "../input.ts";
import { ClaimResizer } from "./claimSizes.ts";
import type { ClusterClientRunner } from "./connect.ts";
import { freeSpaceThreshold, needsReplicaSizes, nextDiskCheckDelayMs, type VolumeUsage } from "./decision.ts";
import { DEFAULT_THROTTLE_PACING } from "./pacing.ts";
import { StaleThrottleCleaner } from "./staleThrottles.ts";
import { ProducerThrottle, type ProducerThrottleResult } from "./throttle.ts";

export { readClientQuotas, setGuardProducerRate } from "../../../../kafka/admin/quotaRequests.ts";

/** A broker that hangs must not keep the guard from checking the other brokers. */
const RESPONSE_TIMEOUT_MS = 3_000;
/**
 * This is long enough for a restart. A broker that is down for longer may have been removed, and throttling does not
 * help it.
 */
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
  readonly #input: DiskGuardInput;
  readonly #log: (line: string) => void;
  /**
   * The volume of each broker. A broker that is down keeps its last values for a while, because it may come back just
   * as full.
   */
  readonly #volumes = new Map<number, VolumeUsage & { readonly seenAt: number }>();
  readonly #throttle: ProducerThrottle;
  readonly #claimSizes: ClaimResizer;
  readonly #staleThrottles: StaleThrottleCleaner;
  #checkedAt = Number.NEGATIVE_INFINITY;

  /** @param claims the client for the claims, or undefined if volumes are never expanded */
  constructor(input: DiskGuardInput, claims: VolumeClaimClient | undefined, log: (line: string) => void) {
    this.#input = input;
    this.#log = log;
    this.#throttle = new ProducerThrottle(input.free, input.pacing ?? DEFAULT_THROTTLE_PACING);
    this.#claimSizes = new ClaimResizer(input, claims, log);
    this.#staleThrottles = new StaleThrottleCleaner(input.throttle);
  }

  /** Whether the guard has recently read a volume and brought the quotas up to date. */
  isWatching(now = Date.now()): boolean {
    return (
      now - this.#checkedAt < RECENT_MS && [...this.#volumes.values()].some(({ seenAt }) => now - seenAt < RECENT_MS)
    );
  }

  /** Runs until it is stopped. The quotas then stay in place, and the next guard takes them over. */
  async run(connected: ClusterClientRunner, stopped: AbortSignal): Promise<void> {
    const wait = (ms: number) => sleep(ms, undefined, { signal: stopped }).catch(() => undefined);
    let failure: string | undefined = "";
    const report = (error: unknown): void => {
      if (describeError(error) !== failure) this.#log(`the cluster did not respond: ${describeError(error)}`);
      failure = describeError(error);
    };
    const check = async (cluster: KafkaClusterClient): Promise<number> => {
      try {
        const next = await this.look(cluster);
        if (failure !== undefined)
          this.#log(`watching the volumes of brokers ${[...this.#volumes.keys()].sort((a, b) => a - b).join(", ")}`);
        failure = undefined;
        // This is not awaited, because a broker that hangs must not delay the quotas.
        void this.#unthrottle(cluster);
        return next;
      } catch (error) {
        // The client is kept, because it remembers which broker has failed and asks the next one.
        if (!isTransientError(error)) throw error;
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

  /**
   * Checks all volumes once, and updates the claims and the quotas.
   * @returns the delay until the next check, in milliseconds
   */
  async look(cluster: KafkaClusterClient, now = Date.now()): Promise<number> {
    const { brokers } = await cluster.call("any", "Metadata", [], false, false).catch((error: unknown) => {
      // A claim that is too small may be the reason why no broker is up, so claims are raised without Kafka too.
      void this.#claimSizes.update([], () => Promise.resolve(0), now);
      throw error;
    });
    const addresses = brokers.map(({ nodeId: id, host, port }) => ({ id, host, port }));
    const errors: unknown[] = [];
    const reads = addresses.map((broker) =>
      this.#read(cluster, broker, now).catch((error: unknown) => errors.push(error)),
    );
    await Promise.race([Promise.all(reads), sleep(RESPONSE_TIMEOUT_MS, undefined, { ref: false })]);
    for (const { id, seenAt } of this.#volumes.values()) if (now - seenAt > REMEMBER_MS) this.#volumes.delete(id);
    const volumes = [...this.#volumes.values()];

    const readReplicaBytes = async (id: number): Promise<number> => {
      const address = addresses.find((broker) => broker.id === id);
      const volume = address && (await readBrokerVolume(cluster, address, true).catch(() => undefined));
      return volume ? totalReplicaBytes(volume) : 0;
    };
    // This is not awaited, because a slow API server must not delay the quotas.
    void this.#claimSizes.update(volumes, readReplicaBytes, now);

    const throttling = await this.#throttle.update(cluster, volumes, now);
    if (throttling.rate !== throttling.before) this.#logThrottling(volumes, throttling);
    this.#checkedAt = now;
    // Open connections outlive a revoked password, so only a restarted broker rejects it. Throwing makes `run` read the
    // credentials again.
    for (const error of errors) if (!isTransientError(error)) throw error;
    return nextDiskCheckDelayMs(volumes, this.#input.free ?? 0, throttling.rate !== undefined, throttling.leadMs);
  }

  async #read(cluster: KafkaClusterClient, address: Address, now: number): Promise<void> {
    const { id } = address;
    const { free: percent } = this.#input;
    const brief = await readBrokerVolume(cluster, address, false);
    if (!brief) return;
    const { total, free } = brief;
    const last = this.#volumes.get(id);
    const fillRate = last && now > last.seenAt ? (1000 * (last.free - free)) / (now - last.seenAt) : 0;
    if (percent === null || !needsReplicaSizes(brief, percent)) {
      this.#volumes.set(id, { id, total, free, replicas: total - free, fillRate, seenAt: now });
      return;
    }
    // A broker may be too slow to list its replicas. Its free space still counts then, with the replicas of the last check, if any.
    const replicas = last?.replicas ?? total - free;
    this.#volumes.set(id, { id, total, free, replicas, fillRate, seenAt: now });
    const sized = await readBrokerVolume(cluster, address, true);
    if (sized)
      this.#volumes.set(id, {
        id,
        total: sized.total,
        free: sized.free,
        replicas: totalReplicaBytes(sized),
        fillRate,
        seenAt: now,
      });
  }

  #logThrottling(volumes: readonly VolumeUsage[], { before, rate, exempt }: ProducerThrottleResult): void {
    if (rate === undefined) {
      this.#log("producers are no longer throttled");
      return;
    }
    const needed = (volume: VolumeUsage) =>
      DISK_GUARD_RELEASE_FACTOR * freeSpaceThreshold(volume, this.#input.free ?? 0);
    const full = volumes.filter((volume) => volume.free < needed(volume));
    const brokers = full.map(
      (volume) => `broker ${volume.id} has ${formatBytes(volume.free)} free, expected ${formatBytes(needed(volume))}`,
    );
    const advice = this.#claimSizes.advice(full);
    this.#log(
      `producers are throttled to ${formatBytes(rate)}/s: ${summarizeList(brokers)}. ${advice}, or lower retention`,
    );
    if (before === undefined && exempt.length > 0)
      this.#log(`not throttled, because their client ids have their own quotas: ${summarizeList(exempt)}`);
  }

  async #unthrottle(cluster: KafkaClusterClient): Promise<void> {
    try {
      const brokers = await this.#staleThrottles.remove(cluster);
      if (brokers > 0)
        this.#log(
          `replication throttles removed from ${pluralize(brokers, "broker")}, because no reassignment is running`,
        );
    } catch (error) {
      if (!isTransientError(error)) this.#log(`replication throttles were not checked: ${describeError(error)}`);
    }
  }
}
