/**
 * The limits that keep a throttled producer's wait under a minute.
 *
 * A broker accepts a request first, and then makes the producer wait for `metered bytes / rate - 10 s`
 * (`QuotaUtils.throttleTime`). Removing the quota does not shorten that wait. A meter holds the bytes of the last 12 s,
 * so a producer that has to wait for longer adds nothing more to them. A meter that started empty therefore holds at
 * most 22 s of the rate, plus one request from each producer that shares it. After one step down, the wait is at most
 * `22 s / STEP_DOWN_RATIO - 10 s + BURST_SECONDS`, which is less than 50 s.
 */

import { roundToDiskGuardQuotaRate } from "../../../../kafka/admin/guardQuotas.ts";
import {
  DEFAULT_MAX_MESSAGE_BYTES,
  listRecordSizeLimits,
  type RecordSizeSettingsView,
} from "../../../../kafka/recordSizes.ts";

export interface ThrottlePacing {
  /** The total bytes of one request from each producer that shares a user and client id. */
  readonly burstBytes: number;
  /** The time after which a broker's quota meter forgets a request, in milliseconds. */
  readonly meterMs: number;
}

/** At the lowest rate, one burst uses up this many seconds of quota. */
const BURST_SECONDS = 30;
/** The share of the rate that is left after one step down. */
const STEP_DOWN_RATIO = 0.75;

/** @param producers how many producers may share a user and client id */
export function computeThrottlePacing(stack: RecordSizeSettingsView, producers = 4): ThrottlePacing {
  const largest = listRecordSizeLimits(stack).reduce(
    (most, { bytes }) => Math.max(most, bytes),
    DEFAULT_MAX_MESSAGE_BYTES,
  );
  const { "quota.window.num": samples = "11", "quota.window.size.seconds": seconds = "1" } = stack.kafka.config;
  return {
    burstBytes: largest + (producers - 1) * DEFAULT_MAX_MESSAGE_BYTES,
    // Kafka keeps one sample more than configured. Another second lets a changed quota reach all brokers.
    meterMs: 1000 * ((Number(samples) + 1) * Number(seconds) + 1),
  };
}

export const DEFAULT_THROTTLE_PACING: ThrottlePacing = computeThrottlePacing({ kafka: { config: {} } });

export const minProducerRate = ({ burstBytes }: ThrottlePacing): number =>
  roundToDiskGuardQuotaRate(burstBytes / BURST_SECONDS);

/** The lowest rate that may follow a rate which has been in force for `meterMs`. */
export const nextLowerProducerRate = (rate: number): number => STEP_DOWN_RATIO * rate;
