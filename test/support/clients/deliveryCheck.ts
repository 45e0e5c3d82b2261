/** Checks a topic's log against the acknowledged records, to find lost, duplicated and reordered records. */
import assert from "node:assert/strict";
import type { EventName } from "../../../tools/docs/reliabilityEvents.ts";
import { recordEvent } from "../reporting/reliability.ts";
import type { LoadReport } from "./load.ts";
import type { LogRecord } from "./topicReader.ts";

/** A record that a producer sent. The values of each key are increasing numbers. */
export type SentRecord = Pick<LogRecord, "key" | "value">;

export interface DeliveryFindings {
  /** The records that were acknowledged but are not in the log, as `key=value`. */
  readonly lost: readonly string[];
  /** The records that are in the log more than once, whether or not they were acknowledged. */
  readonly duplicates: readonly string[];
  /** The records that follow a later record with the same key in the log. */
  readonly outOfOrder: readonly string[];
}

/**
 * Compares the acknowledged records with the records in the log.
 * @param log the records of the topic, in offset order within each partition
 */
export function checkDelivery(acknowledged: readonly SentRecord[], log: readonly LogRecord[]): DeliveryFindings {
  const present = new Set<string>();
  const latest = new Map<string, number>();
  const duplicates: string[] = [];
  const outOfOrder: string[] = [];
  for (const { key, value } of log) {
    const name = `${key}=${value}`;
    const number = Number(value);
    if (present.has(name)) duplicates.push(name);
    else if (number < (latest.get(key) ?? -1)) outOfOrder.push(name);
    present.add(name);
    latest.set(key, Math.max(number, latest.get(key) ?? -1));
  }
  const lost = acknowledged.map(({ key, value }) => `${key}=${value}`).filter((name) => !present.has(name));
  return { lost, duplicates, outOfOrder };
}

/**
 * Asserts that at least `atLeast` records were acknowledged, and that no record was lost, duplicated, reordered or
 * missed by the consumer. Send errors and producer resets also fail the assertion.
 * @param event the event during which the load ran, as listed in test/reliability.md
 */
export function assertIntactDelivery(report: LoadReport, atLeast: number, event?: EventName): void {
  if (event !== undefined) recordEvent(event, report);
  const { acknowledged, lost, duplicates, outOfOrder, missed, sendErrors, producerResets = 0 } = report;
  const few = (names: readonly string[]) => names.slice(0, 5);
  assert.deepEqual(
    {
      lost: few(lost),
      duplicates: few(duplicates),
      outOfOrder: few(outOfOrder),
      missed,
      sendErrors: few(sendErrors),
      producerResets,
    },
    { lost: [], duplicates: [], outOfOrder: [], missed: 0, sendErrors: [], producerResets: 0 },
    `of ${acknowledged} acknowledged records: ${lost.length} lost, ${duplicates.length} twice, ${outOfOrder.length} out of order`,
  );
  assert.ok(acknowledged >= atLeast, `${acknowledged} records acknowledged, expected at least ${atLeast}`);
}
