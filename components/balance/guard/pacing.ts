/**
 * The limits that keep a throttled producer's wait under a minute.
 *
 * A broker accepts a request first, and then makes the producer wait for `metered bytes / rate - 10 s` (`QuotaUtils.throttleTime`).
 * Removing the quota does not shorten that wait. A meter holds the bytes of the last 12 s, so a producer that has to wait for longer
 * adds nothing more to them. A meter that started empty therefore holds at most 22 s of the rate, plus one request of each producer that
 * shares it. After one step down, the wait is at most `22 s / STEP - 10 s + BURST_SECONDS`, which is less than 50 s.
 */
import { type RecordSizes, recordLimits, USUAL_RECORD } from "../../../kafka/recordSizes.ts";
import { recognisableRate } from "./quotas.ts";

export interface Pacing {
  /** Bytes of one request from each producer that shares a user and client id, added up. */
  readonly burstBytes: number;
  /** Milliseconds after which a broker's meter has forgotten a request. */
  readonly meterMs: number;
}

/** At the lowest rate, a burst takes this long to pay off. */
const BURST_SECONDS = 30;
/** The share of the rate that is left after one step down. */
const STEP = 0.75;

/** @param producers how many producers may share a user and client id */
export function pacingOf(stack: RecordSizes, producers = 4): Pacing {
  const largest = recordLimits(stack).reduce((most, { bytes }) => Math.max(most, bytes), USUAL_RECORD);
  const { "quota.window.num": samples = "11", "quota.window.size.seconds": seconds = "1" } = stack.kafka.config;
  return {
    burstBytes: largest + (producers - 1) * USUAL_RECORD,
    // Kafka keeps one sample more than configured. Another second lets a changed quota reach all brokers.
    meterMs: 1000 * ((Number(samples) + 1) * Number(seconds) + 1),
  };
}

export const DEFAULT_PACING: Pacing = pacingOf({ kafka: { config: {} } });

export const lowestRate = ({ burstBytes }: Pacing): number => recognisableRate(burstBytes / BURST_SECONDS);

/** The lowest rate that may follow a rate which has been in force for `meterMs`. */
export const lowerRate = (rate: number): number => STEP * rate;
